/** Answers the requests for lists, statements and search. Every answer says which blocks it covers. */
import { NarsesError } from "narses";
import { HttpError } from "@narses/cli";
import type { BlockPage, Found, Movements } from "./api.ts";
import { DAMAGED, type Follower } from "./follower.ts";
import type { Cursor } from "./history-keys.ts";
import type { History, MovementQuery } from "./history.ts";

interface Paging {
  readonly before?: string | undefined;
  readonly atLeast?: number | undefined;
}

/** A damaged history gives no answer, because it could be a shorter one. */
function refuse(error: unknown): never {
  const isDamage = error instanceof NarsesError && error.code === "DATA_CORRUPT";
  throw isDamage ? new HttpError(503, "HISTORY_UNAVAILABLE", DAMAGED) : error;
}

export class Lists {
  readonly #history: History;
  readonly #follower: Pick<Follower, "coverageAt">;
  /** The end of this cluster's positions. As in the ids of events, it is empty unless the cluster was restored. */
  readonly #mark: string;

  constructor(history: History, follower: Pick<Follower, "coverageAt">, mark: string) {
    this.#mark = mark;
    this.#history = history;
    this.#follower = follower;
  }

  async blocks(query: Parameters<History["blocks"]>[0]): Promise<BlockPage> {
    const coverage = await this.#follower.coverageAt();
    return { blocks: await this.#history.blocks(query).catch(refuse), ...coverage };
  }

  async movements({ before, atLeast, ...query }: Omit<MovementQuery, "before"> & Paging): Promise<Movements> {
    // The coverage is taken first, so that it never promises a block that the page lacks.
    const coverage = await this.#follower.coverageAt(atLeast);
    const { movements, next } = await this.#history
      .movements({ ...query, before: this.#cursorOf(before) })
      .catch(refuse);
    return { movements, before: this.#textOf(next), ...coverage };
  }

  async search({ q, before }: Paging & { readonly q: string }): Promise<Found> {
    const coverage = await this.#follower.coverageAt();
    const { hits, truncated, next } = await this.#history.search(q, this.#cursorOf(before)).catch(refuse);
    return { hits, truncated, before: this.#textOf(next), ...coverage };
  }

  #textOf(cursor: Cursor | undefined): string | undefined {
    return cursor && `${cursor.seq}.${cursor.position}${this.#mark}`;
  }

  #cursorOf(text: string | undefined): Cursor | undefined {
    if (text === undefined) return undefined;
    if (text.replace(/^[\d.]+/, "") !== this.#mark) {
      const message = `${text} is a position in another cluster, such as the one before a restore; begin again without before`;
      throw new HttpError(409, "POSITION_INVALID", message, "before");
    }
    const [seq, position] = text.split(/[.@]/);
    return { seq: Number(seq), position: Number(position) };
  }
}
