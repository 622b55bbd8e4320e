/** Reads the client's stream of verified blocks into the history. */
import { setTimeout as pause } from "node:timers/promises";
import { NarsesError, type AppClient } from "narses";
import { contentsOf } from "./contents.ts";
import type { History } from "./history.ts";
import type { ClusterWatch } from "./watch.ts";

/** While the history is behind, the listeners are notified once in this many blocks. */
const NOTIFY_EVERY = 50;
const RETRY_MS = 100;
const RETRY_AFTER_FAILURE_MS = 5_000;

export interface FollowerOptions {
  readonly client: Pick<AppClient, "blocks">;
  readonly watch: Pick<ClusterWatch, "head">;
  readonly history: History;
  /** The maximum number of past blocks to read at start-up. */
  readonly blocks: number;
  readonly signal: AbortSignal;
  readonly onBlocks: () => void;
  readonly note: (text: string) => void;
}

/** Resolves when the signal is aborted. */
export async function followBlocks(options: FollowerOptions): Promise<void> {
  const { client, watch, history, signal, onBlocks, note } = options;
  const wait = (ms: number): Promise<void> => pause(ms, undefined, { signal }).catch(() => undefined);
  while (watch.head === 0 && !signal.aborted) await wait(RETRY_MS);
  let from = Math.max(1, watch.head + 1 - options.blocks);
  while (!signal.aborted) {
    try {
      for await (const block of client.blocks({ from, signal })) {
        history.add(contentsOf(block, (request) => history.isFirst(request)));
        from = block.seq + 1;
        if (block.seq >= watch.head || block.seq % NOTIFY_EVERY === 0) onBlocks();
      }
    } catch (error) {
      if (signal.aborted) return;
      const isPruned = error instanceof NarsesError && error.code === "BLOCKS_PRUNED";
      note(`the gateway cannot read block ${from}: ${(error as Error).message}`);
      // No single replica can be believed about the oldest block that it keeps, so the distance is halved.
      if (isPruned && from < watch.head) from = Math.ceil((from + watch.head) / 2);
      else await wait(RETRY_AFTER_FAILURE_MS);
    }
  }
}
