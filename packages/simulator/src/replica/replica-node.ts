/**
 * A node that runs a whole replica on a simulated machine, with the production runtime, engine, vote log, state and
 * codec. `start` creates a process. Only the contents of `disk` survive a crash.
 */
import {
  NarsesError,
  TICK_MS,
  type Effect,
  type EngineStatus,
  type LogRecord,
  type ReplicaId,
  type Signed,
  type SignedBody,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  EpochManager,
  runReplica,
  silentLogger,
  type InstanceEvents,
  type ReplicaInstance,
  type ReplicaStatus,
} from "@narses/runtime";
import { openStateOver, type DiskOperation } from "@narses/storage/portable";
import { hides, type Policy } from "../adversaries/policy.ts";
import { VoteNotes } from "../age/vote-notes.ts";
import { MachineClock } from "../clocks/machine-clock.ts";
import { processTimers } from "../clocks/process-timers.ts";
import type { CrashKind } from "../engine/disk.ts";
import { NodeEpochs } from "../epochs/node-epochs.ts";
import { hashText } from "../base/hash.ts";
import { LogWatch } from "../disks/log-watch.ts";
import { ProcessFiles } from "../disks/process-files.ts";
import { ProcessBackend, ProcessBlocks, type Latency } from "../disks/process-stores.ts";
import { ReplicaDisk } from "../disks/replica-disk.ts";
import type { Accepted, Caller } from "../links/client-transport.ts";
import type { Head, Machine, SimNode, WatchedEngine } from "../node.ts";
import { Process } from "../base/process.ts";
import { openNodeHistory } from "./node-history.ts";
import { NodeSockets } from "./node-sockets.ts";
import type { ReplicaNodeOptions, ReplicaNodeWorld } from "./replica-node-world.ts";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { type InstanceState, newInstanceState } from "./replica-instance.ts";
import { watchedEngine, type EngineWatch } from "./watched-engine.ts";
import { REMARK } from "../base/trace.ts";

/** The duration of a file operation that does not wait for the disk. */
const FILE_OPERATION_US = 2;
const STEPS_UNTIL_CRASH_MAX = 12;
/** The number of starts that may fail on corrupt data before the disk is replaced. */
const REFUSALS_MAX = 3;
/** The interval between the transport's handshakes with a peer that is in another epoch. */
const HANDSHAKE_PERIOD_US = 300_000;

/** Returns a promise that never settles. It stops the remaining code of a dead process. */
const never = <T>(): Promise<T> => new Promise<T>(() => undefined);

export class ReplicaNode implements SimNode {
  readonly options: ReplicaNodeOptions;
  readonly disk: ReplicaDisk;
  readonly clock: MachineClock;
  readonly policies: Policy[] = [];
  private readonly world: ReplicaNodeWorld<ReplicaNode>;
  private readonly random: Random;
  private readonly sockets: NodeSockets<ReplicaNode>;
  /** The thread of the epoch manager. It exists from `start` until the replica dies or leaves the cluster. */
  private main: Process | undefined;
  private instance: InstanceState | undefined;
  private lastLog: { readonly epoch: number; readonly log: LogWatch } | undefined;
  /**
   * After a crash, damage to the last sync of the vote log looks like a torn write, so the replica forgets those votes
   * without noticing. It counts against f already, and its next start reports the loss to the oracles.
   */
  private lostLastSync = false;
  /** The number of starts that failed on corrupt data. */
  refusals = 0;
  readonly epochs: NodeEpochs;
  private readonly notes: VoteNotes | undefined;
  private starts = 0;
  private armedKind: CrashKind | undefined;

  constructor(options: ReplicaNodeOptions, world: ReplicaNodeWorld<ReplicaNode>, random: Random) {
    this.options = options;
    this.world = world;
    this.random = random;
    this.sockets = new NodeSockets<ReplicaNode>(this, world, (instance) => this.countDownCrash(instance));
    this.disk = new ReplicaDisk(random.split("disk"));
    this.epochs = new NodeEpochs(
      { id: options.id, publicKey: options.signingKey.publicKey, founded: world.founded },
      this.disk,
    );
    this.notes = options.keepsNotes === true ? new VoteNotes() : undefined;
    this.clock = new MachineClock(world.scheduler, { offsetMs: options.clockOffsetMs, rate: options.clockRate });
  }

  get id(): ReplicaId {
    return this.options.id;
  }

  get name(): string {
    return this.options.name;
  }

  get byzantine(): boolean {
    return this.options.byzantine;
  }

  get machine(): Machine {
    return this;
  }

  get up(): boolean {
    return this.main !== undefined;
  }

  get epoch(): number | undefined {
    return this.instance?.engine === undefined ? undefined : this.instance.epoch;
  }

  get paused(): boolean {
    return this.main?.paused ?? false;
  }

  get engine(): WatchedEngine | undefined {
    return this.instance?.engine;
  }

  get head(): Head | undefined {
    return this.instance?.head;
  }

  get armed(): CrashKind | undefined {
    return this.armedKind;
  }

  set armed(kind: CrashKind | undefined) {
    this.armedKind = kind;
    if (this.instance !== undefined) this.instance.stepsUntilCrash = this.random.int(1, STEPS_UNTIL_CRASH_MAX);
  }

  status(): EngineStatus | undefined {
    return this.instance?.engine?.status();
  }

  /** Returns what the replica would tell an operator, or undefined while it is down. */
  report(): ReplicaStatus | undefined {
    return this.instance?.core?.status();
  }

  // ── starting and stopping ──

  start(): void {
    if (this.main !== undefined) return;
    this.epochs.open();
    if (this.epochs.hasLeft) return;
    const main = new Process({ scheduler: this.world.scheduler, onError: (error) => this.exit(main, error) });
    this.main = main;
    main.run(() => void this.runEpochs(main).catch((error: unknown) => this.exit(main, error)));
  }

  /** Runs the production epoch manager on this machine's disk, clock and network. */
  private async runEpochs(main: Process): Promise<void> {
    const { epochs, world } = this;
    const { known } = epochs;
    const manager = new EpochManager<ReplicaInstance>({
      epochs: known,
      logger: silentLogger,
      scheduler: processTimers(main, this.clock, this.random),
      isMember: () => epochs.isMember,
      join: async (untilNextEpoch, signal) => {
        while (!epochs.isMember) await untilNextEpoch(signal);
      },
      open: (events) => (main.alive ? this.open(main, events) : never()),
      storeLinks: () => {
        if (main.alive && this.instance !== undefined) this.countDownCrash(this.instance);
        if (!main.alive) return;
        if (this.instance?.madeLink !== true) world.note(this, `# is told of epoch ${epochs.number}`);
        epochs.store();
        world.onEpoch(this, known);
      },
      dial: () => world.dial(this, main, known.current.cluster),
    });
    await manager.start();
    const error = await manager.ended;
    if (error !== undefined) throw error;
    if (!main.alive) return;
    world.onLeft(this);
    this.down();
  }

  pause(): void {
    this.main?.pause();
    this.instance?.process.pause();
  }

  resume(): void {
    this.main?.resume();
    this.instance?.process.resume();
  }

  crash(kind: CrashKind): void {
    if (this.main === undefined) return;
    this.down();
    this.disk.crash(kind);
  }

  wipe(): void {
    this.epochs.recordDiskLoss();
    this.notes?.onWipe();
    this.lastLog = undefined;
    this.lostLastSync = false;
    this.disk.wipe();
  }

  private down(): void {
    this.main?.kill();
    this.main = undefined;
    this.endInstance();
  }

  private endInstance(): void {
    const { instance } = this;
    this.instance = undefined;
    this.armedKind = undefined;
    if (instance === undefined) return;
    instance.process.kill();
    this.world.onDown(this);
    instance.backend.abandon(this.random);
    for (const notifyClosed of instance.closeCallbacks) notifyClosed();
  }

  /** Handles a process that stopped with an error. This fails the run unless a disk fault explains it. */
  private exit(process: Process, error: unknown): void {
    if (!process.alive) return;
    const diskFailed = this.instance?.diskFailed === true;
    this.down();
    this.disk.crash(diskFailed ? "error" : "kill");
    const reason = error instanceof Error ? error.message : String(error);
    const code = error instanceof NarsesError ? error.code : undefined;
    this.world.note(this, `# stops${REMARK}${reason}`);
    // A replica may stop when its disk fails, and must stop when its data is corrupt.
    const excused =
      diskFailed || (this.options.fault !== "none" && (code === "DATA_CORRUPT" || code === "DISK_FAILED"));
    if (code === "DATA_CORRUPT") this.refusals++;
    if (!this.byzantine && !excused) {
      this.world.fail(
        error instanceof Violation
          ? error
          : new Violation("crash", "replica", `${this.name}: ${reason}`, { cause: error }),
      );
    }
    // A restart cannot repair corrupt data. After a few attempts the operator provides an empty disk, and the replica
    // rejoins with amnesia.
    if (this.refusals >= REFUSALS_MAX) {
      this.refusals = 0;
      this.world.note(this, "# gets an empty disk");
      this.wipe();
    }
    this.world.onExit(this);
  }

  /** Starts the instance for the latest known epoch. It gets its own thread, so it can end before the manager. */
  private open(main: Process, events: InstanceEvents): Promise<ReplicaInstance> {
    const process: Process = new Process({
      scheduler: this.world.scheduler,
      onError: (error) => this.exit(process, error),
    });
    const instance = newInstanceState(
      this.epochs.number,
      process,
      new ProcessBackend(this.disk, this.latency(process), () => this.world.onSubpage(this)),
    );
    this.instance = instance;
    if (main.paused) process.pause();
    return new Promise((resolve) => {
      process.run(() => void this.boot(instance, events).then(resolve, (error: unknown) => this.exit(process, error)));
    });
  }

  private closeInstance(instance: InstanceState): Promise<void> {
    if (!instance.process.alive) return never();
    this.endInstance();
    this.disk.close();
    this.world.refreshConnections();
    return Promise.resolve();
  }

  private async boot(instance: InstanceState, { onEpochEnd, onAhead }: InstanceEvents): Promise<ReplicaInstance> {
    const { options, disk, world, epochs } = this;
    const { known } = epochs;
    const parts = world.partsOf(known, this);
    const latency = this.latency(instance.process);
    const firstView = world.firstViewOf(known);
    const history = await openNodeHistory({
      name: this.name,
      self: this.id,
      epochs,
      firstView,
      codec: parts.codec,
      files: new ProcessFiles(disk.files, disk.health, (operation, _path, bytes) =>
        this.gate(instance, operation, bytes),
      ),
      openedIn: disk.openedIn,
      notes: this.notes,
      isCorrect: options.fault === "none",
      salt: () => this.random.word(),
      nonce: () => hashText(`${this.name} starts for the ${++this.starts}. time`),
      beforeMark: () => this.gate(instance, "sync", 0),
    });
    const { log } = history;
    const records = log.recovered.map((bytes) => parts.codec.decodeRecord(bytes));
    const formerLog = this.lastLog?.epoch === instance.epoch ? this.lastLog.log : undefined;
    if (options.fault === "rotten" && formerLog?.lostOnlyLastSync(log.recovered) === true) this.lostLastSync = true;
    instance.log = new LogWatch(log, records);
    this.lastLog = { epoch: instance.epoch, log: instance.log };
    // No result may depend on the size of a cache, so each start draws its own sizes.
    const caches = this.random.split(`caches ${this.starts}`);
    const sharedBytes = caches.pick([0, 256, 4_096, 1 << 20]);
    const { checkpointRoots, pageSplitBytes } = parts.cluster.parameters;
    const cacheBytes =
      checkpointRoots === true || pageSplitBytes !== undefined ? caches.pick([0, 2_048, 1 << 20]) : undefined;
    const backend = await instance.backend.withPageLog();
    const state = await openStateOver({ hasher, bucketBits: options.bucketBits, cacheBytes }, backend);
    const blocks = new ProcessBlocks(disk, parts.codec, latency, (first, last) => world.onRemoval(this, first, last));
    if (!instance.process.alive) return never();
    const core = await runReplica({
      ...parts,
      sharedBytes,
      epochs: known,
      onAhead,
      onEpochEnd: (link) => {
        instance.madeLink = true;
        onEpochEnd(link);
      },
      memory: history.memory(records),
      ...(history.noteView && { noteView: history.noteView }),
      self: options.id,
      signingKey: options.signingKey,
      state,
      blocks,
      log: instance.log,
      clock: this.clock,
      mustExist: disk.initialized,
      codec: {
        ...parts.codec,
        seal: (body, unsigned, signature) => this.sealed(instance, parts.codec.seal(body, unsigned, signature)),
      },
      engine: watchedEngine(parts.cluster.engine, this.watchEngine(instance, records), firstView),
      scheduler: processTimers(instance.process, this.clock, this.random),
      transport: {
        start: (handlers) => {
          instance.handlers = handlers;
          return Promise.resolve();
        },
        send: (to, frame) => this.sockets.send(instance, to, frame),
        stop: () => Promise.resolve(),
      },
      probe: {
        effects: (effects: readonly Effect[]) =>
          this.observe(instance, () => {
            for (const effect of effects) world.onEffect(this, effect);
            if (instance.log !== undefined) world.onTurn(this, instance.log);
          }),
        executed: (block, hash) =>
          this.observe(instance, () => {
            instance.head = { seq: block.header.seq, head: hash };
            instance.process.spend(this.random.exponential(options.executionMeanUs));
            world.onBlock(this, block, hash);
          }),
      },
      onOpened: () => {
        if (!instance.process.alive) return;
        history.onOpened?.();
        disk.initialized = true;
        disk.openedIn = instance.epoch;
        epochs.recordVoting();
      },
    });
    if (!instance.process.alive) return never();
    instance.core = core;
    // The epoch manager opens an interrupted instance again.
    void core.ended.then((error) => error && error.name !== "Interrupted" && this.exit(instance.process, error));
    world.onListening(this);
    this.everyTick(instance);
    this.shakeHands(instance, onAhead);
    return { core, close: () => this.closeInstance(instance) };
  }

  private shakeHands(instance: InstanceState, onAhead: () => void): void {
    instance.process.after(HANDSHAKE_PERIOD_US, () => {
      if (this.world.meetsLaterEpoch(this)) onAhead();
      this.shakeHands(instance, onAhead);
    });
  }

  // ── ports ──

  private latency(process: Process): Latency {
    const { checkpointMeanUs, syncMeanUs } = this.options;
    return {
      later: (us, done) => process.after(us, done),
      readUs: () => this.random.exponential(syncMeanUs),
      writeUs: () => this.random.exponential(checkpointMeanUs),
      alive: () => process.alive,
      failure: () => this.storeFailure(process),
    };
  }

  /** Returns the error that a database write gets from a full or failing disk, or undefined if the write succeeds. */
  private storeFailure(process: Process): NarsesError | undefined {
    const errno = this.disk.health.errnoOf("write");
    if (errno === undefined || this.instance?.process !== process) return undefined;
    this.instance.diskFailed = true;
    this.disk.health.met.storeFailed++;
    return new NarsesError("DISK_FAILED", `${errno}: the database cannot write`);
  }

  private watchEngine(instance: InstanceState, records: readonly LogRecord[]): EngineWatch {
    return {
      made: (engine, genesisRoot, seq) => {
        instance.head = { seq, head: genesisRoot };
        instance.engine = engine;
        this.observe(instance, () => {
          const { lostLastSync } = this;
          this.lostLastSync = false;
          this.world.onStart(this, { records, snapshot: { seq }, epoch: instance.epoch, lostLastSync });
        });
      },
      hides: (input) => this.policies.some((policy) => hides(policy, input)),
      takes: (input) =>
        this.observe(instance, () => {
          if (input.type === "checkpointed" && input.seq === instance.head?.seq)
            instance.head = { seq: input.seq, head: input.root };
          if (input.type === "transferred") instance.head = { seq: input.stable.seq, head: input.stable.root };
          this.world.onInput(this, input);
        }),
    };
  }

  private sealed<B extends SignedBody>(instance: InstanceState, signed: Signed<B>): Signed<B> {
    this.observe(instance, () => this.world.onSigned(this, signed));
    return signed;
  }

  /** Runs an oracle's check and catches its exception, which the replica would otherwise treat as its own error. */
  private observe(instance: InstanceState, watch: () => void): void {
    if (!instance.process.alive) return;
    try {
      watch();
    } catch (error) {
      this.world.fail(
        error instanceof Violation
          ? error
          : new Violation("crash", "simulator", error instanceof Error ? error.message : String(error), {
              cause: error,
            }),
      );
    }
  }

  /** Runs before each file operation. It charges the operation's time, and may inject a crash or a disk error. */
  private gate(instance: InstanceState, operation: DiskOperation, bytes: number): void {
    this.countDownCrash(instance);
    if (!instance.process.alive) throw new NarsesError("DISK_FAILED", "the process is dead", { operation });
    const { health } = this.disk;
    const syncs = operation === "sync" || operation === "sync-directory";
    instance.process.spend(
      syncs ? health.syncUs(this.random.exponential(this.options.syncMeanUs)) : FILE_OPERATION_US + bytes / 1_000,
    );
    const errno = health.errnoOf(operation);
    if (errno === undefined) return;
    instance.diskFailed = true;
    throw Object.assign(new Error(`${errno}: ${operation}`), { code: errno });
  }

  /** Counts down an armed crash. The process dies at one of its next disk operations or sends. */
  private countDownCrash(instance: InstanceState): void {
    const kind = this.armedKind;
    if (kind === undefined || this.instance !== instance || --instance.stepsUntilCrash > 0) return;
    this.world.note(this, `# dies within a turn (${kind})`);
    // Only a prefix of the frames that the process handed to its sockets has left the machine.
    const left = instance.outgoing.splice(0, this.random.int(0, instance.outgoing.length));
    instance.outgoing = [];
    this.crash(kind);
    for (const send of left) send();
    this.world.flush(this);
    this.world.onExit(this);
  }

  // ── network ──

  /** Delivers a frame from a peer. */
  receive(from: ReplicaId, frame: Uint8Array): void {
    this.sockets.receive(this.instance, from, frame);
  }

  connection(peer: ReplicaId, connected: boolean): void {
    this.sockets.connection(this.instance, peer, connected);
  }

  /** Accepts a client's connection. Returns undefined while no instance listens. */
  accept(label: string, caller: Caller): Accepted | undefined {
    return this.sockets.accept(this.instance, label, caller);
  }

  /** Lets a Byzantine replica's policies send unsolicited messages on every tick. */
  private everyTick(instance: InstanceState): void {
    if (this.policies.length === 0) return;
    instance.process.after(TICK_MS * 1000 + this.random.int(-50, 50), () => {
      this.everyTick(instance);
      for (const policy of this.policies) {
        for (const { to, message } of policy.tick?.() ?? []) {
          const frame = this.world.encode(message, this);
          if (frame !== undefined) this.sockets.send(instance, to, frame);
        }
        policy.ticked?.();
      }
    });
  }
}
