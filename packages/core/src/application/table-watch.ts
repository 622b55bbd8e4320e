/**
 * Lets the build and the test bench find tables whose prefixes overlap. A table only reports to a watcher, and never
 * refuses anything itself, because the stored rules of a cluster may have such tables.
 */

/** What the definition of a table says about its keys. */
export interface TableKeys {
  readonly prefix: string;
  readonly includesOtherTables: boolean;
}

/** A watcher collects either the tables that are defined, or those that get a store. */
type TableEvent = "defined" | "used";

let current: { readonly event: TableEvent; readonly add: (table: TableKeys) => void } | undefined;

export function noteTable(event: TableEvent, table: TableKeys): void {
  if (current?.event === event) current.add(table);
}

const overlaps = (outer: TableKeys, inner: TableKeys): boolean =>
  !outer.includesOtherTables && inner.prefix !== outer.prefix && inner.prefix.startsWith(outer.prefix);

function describeOverlap({ prefix }: TableKeys, inner: TableKeys): string {
  const [outerName, innerName] = [prefix, inner.prefix].map((text) => JSON.stringify(text));
  return (
    `the tables ${outerName} and ${innerName} overlap, so the first one would also return the rows of the second. ` +
    "Choose prefixes of which neither begins with the other. If a cluster has stored such rows already, " +
    `write defineTable(${outerName}, { includesOtherTables: true })`
  );
}

/** Collects the tables of one version of one application. */
export class TableWatcher {
  readonly #event: TableEvent;
  readonly #byPrefix = new Map<string, TableKeys>();
  #overlap: string | undefined;

  constructor(event: TableEvent) {
    this.#event = event;
  }

  /** Describes the first overlap that was found, and says what to do. */
  get overlap(): string | undefined {
    return this.#overlap;
  }

  watch<T>(run: () => T): T {
    const before = current;
    current = { event: this.#event, add: (table) => this.#add(table) };
    try {
      return run();
    } finally {
      current = before;
    }
  }

  #add(table: TableKeys): void {
    const known = this.#byPrefix.get(table.prefix);
    // Of two definitions of one table, the stricter one counts.
    if (known !== undefined && (table.includesOtherTables || !known.includesOtherTables)) return;
    this.#byPrefix.set(table.prefix, table);
    for (const other of this.#byPrefix.values()) {
      if (overlaps(table, other)) this.#overlap ??= describeOverlap(table, other);
      if (overlaps(other, table)) this.#overlap ??= describeOverlap(other, table);
    }
  }
}
