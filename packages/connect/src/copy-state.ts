/** Gives a new database the rows of one block, and the position from which `syncDatabase` continues. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { positionAfter } from "@narses/client";
import { RANGE_LIMIT_MAX, type Row, type Table } from "@narses/core";
import { follow, type FollowOptions } from "./follow.ts";

/** The verified state after one block. It does not change while it is being copied. */
export interface StateCopy {
  /** That block. */
  readonly seq: number;
  /** Store this in the same transaction as the last rows, and pass it to `syncDatabase` as `after`. */
  readonly position: string;
  /**
   * Yields all rows of a table in order of id, up to 1,000 at a time.
   *
   * @example
   * for await (const rows of pages(users)) await insert(rows);
   */
  readonly pages: <Value>(table: Pick<Table<Value>, "page">) => AsyncIterable<readonly Row<Value>[]>;
}

/**
 * Starts a mirror, and calls `copy` with its state once it is up to date. The cluster goes on meanwhile. The mirror is
 * closed when the promise of `copy` settles, and its value is returned. With `dir`, the state need not fit into memory.
 *
 * @throws the errors of `follow`, and those of `copy`.
 * @example
 * await copyState({ cluster: "cluster.json", app, dir: "mirror" }, async ({ pages, position }) => {
 *   for await (const rows of pages(users)) await insert(rows);
 *   await savePosition(position);
 * });
 */
export async function copyState<T>(
  options: Omit<FollowOptions, "onBlock" | "onReset">,
  copy: (state: StateCopy) => Promise<T>,
): Promise<T> {
  await using mirror = await follow(options);
  const { seq } = mirror;
  const held = (mirror as Required<typeof mirror>).hold();
  // A held state keeps only so many overwritten values. The mirror waits for this listener, so it overwrites few.
  const copied = Promise.withResolvers<void>();
  mirror.onBlock(() => copied.promise);

  async function* pages<Value>(table: Pick<Table<Value>, "page">): AsyncGenerator<readonly Row<Value>[]> {
    let page: Parameters<Table<Value>["page"]>[1] = { limit: RANGE_LIMIT_MAX };
    for (;;) {
      const rows = held.read(({ store }) => table.page(store, page));
      const last = rows.at(-1);
      if (last === undefined) return;
      page = { ...page, after: last.id };
      yield rows;
      await nextTurn(); // A synchronous driver would otherwise block the process for the whole copy.
    }
  }

  try {
    return await copy({ seq, position: positionAfter(mirror.client.epochs, seq), pages });
  } finally {
    copied.resolve();
  }
}
