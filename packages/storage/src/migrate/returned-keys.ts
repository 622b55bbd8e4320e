/**
 * Corrects a state that was written while snapshots of LevelDB were open, as releases up to 0.5 did. In such a state,
 * a key may read as an older value, and a deleted key may be back or may still come back. The tree decides what stays.
 */
import { bytesEqual } from "@narses/core";
import { markCorrected } from "./corrected-mark.ts";
import { ALL_KEYS, type Database } from "../level/database.ts";
import { liveTables } from "../level/manifest.ts";
import type { PageId } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import { decodeAnchor } from "../state/anchor.ts";
import type { PageBackend } from "../state/backend.ts";
import { inStoredFormat, LevelBackend, openStateDatabase, type LevelBackendOptions } from "../state/level-backend.ts";
import { decodeMeta } from "../state/meta.ts";
import type { StateOptions } from "../state/options.ts";
import { readState } from "../state/read-state.ts";
import { wantedHashes } from "../state/wanted-pages.ts";

/**
 * After a full compaction, no older record of a key lies above a newer one. The records of a key may still be spread
 * over two neighbouring tables, so such a key is written again, which hides both.
 */
async function settle(database: Database): Promise<void> {
  await database.compact(ALL_KEYS);
  const edges = liveTables(database.directory).flatMap(({ first, last }) => [...new Set([first, last])]);
  const shared = edges.sort().filter((key, index) => key === edges[index + 1]);
  // A compaction does not report its failure, but the next write does.
  await database.write([[ALL_KEYS.lte, undefined]]);
  for (const text of shared) {
    const key = Buffer.from(text, "latin1");
    await database.write([[key, database.get(key)]]);
  }
}

/** The write that ends an install turns its record into the anchor. The state has made checkpoints since. */
async function dropFinishedInstall(backend: PageBackend<PageId>): Promise<void> {
  const install = await backend.record("install");
  const anchor = await backend.record("anchor");
  const meta = await backend.record("meta");
  if (install === undefined || anchor === undefined || meta === undefined || !bytesEqual(install, anchor)) return;
  if (decodeMeta(meta, backend.name).seq > decodeAnchor(anchor, backend.name).anchor.header.seq)
    await backend.write({ records: new Map([["install", undefined]]) });
}

/**
 * Corrects a closed state. It can be repeated after a crash at any point.
 * @throws the errors of opening that state.
 */
export async function removeReturnedKeys(options: StateOptions & LevelBackendOptions): Promise<void> {
  const database = await openStateDatabase(options);
  await settle(database).catch((error: unknown) => database.close().then(() => Promise.reject(error)));
  const stored = new LevelBackend(database);
  // The page log must not clean yet. A pointer that has come back may lead to a removed file.
  const backend = await inStoredFormat(stored, { ...options, spareBytes: () => -Infinity }, true);
  try {
    await dropFinishedInstall(backend);
    const { tree, fresh } = await readState(options, backend);
    const wanted = wantedHashes(options.hasher, tree, (id) => backend.page(id));
    // A repair can leave pages without their tree, and a state transfer reuses those.
    for await (const batch of fresh ? [] : stored.pagesFrom(0)) {
      const returned = batch.filter(([id]) => wanted(id) === "none");
      if (returned.length > 0) await backend.write({ pages: new Map(returned.map(([id]) => [id, NO_PAGE])) });
    }
    markCorrected(options.directory);
  } finally {
    await backend.close();
  }
}
