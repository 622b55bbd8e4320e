/** Runs replicas as child processes that the demo can start, kill and restart. No process is left behind. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { NarsesError } from "narses";
import { forkReplica, type ForkedReplica } from "@narses/cli";

/** The programs run the way this process does, either from the sources or bundled. */
const pathOf = (source: string, bundled: string | URL): string =>
  fileURLToPath(new URL(import.meta.url.endsWith(".ts") ? source : bundled, import.meta.url));
const LEDGER = pathOf("../main.ts", "../../bin/narses-ledger.js");
/** The replicas of `demo --serve` run a program that accepts fault commands. */
const STAGED = pathOf("./staged-replica.ts", new URL("./staged-replica.js", import.meta.url));
/** A replica that is not ready after this long is killed. On a busy machine, loading it can take a minute. */
const READY_MS = 300_000;

export class ReplicaProcess {
  readonly id: number;
  readonly #home: string;
  readonly #staged: boolean;
  #child: ForkedReplica | undefined;

  constructor(id: number, home: string, { staged = false }: { readonly staged?: boolean } = {}) {
    this.id = id;
    this.#home = home;
    this.#staged = staged;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Resolves when the replica is ready. Only a staged replica can rejoin. */
  async start({ rejoin = false }: { readonly rejoin?: boolean } = {}): Promise<void> {
    const home = this.#home;
    const child = this.#staged
      ? forkReplica(STAGED, home, rejoin ? [home, "--rejoin"] : [home])
      : forkReplica(LEDGER, home);
    this.#child = child;
    let late: string | undefined;
    const timer = setTimeout(() => {
      late = `it was killed after ${READY_MS / 1_000} s; try again when the machine is less busy`;
      void child.kill();
    }, READY_MS);
    await child.ready
      .finally(() => clearTimeout(timer))
      .catch(({ message }: Error) => {
        throw new NarsesError("CLOSED", `replica ${this.id} did not become ready: ${late ?? message}`);
      });
  }

  /** Resolves when the process is gone. */
  async end(signal: "SIGKILL" | "SIGTERM"): Promise<void> {
    this.#child?.signal(signal);
    await this.#child?.ended;
  }

  /** Sends a fault command. It works only for a running staged replica. */
  order(order: Readonly<Record<string, unknown>>): void {
    this.#child?.send(order);
  }

  /** Pauses, resumes or kills the process without waiting. */
  signal(signal: "SIGSTOP" | "SIGCONT" | "SIGKILL"): void {
    this.#child?.signal(signal);
  }
}

export interface CommandResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs one command of the ledger to its end. */
export const runCommand = (args: readonly string[]): Promise<CommandResult> =>
  new Promise((resolve) => {
    const child = execFile(process.execPath, [...process.execArgv, LEDGER, ...args], (_error, stdout, stderr) =>
      resolve({ status: child.exitCode ?? 1, stdout, stderr }),
    );
  });
