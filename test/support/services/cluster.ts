/**
 * A cluster with two gateways for the current test, made and started with the commands of a service. Every process
 * reaches each replica through a proxy of its own, so a test can cut any link.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ReplicaStatus } from "narses";
import { onTestFinished } from "vitest";
import { bundleProgram } from "../../e2e/bundle.ts";
import { FaultProxy, loopback } from "../../e2e/fault-proxy.ts";
import { reservePorts } from "../ports.ts";
import { temporaryDirectory } from "../directories.ts";
import { Child, run } from "../processes.ts";
import { eventually } from "../wait.ts";

export type Engine = "pbft" | "raft" | "paxos";
export const GATEWAYS = [0, 1] as const;

/** The script of a service's program, and the entry point of a replica that lies. */
export interface Programs {
  readonly script: string;
  readonly liar: URL;
  /** Returns further options for a gateway. */
  readonly gatewayFlags?: (index: number) => readonly string[];
}

function amend(file: string, fields: object): void {
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), ...fields }));
}

async function primaryNamedAt(adminPort: number): Promise<number> {
  const response = await fetch(`http://127.0.0.1:${adminPort}/status`, { signal: AbortSignal.timeout(10_000) });
  return ((await response.json()) as ReplicaStatus).engine.primary;
}

export class Cluster {
  readonly ids: readonly number[];
  readonly #directory = join(temporaryDirectory(), "cluster");
  /** The port on which each machine listens. The replicas come first, and then the gateways. */
  readonly #ports: readonly number[];
  readonly #proxy: FaultProxy;
  readonly #programs: Programs;
  readonly #children = new Map<number, Child>();
  #adminPorts: readonly number[] = [];

  private constructor(programs: Programs, ports: readonly number[], proxy: FaultProxy) {
    this.#programs = programs;
    this.ids = ports.slice(GATEWAYS.length).map((_, id) => id);
    this.#ports = ports;
    this.#proxy = proxy;
  }

  /** `flags` go to `init`. */
  static async of(programs: Programs, engine: Engine, ...flags: readonly string[]): Promise<Cluster> {
    const ports = await reservePorts((engine === "pbft" ? 4 : 3) + GATEWAYS.length);
    const proxy = await FaultProxy.open(ports, { minMs: 0, maxMs: 0 });
    onTestFinished(() => proxy.close());
    const cluster = new Cluster(programs, ports, proxy);
    await cluster.#create(engine, flags);
    await Promise.all([
      ...cluster.ids.map((id) => cluster.startReplica(id)),
      ...GATEWAYS.map((index) => cluster.startGateway(index)),
    ]);
    return cluster;
  }

  /** Nothing listens on the addresses in the cluster file, so no connection can go around the proxies. */
  async #create(engine: Engine, flags: readonly string[]): Promise<void> {
    const listed = await reservePorts(this.ids.length);
    this.#adminPorts = await reservePorts(this.ids.length);
    const init = ["init", this.#directory, `--engine=${engine}`, `--port=${listed[0]}`, "--gateways=2", ...flags];
    await run(process.execPath, [this.#programs.script, ...init]);
    const addressOf = (from: number, to: number): string =>
      loopback(from === to ? this.#ports[to] : this.#proxy.link(from, to).port);
    for (const from of this.ids) {
      const tunnels = Object.fromEntries(this.ids.map((to) => [loopback(listed[to]), addressOf(from, to)]));
      const admin = String(this.#adminPorts[from]);
      amend(join(this.#home(from), "replica.json"), { listen: [addressOf(from, from)], tunnels, admin });
    }
    for (const from of GATEWAYS.map((index) => this.machineOfGateway(index))) {
      const moved = Object.fromEntries(this.ids.map((to) => [to, [addressOf(from, to)]]));
      amend(join(this.#home(from), "cluster.json"), { moved });
    }
  }

  #home(machine: number): string {
    const n = this.ids.length;
    return join(this.#directory, machine < n ? `replica-${machine}` : `gateway-${machine - n}`);
  }

  async #serve(...args: readonly string[]): Promise<Child> {
    const child = new Child(process.execPath, [this.#programs.script, ...args]).logOnFailure();
    await child.printed(/^ready/m);
    return child;
  }

  /** A replica's machine has the replica's id. */
  machineOfGateway(index: number): number {
    return this.ids.length + index;
  }

  homeOfGateway(index: number): string {
    return this.#home(this.machineOfGateway(index));
  }

  addressOfGateway(index: number): string {
    return `127.0.0.1:${this.#ports[this.machineOfGateway(index)]}`;
  }

  processOf(machine: number): Child {
    const child = this.#children.get(machine);
    if (child === undefined) throw new RangeError(`machine ${machine} was never started`);
    return child;
  }

  async startReplica(id: number): Promise<void> {
    this.#children.set(id, await this.#serve("start", "--home", this.#home(id)));
  }

  async startGateway(index: number): Promise<void> {
    const machine = this.machineOfGateway(index);
    const flags = ["--listen", this.addressOfGateway(index), ...(this.#programs.gatewayFlags?.(index) ?? [])];
    const child = await this.#serve("gateway", "--home", this.#home(machine), ...flags);
    this.#children.set(machine, child);
  }

  /** Replaces the process of a replica by one that lies. */
  async corrupt(id: number): Promise<Child> {
    const program = await bundleProgram(this.#programs.liar);
    onTestFinished(() => program.remove());
    await this.processOf(id).kill();
    const liar = new Child(process.execPath, [...program.argv, this.#home(id)]).logOnFailure();
    this.#children.set(id, liar);
    await liar.printed(/^ready/m);
    return liar;
  }

  /** Returns the primary that most replicas name. */
  primary(): Promise<number> {
    return eventually(async () => {
      const named = await Promise.all(this.#adminPorts.map((port) => primaryNamedAt(port).catch(() => undefined)));
      const found = this.ids.find((id) => named.filter((primary) => primary === id).length > named.length / 2);
      if (found === undefined) throw new RangeError(`the replicas name no common primary: ${JSON.stringify(named)}`);
      return found;
    });
  }

  /** Holds back all bytes between these machines and the others, until `heal` is called. */
  partition(...machines: readonly number[]): void {
    this.#proxy.set((from, to) => machines.includes(from) !== machines.includes(to), { stalled: true });
  }

  /** Holds back all bytes that this machine exchanges with one replica, until `heal` is called. */
  cutLink(machine: number, replica: number): void {
    this.#proxy.set((from, to) => from === machine && to === replica, { stalled: true });
  }

  heal(): void {
    this.#proxy.heal();
  }
}
