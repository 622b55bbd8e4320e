/**
 * Keeps the block fetching that `@narses/cli` exported in release 0.2. It reports a missing block as a `CommandError`,
 * where `@narses/mirror` throws a `NarsesError` with the same code. New code uses the mirror.
 */
import { fetchBlock as fetchOne, fetchBlocks as fetchRange, isBlockUnavailable } from "@narses/mirror";
import { CommandError, failureOf } from "../failure.ts";

function throwAsCommandError(error: unknown): never {
  if (!isBlockUnavailable(error)) throw error;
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
