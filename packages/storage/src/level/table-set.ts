/** A set of tables that finds those of a range of keys without looking at all of them. */
import type { Table } from "./manifest.ts";

export class TableSet {
  /** The tables in ascending order of their first keys. */
  readonly #sorted: readonly Table[];
  /** The highest last key of the tables up to each position. */
  readonly #reach: string[] = [];
  readonly #deleted = new Set<Table>();

  constructor(tables: readonly Table[]) {
    this.#sorted = tables.toSorted((a, b) => Number(a.first > b.first) - Number(a.first < b.first));
    let reach = "";
    for (const { last } of this.#sorted) {
      if (last > reach) reach = last;
      this.#reach.push(reach);
    }
  }

  get size(): number {
    return this.#sorted.length - this.#deleted.size;
  }

  delete(table: Table): void {
    this.#deleted.add(table);
  }

  /** Returns the tables that may hold a key from `lowest` to `highest`. */
  overlapping(lowest: string, highest: string): readonly Table[] {
    let from = 0;
    for (let to = this.#reach.length; from < to;) {
      const middle = (from + to) >>> 1;
      if ((this.#reach[middle] ?? "") < lowest) from = middle + 1;
      else to = middle;
    }
    const found: Table[] = [];
    for (let table = this.#sorted[from]; table !== undefined && table.first <= highest; table = this.#sorted[++from])
      if (lowest <= table.last && !this.#deleted.has(table)) found.push(table);
    return found;
  }
}
