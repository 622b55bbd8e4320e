/** Removes the vote logs of finished epochs. No vote of such an epoch can bind the replica again. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Epochs } from "@narses/client";
import { describeError, type Logger } from "@narses/core";
import { voteLogName } from "@narses/storage";

/**
 * Removes the logs of the epochs whose last block is part of the durable state. A log of a later epoch may hold
 * decisions that a recovery needs. The links to the current epoch must be durable.
 */
export async function removeOldVoteLogs(
  directory: string,
  { epochs, durableSeq, logger }: { readonly epochs: Epochs; readonly durableSeq: number; readonly logger: Logger },
): Promise<void> {
  for (let index = 0; index < epochs.count - 1; index++) {
    const next = epochs.of(epochs.first.cluster.epoch + index + 1);
    if (next === undefined || next.start.seq > durableSeq) return;
    const path = join(directory, voteLogName(index));
    await rm(path, { recursive: true, force: true }).catch((error: unknown) =>
      logger.warn(
        { path, error: describeError(error) },
        `the old vote log ${path} cannot be removed; delete it by hand`,
      ),
    );
  }
}
