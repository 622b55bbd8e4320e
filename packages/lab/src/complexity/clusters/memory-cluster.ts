/**
 * Runs a PBFT cluster in memory, with real engines and wire layouts on a lock-step network. Signatures are counted and
 * have their real size, but each costs only a hash, because the protocol is measured here and not the cryptography.
 *
 * As in production, a replica reads all arrivals of a round in one turn, waits once for the disk if it has anything to
 * persist, sends its messages, and counts its own votes at once.
 */
import {
  assert,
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
  rejection,
  replicaId,
  requestId,
  seal,
  type Batch,
  type Bundle,
  type Digest,
  type Effect,
  type EngineConfig,
  type Input,
  type OrderingEngine,
  type Parameters,
  type PeerMessage,
  type Quorums,
  type ReplicaId,
  type SeqNum,
  type Signed,
  type SignedBody,
  type SigningKey,
  type Unsealed,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { createEngine } from "@narses/pbft";
import { createCodec, type Codec } from "@narses/wire";
import { envelopesOf, nameOf } from "./envelopes.ts";
import { executeBatch, type Executed } from "./executed.ts";
import { type Envelope, LockStepCluster } from "./lock-step.ts";
import { newTally, type Phase, type Tally } from "./tally.ts";
import { typeOf } from "./traffic.ts";

export interface MemoryOptions {
  readonly n: number;
  readonly parameters?: Partial<Parameters>;
  /** Whether the votes of a turn share a frame, as in production. Otherwise each is sent alone, as in the textbook. */
  readonly mergeVotes: boolean;
}

interface Node {
  readonly id: ReplicaId;
  readonly engine: OrderingEngine;
  readonly checked: Set<string>;
  /** The slots that are prepared in the current view. */
  readonly prepared: Set<SeqNum>;
  readonly committed: Set<SeqNum>;
  stableSeq: number;
  head: Digest;
}

/** Returns a deterministic 64-byte stand-in for a signature, different for each message. */
function fakeSignature(message: Uint8Array): Uint8Array {
  const half = hasher.sha256(message);
  const signature = new Uint8Array(64);
  signature.set(half, 0);
  signature.set(half, 32);
  return signature;
}

const fakeClient = (index: number): SigningKey => ({
  publicKey: hasher.sha256(Uint8Array.of(index >> 8, index & 255)),
  sign: fakeSignature,
});

/** Makes one bundle for each number of operations. Each is from another client, so request ids never collide. */
export const makeBundles = (
  codec: Pick<Codec, "makeBundle">,
  bundles: readonly number[],
  payloadBytes: number,
  ridFirst: number,
): Bundle[] =>
  bundles.map((length, client) =>
    codec.makeBundle({
      key: fakeClient(client),
      session: 0,
      ridFirst: requestId(ridFirst),
      ackLow: 0,
      operations: Array.from({ length }, () => ({ kind: "apply", payload: new Uint8Array(payloadBytes) })),
    }),
  );

/** The `message` of the rejection with which the engine reports the input from `suspectPrimary`. */
const SUSPICION = "frame";

/** The wall time is fixed, so the same run produces the same bytes. */
export const WALL_MS = 1_700_000_000_000;

export class MemoryCluster extends LockStepCluster<PeerMessage, Bundle> {
  readonly quorums: Quorums;
  readonly codec: Codec;
  readonly parameters: Parameters;
  tally: Tally = newTally();
  /** For each slot, the round in which the (f + 1)-th replica's reply reaches the clients. */
  readonly answered: Map<SeqNum, number> = new Map();
  readonly #mergeVotes: boolean;
  readonly #nodes: readonly Node[];
  readonly #executed = new Map<string, Executed>();
  readonly #replied = new Map<SeqNum, number>();
  /** The large bundles, which every replica has received from their clients. */
  readonly #large = new Map<Digest, Bundle>();
  /** The whole proposal for each compact one. */
  readonly #completed = new WeakMap<PeerMessage, PeerMessage>();
  /** The bundles that another bundle of the same `submit` follows. */
  readonly #followed = new WeakSet<Bundle>();
  #nextRid = 1;

  constructor({ n, parameters, mergeVotes }: MemoryOptions) {
    super();
    this.quorums = quorums(n);
    // The benchmark counts costs per slot, so the primary proposes at once without gathering requests.
    this.parameters = { ...DEFAULT_PARAMETERS, batchDelayTicks: 0, ...parameters };
    this.#mergeVotes = mergeVotes;
    this.codec = createCodec({
      hasher,
      clusterId: digest("c".repeat(64)),
      epoch: epoch(0),
      replicas: n,
      parameters: this.parameters,
    });
    this.#nodes = Array.from({ length: n }, (_, id) => ({
      id: replicaId(id),
      checked: new Set<string>(),
      prepared: new Set<SeqNum>(),
      committed: new Set<SeqNum>(),
      stableSeq: 0,
      head: NULL_DIGEST,
      engine: createEngine(this.#configOf(replicaId(id)), { makeBatch: this.codec.makeBatch }),
    }));
    for (const node of this.#nodes) this.#turn(node, [{ type: "start", wallMs: WALL_MS }]);
  }

  /** Submits bundles that share a proposal. They reach the primary in the next round, and large ones every replica. */
  submit(bundles: readonly number[], payloadBytes: number): void {
    for (const bundle of makeBundles(this.codec, bundles, payloadBytes, this.#nextRid)) {
      const isLarge = bundle.bytes.length > this.parameters.largeBundleBytes;
      if (isLarge) this.#large.set(bundle.digest, bundle);
      const copies = isLarge ? this.quorums.n : 1;
      this.tally.requests.messages += copies;
      this.tally.requests.bytes += copies * bundle.bytes.length;
      this.requests.push(bundle);
      this.#followed.add(bundle);
    }
    this.#followed.delete(this.requests.at(-1) as Bundle);
    this.#nextRid += Math.max(...bundles);
  }

  /** Lets a replica take a turn with this input. */
  give(id: number, input: Input): void {
    this.#turn(this.#node(id), [input]);
  }

  /**
   * Reports to all replicas at once that the primary has misbehaved. No timer has to expire, so only the view change is
   * counted.
   */
  suspectPrimary(): void {
    const primary = this.status(0).primary;
    for (const node of this.#nodes) {
      this.#turn(node, [
        {
          type: "misbehaviour",
          replica: primary,
          rejection: rejection("EQUIVOCATION", "the benchmark forces a view change"),
        },
      ]);
    }
  }

  status(id: number): ReturnType<OrderingEngine["status"]> {
    return this.#node(id).engine.status();
  }

  everywhere(holds: (status: ReturnType<OrderingEngine["status"]>) => boolean): boolean {
    return this.#nodes.every(({ engine }) => holds(engine.status()));
  }

  #configOf(self: ReplicaId): EngineConfig {
    return { self, epoch: epoch(0), quorums: this.quorums, parameters: this.parameters, genesisRoot: NULL_DIGEST };
  }

  #node(id: number): Node {
    const node = this.#nodes[id];
    assert(node !== undefined, `there is no replica ${id}`);
    return node;
  }

  protected deliver(inboxOf: (id: ReplicaId) => readonly Envelope<PeerMessage>[], requests: readonly Bundle[]): void {
    const primary = this.status(0).primary;
    for (const node of this.#nodes) {
      if (this.isDown(node.id)) continue;
      const inputs: Input[] = [];
      for (const bundle of requests.filter(({ digest: name }) => node.id === primary || this.#large.has(name))) {
        const more = node.id === primary && this.#followed.has(bundle);
        inputs.push({ type: "request", bundle: this.#checkBundle(node, bundle), more });
      }
      for (const { from, message } of inboxOf(node.id))
        inputs.push({ type: "message", from, message: mintVerified(this.#completed.get(message) ?? message) });
      if (inputs.length > 0) this.#turn(node, inputs);
    }
  }

  /** Runs turns until the replica produces no more inputs for itself. Its own votes take no message delay. */
  #turn(node: Node, first: readonly Input[]): void {
    for (let inputs = first; inputs.length > 0;) {
      const effects: Effect[] = [];
      for (const input of inputs) {
        if (input.type === "message") this.#check(node, input.message);
        const now = node.engine.step(input);
        this.#observe(node, now);
        effects.push(...now);
      }
      if (effects.some((effect) => effect.type === "persist" && !effect.lazy)) this.tally.fsyncs++;
      this.tally.fsyncs += effects.filter((effect) => effect.type === "truncate").length;
      inputs = this.#perform(node, effects);
    }
  }

  #observe(node: Node, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type === "rejected" && effect.message !== SUSPICION)
        throw new InvariantViolation(`replica ${node.id} rejected ${effect.message}: ${effect.rejection.detail}`);
      if (effect.type === "diverged") throw new InvariantViolation(`replica ${node.id} diverged at slot ${effect.seq}`);
      if (effect.type === "view-left") node.prepared.clear();
      if (effect.type !== "persist") continue;
      const { record } = effect;
      if (record.type === "prepared") node.prepared.add(record.certificate.prePrepare.body.seq);
      if (record.type === "stable") node.stableSeq = record.stable.seq;
      if (record.type === "committed") node.committed.add(record.certificate.seq);
    }
  }

  // ── verifying ──

  #checkBundle(node: Node, bundle: Bundle): ReturnType<typeof mintVerified<Bundle>> {
    if (!node.checked.has(bundle.digest)) this.tally.requests.checked++;
    node.checked.add(bundle.digest);
    return mintVerified(bundle);
  }

  #check(node: Node, message: PeerMessage): void {
    const { phases } = this.tally;
    const count = phases[phaseOf(message)];
    const needed = isNeeded(node, message);
    for (const name of envelopesOf(message)) {
      if (node.checked.has(name)) continue;
      node.checked.add(name);
      count.checked++;
      if (needed) count.needed++;
    }
    if (message.type === "pre-prepare") for (const bundle of message.batch.bundles) this.#checkBundle(node, bundle);
  }

  // ── sending ──

  #perform(node: Node, effects: readonly Effect[]): readonly Input[] {
    const own: Input[] = [];
    for (const effect of effects) {
      assert(effect.type !== "send-decisions", "no replica falls behind in this benchmark");
      if (effect.type === "execute") own.push(...this.#execute(node, effect.seq, effect.batch, effect.checkpoint));
    }
    const outgoing = effects.filter(isOutgoing);
    const turns = this.#mergeVotes ? [outgoing] : outgoing.map((effect) => [effect]);
    for (const effect of turns.flatMap((turn) => inSendingOrder(turn, this.quorums.n))) {
      if (effect.type === "send") this.#send(node, effect.to, effect.message);
      else own.push(this.#signAndSend(node, effect));
    }
    return own;
  }

  #sign<B extends SignedBody>(node: Node, body: B, phase: Phase | "reply"): Signed<B> {
    const unsigned = this.codec.unsigned(body);
    const signed = this.codec.seal(body, unsigned, fakeSignature(this.codec.signingInput(unsigned)));
    node.checked.add(nameOf(signed));
    if (phase === "reply") this.tally.replies.made++;
    else this.tally.phases[phase].made++;
    return signed;
  }

  #signAndSend(node: Node, unsealed: Unsealed): Input {
    const sign = <B extends SignedBody>(body: B): Signed<B> => this.#sign(node, body, bodyPhase(unsealed));
    const { signed, message, to } = seal(unsealed, this.#configOf(node.id), { sign });
    assert(message !== undefined, "the primary proposed a null batch, which this benchmark does not expect");
    for (const receiver of to === "all" ? [to] : to) this.#send(node, receiver, message);
    return { type: "own", signed };
  }

  /** Encodes and counts a message, and sends what a receiver would decode from those bytes. */
  #send(node: Node, to: ReplicaId | "all", message: PeerMessage): void {
    const receivers = to === "all" ? this.quorums.n - 1 : 1;
    if (receivers === 0) return;
    const frame = this.codec.encodePeer(message);
    const count = this.tally.phases[phaseOf(message)];
    count.messages += receivers;
    count.bytes += receivers * frame.length;
    this.countSent(node.id, typeOf(message), { messages: receivers, bytes: receivers * frame.length });
    const decoded = this.codec.decodePeer(frame);
    assert(
      decoded.ok && !isStateMessage(decoded.value),
      `a ${message.type} message cannot be decoded from its own encoding`,
    );
    if (decoded.value.type === "compact-pre-prepare") {
      const { signed, timestampMs, bundles } = decoded.value;
      const whole = bundles.flatMap((bundle) =>
        typeof bundle === "string" ? (this.#large.get(bundle) ?? []) : bundle,
      );
      const batch = this.codec.makeBatch(epoch(0), timestampMs, whole);
      this.#completed.set(decoded.value, { type: "pre-prepare", signed, batch });
    }
    this.flying.push({ from: node.id, to, message: decoded.value });
  }

  #execute(node: Node, seq: SeqNum, batch: Batch | undefined, checkpoint: boolean): readonly Input[] {
    const key = `${node.head} ${seq} ${batch?.digest ?? ""}`;
    let executed = this.#executed.get(key);
    if (executed === undefined) this.#executed.set(key, (executed = executeBatch(seq, batch, node.head)));
    node.head = executed.hash;
    const outcome = this.#sign(
      node,
      { type: "outcome" as const, epoch: epoch(0), sender: node.id, seq, block: executed.hash },
      "reply",
    );
    const { view } = node.engine.status();
    const { largeBundleBytes } = this.#configOf(node.id).parameters;
    const isAsked = ({ bytes }: Bundle): boolean =>
      view % this.quorums.n === node.id || bytes.length > largeBundleBytes;
    for (const frame of executed.replies(this.codec, outcome, view, isAsked)) {
      this.tally.replies.messages++;
      this.tally.replies.bytes += frame.length;
    }
    const replied = (this.#replied.get(seq) ?? 0) + 1;
    this.#replied.set(seq, replied);
    if (replied === this.quorums.weak) this.answered.set(seq, this.round + 1);
    const inputs: Input[] = [{ type: "executed", seq, obsolete: batch?.bundles.map((bundle) => bundle.digest) ?? [] }];
    if (!checkpoint) return inputs;
    const checkpointed = { type: "checkpointed", seq, root: executed.hash } as const;
    if (this.heldCheckpoints === undefined) inputs.push(checkpointed);
    else this.heldCheckpoints.push([node.id, checkpointed]);
    return inputs;
  }
}

function phaseOf(message: PeerMessage): Phase {
  switch (message.type) {
    case "pre-prepare":
    case "checkpoint":
    case "view-change":
    case "new-view":
      return message.type;
    case "compact-pre-prepare":
      return "pre-prepare";
    case "votes":
      return bodyPhase(message.signed.body);
    case "prepared":
      return "prepare";
    case "committed":
      return "commit";
    default:
      return "other";
  }
}

function bodyPhase(body: Unsealed): Phase {
  if (body.type !== "votes") return body.type;
  const phase = body.votes[0]?.phase ?? "prepare";
  return body.votes.every((vote) => vote.phase === phase) ? phase : "mixed";
}

/** Returns whether a verifier that stops at the quorum would still check this message. */
function isNeeded(node: Node, message: PeerMessage): boolean {
  if (message.type === "checkpoint") return node.stableSeq < message.signed.body.seq;
  if (message.type !== "votes") return true;
  return message.signed.body.votes.some(
    ({ phase, seq }) => !(phase === "prepare" ? node.prepared : node.committed).has(seq),
  );
}
