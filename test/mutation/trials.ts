/** Runs trials in one lasting Vitest worker, and replaces the worker when a mutant hangs or ends it. */
import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createVitest, type Vitest } from "vitest/node";
import { ROOT } from "./targets.ts";
import type { Outcome, Trial } from "./trial-runner.ts";

/** No trial without a mutant comes near this time, even on a busy machine. */
const TRIAL_MS_MAX = 300_000;
const TEST_MS_MAX = 60_000;
/** Each trial leaves its test file in memory, so a worker is replaced after this many. */
const TRIALS_PER_WORKER = 1_000;

interface Worker {
  readonly pid: number;
  readonly socket: Socket;
  readonly lines: AsyncIterator<string, undefined>;
  readonly ended: Promise<unknown>;
  trials: number;
}

export class Trials {
  readonly #sources: ReadonlyMap<string, string>;
  readonly #server = createServer({ noDelay: true });
  #vitest: Vitest | undefined;
  #worker: Worker | undefined;

  /** `sources` has the instrumented text for each absolute path. The files on disk never change. */
  constructor(sources: ReadonlyMap<string, string>) {
    this.#sources = sources;
  }

  async run(trial: Trial): Promise<Outcome> {
    const file = join(ROOT, trial.file);
    this.#worker ??= await this.#startWorker(file);
    const worker = this.#worker;
    const timer = setTimeout(() => process.kill(worker.pid, "SIGKILL"), TRIAL_MS_MAX);
    worker.socket.write(`${JSON.stringify({ ...trial, file })}\n`);
    const { value } = await worker.lines.next().catch(() => ({ value: undefined }));
    clearTimeout(timer);
    if (value === undefined || ++worker.trials >= TRIALS_PER_WORKER) await this.#stopWorker();
    if (value !== undefined) return JSON.parse(value) as Outcome;
    return { failure: { test: -1, text: "the test process hung or ended" }, calls: 0, tests: [] };
  }

  async close(): Promise<void> {
    await this.#stopWorker();
    await this.#vitest?.close();
    this.#server.close();
  }

  async #startVitest(): Promise<Vitest> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    const resolve = { conditions: ["@narses/source"] };
    const test = {
      runner: join(ROOT, "test/mutation/trial-runner.ts"),
      env: { TRIALS_PORT: String((this.#server.address() as AddressInfo).port) },
      execArgv: ["--max-semi-space-size=64"],
      // The cache knows a module by its file on disk, so it would mix up the plain and the instrumented text.
      fsModuleCache: false,
      testTimeout: TEST_MS_MAX,
      // A hook may found and grow a whole cluster, which takes over a minute on a busy machine.
      hookTimeout: TRIAL_MS_MAX,
    };
    const mutate = { name: "mutate", enforce: "pre", load: (path: string) => this.#sources.get(join(path)) } as const;
    const options = { root: ROOT, config: false, watch: false } as const;
    return createVitest(
      "test",
      { ...options, ...test, reporters: [{}] },
      { resolve, ssr: { resolve }, plugins: [mutate] },
    );
  }

  async #startWorker(file: string): Promise<Worker> {
    this.#vitest ??= await this.#startVitest();
    const connected = once(this.#server, "connection") as Promise<[Socket]>;
    const ended = this.#vitest.runTestSpecifications([this.#vitest.getRootProject().createSpecification(file)]);
    const first = await Promise.race([connected, ended]);
    if (!Array.isArray(first)) throw new AggregateError(first.unhandledErrors, "the test process did not start");
    const [socket] = first;
    const lines = createInterface(socket)[Symbol.asyncIterator]();
    return { pid: Number((await lines.next()).value), socket, lines, ended, trials: 0 };
  }

  async #stopWorker(): Promise<void> {
    this.#worker?.socket.destroy();
    await this.#worker?.ended;
    this.#worker = undefined;
  }
}
