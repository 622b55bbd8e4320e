/** Production mirrors of the simulator's counter. They read linearizably, and crash and restart on their own state. */
import { NarsesError, type Application } from "@narses/core";
import { hasher } from "@narses/crypto";
import { RunningMirror } from "@narses/mirror/core";
import type { AppClient, Timers } from "@narses/client";
import { silentLogger } from "@narses/runtime";
import { MemoryBackend, openStateOver } from "@narses/storage/portable";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { counterApp } from "../replica/counter-app.ts";
import type { CounterHistory } from "./counter-history.ts";

const READ_MEAN_US = 50_000;
const RESTART_PROBABILITY = 0.03;
const OUTAGE_MEAN_US = 400_000;
/** A read gives up after this long, which is no failure while the network is broken. */
const READ_TIMEOUT_MS = 500;

export interface SimMirrorOptions {
  readonly name: string;
  readonly bucketBits: number;
  readonly history: CounterHistory;
  readonly random: Random;
  readonly timers: Timers;
  readonly connect: () => Promise<AppClient>;
  readonly sleep: (us: number) => Promise<void>;
  readonly isHealed: () => boolean;
  readonly onRead: (seq: number) => void;
  readonly onReset: () => void;
  readonly fail: (error: unknown) => void;
}

export class SimMirror {
  /** The number of linearizable reads that were answered. */
  reads = 0;
  /** True once a read that began after the faults had ended is answered. */
  isDone = false;
  readonly #options: SimMirrorOptions;
  #mirror: RunningMirror | undefined;
  #disk = new MemoryBackend();

  constructor(options: SimMirrorOptions) {
    this.#options = options;
  }

  async run(): Promise<void> {
    const { random, sleep, isHealed } = this.#options;
    let mirror = await this.#start();
    while (!isHealed()) {
      this.readNow();
      await sleep(random.exponential(READ_MEAN_US));
      if (!random.chance(RESTART_PROBABILITY)) continue;
      await mirror.close();
      await sleep(random.exponential(OUTAGE_MEAN_US));
      mirror = await this.#start();
    }
    await this.#read(mirror, Infinity);
    await mirror.close();
    this.isDone = true;
  }

  /** Begins a read that may give up. */
  readNow(): void {
    if (this.#mirror === undefined) return;
    this.#read(this.#mirror, READ_TIMEOUT_MS).catch((error: unknown) => {
      const hasGivenUp = error instanceof NarsesError && (error.code === "TIMEOUT" || error.code === "CLOSED");
      if (!hasGivenUp) this.#options.fail(error);
    });
  }

  async #read(mirror: RunningMirror, timeoutMs: number): Promise<void> {
    const { history, name } = this.#options;
    const judge = history.beginRead();
    const { result, seq } = await mirror.query(null, { timeoutMs });
    judge(result, `a linearizable read of ${name} after slot ${seq}`);
    history.judgeProven(result, seq);
    this.reads++;
    this.#options.onRead(seq);
  }

  async #start(): Promise<RunningMirror> {
    const { name, bucketBits, timers, connect, fail } = this.#options;
    const client = await connect();
    this.#disk = this.#disk.fork();
    const state = await openStateOver({ hasher, bucketBits }, this.#disk);
    let last: number = state.durableSeq;
    const mirror = new RunningMirror({
      client,
      state,
      timers,
      app: counterApp as Application,
      logger: silentLogger,
      onBlock({ seq }) {
        if (seq !== last + 1) throw new Violation("safety", "real-client", `${name} showed block ${seq} after ${last}`);
        last = seq;
      },
      onReset: ({ seq }) => {
        this.#options.onReset();
        last = seq;
      },
    });
    void mirror.stopped.then((error) => error === undefined || fail(error));
    this.#mirror = mirror;
    return mirror;
  }
}
