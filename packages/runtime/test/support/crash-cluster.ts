/**
 * Drives four replicas step by step, with the production runtime and engine over an in-memory disk. The network, the
 * clock and the client advance only in `pump`.
 *
 * One replica, the victim, dies at a chosen point: before an operation on its disk or state, or before it sends a
 * frame.
 *
 * Tests must call `vi.useFakeTimers({ toFake: ["setInterval"] })`, so that the script controls the ticks.
 */
import {
  replicaId,
  requestId,
  seqNum,
  TICK_MS,
  type Bundle,
  type ClientConnection,
  type Digest,
  type PeerMessage,
  type ReplicaToClientMessage,
  type SigningKey,
  type StateMachine,
  type StateMessage,
  type TransportHandlers,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { createEngine } from "@narses/pbft";
import {
  memoryBlockStore,
  MemoryFileSystem,
  memoryStateStore,
  openVoteLog,
  SEGMENT_BYTES_MIN,
  type MemoryBlockStore,
  type MemoryState,
  type SegmentedVoteLog,
} from "@narses/storage";
import { vi } from "vitest";
import { runReplica, type RunningCore } from "../../src/replica.ts";
import { apply, clientKey, type TestCluster } from "../../../execution/test/support/cluster.ts";
import { counter, valueOf } from "./cluster-in-process.ts";
import { recordingLogger } from "./fakes.ts";
import { Statements } from "./statements.ts";
import type { ReplicaTransport } from "../../src/base/port.ts";

/**
 * The data that survives a crash:
 * - `kill` keeps everything that was written.
 * - `power-cut` keeps only what was synced.
 * - `torn` also keeps every other unsynced sector.
 */
export type Loss = "kill" | "power-cut" | "torn";

/** A planned crash. The victim dies before operation or send number `at`, counted from 0 since it started. */
export interface Crash {
  readonly victim: number;
  readonly at: number;
  readonly loss: Loss;
  /** The number of rounds for which the victim stays down. */
  readonly downFor: number;
  /** The point at which the restarted victim dies again, during its recovery. */
  readonly againAt?: number;
}

type Message = PeerMessage | StateMessage;

/** Thrown where the process would have died. Whatever the replica does afterwards has no effect. */
class Dead extends Error {
  readonly code = "EIO";
}

interface Instance {
  readonly id: number;
  files: MemoryFileSystem;
  state: MemoryState;
  blocks: MemoryBlockStore;
  core: RunningCore;
  log: SegmentedVoteLog;
  dead: boolean;
  points: number;
}

interface Stores {
  readonly files: MemoryFileSystem;
  readonly state: MemoryState;
  readonly blocks: MemoryBlockStore;
}

const ROUNDS_MAX = 4_000;
/** The turns of the event loop that a replica needs to finish its work once it has nothing more to read. */
const SETTLE_TURNS = 4;
const RESEND_ROUNDS = 25;

export class CrashCluster {
  readonly tools: TestCluster;
  /** The statements that every replica signed and sent. */
  readonly statements = new Statements();
  readonly contradictions: string[] = [];
  /** The crash points that the victim has reached, in order. */
  readonly passed: string[] = [];
  /** Frames for which this is false are lost. */
  delivers: (message: Message, from: number, to: number) => boolean = () => true;
  crash: Crash | undefined;
  /** The points at which the victim died. */
  readonly crashes: string[] = [];
  readonly #instances = new Map<number, Instance>();
  readonly #handlers = new Map<number, TransportHandlers>();
  readonly #decoded = new WeakMap<Uint8Array, Message>();
  #queue: { readonly from: number; readonly to: number; readonly frame: Uint8Array }[] = [];
  #down: { readonly stores: Stores; rounds: number } | undefined;
  #nowMs = 0;
  readonly #key: SigningKey = clientKey("client");
  readonly #connections = new Map<number, ClientConnection>();
  #replies: { readonly from: number; readonly message: ReplicaToClientMessage }[] = [];

  constructor(tools: TestCluster) {
    this.tools = tools;
  }

  get ids(): readonly number[] {
    return this.tools.cluster.replicas.map(({ id }) => id);
  }

  core(id: number): RunningCore | undefined {
    const instance = this.#instances.get(id);
    return instance === undefined || instance.dead ? undefined : instance.core;
  }

  get up(): readonly RunningCore[] {
    return this.ids.flatMap((id) => this.core(id) ?? []);
  }

  async start(): Promise<void> {
    for (const id of this.ids) {
      await this.#boot(
        id,
        { files: this.#disk(id), state: await memoryStateStore({ hasher, bucketBits: 4 }), blocks: memoryBlockStore() },
        false,
      );
    }
  }

  async stop(): Promise<void> {
    for (const instance of this.#instances.values()) {
      instance.dead = true;
      await instance.core.stop();
    }
  }

  /** Submits `+1`, pumps until f + 1 replicas give the same answer, and returns that answer. */
  async submit(rid: number): Promise<unknown> {
    const bundle = this.tools.codec.makeBundle({
      key: this.#key,
      session: 0,
      ridFirst: requestId(rid),
      ackLow: rid - 1,
      operations: [apply({ add: 1 })],
    });
    let round = 0;
    await this.pump(`an answer to operation ${rid}`, () => {
      if (round++ % RESEND_ROUNDS === 0) this.#send(bundle);
      return this.#answer(bundle) !== undefined;
    });
    return this.#answer(bundle);
  }

  /** Delivers frames and lets the replicas work until `holds` is true. The clock advances when nothing else does. */
  async pump(what: string, holds: () => boolean): Promise<void> {
    for (let round = 0; ; round++) {
      if (holds()) return;
      if (round >= ROUNDS_MAX)
        throw new TypeError(`waited in vain for ${what}; crashed ${this.crashes.join(", ")}; ${this.#describe()}`);
      await this.#reviveIfDue();
      const moved = this.#deliver();
      for (let i = 0; i < SETTLE_TURNS; i++) await new Promise((resolve) => setImmediate(resolve));
      if (!moved && this.#queue.length === 0) this.#tick();
    }
  }

  #describe(): string {
    return this.up
      .map((core) => {
        const { engine, head } = core.status();
        return `v${engine.view}${engine.active ? "" : "?"} n${head.seq}`;
      })
      .join(", ");
  }

  #tick(): void {
    this.#nowMs += TICK_MS;
    vi.advanceTimersByTime(TICK_MS);
  }

  // ── instances ────────────────────────────────────────────────────────────────────────────────────────────────────

  #disk(id: number): MemoryFileSystem {
    return new MemoryFileSystem(this.#faultOf(id));
  }

  #faultOf(id: number): { fault: (operation: string) => string | undefined } {
    return {
      fault: (operation) => (operation === "read" || operation === "open" ? undefined : this.#point(id, operation)),
    };
  }

  /** Kills the victim if this is its crash point. Returns an errno if the disk operation must fail. */
  #point(id: number, what: string): string | undefined {
    const instance = this.#instances.get(id);
    if (instance === undefined) return undefined; // The replica has not had its first turn yet.
    if (instance.dead) return "EIO";
    const crash = this.crash;
    if (crash === undefined || crash.victim !== id) return undefined;
    this.passed.push(what);
    if (instance.points++ !== crash.at) return undefined;
    this.#die(instance, crash, `before ${what} (point ${crash.at}, ${crash.loss})`);
    return "EIO";
  }

  #die(instance: Instance, { loss, downFor, againAt, victim }: Crash, where: string): void {
    instance.dead = true;
    this.crash = againAt === undefined ? undefined : { victim, at: againAt, loss, downFor };
    this.crashes.push(where);
    let coin = 0;
    const survives = (): boolean => loss === "kill" || (loss === "torn" && coin++ % 2 === 0);
    const files = instance.files.crash(survives, this.#faultOf(instance.id));
    const reopening = instance.state.reopen();
    const blocks = instance.blocks.reopen();
    this.#leave(instance.id);
    void reopening.then((state) => (this.#down = { stores: { files, state, blocks }, rounds: downFor }));
  }

  async #reviveIfDue(): Promise<void> {
    const down = this.#down;
    if (down === undefined || down.rounds-- > 0) return;
    this.#down = undefined;
    const [id] = [...this.#instances.values()].filter(({ dead }) => dead).map((instance) => instance.id);
    if (id !== undefined) await this.#boot(id, down.stores, true);
  }

  async #boot(id: number, stores: Stores, mustExist: boolean): Promise<void> {
    const { cluster, clusterId, codec, signingKeys, replicaKeys } = this.tools;
    this.#instances.delete(id);
    const log = await openVoteLog({
      directory: "/votes",
      segmentBytes: SEGMENT_BYTES_MIN,
      files: stores.files,
      mustExist,
    });
    const core = await runReplica({
      log,
      blocks: stores.blocks,
      state: this.#watched(id, stores.state),
      self: replicaId(id),
      cluster,
      clusterId,
      app: counter as StateMachine,
      engine: createEngine,
      codec,
      hasher,
      signingKey: signingKeys[id] as SigningKey,
      replicaKeys,
      verifyingKey,
      transport: this.#transport(id),
      localQueries: false,
      mustExist,
      logger: recordingLogger(),
      clock: { monotonicMs: () => this.#nowMs, wallMs: () => 1_700_000_000_000 + this.#nowMs },
    });
    this.#instances.set(id, { id, ...stores, core, log, dead: false, points: 0 });
    void core.ended.then((error) => {
      const instance = this.#instances.get(id);
      if (error !== undefined && instance?.core === core && !instance.dead)
        this.contradictions.push(`replica ${id} stopped by itself: ${error.message}`);
    });
  }

  /** Adds two crash points to each state checkpoint: before it begins and after it is durable. */
  #watched(id: number, state: MemoryState): MemoryState {
    return new Proxy(state, {
      get: (target, property) => {
        const value: unknown = Reflect.get(target, property, target);
        if (property === "checkpoint") {
          return async (seq: number, after?: Promise<void>): Promise<Digest> => {
            if (this.#point(id, "checkpoint") !== undefined) throw new Dead("dead");
            const root = await target.checkpoint(seqNum(seq), after);
            if (this.#point(id, "checkpoint durable") !== undefined) throw new Dead("dead");
            return root;
          };
        }
        return typeof value === "function" ? (value as (...args: unknown[]) => unknown).bind(target) : value;
      },
    });
  }

  // ── network ──────────────────────────────────────────────────────────────────────────────────────────────────────

  #transport(id: number): ReplicaTransport {
    let left = false;
    return {
      start: async (handlers) => {
        for (const [other, theirs] of this.#handlers) {
          theirs.onPeer(replicaId(id), true);
          handlers.onPeer(replicaId(other), true);
        }
        this.#handlers.set(id, handlers);
        this.#connections.set(id, {
          label: `client of ${id}`,
          send: (frame) => {
            if (!left && this.#instances.get(id)?.dead !== true) this.#take(id, frame);
            return true;
          },
        });
      },
      stop: async () => {
        if (!left && this.#instances.get(id)?.dead === false) this.#leave(id);
        left = true;
      },
      send: (to, frame) => {
        if (left || this.#point(id, "send") !== undefined) throw new Dead("dead");
        if (!this.#handlers.has(to)) return false;
        this.#hear(this.#decode(frame));
        this.#queue.push({ from: id, to, frame });
        return true;
      },
    };
  }

  #leave(id: number): void {
    this.#handlers.delete(id);
    for (const theirs of this.#handlers.values()) theirs.onPeer(replicaId(id), false);
  }

  #deliver(): boolean {
    const frames = this.#queue;
    this.#queue = [];
    for (const { from, to, frame } of frames)
      if (this.delivers(this.#decode(frame), from, to)) this.#handlers.get(to)?.onPeerFrame(replicaId(from), frame);
    return frames.length > 0;
  }

  #decode(frame: Uint8Array): Message {
    const held = this.#decoded.get(frame);
    if (held !== undefined) return held;
    const decoded = this.tools.codec.decodePeer(frame);
    if (!decoded.ok) throw new TypeError(`a replica sent what does not decode: ${decoded.rejection.detail}`);
    this.#decoded.set(frame, decoded.value);
    return decoded.value;
  }

  // ── signed statements ────────────────────────────────────────────────────────────────────────────────────────────

  #hear(message: Message): void {
    if ("signed" in message) this.contradictions.push(...this.statements.note(message.signed));
  }

  // ── client ───────────────────────────────────────────────────────────────────────────────────────────────────────

  #send(bundle: Bundle): void {
    const frame = this.tools.codec.encodeClient({ type: "request", bundle });
    for (const [id, handlers] of this.#handlers) {
      const connection = this.#connections.get(id);
      if (connection !== undefined) handlers.onClientFrame(connection, frame);
    }
  }

  #take(from: number, frame: Uint8Array): void {
    const decoded = this.tools.codec.decodeToClient(frame);
    if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
    const message = decoded.value;
    if (message.type === "answers") this.contradictions.push(...this.statements.note(message.answers.outcome));
    this.#replies.push({ from, message });
  }

  #answer(bundle: Bundle): unknown {
    const senders = new Map<Digest, { readonly from: Set<number>; readonly value: unknown }>();
    for (const { from, message } of this.#replies) {
      const replies = message.type === "answers" ? message.answers.replies : [];
      const reply = replies.find(({ bundleDigest }) => bundleDigest === bundle.digest);
      if (reply === undefined) continue;
      const { block } = reply.outcome.body;
      const entry = senders.get(block) ?? {
        from: new Set(),
        value: valueOf(reply.results[0] ?? new Uint8Array()),
      };
      senders.set(block, entry);
      entry.from.add(from);
    }
    return [...senders.values()].find(({ from }) => from.size > this.tools.cluster.f)?.value;
  }
}
