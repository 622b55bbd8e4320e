/** The application of the scenarios, and the way to start its replicas. */
import { createHash } from "node:crypto";
import { defineStateMachine, type Logger } from "@narses/core";
import { startReplica, type RunningReplica } from "@narses/host";
import { openVoteLog } from "@narses/storage";

const FILLERS = 300;
const FILLERS_PER_WRITE = 8;
const FILLER_BYTES = 2_500;

/**
 * Adds a number to a list, and returns the list. Each write also replaces some incompressible values, so that pages
 * split and page files fill up with garbage.
 */
export const app = defineStateMachine<number, readonly number[], null, readonly number[]>({
  genesis: (_data, store) => store.put("writes", []),
  apply(write, { store }) {
    const writes = [...(store.get("writes") as number[]), write];
    store.put("writes", writes);
    for (let i = 0; i < FILLERS_PER_WRITE; i++) {
      const filler = writes.length * FILLERS_PER_WRITE + i;
      const bytes = createHash("shake128", { outputLength: FILLER_BYTES }).update(String(filler)).digest();
      store.put(`filler/${filler % FILLERS}`, new Uint8Array(bytes));
    }
    return writes;
  },
  query: (_question, { store }) => store.get("writes") as number[],
});

/** Starts a replica that prunes its blocks and recycles the segments of its vote log within a short run. */
export function startSmallReplica(home: string, logger: Logger): Promise<RunningReplica> {
  return startReplica({
    home,
    app,
    logger,
    keepBlocksByDefault: 8,
    voteLog: (options) => openVoteLog({ ...options, segmentBytes: 16 << 10 }),
  });
}
