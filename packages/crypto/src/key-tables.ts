/**
 * Decides which keys get a table of their multiples. A table makes checks faster and never changes a verdict. Anybody can
 * make keys, so a key must earn its table with good signatures, and the number of tables is bounded.
 */
import type { RawVerifier } from "./raw.ts";

/** A key gets a table after this many good signatures. Checking them takes several times as long as building it. */
export const TABLE_AFTER_SIGNATURES = 256;
/** The most keys with a table in one process. Each table takes 640 KiB. Other keys are checked without one. */
export const KEY_TABLES_MAX = 96;

export interface TabledKey {
  verify(message: Uint8Array, signature: Uint8Array): boolean;
  buildTable(): void;
  dropTable(): void;
}

/** Times are counted in good signatures of all keys. */
interface Use {
  readonly key: TabledKey;
  lastAt: number;
  /** The good signatures without a table, and the time of the first of them. */
  earned: number;
  earningSince: number;
}

export class KeyTables {
  readonly #holders = new Set<Use>();
  #now = 0;

  verifier(key: TabledKey): RawVerifier {
    const use: Use = { key, lastAt: 0, earned: 0, earningSince: 0 };
    return (message, signature) => {
      if (!key.verify(message, signature)) return false;
      use.lastAt = ++this.#now;
      if (!this.#holders.has(use)) this.#earn(use);
      return true;
    };
  }

  #earn(use: Use): void {
    if (use.earned++ === 0) use.earningSince = this.#now;
    if (use.earned < TABLE_AFTER_SIGNATURES) return;
    use.earned = 0;
    if (this.#holders.size >= KEY_TABLES_MAX) {
      // Only a key that was silent all the while loses its table, so busy keys never take tables from each other.
      const idle = [...this.#holders].find(({ lastAt }) => lastAt < use.earningSince);
      if (idle === undefined) return;
      this.#holders.delete(idle);
      idle.key.dropTable();
    }
    use.key.buildTable();
    this.#holders.add(use);
  }
}
