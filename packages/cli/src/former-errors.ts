/** These functions were released with `CommandError`, where their libraries throw a `NarsesError` with the same code. */
import { fetchBlock as fetchOne, fetchBlocks as fetchRange, isBlockUnavailable } from "@narses/mirror";
import { refuseOldPrograms as refuseOld, type ReplicaReport } from "@narses/admin";
import { AdminError } from "@narses/core";
import { CommandError, failureOf } from "./failure.ts";

function throwAsCommandError(error: unknown): never {
  if (!isBlockUnavailable(error) && !(error instanceof AdminError)) throw error;
  const { code, exit, message, data } = failureOf(error);
  throw new CommandError(code, exit, message, data);
}

/** @deprecated Use `fetchAgreedBlock` from `narses`. */
export const fetchBlock: typeof fetchOne = (...args) => fetchOne(...args).catch(throwAsCommandError);

/** @deprecated Use `client.blocks`, or `fetchBlocks` from `narses`. */
export async function* fetchBlocks(...args: Parameters<typeof fetchRange>): AsyncGenerator<Uint8Array> {
  try {
    yield* fetchRange(...args);
  } catch (error) {
    throwAsCommandError(error);
  }
}

/**
 * Checks that no replica runs release 0.1. Call it before you submit a reconfiguration or an application upgrade.
 * @throws CommandError PROGRAM_OLD that names the replicas that still run release 0.1.
 */
export function refuseOldPrograms(reports: readonly ReplicaReport[]): void {
  try {
    refuseOld(reports);
  } catch (error) {
    throwAsCommandError(error);
  }
}
