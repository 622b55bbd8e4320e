/** Gives rules the memory back that they had at a replica's checkpoint, so that its later blocks come out as before. */
import { join } from "node:path";
import { NarsesError, originOf, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { loadHomeFiles } from "@narses/host";
import { verifyChain } from "@narses/mirror";
import { openStateAsStored } from "@narses/storage";
import type { CommandContext } from "../context.ts";
import { storedChain } from "./source.ts";

/**
 * Executes the blocks of a stopped replica up to its checkpoint, on a state in memory. It changes no stored data.
 * @throws NarsesError RECEIPT_INVALID if a block differs, or BLOCKS_MISSING.
 */
export async function replayHome(
  { output, signal }: CommandContext,
  home: string,
  app: StateMachine,
  snapshot: string | undefined,
): Promise<void> {
  const { epochs, dataDirectory } = await loadHomeFiles(home);
  const state = await openStateAsStored({ directory: join(dataDirectory, "state"), hasher, mustExist: true });
  const { durableSeq } = state;
  await state.close();
  const { blocks, parent, pruned } = await storedChain(dataDirectory, epochs.file);
  let executed = -1;
  async function* upToCheckpoint(): AsyncGenerator<Uint8Array> {
    for await (const block of blocks) {
      if (snapshot === undefined && (pruned ?? originOf(epochs.file)) !== undefined)
        throw new NarsesError(
          "BLOCKS_MISSING",
          `the blocks of ${home} do not begin at genesis; give --replay a snapshot`,
        );
      yield block;
      if (executed >= durableSeq) return;
    }
  }
  function onBlock(seq: number): void {
    signal.throwIfAborted();
    executed = seq;
    if (seq % 1_000 === 0) output.progress(`executed block ${seq} of ${durableSeq} again`, true);
  }
  await verifyChain(upToCheckpoint(), epochs.file, app, { parent, snapshot, onBlock });
}
