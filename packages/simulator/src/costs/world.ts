/** Holds what the machines of a run with costs share: the time, the cluster's configuration and the observations. */
import { setImmediate as nextTurn } from "node:timers/promises";
import process from "node:process";
import { Epochs } from "@narses/client";
import {
  defaultParameters,
  epoch,
  quorums,
  replicaId,
  TODAYS_PARAMETERS,
  todaysSwitches,
  type Block,
  type ClusterConfig,
  type Digest,
} from "@narses/core";
import { codecOf, type Codec, type Effect } from "@narses/runtime";
import { Process } from "../base/process.ts";
import { Random } from "../base/random.ts";
import { Scheduler } from "../base/scheduler.ts";
import { Violation } from "../base/violation.ts";
import { firstKey, memberOf } from "../epochs/changes.ts";
import { delayMsOf } from "../links/distances.ts";
import { fakeCryptography, type Cryptography } from "../replica/cryptography.ts";
import type { Setting } from "./setting.ts";
import { Uplink } from "./uplink.ts";
import { WasteOracle } from "./waste.ts";
import { WorkOracle } from "./work-oracle.ts";

/** Even a local network delays a frame by this much. */
const DELAY_MIN_US = 200;
/** The mean of the random delay, on a local network and on any other. */
const JITTER_US = { local: 100, distant: 1_000 } as const;
/** The real event loop gets a turn after this many events, so that a run can be interrupted. */
const EVENTS_PER_TURN = 4_096;

/** Resolves once all pending promise callbacks have run. It is cheaper than a turn of the event loop. */
const settled = (): Promise<void> => new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));

function clusterOf(
  { protocol = "pbft", n = 4, parameters, admins, load }: Setting,
  cryptography: Cryptography,
): ClusterConfig {
  const engine = protocol === "raft" || protocol === "paxos" ? protocol : undefined;
  const sizes = quorums(n, engine === undefined ? undefined : 0);
  const usual =
    protocol === "pbft" || protocol === "linear"
      ? TODAYS_PARAMETERS
      : { ...defaultParameters(sizes, engine), ...todaysSwitches(engine), compactViewChange: false };
  const isByParty = load.some(({ party }) => party !== undefined);
  return {
    version: 1,
    name: "costs",
    ...(engine !== undefined && { engine }),
    epoch: epoch(0),
    f: sizes.f,
    signatureSuite: "ed25519-strict",
    clients: "open",
    clientKeys: [],
    genesis: null,
    ...(admins !== undefined && { admins }),
    ...(isByParty && { reads: "application" }),
    parameters: { ...usual, linear: protocol === "linear", ...(isByParty && { admitsByParty: true }), ...parameters },
    replicas: Array.from({ length: n }, (_, id) => memberOf(cryptography, replicaId(id), firstKey(id))),
  };
}

export interface ViewLeft {
  readonly atMs: number;
  readonly reason: string;
  /** It is false as soon as one replica without a fault takes the view change for a failure. */
  readonly isRotation: boolean;
}

export class CostWorld {
  readonly setting: Setting;
  readonly random: Random;
  readonly scheduler: Scheduler;
  readonly cryptography: Cryptography = fakeCryptography("costs");
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  readonly codec: Codec;
  readonly epochs: Epochs;
  readonly waste: WasteOracle;
  /** These two record, by view, when the first replica without a fault left a view or entered one. */
  readonly viewsLeft: Map<number, ViewLeft> = new Map();
  readonly viewsEntered: Map<number, { readonly atMs: number; readonly primary: number }> = new Map();
  /** The parties of the clients, by their keys in hex. */
  readonly parties: Map<string, string | undefined> = new Map();
  /** When each block was first executed. */
  readonly blocksMs: number[] = [];
  /** When a reconfiguration first executed. */
  reconfiguredMs: number | undefined;
  private readonly blocks = new Map<number, Digest>();
  private readonly work: WorkOracle;
  private readonly jitter: Random;
  private failure: Violation | undefined;

  constructor(setting: Setting) {
    this.setting = setting;
    this.random = new Random(`costs ${setting.seed ?? 1}`);
    this.jitter = this.random.split("jitter");
    this.scheduler = new Scheduler(this.random.split("ties"));
    this.cluster = clusterOf(setting, this.cryptography);
    this.epochs = new Epochs(this.cluster);
    this.clusterId = this.epochs.clusterId;
    this.codec = codecOf(this.epochs);
    this.work = new WorkOracle(this.cluster.parameters);
    this.waste = new WasteOracle(this.codec);
  }

  get nowMs(): number {
    return this.scheduler.now / 1_000;
  }

  newProcess(name: string): Process {
    return new Process({ scheduler: this.scheduler, onError: (error) => this.fail(name, error) });
  }

  newUplink(mbit?: number): Uplink {
    return new Uplink(this.scheduler, mbit ?? this.setting.mbit ?? 1_000);
  }

  /** Returns a function that draws the delay of each frame between two machines. */
  delays(from: number, to: number): () => number {
    const { distances = 0 } = this.setting;
    const leastUs = DELAY_MIN_US + 1_000 * delayMsOf(distances, from, to);
    return () => leastUs + this.jitter.exponential(distances === 0 ? JITTER_US.local : JITTER_US.distant);
  }

  onEffect(effect: Effect): void {
    if (effect.type === "execute" && this.cluster.engine === undefined)
      this.failure ??= this.work.onDecided(effect.seq);
    if (effect.type === "persist" && effect.record.type === "last-slot") this.reconfiguredMs ??= this.nowMs;
    if (effect.type === "view-left") {
      const first = this.viewsLeft.get(effect.view);
      const isRotation = effect.code === "ROTATION";
      if (first === undefined || (first.isRotation && !isRotation))
        this.viewsLeft.set(effect.view, { atMs: first?.atMs ?? this.nowMs, reason: effect.reason, isRotation });
    }
    if (effect.type === "view-entered" && !this.viewsEntered.has(effect.view))
      this.viewsEntered.set(effect.view, { atMs: this.nowMs, primary: effect.primary });
  }

  onBlock(block: Block, hash: Digest, units: number): void {
    const { seq } = block.header;
    this.failure ??= this.work.onExecuted(block, units);
    if ((this.blocks.get(seq) ?? hash) !== hash)
      this.failure ??= new Violation("safety", "state", `two replicas have different blocks for slot ${seq}`);
    if (!this.blocks.has(seq)) this.blocksMs.push(this.nowMs);
    this.blocks.set(seq, hash);
  }

  fail(who: string, error: unknown): void {
    this.failure ??= new Violation("crash", who, `${who}: ${String(error)}`, { cause: error });
  }

  /** Lets time pass. It throws the first failure of a machine, or the reason of the signal. */
  async run(ms: number, signal?: AbortSignal): Promise<void> {
    const { scheduler } = this;
    const untilUs = scheduler.now + Math.round(1_000 * ms);
    await settled();
    while (this.failure === undefined && scheduler.next(untilUs)) {
      if (scheduler.takePromiseWork()) await settled();
      if (scheduler.events % EVENTS_PER_TURN === 0) await nextTurn(undefined, { signal });
    }
    if (this.failure !== undefined) throw this.failure;
    scheduler.now = untilUs;
  }
}
