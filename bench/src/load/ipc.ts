/** Makes calls from this process to its children over Node's IPC channel. Each call gets one answer, in any order. */
import { spawn, type ChildProcess } from "node:child_process";
import { NarsesError } from "@narses/core";

interface Call {
  readonly id: number;
  readonly method: string;
  readonly params: unknown;
}

type Answer = { readonly id: number; readonly value: unknown } | { readonly id: number; readonly error: string };

export type Handlers = Readonly<Record<string, (params: never) => unknown>>;

/** Answers calls in a child process, and exits when the parent disconnects. */
export function serve(handlers: Handlers): void {
  const answer = async ({ id, method, params }: Call): Promise<Answer> => {
    try {
      const handler = handlers[method];
      if (handler === undefined) throw new RangeError(`no method ${method}`);
      return { id, value: (await handler(params as never)) ?? null };
    } catch (error) {
      return { id, error: error instanceof Error ? (error.stack ?? error.message) : String(error) };
    }
  };
  process.on("message", (call: Call) => void answer(call).then((message) => process.send?.(message)));
  process.on("disconnect", () => process.exit(0));
  process.send?.({ id: 0, value: "ready" });
}

export interface ChildCommand {
  readonly name: string;
  readonly args: readonly string[];
  readonly cwd?: string;
  /** Environment variables to add to those of this process. */
  readonly env?: Readonly<Record<string, string>>;
}

const OUTPUT_KEPT = 4_000;
const READY_MS = 180_000;
const END_MS = 5_000;

export class Child {
  readonly name: string;
  /** Resolves when the child is ready for calls. */
  readonly ready: Promise<void>;
  readonly exited: Promise<void>;
  readonly #process: ChildProcess;
  readonly #open = new Map<
    number,
    { readonly resolve: (value: unknown) => void; readonly reject: (error: Error) => void }
  >();
  #nextId = 1;
  #output = "";

  constructor({ name, args, cwd, env }: ChildCommand) {
    this.name = name;
    this.#process = spawn(process.execPath, [...args], {
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      serialization: "advanced",
      ...(cwd !== undefined && { cwd }),
      ...(env !== undefined && { env: { ...process.env, ...env } }),
    });
    for (const stream of [this.#process.stdout, this.#process.stderr])
      stream?.on("data", (chunk: Buffer) => (this.#output = (this.#output + chunk.toString()).slice(-OUTPUT_KEPT)));
    this.ready = new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new NarsesError("TIMEOUT", `${name} was not ready within ${READY_MS / 1_000} s: ${this.#output}`)),
        READY_MS,
      );
      const settle =
        <T>(then: (value: T) => void) =>
        (value: T): void => {
          clearTimeout(timer);
          then(value);
        };
      this.#open.set(0, { resolve: settle(() => resolve()), reject: settle(reject) });
    });
    this.exited = new Promise((resolve) => {
      this.#process.once("exit", (code, signal) => {
        for (const { reject } of this.#open.values())
          reject(
            new NarsesError("CLOSED", `${name} ended with ${signal ?? `status ${String(code)}`}: ${this.#output}`),
          );
        this.#open.clear();
        resolve();
      });
    });
    // Callers that wait for `ready` still see a failure. This only prevents an unhandled rejection when none does.
    this.ready.catch(() => undefined);
    this.#process.on("message", (answer: Answer) => {
      const waiting = this.#open.get(answer.id);
      this.#open.delete(answer.id);
      if ("error" in answer) waiting?.reject(new NarsesError("CALL_FAILED", `${name}: ${answer.error}`));
      else waiting?.resolve(answer.value);
    });
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  get running(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  call<T>(method: string, params: unknown = {}): Promise<T> {
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#open.set(id, { resolve: resolve as (value: unknown) => void, reject });
      this.#process.send({ id, method, params } satisfies Call, (error) => {
        if (error !== null) reject(error);
      });
    });
  }

  /** Waits for `work`, but fails with the child's output as soon as the child ends. */
  whileRunning<T>(work: Promise<T>): Promise<T> {
    const id = this.#nextId++;
    return new Promise<T>((resolve, reject) => {
      this.#open.set(id, { resolve: () => undefined, reject });
      work.then(resolve, reject);
      if (!this.running) reject(new NarsesError("CLOSED", `${this.name} has ended: ${this.#output}`));
    }).finally(() => this.#open.delete(id));
  }

  /** Waits until the child prints a text that matches. */
  printed(pattern: RegExp): Promise<void> {
    return this.whileRunning(
      new Promise((resolve) => {
        this.#process.stdout?.on("data", () => {
          if (pattern.test(this.#output)) resolve();
        });
      }),
    );
  }

  /** Suspends or continues the child, on the systems that can. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    if (process.platform !== "win32") this.#process.kill(signal);
  }

  /** Lets the child exit by itself, so it writes its CPU profile. Kills it if it has not exited after `END_MS`. */
  async end(): Promise<void> {
    if (this.#process.connected) this.#process.disconnect();
    const timer = setTimeout(() => this.#process.kill("SIGKILL"), END_MS);
    await this.exited;
    clearTimeout(timer);
  }

  /** Sends the signal, and resolves when the child has exited. */
  async kill(signal: "SIGKILL" | "SIGTERM" = "SIGKILL"): Promise<void> {
    if (this.running) this.#process.kill(signal);
    await this.exited;
  }
}
