/**
 * Runs a stage: a cluster of replica processes and the process that loads it. A measurement compares samples of all
 * those processes before and after a load.
 */
import { rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import type { EngineName, Parameters } from "@narses/core";
import { createHomes, type Homes } from "./homes.ts";
import { Child } from "./ipc.ts";
import type { LoadReport, LoadRequest, OpenRequest } from "./load-spec.ts";
import { argumentsOf, type Program } from "./program.ts";
import { mainThreadUs, type ReplicaSample, type Sample } from "./sample.ts";
import type { Variant } from "./variant.ts";

const WARM_UP_STEP_MS = 1_000;
/** For each replica, the longest wait for all connections between replicas, and the pause between two looks. */
const MESH_MS = 4_000;
const MESH_POLL_MS = 25;

export interface StageOptions {
  readonly program: Program;
  readonly n: number;
  /** The default is PBFT. */
  readonly engine?: EngineName | undefined;
  readonly parameters?: Partial<Parameters>;
  readonly clients: number;
  readonly bundlesInFlight: number;
  readonly variant?: Variant | undefined;
}

/** The resources used per operation, over all processes. */
export interface Usage {
  readonly batches: number;
  /** The CPU seconds of replicas and clients per 100,000 operations. */
  readonly cpuPer100k: number;
  readonly clientCpuPer100k: number;
  /** The CPU time of the busiest replica's main thread per operation. It bounds a replica that has its own machine. */
  readonly mainThreadUs: number;
  /** The resident memory of the largest replica. */
  readonly rssBytes: number;
}

export interface Measurement {
  readonly load: LoadReport;
  readonly usage: Usage;
  readonly operationsPerSecond: number;
}

export const replicaChild = (program: Program, id: number, home: string, { checkout }: Variant = {}): Child =>
  new Child({ name: `replica ${id}`, args: [...argumentsOf(program, "replica-process", checkout), home] });
export const loadChild = (program: Program, { checkout }: Variant = {}): Child =>
  new Child({ name: "load", args: argumentsOf(program, "load-process", checkout) });

export class Stage {
  readonly n: number;
  readonly homes: Homes;
  readonly replicas: Child[];
  readonly load: Child;

  private constructor({ n, program, variant }: StageOptions, homes: Homes) {
    this.n = n;
    this.homes = homes;
    this.load = loadChild(program, variant);
    this.replicas = homes.homes.map((home, id) => replicaChild(program, id, home, variant));
  }

  static async open(options: StageOptions): Promise<Stage> {
    const { n, engine, clients, bundlesInFlight } = options;
    const parameters = { ...options.parameters, ...options.variant?.parameters };
    const stage = new Stage(options, await createHomes("narses", n, { ...options.variant, parameters }, engine));
    try {
      await Promise.all([stage.load, ...stage.replicas].map((child) => child.ready));
      await stage.#untilMeshed();
      await stage.load.call("open", { cluster: stage.homes.cluster, clients, bundlesInFlight } satisfies OpenRequest);
      return stage;
    } catch (error) {
      await stage.close();
      throw error;
    }
  }

  run(request: LoadRequest): Promise<LoadReport> {
    return this.load.call<LoadReport>("run", request);
  }

  /** Runs the load between two samples of every running process. */
  async measure(request: LoadRequest): Promise<Measurement> {
    const before = await this.#sample();
    const load = await this.run(request);
    const after = await this.#sample();
    return { load, usage: usageOf(before, after, load), operationsPerSecond: load.operations / load.seconds };
  }

  /**
   * Runs a load until the replicas have executed `slots` slots, because code that runs once per slot is optimised by
   * count and not by time. It stops early after `longestMs`.
   */
  async warmUp(request: Omit<LoadRequest, "durationMs">, slots: number, longestMs: number): Promise<void> {
    const endMs = performance.now() + longestMs;
    for (let done = 0; done < slots && performance.now() < endMs; )
      done += (await this.measure({ ...request, durationMs: Math.min(longestMs, WARM_UP_STEP_MS) })).usage.batches;
  }

  /** Suspends or continues all processes. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    for (const child of [...this.replicas, this.load]) child.signal(signal);
  }

  async close(): Promise<void> {
    this.signal("SIGCONT");
    await Promise.all([this.load, ...this.replicas].map((child) => child.end()));
    rmSync(this.homes.directory, { recursive: true, force: true });
  }

  get #running(): readonly Child[] {
    return this.replicas.filter((replica) => replica.running);
  }

  /** A large cluster needs thousands of handshakes, which would distort a measurement. */
  async #untilMeshed(): Promise<void> {
    const endMs = performance.now() + MESH_MS * this.n;
    for (const replica of this.replicas) {
      while (performance.now() < endMs) {
        const { status } = await replica.call<ReplicaSample>("sample");
        if (status.peers.every(({ connected }) => connected)) break;
        await delay(MESH_POLL_MS * this.n);
      }
    }
  }

  async #sample(): Promise<Samples> {
    const [client, ...replicas] = await Promise.all([
      this.load.call<Sample>("sample"),
      ...this.#running.map((replica) => replica.call<ReplicaSample>("sample")),
    ]);
    return { client, replicas, mainThreadsUs: this.#running.map(({ pid }) => mainThreadUs(pid)) };
  }
}

interface Samples {
  readonly client: Sample;
  readonly replicas: readonly ReplicaSample[];
  readonly mainThreadsUs: readonly number[];
}

function usageOf(before: Samples, after: Samples, { operations }: LoadReport): Usage {
  const grown = (of: (sample: ReplicaSample) => number): number =>
    after.replicas.reduce((sum, sample, i) => sum + of(sample) - of(before.replicas[i] ?? sample), 0);
  const batches = grown(({ status }) => status.counters.slotsExecuted) / Math.max(1, after.replicas.length);
  const per100k = (cpuUs: number): number => (cpuUs / 1e6 / Math.max(1, operations)) * 100_000;
  const clientUs = after.client.cpuUs - before.client.cpuUs;
  return {
    batches,
    cpuPer100k: per100k(grown(({ cpuUs }) => cpuUs) + clientUs),
    clientCpuPer100k: per100k(clientUs),
    mainThreadUs: Math.max(...after.mainThreadsUs.map((us, i) => us - (before.mainThreadsUs[i] ?? us))) / operations,
    rssBytes: Math.max(...after.replicas.map(({ rssBytes }) => rssBytes)),
  };
}
