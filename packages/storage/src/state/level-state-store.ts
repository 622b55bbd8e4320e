/** Opens the authenticated state in a LevelDB directory. */
import { rmSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { attempt, joinPath } from "../files/file-system.ts";
import { openCopy } from "../level/copy.ts";
import { mayHaveReturnedKeys } from "../migrate/corrected-mark.ts";
import { isLog, isTable, namesIn } from "../level/files.ts";
import { isPageFile } from "../page-log/page-files.ts";
import { openLevelBackend, type LevelBackendOptions } from "./level-backend.ts";
import { openStateOver, type AuthenticatedState } from "./state-store.ts";
import type { StateOptions } from "./options.ts";
import { removeReturnedKeys } from "../migrate/returned-keys.ts";

export interface StateStoreOptions extends StateOptions, LevelBackendOptions {}

/**
 * Opens or creates the state in a LevelDB directory.
 * @throws NarsesError DATA_CORRUPT, DATA_VERSION, DATA_DIR_LOCKED, DISK_FAILED, or CONFIG_INVALID if `bucketBits`
 * differs from the stored state.
 */
export async function openStateStore(options: StateStoreOptions): Promise<AuthenticatedState> {
  if (mayHaveReturnedKeys(options.directory)) await removeReturnedKeys(options);
  return openStateOver(options, await openLevelBackend(options));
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
