/** Runs the replicas of a benchmark as child processes, which end when the benchmark does. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { loadAppModule } from "@narses/simulator/loader";
import { CommandError, EXIT } from "../failure.ts";

/** The hidden subcommand of `bench` that calls `runReplica`. */
export const REPLICA_COMMAND = "replica";
const OUTPUT_KEPT = 2_000;

export interface ReplicaProcess {
  /** Resolves when the replica listens. */
  readonly ready: Promise<unknown>;
  /** Returns the CPU time that the process has used, in microseconds. */
  cpuUs(): Promise<number>;
  kill(): Promise<void>;
}

/** The child's side. It answers every message with its CPU time, and sends that once unasked when it is ready. */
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
  answer();
  const failure = await replica.stopped;
  process.off("message", answer);
  if (failure !== undefined) throw failure;
}

export function forkReplica(home: string, appPath: string): ReplicaProcess {
  const child = fork(process.argv[1] ?? "", ["bench", REPLICA_COMMAND, home, appPath], { silent: true });
  let printed = "";
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (chunk: Buffer) => (printed = (printed + chunk.toString()).slice(-OUTPUT_KEPT)));
  child.on("error", ({ message }) => (printed += message));
  const closed = new Promise((resolve) => child.once("close", resolve));
  const failed = closed.then(() => {
    throw new CommandError("REPLICA_ENDED", EXIT.setup, `a replica of the benchmark has ended:\n${printed.trim()}`);
  });
  failed.catch(() => undefined); // Only a caller that waits for an answer needs this error.
  const answer = async (): Promise<number> => Number((await Promise.race([once(child, "message"), failed]))[0]);
  return {
    ready: answer(),
    cpuUs() {
      if (!child.connected) return failed;
      child.send("cpu");
      return answer();
    },
    async kill() {
      child.kill("SIGKILL");
      await closed;
    },
  };
}
