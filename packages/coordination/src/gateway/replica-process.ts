/** Runs a replica as a child process, which ends when this process does. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { CommandError, EXIT } from "@narses/cli";

const OUTPUT_KEPT = 4_000;
/** A replica that has not stopped after this long is killed. */
const STOP_MS = 10_000;

export interface ReplicaProcess {
  readonly pid: number | undefined;
  /** Resolves when the replica has caught up with the others, and rejects if it ends before. */
  readonly ready: Promise<void>;
  /** Resolves when the process has ended, with a sentence that says how. */
  readonly ended: Promise<string>;
  /** Both resolve when the process has ended. */
  stop(): Promise<void>;
  kill(): Promise<void>;
}

/**
 * Runs the command `start` of the program `script`. The program must use `endWithParent`.
 * @example
 * const replica = forkReplica(service.script, "cluster/replica-0");
 * await replica.ready;
 */
export function forkReplica(script: string, home: string): ReplicaProcess {
  const log = join(home, "replica.log");
  const child = fork(script, ["start", "--home", home, "--log-file", log], {
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  let printed = "";
  child.stderr?.on("data", (chunk: Buffer) => (printed = (printed + chunk.toString()).slice(-OUTPUT_KEPT)));
  child.on("error", ({ message }) => (printed += message));
  // The event "close" never comes after this process has disconnected.
  const streams = [child.stdout, child.stderr].map((stream) => stream && once(stream.resume(), "close"));
  const ended = Promise.allSettled([once(child, "exit"), ...streams]).then(() => {
    const how = child.signalCode ?? `status ${child.exitCode}`;
    return `the replica ${home} ended with ${how}; its log is ${log}\n${printed}`.trim();
  });
  const ready = new Promise<void>((resolve, reject) => {
    child.stdout?.once("data", () => resolve());
    void ended.then((how) => reject(new CommandError("REPLICA_ENDED", EXIT.setup, how, { home })));
  });
  ready.catch(() => undefined);
  const kill = async (): Promise<void> => {
    child.kill("SIGKILL");
    await ended;
  };
  const stop = async (): Promise<void> => {
    // Ctrl-C has already signalled the child, and a second signal would end it abruptly.
    if (child.connected) child.disconnect();
    const timer = setTimeout(() => void kill(), STOP_MS);
    await ended;
    clearTimeout(timer);
  };
  return { pid: child.pid, ready, ended, stop, kill };
}
