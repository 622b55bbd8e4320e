/**
 * The base class of a simulated cluster: nodes, links, clients, oracles and the trace, all on one virtual clock in one
 * thread. A subclass defines what runs in a node and how messages travel between nodes.
 */
import type { Bundle, ClientId, Effect, Input, Receipt, ReplicaId, Signed, SignedBody } from "@narses/core";
import { replicaId } from "@narses/core";
import type { Powers } from "./adversaries/policy.ts";
import type { Application } from "./application.ts";
import type { Answer, SimBlock, State } from "./engine/app.ts";
import { FaultBudget, isAwaited, isChecked, type Fault } from "./faults/budget.ts";
import { layLinks } from "./faults/terrain.ts";
import { type ClientBytes, type ClientOptions, SimClient, type Submitter } from "./clients/client.ts";
import { type Habit, isServed, needsBytes } from "./clients/habits.ts";
import { HostileClient } from "./clients/hostile.ts";
import { linkId, policyId } from "./coverage/catalogue.ts";
import { Coverage } from "./coverage/coverage.ts";
import { twinWatch } from "./coverage/twin-watch.ts";
import { isOn, readsIn } from "./features/features.ts";
import { FeatureWatch } from "./features/watch.ts";
import { formatEffect, formatInput } from "./format/format.ts";
import { Administrator } from "./epochs/administrator.ts";
import { firstKey } from "./epochs/changes.ts";
import { changesBetween, EpochBook, type EpochSettings, firstEpoch } from "./epochs/book.ts";
import type { ClientKey, Keyring, Toolkit } from "./engine/keyring.ts";
import { Network } from "./links/network.ts";
import type { NodeIdentity, SimNode, WatchedDisk, WatchedLog } from "./node.ts";
import type { RunPlan } from "./options.ts";
import { createOracles } from "./oracles/index.ts";
import type { ApplicationReport } from "./oracles/linearizability.ts";
import type { Oracle } from "./oracles/oracle.ts";
import { formatCrashEffect, formatCrashInput } from "./format/crash-format.ts";
import { Random } from "./base/random.ts";
import { Scheduler } from "./base/scheduler.ts";
import { Trace } from "./base/trace.ts";
import type { Violation } from "./base/violation.ts";

/** The first network endpoint of the clients. A node's endpoint is its index. */
export const CLIENT_ENDPOINT = 1_000;
/** The maximum time that a transport takes to notice a lost or new connection. */
const NOTICE_MAX_US = 20_000;
/** The oracles sample a replica's status once in this many turns, because computing it is expensive. */
const STATUS_SAMPLING = 16;
/** The suffix that marks each kind of fault in a node's name. */
const MARK: Readonly<Record<Fault, string>> = {
  none: "",
  liar: "!",
  skewed: "",
  wiped: "",
  amnesiac: "~",
  rotten: "%",
};

/** The identity of a node that is about to be created. */
export type Seat = Pick<NodeIdentity, "index" | "id" | "name" | "fault" | "key">;

/** Counters of what happened, for reports and coverage. */
export interface Counters {
  executedSlots: number;
  viewsEntered: number;
  viewsLeft: number;
  messages: number;
  rejected: number;
  crashes: number;
  stableCheckpoints: number;
  /** How often the nemesis injected each fault, by name. */
  readonly acts: Map<string, number>;
}

export abstract class World {
  readonly plan: RunPlan;
  readonly random: Random;
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly trace: Trace;
  readonly coverage: Coverage = new Coverage();
  readonly report: ApplicationReport = { results: {} };
  readonly budget: FaultBudget;
  readonly book: EpochBook;
  /** Counts the features that occur. It is undefined if the run draws none. */
  readonly features: FeatureWatch | undefined;
  readonly nodes: SimNode[] = [];
  readonly clients: SimClient[] = [];
  readonly counters: Counters = {
    executedSlots: 0,
    viewsEntered: 0,
    viewsLeft: 0,
    messages: 0,
    rejected: 0,
    crashes: 0,
    stableCheckpoints: 0,
    acts: new Map(),
  };
  /** Every submitted bundle. Byzantine primaries build their proposals from these. */
  readonly bundles: Bundle[] = [];
  /** The pairs of node indexes that cannot communicate. This hides a twin from some of the other nodes. */
  private readonly hidden = new Set<string>();
  private readonly reportedConnections = new Map<SimNode, Map<ReplicaId, boolean>>();
  protected readonly oracles: readonly Oracle[];
  private readonly noticeRandom: Random;
  private readonly watchTwins: ReturnType<typeof twinWatch> = twinWatch(() =>
    this.coverage.sometimes(policyId("twins")),
  );
  private turns = 0;
  /** The owner of each extra key that a client created. */
  protected readonly owners: Map<ClientId, SimClient> = new Map<ClientId, SimClient>();
  /** A violation that was found where it could not be thrown. It ends the run before the next event. */
  failure: Violation | undefined;
  /** True once the faults have healed. */
  healed = false;
  /** Triggers with which the nemesis waits for a particular effect of a node. A trigger is removed when it fires. */
  readonly effectTriggers: Set<(node: SimNode, effect: Effect) => void> = new Set<
    (node: SimNode, effect: Effect) => void
  >();
  abstract readonly keyring: Omit<Keyring, "signer">;
  /** The client that submits reconfigurations, or undefined if the run has none. */
  administrator: Administrator | undefined;

  constructor(plan: RunPlan, toolkit: Toolkit, application?: Application) {
    this.plan = plan;
    this.random = plan.randomOf?.(`seed ${plan.seed}`) ?? new Random(`seed ${plan.seed}`);
    this.scheduler = new Scheduler(this.random.split("ties"));
    this.network = new Network(this.scheduler, this.random.split("network"), (fault) =>
      this.coverage.sometimes(linkId(fault)),
    );
    this.trace = new Trace(plan.traceLines);
    this.budget = new FaultBudget(plan.byzantine + plan.wipes);
    this.noticeRandom = this.random.split("notice");
    const founders = Array.from({ length: plan.quorums.n }, (_, id) => firstKey(id));
    this.book = new EpochBook({
      ...firstEpoch(plan.quorums, plan.parameters, founders),
      reads: plan.reads ?? readsIn(plan.features, 0),
    });
    this.features = plan.features && new FeatureWatch(plan.features, this.coverage, this.book);
    const allCorrect = plan.byzantine === 0 && plan.habits.length === 0;
    const memberIs = (test: (fault: Fault) => boolean, id: ReplicaId, epoch: number): boolean => {
      const key = this.book.ofNode(epoch).members[id];
      return this.nodes.some(({ options }) => options.key === key && test(options.fault));
    };
    const { parameters, oracles } = plan;
    this.oracles = createOracles({
      engine: plan.engine,
      book: this.book,
      parameters,
      toolkit,
      allCorrect,
      isCorrect: (id, epoch) => memberIs(isAwaited, id, epoch),
      isWatched: (id, epoch) => memberIs(isChecked, id, epoch),
      hasLeases: isOn(plan.features, "leases", 0),
      now: () => this.scheduler.now,
      coverage: this.coverage,
      application,
      report: this.report,
      base: plan.age?.slot,
      selected: oracles,
    }).concat(this.features ?? []);
  }

  protected abstract makeNode(seat: Seat): SimNode;
  /** Sends a bundle from a client to every node with this replica id. */
  abstract sendBundle(client: SimClient, to: ReplicaId, bundle: Bundle): void;
  /** Notifies a node that it lost or gained the connection to a peer. */
  protected abstract reportConnection(node: SimNode, peer: ReplicaId, connected: boolean): void;
  /** Returns the payload of operation `i` in a bundle. `variant` distinguishes two bundles with one request id. */
  abstract payload(client: number, variant: number, i: number): Uint8Array;
  abstract readonly clientBytes: ClientBytes | undefined;

  get toolkit(): Toolkit {
    return this.keyring.toolkit;
  }

  /** The members of the latest epoch that must be running and hold the same state at the end of the run. */
  get correct(): readonly SimNode[] {
    return this.nodes.filter((node) => isAwaited(node.options.fault) && this.isMember(node));
  }

  /** Records that a correct replica has reached an epoch. Returns whether it is the first to do so. */
  protected enter(settings: EpochSettings): boolean {
    const before = this.book.current;
    if (!this.book.add(settings)) return false;
    this.note(
      undefined,
      `# epoch ${settings.number} begins after n${settings.base}: ${changesBetween(before, settings).join(", ")}`,
    );
    return true;
  }

  /** Returns whether `node` can reach a node that it knows and that is in a later epoch. */
  isBehind(node: SimNode): boolean {
    const { index } = node.options;
    return this.nodes.some(
      (other) =>
        (other.epoch ?? 0) > (node.epoch ?? 0) &&
        this.knows(node, other) &&
        !this.network.isCut(index, other.options.index) &&
        !this.network.isCut(other.options.index, index),
    );
  }

  /** Returns whether enough replicas have reached this epoch, or a later one, to include a correct replica. */
  othersHaveEntered(epoch: number): boolean {
    const {
      quorums: { weak },
    } = this.book.of(epoch - 1) ?? this.book.first;
    return (
      new Set(this.nodes.filter((node) => (node.epoch ?? 0) >= epoch).map(({ id }) => id)).size >=
      Math.min(weak, this.book.ofNode(epoch).quorums.n)
    );
  }

  /** Returns whether `node` knows the other node's key, and so can learn the current epoch from it. */
  private knows(node: SimNode, { id, options }: SimNode): boolean {
    return this.book.ofNode(node.epoch).members[id] === options.key || this.book.first.members[id] === options.key;
  }

  isMember({ id, options }: SimNode): boolean {
    return this.book.current.members[id] === options.key;
  }

  addNode(id: ReplicaId, suffix: string, fault: Fault, key: string = firstKey(id)): SimNode {
    this.budget.spend(id, fault);
    const node = this.makeNode({ index: this.nodes.length, id, name: `r${id}${suffix}${MARK[fault]}`, fault, key });
    this.nodes.push(node);
    if (this.plan.terrain !== undefined && !this.healed) layLinks(this.network, this.plan.terrain, node.options.index);
    return node;
  }

  powersOf(node: SimNode, conspiracy: Powers["conspiracy"], label: string): Powers {
    return {
      self: node.id,
      config: node.options.config,
      random: this.random.split(`policy ${label}`),
      signer: node.options.signer,
      toolkit: this.toolkit,
      status: () => node.status(),
      bundles: this.bundles,
      conspiracy,
      observe: () =>
        this.correct.flatMap((other) => {
          const status = other.status();
          return status === undefined ? [] : [{ id: other.id, status }];
        }),
    };
  }

  addClient(wanted: Habit | undefined): SimClient {
    const index = this.clients.length;
    const {
      operationsMax,
      parameters: { bundleBytesMax, largeBundleBytes, sessionWindow },
    } = this.plan;
    // If messages travel as values, a habit that needs raw bytes is replaced with one that does not.
    const habit = wanted !== undefined && needsBytes(wanted) && this.clientBytes === undefined ? "two-bundles" : wanted;
    const options: ClientOptions = { index, key: this.keyring.client(index), operationsMax, largeBundleBytes, habit };
    const random = this.random.split(`client ${index}`);
    const client =
      habit === undefined || isServed(habit)
        ? new SimClient(options, this, random)
        : new HostileClient({ ...options, habit, bundleBytesMax, sessionWindow }, this, random);
    this.clients.push(client);
    return client;
  }

  /** Adds the client that submits reconfigurations. */
  addAdministrator(): void {
    const index = this.clients.length;
    const {
      operationsMax,
      parameters: { largeBundleBytes },
    } = this.plan;
    const options: ClientOptions = {
      index,
      key: this.keyring.client(index),
      operationsMax,
      largeBundleBytes,
      habit: undefined,
    };
    this.administrator = new Administrator(options, this, this.random.split(`client ${index}`));
    this.clients.push(this.administrator);
  }

  /** Attempts a random reconfiguration. */
  abstract changeCluster(random: Random): void;

  /** The number of reads that were answered without being ordered. */
  get reads(): number {
    return 0;
  }

  /** Describes what must still happen before the run ends, apart from answering the scripted clients. */
  get pending(): readonly string[] {
    return [];
  }

  newKey(owner: SimClient): ClientKey {
    const key = this.keyring.client(CLIENT_ENDPOINT + this.owners.size);
    this.owners.set(key.id, owner);
    return key;
  }

  sometimes(id: string): void {
    this.coverage.sometimes(id);
  }

  note(who: SimNode | undefined, text: string): void {
    this.trace.line(this.scheduler.now, who?.name ?? "-", text);
    if (text.startsWith("#")) for (const oracle of this.oracles) oracle.onNote?.(text, who?.name);
  }

  onSubmitted(client: Submitter, bundle: Bundle): void {
    const ridLast = bundle.ridFirst + bundle.operationCount - 1;
    this.trace.line(
      this.scheduler.now,
      `c${client.options.index}`,
      `@ submits ${bundle.digest.slice(0, 6)} (ids ${bundle.ridFirst} … ${ridLast})`,
    );
    this.bundles.push(bundle);
    for (const oracle of this.oracles) oracle.onSubmitted?.(bundle);
  }

  onAccepted(client: Submitter, bundle: Bundle, answer: Answer): void {
    this.trace.line(
      this.scheduler.now,
      `c${client.options.index}`,
      `@ accepts ${bundle.digest.slice(0, 6)} at n${answer.seq}: ${answer.result}`,
    );
    if (!isServed(client.options.habit)) return;
    for (const oracle of this.oracles) oracle.onAccepted?.(bundle, answer);
  }

  onReceipt(receipt: Receipt): void {
    for (const oracle of this.oracles) oracle.onReceipt?.(receipt);
  }

  /** Counts a fault that the nemesis injected. */
  acted(name: string): void {
    this.counters.acts.set(name, (this.counters.acts.get(name) ?? 0) + 1);
  }

  // ── connections ──

  /** Breaks the connection between two nodes. They reconnect when they notice. */
  resetConnection(_a: number, _b: number): void {
    // There are no connections when messages travel as values.
  }

  protected sees(a: SimNode, b: SimNode): boolean {
    // Nodes in different epochs cannot connect.
    return (a.epoch ?? b.epoch) === (b.epoch ?? a.epoch) && !this.hidden.has(`${a.options.index} ${b.options.index}`);
  }

  /** Sets whether node `a` and the twin `b` can communicate. */
  setVisibility(a: SimNode, b: SimNode, visible: boolean): void {
    for (const key of [`${a.options.index} ${b.options.index}`, `${b.options.index} ${a.options.index}`]) {
      if (visible) this.hidden.delete(key);
      else this.hidden.add(key);
    }
  }

  private connected(a: SimNode, id: ReplicaId): boolean {
    return this.nodes.some(
      (b) =>
        b.id === id &&
        b.up &&
        this.sees(a, b) &&
        this.linked(a.options.index, b.options.index) &&
        !this.network.isCut(a.options.index, b.options.index) &&
        !this.network.isCut(b.options.index, a.options.index),
    );
  }

  /** Returns whether a connection is open. It is always true in a world that does not model connections. */
  protected linked(_a: number, _b: number): boolean {
    return true;
  }

  /** Notifies every node, after a short delay, of the connections that it lost or gained. */
  refreshConnections(): void {
    for (const node of this.nodes) {
      for (let i = 0; i < this.book.ofNode(node.epoch).quorums.n; i++) {
        const id = replicaId(i);
        if (id !== node.id)
          this.scheduler.after(this.noticeRandom.int(0, NOTICE_MAX_US), () => this.notifyConnection(node, id));
      }
    }
  }

  private notifyConnection(node: SimNode, id: ReplicaId): void {
    const held = this.reportedConnections.get(node);
    if (held === undefined || !node.up) return;
    const now = this.connected(node, id);
    if (held.get(id) === now) return;
    held.set(id, now);
    this.reportConnection(node, id, now);
  }

  // ── watching ──

  onInput(node: SimNode, input: Input): void {
    if (!node.byzantine) for (const oracle of this.oracles) oracle.onInput?.(node, input);
    if (input.type === "transferred" && !node.byzantine)
      for (const oracle of this.oracles) oracle.onTransferred?.(node, input.stable);
    if (input.type === "tick" || input.type === "own" || input.type === "executed" || input.type === "start") return;
    this.note(node, `< ${this.plan.engine === undefined ? formatInput(input) : formatCrashInput(input)}`);
  }

  onEffect(node: SimNode, effect: Effect): void {
    this.note(node, this.plan.engine === undefined ? formatEffect(effect) : formatCrashEffect(effect));
    this.count(effect);
    for (const trigger of this.effectTriggers) trigger(node, effect);
    if (!node.byzantine) for (const oracle of this.oracles) oracle.onEffect?.(node, effect);
  }

  private count(effect: Effect): void {
    if (effect.type === "view-entered") this.counters.viewsEntered++;
    else if (effect.type === "view-left") this.counters.viewsLeft++;
    else if (effect.type === "rejected") this.counters.rejected++;
    else if (effect.type === "truncate") this.counters.stableCheckpoints++;
  }

  onSigned(node: SimNode, signed: Signed<SignedBody>): void {
    if (!node.byzantine) for (const oracle of this.oracles) oracle.onSigned?.(node, signed);
    else if (this.nodes.some((other) => other !== node && other.id === node.id)) this.watchTwins(node.id, signed.body);
  }

  onExecuted(node: SimNode, block: SimBlock, state?: State): void {
    this.counters.executedSlots++;
    if (!node.byzantine) for (const oracle of this.oracles) oracle.onExecuted?.(node, block, state);
  }

  protected started(node: SimNode, disk: WatchedDisk): void {
    this.note(node, `# up: executed n${disk.snapshot.seq}, ${disk.records.length} records in its log`);
    this.reportedConnections.set(node, new Map());
    if (!node.byzantine) for (const oracle of this.oracles) oracle.onStart?.(node, disk);
    this.refreshConnections();
  }

  protected turned(node: SimNode, disk: WatchedLog): void {
    if (node.byzantine) return;
    for (const oracle of this.oracles) oracle.onTurnEnd?.(node);
    if (this.turns++ % STATUS_SAMPLING !== 0) return;
    const status = node.status();
    if (status !== undefined) for (const oracle of this.oracles) oracle.onTurn?.(node, status, disk);
  }

  /** Runs the checks that need the complete run. */
  atEnd(): void {
    for (const oracle of this.oracles) oracle.atEnd?.();
  }
}
