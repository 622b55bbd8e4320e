/** Opens the authenticated state in a LevelDB directory. */
import { rmSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { attempt, joinPath } from "../files/file-system.ts";
import { freeBytesOf } from "../files/free-bytes.ts";
import { openCopy } from "../level/copy.ts";
import { isLog, isTable, namesIn } from "../level/files.ts";
import { mayHaveReturnedKeys } from "../migrate/corrected-mark.ts";
import { moveIntoPageLog } from "../migrate/into-page-log.ts";
import { removeReturnedKeys } from "../migrate/returned-keys.ts";
import { requireRoomToMove } from "../migrate/room-to-move.ts";
import { isPageFile } from "../page-log/page-files.ts";
import {
  inStoredFormat,
  LevelBackend,
  openStateDatabase,
  withPageLog,
  type LevelBackendOptions,
} from "./level-backend.ts";
import { openStateOver, type AuthenticatedState } from "./state-store.ts";
import type { StateOptions } from "./options.ts";

export interface StateStoreOptions extends StateOptions, LevelBackendOptions {
  /** Called with a line for the log before an old state is migrated, which can take minutes, and again afterwards. */
  readonly onMigration?: ((text: string) => void) | undefined;
}

async function openCorrected(options: StateStoreOptions): Promise<LevelBackend> {
  if (mayHaveReturnedKeys(options.directory)) await removeReturnedKeys(options);
  return new LevelBackend(await openStateDatabase(options));
}

function diskOf({ directory, spareBytes, reserveBytes = 0 }: StateStoreOptions): {
  readonly spareBytes: () => number;
  readonly reserveBytes: number;
} {
  return { spareBytes: spareBytes ?? (() => (freeBytesOf(directory) ?? Infinity) - reserveBytes), reserveBytes };
}

/**
 * Opens or creates the state in a LevelDB directory. A state whose database holds large pages first moves them into the
 * page log.
 * @throws NarsesError DATA_CORRUPT, DATA_VERSION, DATA_DIR_LOCKED, DISK_FAILED, or CONFIG_INVALID if `bucketBits`
 * differs from the stored state. If the disk is too small for the move, DISK_FAILED has `neededBytes` and `freeBytes`.
 */
export async function openStateStore(options: StateStoreOptions): Promise<AuthenticatedState> {
  const database = await openCorrected(options);
  const log = await withPageLog(database, options);
  try {
    await moveIntoPageLog({ database, log, ...diskOf(options) }, options, options.onMigration);
  } catch (error) {
    await log.close();
    throw error;
  }
  return openStateOver(options, log);
}

/**
 * Opens a state for a command that only reads it. It moves nothing into the page log, and so needs no room for that.
 * @throws the other errors of {@link openStateStore}.
 */
export async function openStateAsStored(options: StateStoreOptions): Promise<AuthenticatedState> {
  return openStateOver(options, await inStoredFormat(await openCorrected(options), options));
}

/**
 * Checks that the disk has the room that {@link openStateStore} needs for a closed state.
 * @throws the errors of that function.
 */
export async function requireRoomToOpen(options: StateStoreOptions): Promise<void> {
  const database = await openCorrected(options);
  const log = await withPageLog(database, options);
  try {
    if (log.foundUnmoved) await requireRoomToMove({ database, log, ...diskOf(options) });
  } finally {
    await log.close();
  }
}

const isStateFile = (name: string): boolean =>
  isLog(name) || isTable(name) || isPageFile(name) || /^(CURRENT|MANIFEST-\d+)$/.test(name);

/**
 * Opens a state that is only a copy. A damaged one is emptied, and `onEmptied` gets a description of the damage.
 * `found` is the damage that the state has met while it was open, if any.
 * @throws the errors of {@link openStateStore}. DATA_CORRUPT means that the copy keeps failing.
 */
export function openStateCopy(
  options: StateStoreOptions,
  onEmptied: (damage: string) => void,
  found?: NarsesError,
): Promise<AuthenticatedState> {
  const { directory } = options;
  const repair = async (damage: string): Promise<void> => {
    for (const name of namesIn(directory).filter(isStateFile))
      attempt("removal", directory, () => rmSync(joinPath(directory, name)));
    onEmptied(damage);
  };
  return openCopy({ directory, open: () => openStateStore(options), repair }, found);
}
