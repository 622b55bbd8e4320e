/**
 * Keeps LevelDB from mapping a large database into memory. It maps the first 1,000 tables that a process has open, and
 * reads the others with `pread`. Mapped pages count as resident memory, so a process would grow with its state. The
 * binding has no option for this, and closing tables early doubles the CPU time of a write.
 *
 * So once the databases of this process have grown, a placeholder database opens 1,000 empty tables and keeps them.
 */
import { link, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { varint } from "./encoding.ts";
import { encodeLog } from "./log-file.ts";
import { loadDatabase } from "./open.ts";
import { emptyTable } from "./table-file.ts";

/** LevelDB's limit of mapped tables (util/env_posix.cc). */
const MAPPINGS = 1_000;
/** Databases up to this size may be mapped, so a small one starts without the placeholder. */
const MAPPED_BYTES_MAX = 32 << 20;
/** LevelDB never compacts its last level by itself. */
const LAST_LEVEL = 6;
/** The fields of a manifest's record (db/version_edit.cc). */
const FIELD = { logNumber: 2, nextFileNumber: 3, lastSequence: 4, tableAdded: 7 } as const;
/** A container can write here even if its root file system is read-only, as in the pods of the chart. */
const SHARED_MEMORY = "/dev/shm";

let storedBytes = 0;
/** This reference keeps the placeholder open for the life of the process. */
let placeholder: Promise<unknown> | undefined;

const keyOf = (table: number): Uint8Array => Uint8Array.of(table >>> 8, table);

/** Lists each table with a key of its own, so that reading this key opens it. */
function manifestOf(tables: readonly number[], tableBytes: number): Buffer {
  const counters = [FIELD.logNumber, 0, FIELD.nextFileNumber, ...varint(MAPPINGS + 2), FIELD.lastSequence, 0];
  const added = tables.flatMap((table) => {
    const key = [10, ...keyOf(table), 1, 0, 0, 0, 0, 0, 0, 0]; // Its length, the key, its type and its sequence number.
    return [FIELD.tableAdded, LAST_LEVEL, ...varint(table), ...varint(tableBytes), ...key, ...key];
  });
  return encodeLog([Buffer.from([...counters, ...added])]);
}

async function openPlaceholder(parent: string): Promise<unknown> {
  const directory = await mkdtemp(join(parent, "narses-tables-"));
  try {
    const tables = Array.from({ length: MAPPINGS }, (_, i) => i + 2);
    const content = emptyTable();
    const original = join(directory, "table");
    await writeFile(original, content);
    await Promise.all(tables.map((table) => link(original, join(directory, `${String(table).padStart(6, "0")}.ldb`))));
    await writeFile(join(directory, "MANIFEST-000001"), manifestOf(tables, content.length));
    await writeFile(join(directory, "CURRENT"), "MANIFEST-000001\n");
    const { ClassicLevel: Database } = await loadDatabase();
    const db = new Database<Uint8Array>(directory, { keyEncoding: "view" });
    await db.open({ maxOpenFiles: 2 * MAPPINGS });
    await db.getMany(tables.map(keyOf));
    return db;
  } finally {
    await rm(directory, { recursive: true, force: true }); // A mapping outlasts the name of its file.
  }
}

function warnOfMappings(error: unknown): void {
  const reason = error instanceof Error ? error.message : String(error);
  process.emitWarning(
    `LevelDB may map up to ${MAPPINGS} tables into this process's memory, because the database that prevents it ` +
      `cannot be made in ${tmpdir()} or ${SHARED_MEMORY} (${reason}). Name a writable folder in TMPDIR, and restart`,
    { code: "NARSES_MAPPINGS_UNLIMITED" },
  );
}

/**
 * Records that a database holds `bytes` more. It resolves when LevelDB maps no more tables, if that has become
 * necessary. It warns instead of rejecting, because without the placeholder the process only looks larger.
 */
export async function limitMappings(bytes: number): Promise<void> {
  storedBytes += bytes;
  if (storedBytes <= MAPPED_BYTES_MAX || process.platform !== "linux") return;
  placeholder ??= openPlaceholder(tmpdir())
    .catch(() => openPlaceholder(SHARED_MEMORY))
    .catch(warnOfMappings);
  await placeholder;
}
