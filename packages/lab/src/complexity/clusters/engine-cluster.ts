/** Runs the Raft or Multi-Paxos engine through its port, with the byte layouts of `@narses/wire`. */
import {
  DEFAULT_PARAMETERS,
  digest,
  epoch,
  inSendingOrder,
  InvariantViolation,
  isOutgoing,
  isStateMessage,
  mintVerified,
  NULL_DIGEST,
  quorums,
  recordSeq,
  replicaId,
  seqNum,
  type Effect,
  type EngineConfig,
  type EngineStatus,
  type EngineTools,
  type Input,
  type OrderingEngine,
  type Parameters,
  type Paxos,
  type Raft,
  type Recovered,
  type ReplicaId,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { createEngine as createPaxos } from "@narses/paxos";
import { createEngine as createRaft } from "@narses/raft";
import { createPaxosCodec, createRaftCodec, type Codec, type CodecOptions } from "@narses/wire";
import { makeBundles, WALL_MS } from "./memory-cluster.ts";
import type { Envelope } from "./lock-step.ts";
import { LogCluster } from "./crash-cluster.ts";
import { executeBatch } from "./executed.ts";
import { newTally, type Tally } from "./tally.ts";

type Crash = Raft | Paxos;

/** The factories of one engine. They are declared as methods, so the factories of either protocol are assignable. */
interface Kind {
  createEngine(config: EngineConfig, tools: EngineTools, recovered?: Recovered<Crash>): OrderingEngine<Crash>;
  createCodec(options: CodecOptions): Codec<Crash>;
}

export const RAFT: Kind = { createEngine: createRaft, createCodec: createRaftCodec };
export const MULTI_PAXOS: Kind = { createEngine: createPaxos, createCodec: createPaxosCodec };

interface Node {
  engine: OrderingEngine<Crash>;
  readonly disk: Crash["record"][];
  executed: number;
}

/** The leader proposes each batch at once, without gathering requests. */
const PARAMETERS: Parameters = { ...DEFAULT_PARAMETERS, batchDelayTicks: 0 };

export class EngineCluster extends LogCluster<Crash["message"]> {
  readonly acknowledges = ({ type }: Crash["message"]): boolean => type === "appended" || type === "accepted";
  /** Only the requests and the replies are counted here. */
  tally: Tally = newTally();
  readonly #parameters: Parameters;
  readonly #kind: Kind;
  readonly #payloadBytes: number;
  readonly #codec: Codec<Crash>;
  #nodes: readonly Node[];
  #leader = replicaId(0);
  #requests = 0;

  constructor(kind: Kind, n: number, payloadBytes: number, parameters: Parameters = PARAMETERS) {
    super(n);
    this.#parameters = parameters;
    this.#kind = kind;
    this.#payloadBytes = payloadBytes;
    this.#codec = kind.createCodec({
      hasher,
      clusterId: digest("c".repeat(64)),
      epoch: epoch(0),
      replicas: n,
      parameters: this.#parameters,
    });
    this.#nodes = this.ids.map((id) => this.#start(id, [], 0));
  }

  /** Restarts all replicas at once from their disks. */
  forgetLeader(): void {
    this.#nodes = this.#nodes.map(({ disk, executed }, id) => this.#start(replicaId(id), disk, executed));
  }

  /** Submits one bundle of so many operations, or several bundles that share a batch. */
  submit(operations: number | readonly number[] = 1, payloadBytes: number = this.#payloadBytes): void {
    const bundles = makeBundles(this.#codec, [operations].flat(), payloadBytes, ++this.#requests);
    const inputs = bundles.map((bundle, i): Input<Crash> => {
      this.tally.requests.messages++;
      this.tally.requests.bytes += bundle.bytes.length;
      return { type: "request", bundle: mintVerified(bundle), more: i < bundles.length - 1 };
    });
    this.ask(() => this.#give(this.#leader, inputs));
  }

  /** Lets a replica take a turn with this input. */
  give(id: number, input: Input<Crash>): void {
    this.#give(replicaId(id), [input]);
  }

  status(id: number): EngineStatus {
    return this.#node(replicaId(id)).engine.status();
  }

  read(): void {
    this.ask(() => this.#give(this.#leader, [{ type: "read", id: ++this.#requests }]));
  }

  stand(id: ReplicaId): void {
    this.#leader = id;
    this.tickUntil(
      () => this.#tick(id),
      () => this.leads(id),
    );
  }

  leads(id: ReplicaId): boolean {
    const { engine, disk, executed } = this.#node(id);
    const { active, primary } = engine.status();
    return active && primary === id && executed === Math.max(0, ...disk.map((record) => recordSeq(record) ?? 0));
  }

  beat(): void {
    this.tickUntil(
      () => this.#tick(this.#leader),
      () => this.n === 1,
    );
  }

  get executed(): readonly number[] {
    return this.#nodes.map(({ executed }) => executed);
  }

  protected turn(id: ReplicaId, inbox: readonly Envelope<Crash["message"]>[]): void {
    this.#give(
      id,
      inbox.map(({ from, message }) => ({ type: "message", from, message: mintVerified(message) })),
    );
  }

  #start(id: ReplicaId, disk: Crash["record"][], executed: number): Node {
    const config = {
      self: id,
      epoch: epoch(0),
      quorums: quorums(this.n, 0),
      parameters: this.#parameters,
      genesisRoot: NULL_DIGEST,
    };
    const engine = this.#kind.createEngine(
      config,
      { makeBatch: this.#codec.makeBatch },
      { records: [...disk], executedSeq: seqNum(executed) },
    );
    engine.step({ type: "start", wallMs: WALL_MS });
    return { engine, disk, executed };
  }

  #node(id: ReplicaId): Node {
    return this.#nodes[id] as Node;
  }

  #tick(id: ReplicaId): void {
    this.#give(id, [{ type: "tick", wallMs: WALL_MS }]);
  }

  /** Runs turns until the replica produces no more inputs for itself. Those inputs take no message delay. */
  #give(id: ReplicaId, first: readonly Input<Crash>[]): void {
    const { engine, disk } = this.#node(id);
    for (let inputs = first; inputs.length > 0;) {
      const effects = inputs.flatMap((input) => engine.step(input));
      const writes = effects.filter((effect) => effect.type === "persist");
      disk.push(...writes.map(({ record }) => record));
      if (writes.some(({ lazy }) => !lazy)) this.count.fsyncs++;
      this.count.fsyncs += effects.filter((effect) => effect.type === "truncate").length;
      const outgoing = inSendingOrder(effects.filter(isOutgoing), this.n).filter((effect) => effect.type !== "votes");
      inputs = [...effects.filter((effect) => !isOutgoing(effect)), ...outgoing].flatMap((effect) =>
        this.#perform(id, effect),
      );
    }
  }

  #perform(id: ReplicaId, effect: Effect<Crash>): readonly Input<Crash>[] {
    switch (effect.type) {
      case "send":
        this.#post(id, effect.to as ReplicaId, effect.message);
        return [];
      case "stored":
        return [{ type: "own", signed: effect.at }];
      case "execute":
        this.#node(id).executed = effect.seq;
        if (id === this.#leader && effect.batch !== undefined) this.answer();
        if (this.status(id).primary === id) this.#reply(id, effect);
        if (effect.checkpoint)
          this.heldCheckpoints?.push([id, { type: "checkpointed", seq: effect.seq, root: NULL_DIGEST }]);
        return [{ type: "executed", seq: effect.seq, obsolete: effect.batch?.bundles.map((one) => one.digest) ?? [] }];
      case "read-at":
        if (effect.seq === undefined)
          throw new InvariantViolation(`replica ${id} is the leader, but it refused a read`);
        this.answer();
        return [];
      default:
        return [];
    }
  }

  #reply(sender: ReplicaId, { seq, batch }: Extract<Effect, { type: "execute" }>): void {
    const executed = executeBatch(seq, batch, NULL_DIGEST);
    const body = { type: "outcome", epoch: epoch(0), sender, seq, block: executed.hash } as const;
    const outcome = this.#codec.seal(body, this.#codec.unsigned(body), new Uint8Array(64));
    for (const frame of executed.replies(this.#codec, outcome, this.status(sender).view, () => true)) {
      this.tally.replies.messages++;
      this.tally.replies.bytes += frame.length;
    }
  }

  /** Encodes a message, and sends what the receiver would decode from those bytes. */
  #post(from: ReplicaId, to: ReplicaId, message: Crash["message"]): void {
    const frame = this.#codec.encodePeer(message);
    const decoded = this.#codec.decodePeer(frame);
    if (!decoded.ok || isStateMessage(decoded.value))
      throw new InvariantViolation(`a ${message.type} message cannot be decoded from its own encoding`);
    this.countSent(from, message.type, { messages: 1, bytes: frame.length });
    this.send(from, to, decoded.value, frame.length);
  }
}
