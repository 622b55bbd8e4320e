/**
 * A replica of the counters: `program.ts HOME`. It reports to the test over IPC, so that the test also sees a replica
 * that no client can reach. It exits with status 0 only when the cluster has gone on without it.
 */
import { join } from "node:path";
import { NarsesError } from "@narses/core";
import { createPinoLogger, openLogDestination, startReplica } from "@narses/host";
import type { ReplicaStatus } from "@narses/runtime";
import { counters } from "./counters.ts";

export interface Report {
  readonly epoch: number;
  readonly seq: number;
  readonly block: string;
  readonly voters: readonly number[];
  readonly leads: boolean;
}

const REPORT_MS = 50;

function reportOf({ replica, epoch, head, voters, engine }: ReplicaStatus): Report {
  return { epoch, seq: head.seq, block: head.block, voters, leads: engine.active && engine.primary === replica };
}

const [home = ""] = process.argv.slice(2);
// The channel closes when the test ends, however that happens.
process.once("disconnect", () => process.kill(process.pid, "SIGKILL"));

const logger = createPinoLogger({}, openLogDestination(join(home, "log")));
const replica = await startReplica({ home, app: counters, logger }).catch((error: unknown) => {
  // A leaver that was killed after it had stored the next epoch refuses to start again.
  if (error instanceof NarsesError && error.message.includes("has been removed from the cluster")) return undefined;
  throw error;
});
if (replica !== undefined) {
  const reporting = setInterval(() => process.send?.(reportOf(replica.status())), REPORT_MS);
  const failure = await replica.stopped;
  clearInterval(reporting);
  if (failure !== undefined) throw failure;
}
// No call of process.exit: a leaver that keeps a socket or a timer open would never end, and the test must see that.
process.channel?.unref();
