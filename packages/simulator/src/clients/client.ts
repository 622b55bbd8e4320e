/**
 * A scripted client. It keeps a few bundles outstanding. It sends each to the presumed primary and later to all
 * replicas, until enough answers match.
 */
import type { Bundle, Operation, ReplicaId } from "@narses/core";
import { replicaId, requestId } from "@narses/core";
import { SESSION_WINDOW, type Answer } from "../engine/app.ts";
import type { EpochBook } from "../epochs/book.ts";
import type { BundleContent, ClientKey, Toolkit } from "../engine/keyring.ts";
import type { Random } from "../base/random.ts";
import type { SignedAnswer } from "../engine/minimal-runtime.ts";
import { type Habit, habitId } from "./habits.ts";

/** Lets a client send raw frames and calls to whole replicas. */
export interface ClientBytes {
  send(client: SimClient, to: ReplicaId, frame: Uint8Array): void;
  /** Sends a call and returns its id. */
  call(client: SimClient, to: ReplicaId, method: string, params: Uint8Array): number;
}

export interface ClientWorld {
  readonly toolkit: Toolkit;
  /** The epochs, which determine the replicas to contact and the answers that count. */
  readonly book: EpochBook;
  /** True once the faults have healed. */
  readonly healed: boolean;
  /** This is undefined when messages travel as values instead of bytes. */
  readonly clientBytes: ClientBytes | undefined;
  payload(client: number, variant: number, i: number): Uint8Array;
  /** Creates an additional, unused key for this client. */
  newKey(owner: SimClient): ClientKey;
  sendBundle(client: SimClient, to: ReplicaId, bundle: Bundle): void;
  onSubmitted(client: SimClient, bundle: Bundle): void;
  onAccepted(client: SimClient, bundle: Bundle, answer: Answer): void;
  /** Increments a coverage counter, to record that a misbehaviour had an effect. */
  sometimes(id: string): void;
}

/** The part of a client that the trace and the oracles need. */
export interface Submitter {
  readonly options: Pick<ClientOptions, "index" | "habit">;
}

export interface ClientOptions {
  readonly index: number;
  readonly key: ClientKey;
  readonly operationsMax: number;
  /** A bundle larger than this is usually sent to every replica. */
  readonly largeBundleBytes: number;
  readonly habit: Habit | undefined;
}

interface Outstanding {
  readonly bundle: Bundle;
  /** The replicas that have answered, grouped by their answer. */
  readonly answers: Map<string, Set<ReplicaId>>;
  /** The replicas that report the bundle as executed but have no answer (after a state transfer), by slot. */
  readonly notices: Map<number, Set<ReplicaId>>;
  /** The replicas that the bundle was sent to. Undefined means all of them. */
  sentTo: readonly ReplicaId[] | undefined;
}

export class SimClient {
  readonly options: ClientOptions;
  accepted = 0;
  /** True if a correct replica has denied this client's key access since its last accepted answer. */
  isDenied = false;
  protected readonly world: ClientWorld;
  protected readonly random: Random;
  private readonly outstanding = new Map<string, Outstanding>();
  protected nextRid = 1;
  private assumedView = 0;
  /** The latest epoch from which the client has received an answer. */
  private epoch = 0;

  constructor(options: ClientOptions, world: ClientWorld, random: Random) {
    this.options = options;
    this.world = world;
    this.random = random;
  }

  get waitingCount(): number {
    return this.outstanding.size;
  }

  get waitingFor(): readonly string[] {
    return [...this.outstanding.keys()].map((digest) => digest.slice(0, 6));
  }

  /** The client holds every answer up to this request id. */
  private get ackLow(): number {
    const first = this.outstanding.values().next();
    return (first.done === true ? this.nextRid : first.value.bundle.ridFirst) - 1;
  }

  /** Submits a new bundle, unless the session's window is used up. */
  submit(): void {
    const { habit, operationsMax } = this.options;
    const count = this.random.int(1, operationsMax);
    const rid = this.nextRid;
    if (rid + count - 1 > this.ackLow + SESSION_WINDOW) return;
    this.nextRid += count;
    const bundle = this.make(rid, count, 0);
    const sentTo =
      habit === "partial"
        ? this.random.shuffle(this.everybody).slice(0, this.world.book.current.quorums.weak)
        : [this.assumedPrimary];
    this.submitted(bundle, sentTo);
    if (habit !== "partial" && this.random.chance(bundle.bytes.length > this.options.largeBundleBytes ? 0.7 : 0.2))
      this.sendToAll(bundle);
    else for (const to of sentTo) this.world.sendBundle(this, to, bundle);
    if (habit !== "two-bundles" || !this.random.chance(0.3)) return;
    const other = this.make(rid, count, 1);
    this.world.onSubmitted(this, other);
    this.world.sendBundle(this, this.random.pick(this.everybody), other);
  }

  /**
   * Sends every outstanding bundle to all replicas again. A client with the habit "partial" keeps to its original
   * recipients until the faults have healed.
   */
  retransmit(): void {
    for (const entry of this.outstanding.values()) {
      if (this.options.habit === "partial" && !this.world.healed) {
        for (const to of entry.sentTo ?? []) this.world.sendBundle(this, to, entry.bundle);
        continue;
      }
      entry.sentTo = undefined;
      this.sendToAll(entry.bundle);
    }
  }

  onAnswer(from: ReplicaId, { answer, outcome, view }: SignedAnswer): void {
    const entry = this.outstanding.get(answer.bundle);
    if (entry === undefined || outcome.body.sender !== from || !this.world.toolkit.verifySigned(outcome)) return;
    if (outcome.body.block !== answer.block || outcome.body.seq !== answer.seq) return;
    const { epoch } = outcome.body;
    const settings = this.world.book.of(epoch);
    if (settings === undefined) return;
    this.observeEpoch(epoch);
    // Answers from different epochs do not count together.
    const key = `${epoch} ${answer.seq} ${answer.block} ${answer.result}`;
    let senders = entry.answers.get(key);
    if (senders === undefined) entry.answers.set(key, (senders = new Set()));
    senders.add(from);
    const noticed = [...(entry.notices.get(answer.seq) ?? [])].filter((replica) => !senders.has(replica)).length;
    const {
      quorums: { weak, strong },
      parameters: { fastReads },
    } = settings;
    // f + 1 matching answers prove a result. With fast reads, a quorum must also have executed the bundle.
    if (senders.size < weak || senders.size + noticed < (fastReads ? strong : weak)) return;
    this.outstanding.delete(answer.bundle);
    this.accepted++;
    this.isDenied = false;
    this.assumedView = view <= Number.MAX_SAFE_INTEGER ? view : 0;
    this.world.onAccepted(this, entry.bundle, answer);
    this.onCertain(answer, entry.sentTo !== undefined && !entry.sentTo.includes(this.assumedPrimary));
  }

  private observeEpoch(epoch: number): void {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    for (const { notices } of this.outstanding.values()) notices.clear();
  }

  /**
   * Records that a replica has executed the bundle but holds no answer. The notice is counted when the next answer
   * arrives.
   */
  onNotice(from: ReplicaId, bundle: string, seq: number): void {
    const notices = this.outstanding.get(bundle)?.notices;
    if (notices === undefined) return;
    const senders = notices.get(seq);
    if (senders === undefined) notices.set(seq, new Set([from]));
    else senders.add(from);
  }

  /** Called when a correct replica refuses a bundle or a call. */
  onRefused(code: string): void {
    // The client still retransmits the bundle until it is accepted, because the application may admit its key later.
    if (code === "ACCESS_DENIED") this.isDenied = true;
  }

  /** Called when an answer is accepted. `relayed` is true if the client did not send the bundle to the primary. */
  protected onCertain({ ridLast }: Answer, relayed: boolean): void {
    const { habit } = this.options;
    if (habit === "partial" && relayed) this.world.sometimes(habitId("partial"));
    if (habit === "never-acks" && ridLast > SESSION_WINDOW) this.world.sometimes(habitId("never-acks"));
  }

  protected submitted(bundle: Bundle, sentTo: readonly ReplicaId[] | undefined): void {
    this.outstanding.set(bundle.digest, { bundle, answers: new Map(), notices: new Map(), sentTo });
    this.world.onSubmitted(this, bundle);
  }

  protected sendToAll(bundle: Bundle): void {
    for (const to of this.everybody) this.world.sendBundle(this, to, bundle);
  }

  protected get everybody(): readonly ReplicaId[] {
    return Array.from({ length: this.world.book.current.quorums.n }, (_, id) => replicaId(id));
  }

  private get assumedPrimary(): ReplicaId {
    return replicaId((this.assumedView % this.world.book.ofView(this.assumedView).quorums.n) % this.everybody.length);
  }

  protected operations(count: number, variant: number): readonly Operation[] {
    return Array.from(
      { length: count },
      (_, i): Operation => ({ kind: "apply", payload: this.world.payload(this.options.index, variant, i) }),
    );
  }

  private make(rid: number, count: number, variant: number): Bundle {
    const ackLow = this.options.habit === "never-acks" ? 0 : Math.min(this.ackLow, rid - 1);
    const content: BundleContent = { ridFirst: requestId(rid), ackLow, operations: this.operations(count, variant) };
    return this.options.key.makeBundle(content);
  }
}
