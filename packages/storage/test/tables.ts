/** A database for the state in plain maps, which a test can inspect, and copy at any write. */
import { setImmediate as turn } from "node:timers/promises";
import type { PointerDatabase } from "../src/page-log/page-log.ts";
import { compareIds, type PageId } from "../src/split/names.ts";
import type { StateWrite } from "../src/state/backend.ts";

export const emptyTables = () => ({
  records: new Map<string, Uint8Array>(),
  pages: new Map<PageId, Uint8Array>(),
  leaves: new Map<number, Uint8Array>(),
  staged: new Map<PageId, Uint8Array>(),
  undo: new Map<PageId, Uint8Array>(),
});
export type Tables = ReturnType<typeof emptyTables>;

function store<Key>(table: Map<Key, Uint8Array>, key: Key, value: Uint8Array | undefined): void {
  if (value === undefined) table.delete(key);
  else table.set(key, value.slice());
}

async function* ascending<Id extends PageId>(table: Map<Id, Uint8Array>) {
  yield* [...table].sort(([a], [b]) => compareIds(a, b));
}

/** A database with atomic writes. `around` is called before and after each of them. */
export function databaseOf(
  tables: Tables,
  around: (write: StateWrite<PageId>) => void = () => undefined,
): PointerDatabase {
  return {
    name: "/state",
    record: async (kind) => tables.records.get(kind),
    leaves: () => ascending(tables.leaves),
    staged: () => ascending(tables.staged),
    undoPages: () => ascending(tables.undo),
    page: (bucket) => tables.pages.get(bucket),
    async *pagesFrom(first) {
      for await (const entry of ascending(tables.pages)) if (compareIds(entry[0], first) >= 0) yield [entry];
    },
    async write(write) {
      around(write);
      for (const bucket of write.undone ?? []) tables.undo.delete(bucket);
      for (const [bucket, page] of write.pages ?? []) store(tables.pages, bucket, page.length > 0 ? page : undefined);
      for (const [parent, hashes] of write.leaves ?? []) store(tables.leaves, parent, hashes);
      for (const [bucket, page] of write.staged ?? []) store(tables.staged, bucket, page);
      for (const [kind, value] of write.records ?? []) store(tables.records, kind, value);
      around(write);
      await turn();
    },
    snapshot() {
      const pages = new Map(tables.pages);
      return { page: async (bucket) => pages.get(bucket), close: async () => undefined };
    },
    close: async () => undefined,
  };
}
