/** Runs a replica as a child process. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { CommandError, EXIT } from "./failure.ts";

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

/** A replica's process, with the means to measure or disturb it. */
export interface ForkedReplica extends ReplicaProcess {
  signal(name: "SIGTERM" | "SIGKILL" | "SIGSTOP" | "SIGCONT"): void;
  send(message: object): void;
  /** Resolves with the next message of the process, and rejects if it ends before. */
  receive(): Promise<unknown>;
}

/**
 * Runs the command `start` of the program `script`, or `args` in its place. The program must print a line that begins
 * with `ready`. For `stop`, it must end when its parent disconnects, as it does with `endWithParent`.
 * @example
 * const replica = forkReplica(service.script, "cluster/replica-0");
 * await replica.ready;
 */
export function forkReplica(script: string, home: string, args?: readonly string[]): ForkedReplica {
  const log = join(home, "replica.log");
  const child = fork(script, args ?? ["start", "--home", home, "--log-file", log], {
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  let printed = "";
  child.stderr?.on("data", (chunk: Buffer) => (printed = (printed + chunk.toString()).slice(-OUTPUT_KEPT)));
  child.on("error", ({ message }) => (printed += message));
  // The event "close" never comes after this process has disconnected.
  const streams = [child.stdout, child.stderr].map((stream) => stream && once(stream.resume(), "close"));
  const ended = Promise.allSettled([once(child, "exit"), ...streams]).then(() => {
    const how = child.signalCode ?? `status ${child.exitCode}`;
    return `the replica ${home} ended with ${how}${existsSync(log) ? `; its log is ${log}` : ""}\n${printed}`.trim();
  });
  const failed = ended.then((how) => Promise.reject(new CommandError("REPLICA_ENDED", EXIT.setup, how, { home })));
  const ready = new Promise<void>((resolve, reject) => {
    child.stdout?.on("data", (chunk: Buffer) => /^ready\b/m.test(chunk.toString()) && resolve());
    failed.catch(reject);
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
  return {
    pid: child.pid,
    ready,
    ended,
    stop,
    kill,
    signal: (name) => void child.kill(name),
    send: (message) => void child.send(message, () => undefined),
    receive: () => Promise.race([failed, once(child, "message").then(([message]) => message as unknown)]),
  };
}
