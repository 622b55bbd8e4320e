/** Opens the authenticated state in a LevelDB directory. */
import { openLevelBackend, type LevelBackendOptions } from "./level-backend.ts";
import { openStateOver, type AuthenticatedState } from "./state-store.ts";
import type { StateOptions } from "./options.ts";

export interface StateStoreOptions extends StateOptions, LevelBackendOptions {}

/**
 * Opens or creates the state in a LevelDB directory.
 * @throws NarsesError DATA_CORRUPT, DATA_VERSION, DATA_DIR_LOCKED, DISK_FAILED, or CONFIG_INVALID if `bucketBits`
 * differs from the stored state.
 */
export async function openStateStore(options: StateStoreOptions): Promise<AuthenticatedState> {
  return openStateOver(options, await openLevelBackend(options));
}
