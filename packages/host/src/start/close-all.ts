/** Closes a replica's resources without throwing, so that a failed close never hides the error that led to it. */
import { describeError, type Logger } from "@narses/core";

export async function closeAll(resources: AsyncDisposableStack, logger: Logger): Promise<void> {
  try {
    await resources.disposeAsync();
  } catch (error) {
    for (const failure of failuresIn(error))
      logger.warn({ error: describeError(failure) }, "a resource of the replica could not be closed cleanly");
  }
}

const failuresIn = (error: unknown): readonly unknown[] =>
  error instanceof SuppressedError ? [...failuresIn(error.suppressed), error.error] : [error];
