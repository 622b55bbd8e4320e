/** Runs the replicas of a benchmark as child processes, which end when the benchmark does. */
import { loadAppModule } from "@narses/simulator/loader";
import type { ForkedReplica } from "../replica-process.ts";

/** The hidden subcommand of `bench` that calls `runReplica`. */
export const REPLICA_COMMAND = "replica";

/** The child's side. It answers every message with its CPU time. */
export async function runReplica(home: string, appPath: string): Promise<void> {
  process.once("disconnect", () => process.exit(0));
  const { createPinoLogger, startReplica, tuneProcess } = await import("@narses/host");
  tuneProcess();
  const { app } = await loadAppModule(appPath);
  const replica = await startReplica({ home, app, logger: createPinoLogger({ level: "error" }) });
  const answer = (): void => {
    const { user, system } = process.cpuUsage();
    process.send?.(user + system);
  };
  process.on("message", answer);
  process.stdout.write("\nready\n");
  const failure = await replica.stopped;
  process.off("message", answer);
  if (failure !== undefined) throw failure;
}

/** Returns the CPU time that the replica's process has used, in microseconds. */
export async function cpuUsOf(replica: ForkedReplica): Promise<number> {
  replica.send({});
  return Number(await replica.receive());
}
