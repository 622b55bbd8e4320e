/** Runs a program that reports events as lines of JSON, and that reads commands from standard input. */
import { spawn, type ChildProcess } from "node:child_process";
import { createInterface } from "node:readline";

export interface JsonLine {
  readonly event?: string;
  readonly [field: string]: unknown;
}

export interface JsonProgramOptions {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
}

export class JsonProgram {
  readonly #child: ChildProcess;
  readonly #lines: JsonLine[] = [];
  readonly #waiting = new Set<() => void>();
  #ended = false;
  readonly exited: Promise<number | null>;

  constructor(command: string, args: readonly string[], { cwd, env = process.env }: JsonProgramOptions) {
    this.#child = spawn(command, args, { cwd, env, stdio: ["pipe", "pipe", "inherit"] });
    this.exited = new Promise((resolve) => void this.#child.once("close", resolve));
    void this.exited.then(() => this.#wake((this.#ended = true)));
    if (this.#child.stdout !== null)
      createInterface({ input: this.#child.stdout }).on("line", (line) =>
        this.#wake(this.#lines.push(JSON.parse(line) as JsonLine)),
      );
  }

  #wake(_: unknown): void {
    for (const wake of this.#waiting) wake();
    this.#waiting.clear();
  }

  /** Waits for the next line that matches, and discards the lines before it. */
  async until(fits: (line: JsonLine) => boolean): Promise<JsonLine> {
    for (;;) {
      const index = this.#lines.findIndex(fits);
      if (index >= 0) return this.#lines.splice(0, index + 1).at(-1) ?? {};
      if (this.#ended)
        throw new RangeError(
          `the program exited with status ${String(this.#child.exitCode)}; its unread lines are ${JSON.stringify(this.#lines)}`,
        );
      await new Promise<void>((resolve) => void this.#waiting.add(resolve));
    }
  }

  next(event: string): Promise<JsonLine> {
    return this.until((line) => line.event === event);
  }

  type(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }
  end(): void {
    this.#child.stdin?.end();
  }
  kill(signal: NodeJS.Signals = "SIGKILL"): void {
    this.#child.kill(signal);
  }
}
