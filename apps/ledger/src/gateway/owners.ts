/**
 * Finds the accounts of a key. The ledger lists accounts only in the order of their creation, so the gateway reads that
 * list once for all of its pages, and later only its new end.
 */
import { LIST_MAX } from "../state-machine/limits.ts";
import type { Owned } from "./api.ts";
import type { History } from "./history.ts";
import type { Questions } from "./questions.ts";

/** The maximum number of ids in one answer. */
const OWNED_LISTED_MAX = 1_000;

export class Owners {
  readonly #questions: Pick<Questions, "ask">;
  readonly #history: Pick<History, "changed" | "reassigned">;
  #ids = new Map<string, string[]>();
  /** The number of accounts that have been read. */
  #read = 0;
  /** The value of `reassigned` when the first account was read. */
  #reassigned = 0;
  /** The accounts of all blocks up to this one have been read. */
  #through = -1;
  #reading: Promise<void> | undefined;

  constructor(questions: Pick<Questions, "ask">, history: Pick<History, "changed" | "reassigned">) {
    this.#questions = questions;
    this.#history = history;
  }

  /** @throws the errors of {@link Questions.ask}. */
  async accountsOf(publicKey: string, atLeast: number): Promise<Owned> {
    const wanted = Math.max(atLeast, this.#history.changed);
    // A reading that is under way may have begun before the wanted block.
    await this.#reading;
    if (this.#through < wanted || this.#reassigned !== this.#history.reassigned) {
      this.#reading ??= this.#readOn(wanted).finally(() => (this.#reading = undefined));
      await this.#reading;
    }
    const ids = this.#ids.get(publicKey) ?? [];
    return { accounts: ids.slice(0, OWNED_LISTED_MAX), total: ids.length };
  }

  async #readOn(atLeast: number): Promise<void> {
    if (this.#reassigned !== this.#history.reassigned) {
      this.#reassigned = this.#history.reassigned;
      this.#ids = new Map();
      this.#read = 0;
      this.#through = -1;
    }
    for (;;) {
      const { result, seq } = await this.#questions.ask(
        { type: "accounts", offset: this.#read, limit: LIST_MAX },
        atLeast,
      );
      for (const { id, owner, kind } of result.accounts) {
        if (kind === "customer") this.#ids.getOrInsert(owner, []).push(id);
      }
      this.#read += result.accounts.length;
      if (this.#read >= result.total) {
        this.#through = seq;
        return;
      }
    }
  }
}
