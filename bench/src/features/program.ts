/** A process that a scene has started. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";

const OUTPUT_KEPT = 20_000;
const OUTPUT_SHOWN = 600;

export class Program {
  readonly process: ChildProcess;
  /** Resolves with the exit status, or with null if a signal ended the process or it could not start. */
  readonly exited: Promise<number | null>;
  readonly #name: string;
  /** The end of both output streams, since the last match of `printed`. */
  #output = "";
  #onOutput = (): void => undefined;

  constructor(file: string, args: readonly string[], cwd: string, hasChannel = false) {
    this.#name = [file, ...args].join(" ");
    this.process = spawn(file, args, { cwd, stdio: ["pipe", "pipe", "pipe", hasChannel ? "ipc" : "ignore"] });
    const take = (chunk: Buffer | Error): void => {
      this.#output = (this.#output + String(chunk)).slice(-OUTPUT_KEPT);
      this.#onOutput();
    };
    this.process.stdout?.on("data", take);
    this.process.stderr?.on("data", take);
    this.process.on("error", take);
    this.exited = new Promise((resolve) => this.process.once("close", resolve));
  }

  get isRunning(): boolean {
    return this.process.pid !== undefined && this.process.exitCode === null && this.process.signalCode === null;
  }

  /** Waits for the end of the process, and returns its last output. @throws RangeError if it fails. */
  async succeeded(): Promise<string> {
    if ((await this.exited) !== 0) throw this.#failure();
    return this.#output;
  }

  /** Returns the result of `work`. @throws RangeError if the process ends first. */
  whileRunning<T>(work: Promise<T>): Promise<T> {
    return Promise.race([work, this.exited.then(() => Promise.reject(this.#failure()))]);
  }

  /** Waits until the process prints a match. The next call looks only at later output. */
  printed(pattern: RegExp): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#onOutput = () => {
      const found = pattern.exec(this.#output);
      if (found === null) return;
      this.#output = this.#output.slice(found.index + found[0].length);
      this.#onOutput = () => undefined;
      resolve();
    };
    this.#onOutput();
    return this.whileRunning(promise);
  }

  async stop(): Promise<void> {
    if (!this.isRunning) return;
    this.process.kill();
    await once(this.process, "exit");
  }

  #failure(): RangeError {
    return new RangeError(`${this.#name} ended: ${this.#output.slice(-OUTPUT_SHOWN)}`);
  }
}
