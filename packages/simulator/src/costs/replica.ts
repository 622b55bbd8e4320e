/** Runs a production replica on a machine that charges for its work. Its stores are in memory, and it never restarts. */
import {
  assert,
  fromHex,
  type Bundle,
  type EngineStatus,
  type Parameters,
  type ReplicaId,
  type TransportHandlers,
  type VerifyingKey,
  type VoteLog,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { DEFAULT_LIMITS } from "@narses/network/frames";
import {
  engineOf,
  runReplica,
  silentLogger,
  type OrderingEngine,
  type Probe,
  type ReplicaParts,
  type ReplicaTransport,
  type RunningCore,
} from "@narses/runtime";
import { MemoryBackend, memoryBlockStore, openStateOver } from "@narses/storage/portable";
import type { Process } from "../base/process.ts";
import { EPOCH_MS } from "../base/scheduler.ts";
import { processTimers } from "../clocks/process-timers.ts";
import { firstKey } from "../epochs/changes.ts";
import { jobsApp, type Done } from "./jobs.ts";
import { PRICES } from "./setting.ts";
import { Flow, type Uplink } from "./uplink.ts";
import type { CostWorld } from "./world.ts";

const BUCKET_BITS = 6;
const NO_COUNTS = { framesSent: 0, framesReceived: 0, bytesSent: 0, bytesReceived: 0, writes: 0, dropped: 0 };

export class CostReplica {
  readonly id: ReplicaId;
  readonly name: string;
  readonly process: Process;
  readonly uplink: Uplink;
  /** The factor by which all work takes longer. */
  slowness: number;
  syncUs: number = PRICES.sync;
  /** The views that a faulty replica leaves or enters by itself are not counted. */
  isFaulty = false;
  /** A fault replaces these two functions to drop, delay or alter frames. */
  incoming: (from: "peer" | "client", frame: Uint8Array, pass: () => void) => void = (_from, _frame, pass) => pass();
  outgoing: (to: ReplicaId, frame: Uint8Array, pass: (frame: Uint8Array) => void) => void = (_to, frame, pass) =>
    pass(frame);
  /** A fault replaces this function to alter the frames for clients. */
  forClient: (frame: Uint8Array) => Uint8Array = (frame) => frame;
  /** A fault replaces this function to rewrite the batches that the replica proposes. */
  pack: (picked: readonly Bundle[]) => readonly Bundle[] = (picked) => picked;
  /** A fault replaces this function to learn of each sync. */
  onSync: () => void = () => undefined;
  /** When the fault first acted, and when it first did so while the replica led. `noteAct` sets both. */
  actedMs: number | undefined;
  actedAsPrimaryMs: number | undefined;
  /** The engine's own copy of the parameters, which a fault may change. */
  readonly engineParameters: Parameters;
  private readonly world: CostWorld;
  private readonly peers = new Map<
    ReplicaId,
    { readonly peer: CostReplica; readonly flow: Flow; connected: boolean }
  >();
  private readonly closers: (() => void)[] = [];
  private handlers: TransportHandlers | undefined;
  private engine: OrderingEngine | undefined;
  private running: RunningCore | undefined;
  private readonly unpaid: Done = { operations: 0, units: 0 };

  constructor(world: CostWorld, id: ReplicaId) {
    this.world = world;
    this.id = id;
    this.name = `replica ${id}`;
    this.process = world.newProcess(this.name);
    this.uplink = world.newUplink();
    this.engineParameters = { ...world.cluster.parameters };
    this.slowness = world.setting.slowness?.[id] ?? 1;
  }

  get core(): RunningCore {
    assert(this.running !== undefined, "the replica must have started");
    return this.running;
  }

  get status(): EngineStatus {
    assert(this.engine !== undefined, "the replica must have started");
    return this.engine.status();
  }

  get leads(): boolean {
    const { active, primary } = this.status;
    return active && primary === this.id;
  }

  /** A fault calls this whenever it does its harm, so that a run can tell whether the fault has taken place. */
  noteAct(): void {
    this.actedMs ??= this.world.nowMs;
    if (this.actedAsPrimaryMs === undefined && this.leads) this.actedAsPrimaryMs = this.world.nowMs;
  }

  async start(): Promise<void> {
    const { world, process } = this;
    const { cluster, clusterId, codec, scheduler, random } = world;
    // A timer counts from the replica's own time, which is ahead of the scheduler's while the replica works.
    const trueUs = (ms: number): number => 1_000 * ms + process.nowUs - scheduler.now;
    this.running = await runReplica({
      ...this.keys(),
      self: this.id,
      cluster,
      clusterId,
      epochs: world.epochs,
      codec,
      hasher,
      app: jobsApp(this.unpaid, (us) => this.charge(us), this.world.parties),
      engine: (config, tools, recovered) => {
        const makeBatch: typeof tools.makeBatch = (epoch, ms, picked) => tools.makeBatch(epoch, ms, this.pack(picked));
        const own = { ...config, parameters: this.engineParameters };
        this.engine = engineOf(cluster)(own, { ...tools, makeBatch }, recovered);
        return this.engine;
      },
      log: this.log(),
      state: await openStateOver({ hasher, bucketBits: BUCKET_BITS }, new MemoryBackend()),
      blocks: memoryBlockStore(),
      transport: this.transport(),
      clock: { monotonicMs: () => process.nowUs / 1_000, wallMs: () => EPOCH_MS + Math.floor(process.nowUs / 1_000) },
      scheduler: {
        ...processTimers(process, { trueUs }, random.split(`timers of ${this.name}`)),
        pause: () => new Promise((resolve) => process.after(trueUs(1), resolve)),
      },
      probe: this.probe(),
      localQueries: true,
      mustExist: false,
      logger: silentLogger,
    });
    void this.running.ended.then((error) => error && world.fail(this.name, error));
  }

  connect(peer: CostReplica): void {
    const flow = this.open(peer.id, DEFAULT_LIMITS.replicaQueueBytesMax, () => peer.onPeer(this.id, false));
    this.peers.set(peer.id, { peer, flow, connected: false });
    this.onPeer(peer.id, true);
  }

  /** Opens a flow to another machine. That machine runs `onClosed` when it notices that this replica has exited. */
  open(machine: number, queueBytesMax: number, onClosed: () => void): Flow {
    const flow = new Flow(this.uplink, queueBytesMax, this.world.delays(this.id, machine));
    this.closers.push(() => flow.close(this.process.nowUs, onClosed));
    return flow;
  }

  /** Ends the process, whereupon the operating system closes its connections. */
  exit(): void {
    this.process.kill();
    for (const close of this.closers.splice(0)) close();
  }

  send(flow: Flow, frame: Uint8Array, arrive: () => void, isBulk = false): boolean {
    this.chargeFrame(frame);
    return this.process.alive && flow.send(this.process.nowUs, frame.length, arrive, isBulk);
  }

  /** Sends a frame to a peer, without passing it through `outgoing`. */
  sendToPeer(to: ReplicaId, frame: Uint8Array, isBulk = false): boolean {
    const link = this.peers.get(to);
    if (link?.connected !== true) return false;
    const { peer, flow } = link;
    this.world.waste.onSent(this.name, peer.name, frame);
    const arrive = (): void => peer.receive("peer", frame, (handlers) => handlers.onPeerFrame(this.id, frame));
    return this.send(flow, frame, arrive, isBulk);
  }

  receive(from: "peer" | "client", frame: Uint8Array, handle: (handlers: TransportHandlers) => void): void {
    this.incoming(from, frame, () =>
      this.process.run(() => {
        this.chargeFrame(frame);
        if (this.handlers !== undefined) handle(this.handlers);
      }),
    );
  }

  private onPeer(id: ReplicaId, connected: boolean): void {
    this.process.run(() => {
      const link = this.peers.get(id);
      if (link !== undefined) link.connected = connected;
      this.handlers?.onPeer(id, connected);
    });
  }

  private charge(us: number): void {
    this.process.spend(us * this.slowness);
  }

  private chargeFrame({ length }: Uint8Array): void {
    this.charge(PRICES.frame + length * PRICES.frameByte);
  }

  // ── ports ──

  private keys(): Pick<ReplicaParts, "signingKey" | "verifyingKey" | "replicaKeys"> {
    const { cryptography, cluster } = this.world;
    const own = cryptography.replicaKey(firstKey(this.id));
    const sign = (message: Uint8Array): Uint8Array => {
      this.charge(PRICES.signature);
      return own.sign(message);
    };
    // No fault of this world forges a signature, so a check only takes its time.
    const verify = (): boolean => {
      this.charge(PRICES.signatureCheck);
      return true;
    };
    const verifyingKey = (bytes: Uint8Array): VerifyingKey => ({ bytes, verify });
    const replicaKeys = cluster.replicas.map(({ publicKey }) => verifyingKey(fromHex(publicKey)));
    return { signingKey: { publicKey: own.publicKey, sign }, verifyingKey, replicaKeys };
  }

  private log(): VoteLog {
    const random = this.world.random.split(`disk of ${this.name}`);
    const sync = (): void => {
      this.charge(0.75 * this.syncUs + random.exponential(0.25 * this.syncUs));
      this.onSync();
    };
    return {
      recovered: [],
      append: ({ length }) => this.charge(length * PRICES.logByte),
      sync,
      truncate: sync,
      flush: () => undefined,
      close: () => Promise.resolve(),
    };
  }

  private transport(): ReplicaTransport {
    return {
      start: (handlers) => {
        this.handlers = handlers;
        return Promise.resolve();
      },
      send: (to, frame, isBulk) => {
        let isTaken = true;
        this.outgoing(to, frame, (passed) => {
          isTaken = this.sendToPeer(to, passed, isBulk);
        });
        return isTaken;
      },
      peers: () =>
        Array.from(this.peers, ([replica, { connected, flow }]) => ({
          replica,
          connected,
          queuedBytes: flow.queuedBytes,
          problem: undefined,
          ...NO_COUNTS,
        })),
      stop: () => Promise.resolve(this.exit()),
    };
  }

  private probe(): Probe {
    return {
      effects: (effects) => {
        if (!this.isFaulty) for (const effect of effects) this.world.onEffect(effect);
      },
      executed: (block, hash) => {
        const { operations, units } = this.unpaid;
        this.charge(PRICES.block + operations * PRICES.operation);
        Object.assign(this.unpaid, { operations: 0, units: 0 });
        this.world.onBlock(block, hash, units);
      },
    };
  }
}
