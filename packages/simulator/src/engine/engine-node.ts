/**
 * A node that runs an engine in the minimal runtime, with a disk and a clock. It can be up, paused or down. It is fast,
 * but it is not the production replica.
 */
import type {
  ClientId,
  Effect,
  EngineConfig,
  EngineStatus,
  Input,
  PeerMessage,
  ReplicaId,
  Signed,
  SignedBody,
  StableCheckpoint,
} from "@narses/core";
import { InvariantViolation, TICK_MS } from "@narses/core";
import { EPOCH_GRACE_MS } from "@narses/runtime";
import type { Policy } from "../adversaries/policy.ts";
import type { SimBlock, State } from "./app.ts";
import { type CrashKind, Disk } from "./disk.ts";
import { hashText } from "../base/hash.ts";
import type { Toolkit } from "./keyring.ts";
import type { Head, NodeIdentity, SimNode, WatchedEngine } from "../node.ts";
import type { Random } from "../base/random.ts";
import { EPOCH_MS, type Scheduler } from "../base/scheduler.ts";
import { MinimalRuntime, type SignedAnswer } from "./minimal-runtime.ts";
import { Violation } from "../base/violation.ts";
import { REMARK } from "../base/trace.ts";

/** The interface through which an `EngineNode` uses the simulated world. */
export interface EngineNodeWorld {
  readonly scheduler: Scheduler;
  readonly toolkit: Toolkit;
  route(from: EngineNode, to: ReplicaId, message: PeerMessage): void;
  routeAnswer(from: EngineNode, client: ClientId, answer: SignedAnswer): void;
  note(node: EngineNode, text: string): void;
  onInput(node: EngineNode, input: Input): void;
  onEffect(node: EngineNode, effect: Effect): void;
  onSigned(node: EngineNode, signed: Signed<SignedBody>): void;
  onExecuted(node: EngineNode, block: SimBlock, state: State): void;
  /** Returns the state at a stable checkpoint, as some correct replica computed it. */
  stateAt(checkpoint: StableCheckpoint): State | undefined;
  onStart(node: EngineNode): void;
  configOf(node: EngineNode, epoch: number): EngineConfig;
  /** Returns whether the node's key is a member of that epoch. */
  isIn(node: EngineNode, epoch: number): boolean;
  /** The latest epoch that any replica has reached. */
  readonly lastEpoch: number;
  /** Reports that the node's epoch has ended. The next epoch starts from `state`. */
  onEnded(node: EngineNode, epoch: number, state: State): void;
  /** Returns whether the node can reach a peer that is in a later epoch. */
  isBehind(node: EngineNode): boolean;
  othersHaveEntered(epoch: number): boolean;
  refreshConnections(): void;
  onTurn(node: EngineNode): void;
}

export interface EngineNodeOptions extends NodeIdentity {
  readonly mergeVotes: boolean;
  /** The wall clock's offset from virtual time. */
  readonly clockOffsetMs: number;
  /** The mean times to sync the log, to execute a slot and to make a checkpoint durable. */
  readonly syncMeanUs: number;
  readonly executionMeanUs: number;
  readonly checkpointMeanUs: number;
}

/** The mean duration of a state transfer, as a multiple of the time to make a checkpoint durable. */
const FETCH_CHECKPOINTS = 4;

export class EngineNode implements SimNode {
  readonly options: EngineNodeOptions;
  readonly disk: Disk = new Disk();
  readonly policies: Policy[] = [];
  /** The runtime, or undefined while the node is down. */
  runtime: MinimalRuntime | undefined;
  paused = false;
  /** When set, the node crashes in this way in the middle of the next turn that has an effect. */
  armed: CrashKind | undefined;
  /** The last epoch in which this key voted. `lostVotesEpoch` is the value that it had when the disk was lost. */
  private lastVotedEpoch = 0;
  private lostVotesEpoch: number | undefined;
  private over = false;
  private starts = 0;
  /** Incremented each time the node goes down, which cancels the events that it scheduled earlier. */
  private incarnation = 0;
  private turnScheduled = false;
  private executing = false;
  private readonly world: EngineNodeWorld;
  private readonly random: Random;

  constructor(options: EngineNodeOptions, world: EngineNodeWorld, random: Random) {
    this.options = options;
    this.world = world;
    this.random = random;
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

  get machine(): undefined {
    return undefined;
  }

  get up(): boolean {
    return this.runtime !== undefined;
  }

  get epoch(): number | undefined {
    return this.runtime === undefined ? undefined : this.disk.epoch;
  }

  get engine(): WatchedEngine | undefined {
    return this.runtime?.engine;
  }

  get head(): Head | undefined {
    return this.runtime?.stateNow;
  }

  status(): EngineStatus | undefined {
    return this.runtime?.status();
  }

  wipe(): void {
    this.lostVotesEpoch = this.lastVotedEpoch;
    this.disk.wipe();
  }

  /** True if the disk was lost in this epoch and the log has no amnesia record yet. */
  private get forgot(): boolean {
    return (
      this.lostVotesEpoch !== undefined &&
      this.lostVotesEpoch >= this.disk.epoch &&
      !this.disk.records.some(({ type }) => type === "amnesia")
    );
  }

  private get wallMs(): number {
    return EPOCH_MS + Math.floor(this.world.scheduler.now / 1000) + this.options.clockOffsetMs;
  }

  /** Starts the node, or restarts it from the contents of its disk. */
  start(): void {
    if (this.runtime !== undefined || !this.enters()) return;
    const { world } = this;
    this.over = false;
    this.guard(() => {
      this.runtime = new MinimalRuntime(
        {
          config: world.configOf(this, this.disk.epoch),
          toolkit: world.toolkit,
          signer: this.options.signer,
          disk: this.disk,
          mergeVotes: this.options.mergeVotes,
          memory: {
            nonce: hashText(`${this.name} starts for the ${++this.starts}. time`),
            ...(this.forgot && { lost: { view: undefined } }),
          },
          host: {
            send: (to, message) => world.route(this, to, message),
            answer: (client, answer) => world.routeAnswer(this, client, answer),
            ended: () => {
              this.over = true;
            },
            freeze: (state) => this.freeze(state),
            fetch: (target) => this.fetch(target),
            onInput: (input) => world.onInput(this, input),
            onEffect: (effect) => world.onEffect(this, effect),
            onSigned: (signed) => world.onSigned(this, signed),
            onExecuted: (block, state) => world.onExecuted(this, block, state),
          },
        },
        this.wallMs,
      );
    });
    if (this.runtime === undefined) return;
    this.lastVotedEpoch = Math.max(this.lastVotedEpoch, this.disk.epoch);
    world.onStart(this);
    this.wake();
    this.scheduleTick();
    this.lookAhead();
  }

  // ── epochs ──

  /** Returns whether the node is a member and may start. A joining replica retries until it is admitted. */
  private enters(): boolean {
    const { world, disk } = this;
    if (world.isIn(this, disk.epoch)) return true;
    if (!world.isIn(this, world.lastEpoch)) {
      if (!this.hasLeft) world.scheduler.after(EPOCH_GRACE_MS * 1000, () => this.start());
      return false;
    }
    disk.enterEpoch(world.lastEpoch);
    return true;
  }

  private get hasLeft(): boolean {
    return Array.from({ length: this.disk.epoch }, (_, number) => number).some((number) =>
      this.world.isIn(this, number),
    );
  }

  /** Periodically checks whether the peers are in a later epoch, and follows them if so. */
  private lookAhead(): void {
    this.later(EPOCH_GRACE_MS * 1000, () => {
      const { world } = this;
      const { lastEpoch } = world;
      if (!world.isBehind(this) || !(world.isIn(this, lastEpoch) || world.othersHaveEntered(lastEpoch)))
        return this.lookAhead();
      world.note(this, `# is told of epoch ${lastEpoch}`);
      this.moveToEpoch(lastEpoch);
    });
  }

  /** A removed replica waits until the others have moved on, because they may still need its last messages. */
  private handOver(epoch: number): void {
    if (this.world.othersHaveEntered(epoch)) this.moveToEpoch(epoch);
    else this.later(EPOCH_GRACE_MS * 1000, () => this.handOver(epoch));
  }

  /** Restarts the node in a new epoch with an empty log, or stops it if it is no longer a member. */
  private moveToEpoch(epoch: number): void {
    this.down();
    this.disk.enterEpoch(epoch);
    if (!this.world.isIn(this, epoch)) this.world.note(this, "# has no part in the cluster any more");
    else this.start();
    this.world.refreshConnections();
  }

  deliver(input: Input): void {
    this.runtime?.deliver(input);
    this.wake();
  }

  wake(): void {
    if (this.turnScheduled || this.paused || this.runtime?.hasInput !== true) return;
    this.turnScheduled = true;
    this.later(this.random.int(1, 30), () => this.turn());
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
    this.wake();
  }

  /** Crashes the node immediately. If a turn is staged, the crash interrupts it. */
  crash(kind: CrashKind): void {
    const { runtime } = this;
    if (runtime === undefined) return;
    this.guard(() => {
      runtime.crash(kind, this.random);
    });
    this.down();
  }

  private down(): void {
    this.incarnation++;
    this.runtime = undefined;
    this.turnScheduled = false;
    this.executing = false;
    this.paused = false;
    this.armed = undefined;
  }

  /** Calls `run` after a delay, unless the node has gone down in the meantime. */
  private later(delayUs: number, run: () => void): void {
    const { incarnation } = this;
    this.world.scheduler.after(delayUs, () => {
      if (this.incarnation === incarnation) run();
    });
  }

  /** An exception in a correct replica fails the run. In a Byzantine replica it only stops that replica. */
  private guard(run: () => void): void {
    try {
      run();
    } catch (error) {
      if (error instanceof Violation) throw error;
      const reason = error instanceof Error ? error.message : String(error);
      if (this.byzantine) {
        this.world.note(this, `# stops${REMARK}${reason}`);
        return this.down();
      }
      const what = error instanceof InvariantViolation ? "broken invariant" : "exception";
      throw new Violation("crash", "engine", `${this.name}: ${what}: ${reason}`, { cause: error });
    }
  }

  private turn(): void {
    const { runtime } = this;
    if (runtime === undefined) return;
    if (this.paused) {
      this.turnScheduled = false;
      return;
    }
    this.guard(() => {
      runtime.step();
    });
    if (this.runtime === undefined) return;
    if (this.armed !== undefined && runtime.busy) {
      this.world.note(this, `# dies within a turn (${this.armed})`);
      return this.crash(this.armed);
    }
    this.later(runtime.needsSync ? this.random.exponential(this.options.syncMeanUs) : 0, () => this.finish());
  }

  private finish(): void {
    this.guard(() => {
      this.runtime?.commit();
    });
    if (this.runtime === undefined) return;
    this.turnScheduled = false;
    this.world.onTurn(this);
    if (this.over) {
      this.over = false;
      this.world.onEnded(this, this.disk.epoch, this.disk.snapshot);
      if (this.world.isIn(this, this.disk.epoch + 1)) return this.moveToEpoch(this.disk.epoch + 1);
      this.handOver(this.disk.epoch + 1);
    }
    this.wake();
    this.executeSoon();
  }

  private executeSoon(): void {
    if (this.executing || this.runtime?.hasDecided !== true) return;
    this.executing = true;
    this.later(this.random.exponential(this.options.executionMeanUs), () => {
      this.executing = false;
      this.guard(() => {
        this.runtime?.executeNext();
      });
      this.wake();
      this.executeSoon();
    });
  }

  private scheduleTick(): void {
    this.later(TICK_MS * 1000 + this.random.int(-50, 50), () => {
      this.scheduleTick();
      if (this.paused) return;
      for (const policy of this.policies) {
        for (const { to, message } of policy.tick?.() ?? []) this.world.route(this, to, message);
        policy.ticked?.();
      }
      this.deliver({ type: "tick", wallMs: this.wallMs });
    });
  }

  private freeze(state: State): void {
    this.later(this.random.exponential(this.options.checkpointMeanUs), () => {
      this.runtime?.checkpointDurable(state);
      this.wake();
    });
  }

  /** Simulates a state transfer as a delay, after which the certified state is installed. No messages are sent. */
  private fetch(target: StableCheckpoint): void {
    this.later(this.random.exponential(FETCH_CHECKPOINTS * this.options.checkpointMeanUs), () => {
      const state = this.world.stateAt(target);
      if (state !== undefined) this.runtime?.installed(state, target);
      this.wake();
    });
  }
}
