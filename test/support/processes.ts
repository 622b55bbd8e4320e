/** Child processes that end with the current test. */
import { type ChildProcess, spawn, type SpawnOptions } from "node:child_process";
import { readFileSync } from "node:fs";
import { onTestFailed, onTestFinished } from "vitest";
import { eventually } from "./wait.ts";

const OUTPUT_KEPT = 100_000;
const OUTPUT_SHOWN = 1_500;

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export class Child {
  readonly process: ChildProcess;
  /** Resolves with the exit status, or with null if a signal ended the process. */
  readonly exited: Promise<number | null>;
  stdout = "";
  stderr = "";
  readonly #name: string;

  constructor(program: string, args: readonly string[], options: SpawnOptions = {}) {
    this.#name = [program, ...args].join(" ");
    this.process = spawn(program, args, options);
    for (const stream of ["stdout", "stderr"] as const)
      this.process[stream]?.on("data", (chunk: Buffer) => {
        this[stream] = (this[stream] + chunk.toString()).slice(-OUTPUT_KEPT);
      });
    this.process.once("error", (error) => (this.stderr += error.message));
    this.exited = new Promise((resolve) => this.process.once("close", resolve));
    onTestFinished(() => this.kill());
  }

  /** Prints the end of the process's output if the test fails. */
  logOnFailure(): this {
    onTestFailed(() => void process.stderr.write(this.log));
    return this;
  }

  /** The command and the end of its output. */
  get log(): string {
    return `${this.#name}:\n${this.stdout.slice(-OUTPUT_SHOWN)}${this.stderr.slice(-OUTPUT_SHOWN)}\n`;
  }

  get isRunning(): boolean {
    return this.process.exitCode === null && this.process.signalCode === null;
  }

  /** Waits until the process has printed a match. It fails at once if the process ends before that. */
  async printed(pattern: RegExp): Promise<void> {
    const ended = await eventually(() => {
      if (pattern.test(this.stdout)) return false;
      if (!this.isRunning) return true;
      throw new RangeError(`${this.#name} has not printed ${String(pattern)}, only: ${this.stdout}`);
    });
    if (ended) throw new RangeError(`${this.#name} ended before it printed ${String(pattern)}: ${this.stderr}`);
  }

  /** Waits for the end of the process, whether it succeeds or not. */
  async ended(): Promise<Ended> {
    const status = await this.exited;
    return { status, stdout: this.stdout, stderr: this.stderr };
  }

  /** Returns the highest resident memory that the process has had, in megabytes. */
  peakMegabytes(): number {
    const status = readFileSync(`/proc/${String(this.process.pid)}/status`, "utf8");
    return Number(/^VmHWM:\s*(\d+) kB$/m.exec(status)?.[1]) / 1_000;
  }

  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    if (!this.isRunning) return;
    // The process's own children may hold its pipes open, so "close" may come much later.
    const gone = new Promise((resolve) => this.process.once("exit", resolve));
    this.process.kill(signal);
    await gone;
  }
}

/** Runs a program to its end and returns what it printed. It throws if the program fails. */
export async function run(program: string, args: readonly string[], options: SpawnOptions = {}): Promise<string> {
  const child = new Child(program, args, options);
  // A test that times out does not say what it waited for. This hook runs before the one that kills the process.
  onTestFinished(() => {
    if (child.isRunning) process.stderr.write(`This program has not ended: ${child.log}`);
  });
  const status = await child.exited;
  if (status !== 0)
    throw new RangeError(`${program} ${args.join(" ")} ended with ${String(status)}: ${child.stdout}${child.stderr}`);
  return child.stdout;
}
