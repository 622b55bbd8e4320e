/** A simulated cluster of whole production replicas, which exchange frames in the real wire format. */
import {
  isStateMessage,
  leaseMs,
  quorums,
  toHex,
  versionOf,
  type Block,
  type Bundle,
  type ClientTransport,
  type ClusterConfig,
  type Digest,
  type EngineConfig,
  type Input,
  type Logger,
  type PeerMessage,
  type ReplicaId,
  type StateMessage,
  type View,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import type { Epochs } from "@narses/client";
import { silentLogger, type KeepBlocks } from "@narses/runtime";
import { encodePayload, type Codec } from "@narses/wire";
import { viewReached, type Age } from "../age/age.ts";
import { inventPast, type Past } from "../age/past.ts";
import { falsifyReport } from "../adversaries/false-hashes.ts";
import type { Outgoing } from "../adversaries/policy.ts";
import { type Application, COUNTER, ownInstanceOf, RENEWING_COUNTER } from "../application.ts";
import { isAwaited, isChecked } from "../faults/budget.ts";
import { speedOf } from "../faults/terrain.ts";
import type { Answer } from "../engine/app.ts";
import type { SimClient, Submitter } from "../clients/client.ts";
import { Reader } from "../clients/reader.ts";
import { READER, RealClients } from "../clients/real-clients.ts";
import { ClientTransports } from "./client-transports.ts";
import { hasRealClients, type ClusterSetup, clusterSetupOf, restrictsReading } from "./cluster-setup.ts";
import type { EpochSettings } from "../epochs/book.ts";
import { Changes, firstKey } from "../epochs/changes.ts";
import { liveConfig } from "../epochs/live-config.ts";
import { splitAtNewEpoch } from "../epochs/split.ts";
import { hasSlowOperation, isEverOn, isOn } from "../features/features.ts";
import { HistoryOracle } from "../retention/history-oracle.ts";
import { Retention } from "../retention/retention.ts";
import { tasksOf } from "../supervision/tasks.ts";
import { TimeLimit } from "../supervision/time-limit.ts";
import { BlockReader } from "./executed-block.ts";
import { failedAdmission } from "./failed-admission.ts";
import { Connections } from "../links/connections.ts";
import type { SimNode, WatchedDisk, WatchedLog } from "../node.ts";
import { drawNextParameters, type RunPlan } from "../options.ts";
import type { Process } from "../base/process.ts";
import { ReplicaNode } from "./replica-node.ts";
import type { OutgoingFrame, ReplicaNodeWorld } from "./replica-node-world.ts";
import { ScriptedLinks } from "./scripted-links.ts";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { Visitors } from "./visitors.ts";
import type { WireKeyring } from "./wire-keyring.ts";
import { CLIENT_ENDPOINT, type Seat, World } from "../world.ts";

/** The state has 2 to this power pages, unless the run sets `stateBits`. Few pages are cheap, and keys share them. */
const BUCKET_BITS = 6;
const RESTART_MEAN_US = 50_000;
const GARBAGE_PROBABILITY = 0.002;

export class ReplicaWorld extends World implements ReplicaNodeWorld<ReplicaNode> {
  readonly keyring: WireKeyring;
  readonly founded: ClusterConfig;
  private readonly setup: ClusterSetup;
  private readonly connections: Connections;
  private readonly garbage: Random;
  private readonly falseHashes: Random = this.random.split("false hashes");
  private readonly application: Application;
  private readonly changes: Changes;
  /** The source of randomness for each client's operations. */
  private readonly operationRandoms = new Map<number, Random>();
  private readonly byNode = new Map<SimNode, ReplicaNode>();
  private readonly reader = new BlockReader();
  /** The hash of block 0, once a replica has created it. */
  private genesisRoot: Digest | undefined;
  /** The client that checks lease reads. It exists only if leaders have leases. */
  private readonly leaseReader: Reader | undefined;
  private readonly realClients: RealClients | undefined;
  private readonly timeLimit = hasSlowOperation(this.plan.features) ? new TimeLimit() : undefined;
  private readonly retention: Retention | undefined;
  private readonly history: HistoryOracle | undefined;
  private readonly transports: ClientTransports;
  readonly clientBytes: ScriptedLinks;
  private readonly visitors: Visitors | undefined;
  private past: Past | undefined;

  /** @param application the application to run. The default is the built-in counter. */
  constructor(plan: RunPlan, application?: Application) {
    const setup = clusterSetupOf(plan, application);
    super(
      plan,
      setup.keyring.toolkit,
      application === undefined ? COUNTER : { ...application, genesis: setup.cluster.genesis },
    );
    this.application = application ?? (isOn(plan.features, "leases", 0) ? RENEWING_COUNTER : COUNTER);
    this.setup = setup;
    this.keyring = setup.keyring;
    this.garbage = this.random.split("garbage");
    const byIndex = (index: number): ReplicaNode | undefined => [...this.byNode.values()][index];
    this.connections = new Connections({
      network: this.network,
      scheduler: this.scheduler,
      random: this.random.split("connections"),
      deliver: (from, to, frame) => {
        const sender = byIndex(from);
        if (sender !== undefined) byIndex(to)?.receive(sender.id, frame);
      },
      changed: () => this.refreshConnections(),
      note: (text) => this.note(undefined, text),
    });
    this.founded = setup.cluster;
    this.leaseReader =
      leaseMs(plan.parameters) === 0
        ? undefined
        : new Reader(
            {
              scheduler: this.scheduler,
              replicas: () => this.nodes.map(({ id }) => id),
              call: (to, method, params) => this.clientBytes.call(this.clients[0] as SimClient, to, method, params),
            },
            this.random.split("reader"),
          );
    this.changes = new Changes(this, {
      ...setup,
      appVersion: versionOf(this.application.app),
      drawParameters: (random, current) => drawNextParameters(random, current, plan),
    });
    this.retention = isOn(plan.features, "pruning", 0) ? new Retention(this, setup) : undefined;
    const isJudged = plan.oracles === undefined && plan.byzantine <= plan.quorums.f && application === undefined;
    const archived = (): number => this.retention?.archived ?? 0;
    this.history = isJudged
      ? new HistoryOracle(this, { settingOf: (node) => this.keepBlocksOf(node), archived })
      : undefined;
    this.clientBytes = new ScriptedLinks(this, setup, this.garbage, this.leaseReader);
    this.visitors = isEverOn(plan.features, "parties") ? new Visitors(this, setup) : undefined;
    this.transports = new ClientTransports(this, setup);
    this.realClients = !hasRealClients(plan, application)
      ? undefined
      : new RealClients(this, {
          codec: setup.rosters.of(0).codec,
          tasks: tasksOf(this, this.timeLimit),
          keyOf: (name) => setup.cryptography.realKey(name),
          random: this.random.split("real clients"),
          mirrors: plan.mirrors ?? 0,
          base: plan.age?.slot ?? 0,
          isPruned: this.retention !== undefined || (plan.mirrors ?? 0) > 0,
          hasListedKeys: restrictsReading(plan),
          onMirrorRead: (seq) => this.features?.occurred("mirrors", this.book.at(seq)),
          bucketBits: plan.parameters.stateBits ?? BUCKET_BITS,
        });
  }

  /** Lets the run begin in an old cluster. Call it before any node exists. */
  async growOld(age: Age): Promise<void> {
    const { plan, setup, book, application } = this;
    const app = ownInstanceOf(application.app);
    this.past = await inventPast(age, setup, app, plan.parameters.stateBits ?? BUCKET_BITS);
    const { cluster, start } = this.past.epochs.current;
    setup.rosters.enter(this.past.epochs);
    const firstView = this.firstViewOf(this.past.epochs);
    book.add({ ...book.first, number: cluster.epoch, base: start.seq, root: start.root, firstView });
  }

  firstViewOf({ current: { cluster, start } }: Epochs): View {
    return viewReached(this.plan.age, cluster.epoch, start.firstView, cluster.replicas.length);
  }

  onSubpage({ epoch }: Pick<ReplicaNode, "epoch">): void {
    this.features?.occurred("small pages", this.book.ofNode(epoch));
  }

  onRemoval(node: ReplicaNode, first: number, last: number): void {
    this.history?.onRemoval(node, first, last);
    if (this.retention !== undefined && first === 1) this.features?.occurred("pruning", this.book.ofNode(node.epoch));
  }

  onLeft(node: ReplicaNode): void {
    this.note(node, "# has no part in the cluster any more");
    this.history?.onLeft(node);
  }

  /** Beside mirrors, replicas prune at once, so that the mirrors need snapshots. */
  private keepBlocksOf(node: ReplicaNode): KeepBlocks | undefined {
    if (this.retention !== undefined) return this.retention.settingOf(node);
    return this.plan.mirrors === undefined ? undefined : { blocks: 1 };
  }

  changeCluster(random: Random): void {
    this.changes.propose(random, this.retention?.loneKeeper);
  }

  partsOf(epochs: Epochs, node: ReplicaNode): ReturnType<ReplicaNodeWorld<ReplicaNode>["partsOf"]> {
    const { clusterId, cryptography, rosters } = this.setup;
    const { cluster, codec, keys } = rosters.enter(epochs);
    return {
      cluster,
      codec,
      hasher,
      clusterId,
      app: ownInstanceOf(this.application.app),
      ...this.timeLimit?.partsFor(node, this.application.app),
      localQueries: true,
      keepBlocks: this.keepBlocksOf(node),
      pruneIntervals: 1,
      logger: this.loggerOf(node),
      verifyingKey: cryptography.verifyingKey,
      replicaKeys: keys,
    };
  }

  /**
   * Fails the run if up to f faulty replicas make a correct one believe in a fork. It also fails if the application
   * cannot judge a key, which a replica only logs.
   */
  protected loggerOf(node: ReplicaNode): Logger {
    const { byzantine, quorums, oracles } = this.plan;
    if (node.byzantine || byzantine > quorums.f || oracles !== undefined) return silentLogger;
    return {
      ...silentLogger,
      error: (fields, message) => {
        const failed = this.plan.reads === undefined ? undefined : failedAdmission(fields, message);
        if (failed !== undefined) this.fail(failed);
        const { code } = fields;
        if (code === "FORKED") this.fail(new Violation("liveness", "forks", `${node.name}: ${message}`));
      },
    };
  }

  /** Returns an engine configuration that follows the replica's current epoch. */
  private configOf(self: ReplicaId): EngineConfig {
    const settings = (): EpochSettings =>
      this.book.ofNode(this.nodes.find((node) => node.id === self && node.epoch !== undefined)?.epoch);
    return liveConfig(self, settings, () => this.genesisRoot ?? this.setup.clusterId);
  }

  protected makeNode({ index, id, name, fault, key }: Seat): SimNode {
    const random = this.random.split(`node ${name}`);
    const { clockSkewMaxMs, driftMax, checkpointMeanUs } = this.plan;
    const signingKey = this.setup.cryptography.replicaKey(key);
    const node = new ReplicaNode(
      {
        index,
        id,
        name,
        key,
        fault,
        byzantine: !isChecked(fault),
        ...speedOf(this.plan, id),
        checkpointMeanUs,
        signingKey,
        keepsNotes: this.plan.age !== undefined,
        bucketBits: this.plan.parameters.stateBits ?? BUCKET_BITS,
        config: this.configOf(id),
        signer: this.keyring.signerWith(signingKey),
        clockOffsetMs: random.int(-clockSkewMaxMs, clockSkewMaxMs) / 2,
        // Leases assume that the rates of two clocks differ by at most a tenth.
        clockRate: 1 + (random.float() * 2 - 1) * (this.leaseReader === undefined ? driftMax : driftMax / 2),
      },
      this,
      random,
    );
    if (this.past !== undefined && key === firstKey(id)) node.disk.inherit(this.past);
    this.byNode.set(node, node);
    return node;
  }

  payload(client: number): Uint8Array {
    let random = this.operationRandoms.get(client);
    if (random === undefined) this.operationRandoms.set(client, (random = this.random.split(`operations ${client}`)));
    try {
      return encodePayload(this.application.operation(random, client, this.setup.clientKeys));
    } catch (error) {
      const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      throw new Violation(
        "crash",
        "application",
        `operation(random, ${client}) did not return an encodable operation: ${what}`,
        {
          cause: error,
        },
      );
    }
  }

  // ── between replicas ──

  outgoing(from: ReplicaNode, to: ReplicaId, frame: Uint8Array): readonly OutgoingFrame[] {
    if (from.policies.length === 0) return [{ to, frame }];
    const decoded = this.codecOf(from).decodePeer(frame);
    if (!decoded.ok) return [{ to, frame }];
    if (isStateMessage(decoded.value)) return this.outgoingState(from, to, decoded.value);
    const message: PeerMessage = decoded.value;
    let out: readonly Outgoing[] = [{ to, message }];
    for (const policy of from.policies) out = out.flatMap((one) => policy.outgoing?.(one) ?? [one]);
    return out.flatMap((one) => {
      const bytes = one.message === message ? frame : this.encode(one.message, from);
      return bytes === undefined ? [] : [{ to: one.to, frame: bytes }];
    });
  }

  private outgoingState(from: ReplicaNode, to: ReplicaId, message: StateMessage): readonly OutgoingFrame[] {
    let out: readonly StateMessage[] = [message];
    if (message.type === "block-report") out = [falsifyReport(message, this.falseHashes)];
    else for (const policy of from.policies) out = out.flatMap((one) => policy.state?.(to, one) ?? [one]);
    return out.flatMap((one) => {
      const frame = this.encode(one, from);
      return frame === undefined ? [] : [{ to, frame }];
    });
  }

  /** Sends a frame to every node that has the id `to` and is visible to the sender. */
  transmit(from: ReplicaNode, to: ReplicaId, frame: Uint8Array): void {
    const { epoch } = from;
    for (const target of this.byNode.values()) {
      if (target.id !== to || target.id === from.id || !this.sees(from, target)) continue;
      this.counters.messages++;
      if (this.plan.streams) this.stream(from, target, frame);
      else
        this.network.send(from.options.index, target.options.index, frame.length, () => {
          // Connections close when an epoch ends, so the frame is lost if the target has moved on.
          if (target.epoch === epoch) target.receive(from.id, frame);
        });
    }
  }

  private stream(from: ReplicaNode, target: ReplicaNode, frame: Uint8Array): void {
    this.connections.send(from.options.index, target.options.index, frame);
    if (from.options.fault !== "liar" || !this.garbage.chance(GARBAGE_PROBABILITY)) return;
    // Send random bytes, which either are not a frame or announce one that is not allowed.
    const bytes = Uint8Array.from({ length: this.garbage.int(1, 200) }, () => this.garbage.int(0, 255));
    this.connections.garble(from.options.index, target.options.index, bytes);
  }

  flush(from: ReplicaNode): void {
    if (this.plan.streams) this.connections.flush(from.options.index, this.nodes.length);
  }

  onDown(node: ReplicaNode): void {
    this.connections.lose(node.options.index, this.nodes.length);
  }

  override resetConnection(a: number, b: number): void {
    if (this.plan.streams) this.connections.reset(a, b, "reset");
  }

  protected override linked(a: number, b: number): boolean {
    return this.connections.isUp(a, b);
  }

  private codecOf({ epoch }: SimNode): Codec {
    return this.setup.rosters.of(epoch).codec;
  }

  encode(message: PeerMessage | StateMessage, from: SimNode): Uint8Array | undefined {
    try {
      return this.codecOf(from).encodePeer(message);
    } catch {
      return undefined; // A policy invented a message that the wire format cannot encode.
    }
  }

  protected reportConnection(node: SimNode, replica: ReplicaId, connected: boolean): void {
    this.byNode.get(node)?.connection(replica, connected);
  }

  // ── clients ──

  sendBundle(client: SimClient, to: ReplicaId, bundle: Bundle): void {
    this.clientBytes.sendBundle(client, to, bundle);
  }

  override onAccepted(client: Submitter, bundle: Bundle, answer: Answer): void {
    this.leaseReader?.saw(answer.seq);
    this.realClients?.onAccepted(answer.result);
    super.onAccepted(client, bundle, answer);
  }

  onMirrorReset(): void {
    this.note(undefined, "# a mirror installs a snapshot");
  }

  override get reads(): number {
    return (this.leaseReader?.answered ?? 0) + (this.realClients?.reads ?? 0);
  }

  /** The real clients must be served, and a correct replica that was removed must stop. */
  override get pending(): readonly string[] {
    const running = this.nodes.filter((node) => isAwaited(node.options.fault) && node.epoch !== undefined);
    const removed = running.filter(
      (node) => !this.isMember(node) && this.history?.mayStay(node as ReplicaNode) !== true,
    );
    return [
      ...(this.realClients?.pending ?? []),
      ...(this.history?.pending ?? []),
      ...removed.map(({ name }) => `${name} was removed from the cluster but is still running`),
    ];
  }

  override atEnd(): void {
    super.atEnd();
    this.realClients?.atEnd();
  }

  clientTransport(index: number, process: Process): ClientTransport {
    return this.transports.from(CLIENT_ENDPOINT + index, process, this.founded, true);
  }

  dial(node: ReplicaNode, process: Process, cluster: ClusterConfig): ClientTransport {
    const isRemoved = cluster.replicas[node.id]?.publicKey !== toHex(node.options.signingKey.publicKey);
    // A Byzantine replica that was removed never finishes its handover, so it stays in its old epoch.
    return this.transports.from(node.options.index, process, cluster, !(node.byzantine && isRemoved));
  }

  // ── epochs ──

  /** Returns whether `node` can reach a peer in a later epoch. Each must be a member of the other's epoch. */
  meetsLaterEpoch(node: ReplicaNode): boolean {
    const isKnownTo = (one: SimNode, { id, options }: SimNode): boolean =>
      this.book.ofNode(one.epoch).members[id] === options.key;
    return this.nodes.some((other) => {
      const a = node.options.index;
      const b = other.options.index;
      const isReached = !this.network.isCut(a, b) && !this.network.isCut(b, a);
      return (other.epoch ?? 0) > (node.epoch ?? 0) && isReached && isKnownTo(node, other) && isKnownTo(other, node);
    });
  }

  /** A node that runs no replica instance has no connections to other replicas. */
  protected override sees(a: SimNode, b: SimNode): boolean {
    return b.epoch !== undefined && super.sees(a, b);
  }

  override onInput(node: SimNode, input: Input): void {
    // With PBFT, the `epochs` oracle records the end of the epoch.
    if (input.type === "last-slot" && this.plan.engine !== undefined)
      this.book.end(this.book.at(input.seq).number, input.seq);
    super.onInput(node, input);
  }

  onEpoch(entering: ReplicaNode, epochs: Epochs): void {
    if (entering.byzantine) return;
    const { cluster, start } = epochs.current;
    this.setup.rosters.enter(epochs);
    const nameOf = (publicKey: string): string =>
      this.nodes.find((node) => toHex((node as ReplicaNode).options.signingKey.publicKey) === publicKey)?.options.key ??
      "";
    const isFirst = this.enter({
      number: cluster.epoch,
      base: start.seq,
      root: start.root,
      firstView: this.firstViewOf(epochs),
      quorums: quorums(cluster.replicas.length, cluster.f),
      parameters: cluster.parameters,
      appVersion: cluster.appVersion,
      reads: cluster.reads,
      members: cluster.replicas.map(({ publicKey }) => nameOf(publicKey)),
    });
    if (isFirst) splitAtNewEpoch(this, this.random.split(`split ${cluster.epoch}`), entering, CLIENT_ENDPOINT + READER);
  }

  // ── events that the oracles observe ──

  onStart(node: ReplicaNode, disk: WatchedDisk): void {
    this.genesisRoot ??= node.head?.head;
    this.started(node, disk);
  }

  onListening(node: ReplicaNode): void {
    this.clientBytes.connect(node);
    this.visitors?.begin();
  }

  onTurn(node: ReplicaNode, log: WatchedLog): void {
    this.turned(node, log);
  }

  onBlock(node: ReplicaNode, block: Block, hash: Digest): void {
    // A Byzantine replica may execute an operation that the others abandon. The reader must follow only their chain.
    if (node.byzantine) {
      this.counters.executedSlots++;
      return;
    }
    const read = this.reader.read(block, hash);
    this.realClients?.history.executed(block.header.seq, read.results);
    this.history?.onBlock(block.header);
    this.visitors?.onBlock(read);
    this.onExecuted(node, read);
  }

  /** Restarts a node whose process has exited, after a random delay. */
  onExit(node: ReplicaNode): void {
    this.refreshConnections();
    this.scheduler.after(
      this.random.split(`restart ${node.name} ${this.scheduler.now}`).exponential(RESTART_MEAN_US),
      () => node.start(),
    );
  }

  fail(violation: Violation): void {
    this.failure ??= violation;
  }
}
