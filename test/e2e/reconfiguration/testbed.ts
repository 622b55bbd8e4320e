/** Replica processes and clients on machines that are far apart, and the means to reconfigure them. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { changeTo, clusterIdOf, connect, signChange, type ClusterChange } from "@narses/client";
import { epoch, type ClusterConfig, type Parameters, type ReplicaInfo } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { createCluster, createMember, trialOf } from "@narses/host";
import { openAsker } from "../../../packages/admin/src/change/ask-ready.ts";
import { Random } from "../../../packages/simulator/src/base/random.ts";
import { reservePorts } from "../../support/ports.ts";
import { bundleProgram, type Program } from "../bundle.ts";
import { FaultProxy, type Latency } from "../fault-proxy.ts";
import { counters } from "./counters.ts";
import { ReplicaProcess } from "./replica-process.ts";
import { CHECKPOINT_INTERVAL_MIN, sizesOf, toleranceOf, type Change, type Engine } from "./schedule.ts";
import { Workload, type CountersClient } from "./workload.ts";

/** A small window lets an epoch end soon after the decision. */
const PARAMETERS: Partial<Parameters> = {
  checkpointInterval: CHECKPOINT_INTERVAL_MIN,
  logWindow: 2 * CHECKPOINT_INTERVAL_MIN,
  pipelineDepth: 4,
};
/** Each client has a machine of its own, so the clients differ in which replicas they hear first. */
const CLIENTS = 2;
const SPARE_MACHINES = 2;
const POLL_MS = 20;
/** Only a failure waits this long for one condition. */
const PATIENCE_MS = 120_000;
/** Long enough that a fast read outlasts a short pause of a replica, whose late answer could be stale. */
const FAST_READ_MS = 2_000;

/** A change whose joiners run. */
export interface Proposal {
  readonly config: ClusterConfig;
  readonly members: readonly ReplicaProcess[];
  readonly joiners: readonly ReplicaProcess[];
  readonly leavers: readonly ReplicaProcess[];
}

interface Parts {
  readonly engine: Engine;
  readonly root: string;
  readonly ports: readonly number[];
  readonly proxy: FaultProxy;
  readonly program: Program;
  readonly founded: ClusterConfig;
}

export class Testbed {
  readonly engine: Engine;
  readonly proxy: FaultProxy;
  /** The configuration that was decided last, and its replicas by id. */
  config: ClusterConfig;
  members: readonly ReplicaProcess[];
  readonly #parts: Parts;
  /** Machines without a replica. The one that has been free for longest comes first. */
  readonly #free: number[];
  /** Every replica that has not been seen to leave. */
  readonly #replicas = new Set<ReplicaProcess>();
  readonly #leavers = new Set<ReplicaProcess>();
  readonly #clients: CountersClient[] = [];
  #workload: Workload | undefined;

  private constructor(parts: Parts) {
    const { engine, root, ports, proxy, founded } = parts;
    this.#parts = parts;
    this.engine = engine;
    this.proxy = proxy;
    this.config = founded;
    this.#free = [...ports.keys()].slice(0, -CLIENTS);
    this.members = founded.replicas.map((info) => this.#start(info, join(root, `replica-${info.id}`)));
  }

  /** Starts the smallest cluster of the engine. */
  static async open(engine: Engine, latency: Latency): Promise<Testbed> {
    const { min, max } = sizesOf(engine);
    const ports = await reservePorts(max + SPARE_MACHINES + CLIENTS);
    const root = mkdtempSync(join(tmpdir(), "narses-e2e-"));
    const parameters = { ...PARAMETERS, fastReads: engine === "pbft" };
    const made = await createCluster(root, { engine, replicas: min, port: ports[0] ?? 0, parameters });
    const proxy = await FaultProxy.open(ports, latency);
    const program = await bundleProgram(new URL("program.ts", import.meta.url));
    return new Testbed({ engine, root, ports, proxy, program, founded: made.cluster });
  }

  get workload(): Workload {
    if (this.#workload === undefined) throw new TypeError("call startClients first");
    return this.#workload;
  }

  /** The clients get the first cluster file only, and must follow every change by themselves. */
  async startClients(seed: number): Promise<void> {
    const { founded: cluster, ports } = this.#parts;
    await this.untilVoting(this.members);
    for (let machine = ports.length - CLIENTS; machine < ports.length; machine++) {
      const tunnels = this.proxy.tunnelsOf(machine);
      const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster), tunnels });
      const timeouts = { connectMs: PATIENCE_MS, operationMs: Infinity, fastReadMs: FAST_READ_MS };
      const key = signingKeyFromSeed(generateSeed());
      this.#clients.push(await connect({ cluster, key, app: counters, transport, timeouts }));
    }
    const subscription = await this.#client.subscribe({ from: 1 });
    this.#workload = new Workload(this.#clients, subscription, new Random(`${seed}/workload`));
  }

  /** Starts the joiners of a change, and checks their readiness as `cluster apply` does. */
  async propose({ size, joining, parameters }: Change): Promise<Proposal> {
    const number = epoch(this.config.epoch + 1);
    const joiners = joining.map((id) => this.#startJoiner(id, `replica-${id}-from-epoch-${number}`));
    const members = this.members.slice(0, size);
    for (const joiner of joiners) members[joiner.info.id] = joiner;
    const config: ClusterConfig = {
      ...this.config,
      epoch: number,
      f: toleranceOf(this.engine, size),
      replicas: members.map(({ info }) => info),
      parameters: { ...this.config.parameters, ...parameters },
    };
    const leavers = this.members.filter((member) => !members.includes(member));
    const proposal: Proposal = { config, members, joiners, leavers };
    if (joiners.length > 0) await this.#untilReady(proposal);
    return proposal;
  }

  /** Has the change ordered, and returns the last slot of the current epoch. */
  async decide(proposal: Proposal): Promise<number> {
    for (const leaver of proposal.leavers) this.#leavers.add(leaver);
    const decision = this.#client.change(this.#signed(changeTo(proposal.config), proposal));
    let settled = false;
    void Promise.allSettled([decision]).then(() => (settled = true));
    await this.until(`the decision on epoch ${proposal.config.epoch}`, () => settled);
    const { lastSlot } = (await decision).result as { readonly lastSlot: number };
    this.config = proposal.config;
    this.members = proposal.members;
    return lastSlot;
  }

  /**
   * Waits until these replicas are in the epoch that was decided last, keep up, and see each other vote.
   * It fails if the cluster answers more than `writesMax` writes meanwhile.
   */
  untilVoting(replicas: readonly ReplicaProcess[], writesMax: number = Infinity): Promise<void> {
    const ids = replicas.map(({ info }) => info.id);
    const what = `replicas ${ids.join(", ")} to vote in epoch ${this.config.epoch}`;
    const writes = (): number => this.#workload?.answered.writes ?? 0;
    const limit = writes() + writesMax;
    const votes = ({ report }: ReplicaProcess): boolean =>
      report?.epoch === this.config.epoch && ids.every((id) => report.voters.includes(id));
    return this.until(what, () => {
      if (writes() > limit) throw this.#failure(`${writesMax} writes were answered while the test waited for ${what}`);
      // A replica that only goes from one state transfer to the next votes for a moment in between.
      const slots = replicas.map(({ report }) => report?.seq ?? 0);
      return replicas.every(votes) && Math.max(...slots) - Math.min(...slots) < CHECKPOINT_INTERVAL_MIN;
    });
  }

  /** Waits until every replica that a change has removed stops by itself, and frees its machine. */
  async untilLeaversStop(): Promise<void> {
    await this.until("every leaver to stop", () => [...this.#leavers].every(({ exit }) => exit === 0));
    for (const leaver of this.#leavers) {
      this.#replicas.delete(leaver);
      this.#free.push(leaver.machine);
    }
    this.#leavers.clear();
  }

  /** Polls a condition. It fails at once if a client meets an error or a replica ends that should run. */
  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const deadlineMs = performance.now() + PATIENCE_MS;
    while (!(await holds())) {
      if (this.#workload?.failure !== undefined) throw this.#failure(`A client failed in the wait for ${what}`);
      if (this.#hasCrashed()) throw this.#failure(`A replica ended in the wait for ${what}`);
      if (performance.now() > deadlineMs) throw this.#failure(`The test waited ${PATIENCE_MS / 1_000} s for ${what}`);
      await delay(POLL_MS);
    }
  }

  async close(keepHomes: boolean): Promise<void> {
    this.#workload?.stop();
    await Promise.all([...this.#replicas].map((replica) => replica.kill()));
    await Promise.all(this.#clients.map((client) => client.close()));
    await this.proxy.close();
    this.#parts.program.remove();
    if (keepHomes) process.stdout.write(`The homes and logs of the replicas are kept in ${this.#parts.root}\n`);
    else rmSync(this.#parts.root, { recursive: true, force: true });
  }

  get #client(): CountersClient {
    const [client] = this.#clients;
    if (client === undefined) throw new TypeError("call startClients first");
    return client;
  }

  #start(info: ReplicaInfo, home: string): ReplicaProcess {
    const machine = this.#free.shift();
    if (machine === undefined) throw new RangeError(`no machine is free for ${home}`);
    this.proxy.pin(machine, home);
    const env = this.proxy.audit(machine);
    const replica = new ReplicaProcess({ info, home, machine, argv: this.#parts.program.argv, env });
    this.#replicas.add(replica);
    replica.run();
    return replica;
  }

  /** The joiner gets the cluster file as `cluster apply` leaves it, since all founders may be gone. */
  #startJoiner(id: number, name: string): ReplicaProcess {
    const { root, ports } = this.#parts;
    const home = join(root, name);
    const host = `127.0.0.1:${ports[this.#free[0] ?? -1]}`;
    return this.#start(createMember(home, { cluster: this.#client.epochs.file, replica: id, host }), home);
  }

  #signed(change: ClusterChange, { joiners }: Proposal): ClusterChange {
    const clusterId = clusterIdOf(this.#parts.founded);
    return [...this.members, ...joiners].reduce((signed, { key }) => signChange(clusterId, signed, key), change);
  }

  /** Every joiner has fetched a state, and it and the members that stay reach each other. */
  async #untilReady(proposal: Proposal): Promise<void> {
    const { config, members, joiners } = proposal;
    const asker = await openAsker(this.#client.epochs, config, new AbortController().signal);
    const isReady = async ({ info }: ReplicaProcess, trial?: ClusterChange): Promise<boolean> => {
      const { ready } = await asker.ask(info.id, { connectMs: 1_000, answerMs: PATIENCE_MS }, trial);
      return ready?.epoch === this.config.epoch && ready.learning?.phase !== "fetching" && ready.unreached.length === 0;
    };
    try {
      for (const joiner of joiners) await this.until("a joiner to fetch the state", () => isReady(joiner));
      const trial = this.#signed(trialOf(config), proposal);
      await this.until("the members and the joiners to reach each other", async () => {
        const answers = await Promise.all(members.map((member) => isReady(member, trial)));
        return answers.every(Boolean);
      });
    } finally {
      await asker.close();
    }
  }

  #hasCrashed(): boolean {
    const mayEnd = (replica: ReplicaProcess): boolean => replica.exit === 0 && this.#leavers.has(replica);
    return [...this.#replicas].some((replica) => replica.exit !== undefined && !mayEnd(replica));
  }

  #failure(headline: string): Error {
    const clients = this.#clients.map(({ epochs }) => `a client is in epoch ${epochs.current.cluster.epoch}`);
    const lines = [`${headline}:`, ...[...this.#replicas].map(String), ...clients];
    return new RangeError(lines.join("\n  "), { cause: this.#workload?.failure });
  }
}
