/** Turns the setting `keepBlocks` into the policy by which a replica prunes. */
import type { KeepBlocks } from "@narses/runtime";

export const PRUNING_PAUSED: string =
  "this replica prunes nothing, because keepBlocks in replica.json names no archive. Run `archive`, and add its key as " +
  '"archive". To remove old blocks although no copy may be left, write "archive": "none"';

/**
 * A block that all replicas prune is gone, so the setting must say where the history goes. A program that prunes by
 * default, to `defaultBlocks` blocks, promises no history.
 */
export function pruningOf(setting: KeepBlocks | undefined, defaultBlocks: number | undefined): KeepBlocks | undefined {
  if (setting === undefined) return defaultBlocks === undefined ? undefined : { blocks: defaultBlocks };
  if (setting.archive === "none") return { ...setting, archive: undefined };
  return { ...setting, isPaused: setting.archive === undefined && defaultBlocks === undefined };
}
