/** Plays a scenario on real processes, with their disks, signatures and sockets, and counts what they send. */
import type { Client } from "@narses/client";
import {
  batchOf,
  bundleBytes,
  busiestBytesOf,
  merged,
  parametersOf,
  requireTookPlace,
  stepsOf,
  sum,
  volumeOf,
  type Case,
  type Snapshot,
  type Step,
  type Traffic,
  type Volume,
} from "../complexity/index.ts";
import { PATIENCE_MS, primaryOf, withProcesses, type Processes } from "./processes.ts";
import type { Sample } from "./replica-process.ts";
import type { TapOrder, TapSample } from "./tap.ts";

/** The number of batches over which the unpaced figures are averaged. */
const UNPACED_BATCHES = 10;
/** With these, a busy machine does not make the replicas replace their primary. */
const PATIENT = { requestTimeoutTicks: 6_000, proposalDelayTicksMax: 0, timestampPrecisionMs: 86_400_000 };
/** With this delay, a client neither repeats a bundle nor copies it to the backups during a count. */
const NO_COPIES_MS = 86_400_000;
const NOTHING: Volume = { messages: 0, bytes: 0 };

export interface RealCount extends Volume {
  readonly byType: Traffic;
  readonly busiestBytes: number;
  readonly requests: Volume;
  readonly replies: Volume;
  /** What framing, multiplexing and encryption add at the sockets. TCP's and IP's headers are not included. */
  readonly transportBytes: number;
  /** The mean of a batch while the replicas run freely, with their heartbeats, STATUS messages and repetitions. */
  readonly unpaced?: Volume;
}

const tapsOf = (samples: readonly Sample[]): TapSample[] => samples.flatMap(({ tap }) => tap ?? []);

function countOf(samples: readonly Sample[]): RealCount {
  const taps = tapsOf(samples);
  const byType = merged(taps.map(({ sent }) => sent));
  const { messages, bytes } = volumeOf(byType);
  const { requests = NOTHING, replies = NOTHING } = merged(taps.map(({ clients }) => clients));
  const transportBytes = sum(taps.map(({ socketBytes }) => socketBytes)) - bytes;
  const busiestBytes = busiestBytesOf(taps.map(({ sent }) => sent));
  return { messages, bytes, byType, busiestBytes, requests, replies, transportBytes };
}

/** Returns an operation that msgpack encodes in exactly `bytes` bytes. An array around it adds one. */
function operationOf(bytes: number): unknown {
  if (bytes <= 1) return null;
  if ([258, 65_539, 65_540].includes(bytes)) return [operationOf(bytes - 1)];
  return new Uint8Array(bytes - (bytes < 258 ? 2 : bytes < 65_539 ? 3 : 5));
}

/** Paces the replicas in rounds. It waits for events and never for a time, so a slow process changes no count. */
class Pacer {
  samples: readonly Sample[] = [];
  readonly #processes: Processes;
  readonly #clients: readonly Client[];
  readonly #crashed = new Set<number>();
  #lose: readonly string[] = [];
  /** Frames can be lost while the connections come up, so sent and arrived frames match only after a fresh count. */
  #isBalanced = false;

  constructor(processes: Processes, clients: readonly Client[]) {
    this.#processes = processes;
    this.#clients = clients;
  }

  /** Gives an order, and waits until every frame has arrived and no replica has anything left to do. */
  async order(orderFor: (id: number) => TapOrder): Promise<void> {
    await this.#processes.sample(orderFor);
    let before = "";
    this.samples = await this.#processes.until("finish a round", (samples) => {
      const arrived = sum(tapsOf(samples).map((tap) => tap.arrived));
      const now = [arrived, ...samples.map(({ counters }) => counters.turns)].join();
      const isStill =
        now === before && samples.every(({ engine, tap }) => engine.executedSeq >= (tap?.decidedSeq ?? 0));
      before = now;
      return isStill && (!this.#isBalanced || arrived >= countOf(samples).messages);
    });
  }

  get snapshot(): Snapshot {
    return { statuses: this.samples.map(({ engine }) => engine), crashed: new Set(this.#crashed) };
  }

  /** The number of frames that wait at each replica that has not crashed. */
  get #waiting(): readonly number[] {
    return tapsOf(this.samples).map(({ waiting }, id) => (this.#crashed.has(id) ? 0 : waiting));
  }

  async settle(): Promise<void> {
    while (sum(this.#waiting) > 0) await this.order((id) => ({ deliver: this.#waiting[id] ?? 0, lose: this.#lose }));
  }

  /** Resolves with the answers. An open slot gets none. */
  send(bundles: readonly number[], payloadBytes: number): Promise<(readonly PromiseSettledResult<unknown>[])[]> {
    const operation = operationOf(payloadBytes);
    return Promise.all(
      bundles.map((length, i) =>
        (this.#clients[i] as Client).submitMany(Array<unknown>(length).fill(operation), { timeoutMs: PATIENCE_MS }),
      ),
    );
  }

  async submit(bundles: readonly number[], payloadBytes: number): Promise<void> {
    const { parameters, replicas } = this.#processes.cluster;
    const copies = bundles.map((length) =>
      bundleBytes(length, payloadBytes) > parameters.largeBundleBytes ? replicas.length : 1,
    );
    const expected = countOf(this.samples).requests.messages + sum(copies);
    this.send(bundles, payloadBytes).catch(() => undefined);
    await this.#processes.until("receive a request", (samples) => countOf(samples).requests.messages >= expected);
    await this.order(() => ({}));
    await this.settle();
  }

  async play(step: Step, one: Case): Promise<void> {
    const at = (replicas: readonly number[], order: TapOrder): Promise<void> =>
      this.order((id) => (replicas.includes(id) ? order : {}));
    switch (step.type) {
      case "order": {
        const executed = Math.max(...this.samples.map(({ engine }) => engine.executedSeq));
        for (let seq = executed; seq < step.upTo; seq++) await this.submit([1], 1);
        return;
      }
      case "submit":
        return this.submit(batchOf(one).bundles, one.payloadBytes);
      case "lose":
        this.#lose = step.types;
        return;
      case "crash":
        for (const id of step.replicas) this.#crashed.add(id);
        return;
      case "give":
        return at(step.replicas, { input: step.input });
      case "wait":
        await at(step.replicas, { ticks: step.ticksMin });
        while (sum(this.#waiting) === 0) await at(step.replicas, { ticks: 1 });
        return;
      case "checkpoint":
        await this.#processes.until("store a checkpoint", (samples) =>
          tapsOf(samples).every(({ checkpoints }, id) => checkpoints > 0 || this.#crashed.has(id)),
        );
        return this.order((id) => (this.#crashed.has(id) ? {} : { checkpoint: true }));
      case "count":
        this.#isBalanced = true;
        return this.order(() => ({ count: true }));
    }
  }
}

async function unpacedOf(processes: Processes, pacer: Pacer, one: Case): Promise<Volume> {
  await processes.sample(() => ({ paced: false, checkpoint: true, count: true }));
  for (let batch = 0; batch < UNPACED_BATCHES; batch++) {
    for (const answer of (await pacer.send(batchOf(one).bundles, one.payloadBytes)).flat())
      if (answer.status === "rejected") throw answer.reason;
  }
  const isLevel = (all: readonly Sample[]): boolean => new Set(all.map(({ engine }) => engine.executedSeq)).size === 1;
  const { messages, bytes } = countOf(await processes.until("execute every batch", isLevel));
  return { messages: messages / UNPACED_BATCHES, bytes: bytes / UNPACED_BATCHES };
}

export function countReal(signal: AbortSignal, one: Case): Promise<RealCount> {
  const { bundles } = batchOf(one);
  const parameters = { ...parametersOf(one), ...PATIENT };
  const options = { ...one, clients: bundles.length, app: "narses:log", genesis: null, parameters };
  return withProcesses(signal, { ...options, conditions: { tapped: true } }, async (processes) => {
    await processes.sample(() => ({ paced: false }));
    const timeouts = { connectMs: PATIENCE_MS, retransmitMs: NO_COPIES_MS, retransmitMaxMs: NO_COPIES_MS };
    const pacer = new Pacer(processes, await processes.connect({ replicasNeeded: one.n, timeouts }));
    await pacer.order(() => ({ paced: true }));
    await pacer.settle();
    await pacer.play({ type: "count" }, one);
    // From their first answers, the clients learn which replica leads.
    if (one.scenario === "batch") await pacer.submit(bundles, one.payloadBytes);
    let before = pacer.snapshot;
    for (const step of stepsOf(one, primaryOf(pacer.samples), parameters)) {
      if (step.type === "count") before = pacer.snapshot;
      await pacer.play(step, one);
      await pacer.settle();
    }
    requireTookPlace(one, before, pacer.snapshot);
    const count = countOf(pacer.samples);
    return one.scenario === "batch" && one.crashed === 0
      ? { ...count, unpaced: await unpacedOf(processes, pacer, one) }
      : count;
  });
}
