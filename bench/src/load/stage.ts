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
import { mainThreadUs, usedBy, type ReplicaSample, type Sample } from "./sample.ts";
import type { Variant } from "./variant.ts";
import { COLD_TURNS } from "./warm-up.ts";
import { startWebUsers, stopWebUsers, type WebUsers } from "./web-users.ts";

/** For each replica, the longest wait for all connections between replicas, and the pause between two looks. */
const MESH_MS = 4_000;
const MESH_POLL_MS = 25;

export interface StageOptions {
  readonly program: Program;
  readonly n: number;
  /** The default is PBFT. */
  readonly engine?: EngineName | undefined;
  readonly parameters?: Partial<Parameters>;
  readonly bundlesInFlight: number;
  readonly variant?: Variant | undefined;
}

/** The resources that a load has used. A figure that the operating system does not report is NaN. */
export interface Usage {
  /** The CPU time of all servers per operation. */
  readonly serversUs: number;
  readonly clientUs: number;
  /** The CPU time of the busiest replica's main thread per operation. It bounds a replica that has its own machine. */
  readonly mainThreadUs: number;
  /** The resident memory of each server. */
  readonly rssBytes: readonly number[];
}

export interface Measurement {
  readonly load: LoadReport;
  readonly usage: Usage;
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
  readonly coldTurns: number;
  readonly #bundlesInFlight: number;
  readonly #variant: Variant | undefined;
  /** Present while the clients are users behind a gateway, which then counts as a server. */
  #web: WebUsers | undefined;

  private constructor({ n, engine, program, variant, bundlesInFlight }: StageOptions, homes: Homes) {
    this.n = n;
    this.coldTurns = engine === "raft" ? COLD_TURNS.jit : COLD_TURNS.pbft;
    this.#bundlesInFlight = bundlesInFlight;
    this.#variant = variant;
    this.homes = homes;
    this.load = loadChild(program, variant);
    this.replicas = homes.homes.map((home, id) => replicaChild(program, id, home, variant));
  }

  static async open(options: StageOptions): Promise<Stage> {
    const { n, engine } = options;
    const parameters = { ...options.parameters, ...options.variant?.parameters };
    const stage = new Stage(options, await createHomes("narses", n, { ...options.variant, parameters }, engine));
    try {
      await Promise.all([stage.load, ...stage.replicas].map((child) => child.ready));
      await stage.#untilMeshed();
      return stage;
    } catch (error) {
      await stage.close();
      throw error;
    }
  }

  /** Replaces the clients. */
  async connect(clients: number, throughGateway = false): Promise<void> {
    const request: OpenRequest = { cluster: this.homes.cluster, clients, bundlesInFlight: this.#bundlesInFlight };
    await this.load.call("close");
    await this.#endWeb();
    if (throughGateway) this.#web = await startWebUsers(this.homes, clients, this.#variant);
    else await this.load.call("open", request);
  }

  run(request: LoadRequest): Promise<LoadReport> {
    return (this.#web?.users ?? this.load).call<LoadReport>("run", request);
  }

  /** Runs the load between two samples of every running process. */
  async measure(request: LoadRequest): Promise<Measurement> {
    const before = await this.#sample();
    const load = await this.run(request);
    const after = await this.#sample();
    return { load, usage: usageOf(before, after, load) };
  }

  /** Suspends or continues all processes. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    for (const child of [...this.replicas, this.load, ...Object.values({ ...this.#web })]) child.signal(signal);
  }

  async close(): Promise<void> {
    this.signal("SIGCONT");
    await this.#endWeb();
    await Promise.all([this.load, ...this.replicas].map((child) => child.end()));
    rmSync(this.homes.directory, { recursive: true, force: true });
  }

  async #endWeb(): Promise<void> {
    if (this.#web !== undefined) await stopWebUsers(this.#web);
    this.#web = undefined;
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
    const [client, ...servers] = await Promise.all([
      (this.#web?.users ?? this.load).call<Sample>("sample"),
      ...this.#running.map((replica) => replica.call<ReplicaSample>("sample")),
    ]);
    const gateway = this.#web === undefined ? [] : [usedBy(this.#web.gateway.pid)];
    const mainThreadsUs = this.#running.map(({ pid }) => mainThreadUs(pid));
    return { client, servers: [...servers, ...gateway], mainThreadsUs };
  }
}

export interface Samples {
  readonly client: Sample;
  readonly servers: readonly Sample[];
  readonly mainThreadsUs: readonly number[];
}

export function usageOf(before: Samples, after: Samples, { operations }: LoadReport): Usage {
  const serversUs = after.servers.reduce((sum, { cpuUs }, i) => sum + cpuUs - (before.servers[i]?.cpuUs ?? cpuUs), 0);
  return {
    serversUs: serversUs / operations,
    clientUs: (after.client.cpuUs - before.client.cpuUs) / operations,
    mainThreadUs: Math.max(...after.mainThreadsUs.map((us, i) => us - (before.mainThreadsUs[i] ?? us))) / operations,
    rssBytes: after.servers.map(({ rssBytes }) => rssBytes),
  };
}
