/**
 * One lasting thread that ends calls of the main thread which run for too long.
 *
 * A call runs inside an evaluation of the in-process inspector, which opens no port. A termination unwinds only to that
 * evaluation. Anywhere else it would end the process, so the threads share a counter, which is odd while a call runs.
 * Whichever thread makes it even decides whether the call has finished or is terminated.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import type * as Inspector from "node:inspector";
import { isMainThread, Worker } from "node:worker_threads";
import { loadLazyGlobals } from "./lazy-globals.ts";

/** The time between two looks at the counter. The thread counts looks, so a stopped process uses up only one. */
const LOOK_MS = 100;
/** A call is ended up to two looks late, which is too coarse for a limit of fewer looks than this. */
const LOOKS_MIN = 5;
/** The most seconds that a call waits for a termination that is under way. Only a debugger can intercept one. */
const TERMINATION_SECONDS_MAX = 30;

/** The positions in the shared array of the counter, and of the running call's limit in looks. */
const COUNTER = 0;
const LIMIT = 1;

/** The thread's program is a text, so that it survives bundling. */
const PROGRAM = `
  const { Session } = require("node:inspector");
  const { parentPort, workerData: { cells, lookMs } } = require("node:worker_threads");
  let last = 0;
  let looks = 0;
  setInterval(() => {
    const call = Atomics.load(cells, ${COUNTER});
    looks = call === last ? looks + 1 : 0;
    last = call;
    if (call % 2 === 0 || looks < Atomics.load(cells, ${LIMIT})) return;
    if (Atomics.compareExchange(cells, ${COUNTER}, call, call + 1) !== call) return;
    const session = new Session();
    session.connectToMainThread();
    session.post("Runtime.terminateExecution", () => session.disconnect());
  }, lookMs);
  parentPort.postMessage("ready");`;

type Outcome<T> = { readonly value: T } | { readonly error: unknown };

export class Watchdog {
  readonly #inspector: typeof Inspector;
  readonly #session: Inspector.Session;
  readonly #lookMs: number;
  readonly #evaluation: { readonly expression: string; readonly allowUnsafeEvalBlockedByCSP: false };
  readonly #cells = new Uint32Array(new SharedArrayBuffer(8));
  #running: (() => void) | undefined;
  #isWatching = false;

  constructor(inspector: typeof Inspector, lookMs: number) {
    loadLazyGlobals();
    this.#inspector = inspector;
    this.#lookMs = lookMs;
    this.#session = new inspector.Session();
    this.#session.connect();
    // An evaluation reaches only globals. The name is unique, because a program may hold two copies of this module.
    const name = `narses_${randomUUID().replaceAll("-", "")}`;
    Object.defineProperty(globalThis, name, { value: () => this.#running?.(), configurable: true });
    this.#evaluation = { expression: `${name}()`, allowUnsafeEvalBlockedByCSP: false };
  }

  /** Starts the thread, unless evaluations cannot reach this module, as in the sandbox of a test runner. */
  async start(): Promise<void> {
    if (this.within(0, () => true) === undefined) return this.#session.disconnect();
    const workerData = { cells: this.#cells, lookMs: this.#lookMs };
    // Without options and environment, the thread loads none of the modules that the program preloads.
    const worker = new Worker(PROGRAM, { eval: true, execArgv: [], env: {}, workerData });
    const giveUp = (): void => {
      this.#isWatching = false;
    };
    worker.on("error", giveUp).on("exit", giveUp);
    await once(worker, "message");
    worker.unref();
    this.#isWatching = true;
  }

  /** Returns false for a short limit, inside another call, and while the process listens for a debugger. */
  canWatch(limitMs: number): boolean {
    const isFree = this.#isWatching && this.#running === undefined;
    return isFree && limitMs >= LOOKS_MIN * this.#lookMs && this.#inspector.url() === undefined;
  }

  /** Returns undefined if `run` was ended. Ask `canWatch` first. */
  within<T>(limitMs: number, run: () => T): { readonly value: T } | undefined {
    let outcome: Outcome<T> | undefined;
    Atomics.store(this.#cells, LIMIT, Math.ceil(limitMs / this.#lookMs));
    // V8 puts a function literal that is assigned to a property into the old generation, where it would keep the
    // results of every slot alive until a full collection.
    const running = (): void => {
      outcome = this.#watched(run);
    };
    this.#running = running;
    try {
      this.#session.post("Runtime.evaluate", this.#evaluation);
    } finally {
      this.#running = undefined;
    }
    if (outcome !== undefined && "error" in outcome) throw outcome.error;
    return outcome;
  }

  #watched<T>(run: () => T): Outcome<T> | undefined {
    const call = Atomics.add(this.#cells, COUNTER, 1) + 1;
    let outcome: Outcome<T>;
    try {
      outcome = { value: run() };
    } catch (error) {
      outcome = { error };
    }
    if (Atomics.compareExchange(this.#cells, COUNTER, call, call + 1) === call) return outcome;
    // The other thread was first. Its termination must arrive here, and not in later code.
    const never = new Int32Array(new SharedArrayBuffer(4));
    for (let i = 0; i < 100 * TERMINATION_SECONDS_MAX; i++) Atomics.wait(never, 0, 0, 10);
    return undefined;
  }
}

/** Resolves with undefined in a worker thread, and where the inspector or threads are missing or forbidden. */
export async function startWatchdog(lookMs: number = LOOK_MS): Promise<Watchdog | undefined> {
  // Other runtimes imitate Node's modules, but not how its inspector terminates a call.
  if (!isMainThread || "bun" in process.versions || "deno" in process.versions) return undefined;
  try {
    const watchdog = new Watchdog(await import("node:inspector"), lookMs);
    await watchdog.start();
    return watchdog;
  } catch {
    return undefined;
  }
}
