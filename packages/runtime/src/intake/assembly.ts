/**
 * Completes compact proposals, which name large bundles by digest.
 *
 * Clients send large bundles to every replica. A compact proposal waits here until this replica holds all its bundles.
 * It then continues as a full proposal, and its client signatures are verified as usual. The engine also sees the
 * compact proposal on arrival, so that it can start its timers and detect equivocation. The engine votes only for full
 * proposals, so a PREPARE still means that the payload is present, verified and durable.
 *
 * Missing bundles are fetched by digest, first from the primary and then from f + 1 replicas at a time. Neither safety
 * nor liveness depends on this fetch:
 * - A proposal that is dropped here is resent in full in answer to STATUS.
 * - A decided proposal is learnt together with its batch.
 * - The request timer replaces a primary that names bundles nobody has, just as it replaces a silent primary.
 */
import {
  BUNDLES_PER_FETCH_MAX,
  rejection,
  replicaId,
  verdict,
  type Batch,
  type Bundle,
  type CompactPrePrepare,
  type Digest,
  type EngineConfig,
  type PeerMessage,
  type Rejection,
  type ReplicaId,
} from "@narses/core";
import type { Codec } from "../base/port.ts";
import type { Counters } from "../telemetry/counters.ts";
import {
  BUNDLES_AWAITED_TICKS,
  FETCH_INTERVALS_MAX,
  PROPOSALS_AWAITED_BYTES_MAX,
  PROPOSALS_AWAITED_MAX,
} from "../limits.ts";

/** A proposal whose payload is complete, as if the primary had sent it in full. */
export interface Completed {
  readonly from: ReplicaId;
  readonly message: Extract<PeerMessage, { readonly type: "pre-prepare" }>;
}

/** A proposal that the replica does not wait for. If `guilty` is true, no correct primary would have sent it. */
export interface Refused {
  readonly from: ReplicaId;
  readonly rejection: Rejection;
  readonly guilty: boolean;
}

export interface AssemblyOptions {
  readonly config: Pick<EngineConfig, "self" | "quorums" | "parameters">;
  readonly codec: Pick<Codec, "makeBatch">;
  /** Finds a bundle that is verified and pending. */
  readonly find: (digest: Digest) => Bundle | undefined;
  /** Asks the engine about a proposal. Returns undefined while the proposal is worth waiting for. */
  readonly screen: (message: PeerMessage) => Rejection | undefined;
  readonly send: (to: ReplicaId, message: PeerMessage) => boolean;
  readonly counters: Counters;
}

export interface Assembly {
  /** Takes a proposal with a valid signature. Returns undefined if the proposal has to wait for bundles. */
  proposal(from: ReplicaId, message: CompactPrePrepare): Completed | Refused | undefined;
  /**
   * Takes a bundle, verified or not, and returns the waiting proposals that it settles. `fetched` is true if the bundle
   * came from a replica.
   */
  bundle(bundle: Bundle, fetched: boolean): readonly (Completed | Refused)[];
  /** Returns whether any proposal waits for this bundle. */
  awaits(digest: Digest): boolean;
  /** Drops proposals that are no longer worth waiting for, and requests missing bundles. */
  tick(): void;
  /** The waiting proposals, lowest slot first, each with its number of missing bundles and of all bundles. */
  readonly waiting: readonly { readonly seq: number; readonly missing: number; readonly of: number }[];
  /** The total size of the bundles that waiting proposals hold. */
  readonly bytes: number;
}

interface Awaited {
  readonly message: CompactPrePrepare;
  readonly bundles: (Bundle | Digest)[];
  readonly missing: Set<Digest>;
  /** The size of the bundles present. Most also count in the pending table, but they may leave that table first. */
  bytes: number;
  /** The tick at which the current wait for the next fetch began. */
  waitedTick: number;
  /** The number of fetch rounds so far. */
  asked: number;
  /** True if a bundle arrived during the current wait, which means that the last fetch is still being answered. */
  progress: boolean;
}

const refused = (from: ReplicaId, problem: Rejection): Refused => ({
  from,
  rejection: problem,
  guilty: verdict(problem) === "misbehaviour",
});

export function createAssembly(options: AssemblyOptions): Assembly {
  return new Table(options);
}

class Table implements Assembly {
  readonly #options: AssemblyOptions;
  /** The waiting proposals by sequence number. One per slot is enough, because only one primary proposes at a time. */
  readonly #awaited = new Map<number, Awaited>();
  /** The slots that wait for each missing bundle. */
  readonly #wanted = new Map<Digest, Set<number>>();
  #bytes = 0;
  #tick = 0;

  constructor(options: AssemblyOptions) {
    this.#options = options;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get waiting(): Assembly["waiting"] {
    return [...this.#awaited.values()]
      .map(({ message, bundles, missing }) => ({
        seq: message.signed.body.seq,
        missing: missing.size,
        of: bundles.length,
      }))
      .sort((a, b) => a.seq - b.seq);
  }

  awaits(digest: Digest): boolean {
    return this.#wanted.has(digest);
  }

  proposal(from: ReplicaId, message: CompactPrePrepare): Completed | Refused | undefined {
    const { sender, seq, view } = message.signed.body;
    const refuse = (code: Rejection["code"], detail: string): Refused => refused(from, rejection(code, detail));
    // Only the primary sends compact proposals. Other replicas relay full ones.
    if (from !== sender)
      return refuse("SENDER_MISMATCH", `a compact pre-prepare of replica ${sender}, brought by ${from}`);
    const held = this.#awaited.get(seq);
    // The engine has seen both proposals, so it decides whether this is a duplicate or equivocation.
    if (held !== undefined && held.message.signed.body.view === view)
      return refuse("DUPLICATE", `a proposal for seq ${seq} waits for ${held.missing.size} bundles already`);
    if (held !== undefined) this.#drop(held);
    const bundles = message.bundles.map((bundle) =>
      typeof bundle === "string" ? (this.#options.find(bundle) ?? bundle) : bundle,
    );
    const missing = new Set(bundles.filter((bundle) => typeof bundle === "string"));
    const bytes = bundles.reduce((sum, bundle) => sum + (typeof bundle === "string" ? 0 : bundle.bytes.length), 0);
    const fresh: Awaited = { message, bundles, missing, bytes, waitedTick: this.#tick, asked: 0, progress: false };
    if (missing.size === 0 || this.#isTooLarge(fresh)) return this.#settle(fresh);
    this.#awaited.set(seq, fresh);
    this.#bytes += bytes;
    for (const digest of missing) this.#want(digest, seq);
    this.#makeRoom();
    return this.#awaited.get(seq) === fresh
      ? undefined
      : refuse("QUEUE_FULL", `${this.#awaited.size} proposals for lower slots wait for bundles already`);
  }

  bundle(bundle: Bundle, fetched: boolean): readonly (Completed | Refused)[] {
    const settled: (Completed | Refused)[] = [];
    for (const seq of [...(this.#wanted.get(bundle.digest) ?? [])]) {
      const held = this.#awaited.get(seq);
      if (held === undefined) continue;
      if (fetched) this.#options.counters.bundlesFetched++;
      held.progress = true;
      held.missing.delete(bundle.digest);
      this.#unwant(bundle.digest, seq);
      for (const [i, one] of held.bundles.entries()) {
        if (one !== bundle.digest) continue;
        held.bundles[i] = bundle;
        held.bytes += bundle.bytes.length;
        this.#bytes += bundle.bytes.length;
      }
      if (held.missing.size > 0 && !this.#isTooLarge(held)) continue;
      this.#drop(held);
      settled.push(this.#settle(held));
    }
    this.#makeRoom();
    return settled;
  }

  /** Returns true if the bundles present already exceed the size of a batch, so the rest is not worth waiting for. */
  #isTooLarge({ bytes }: Awaited): boolean {
    return bytes > this.#options.config.parameters.batchBytesMax;
  }

  tick(): void {
    this.#tick++;
    if (this.#awaited.size === 0) return;
    for (const held of [...this.#awaited.values()].sort(
      (a, b) => a.message.signed.body.seq - b.message.signed.body.seq,
    )) {
      // The engine rejects the proposal once the view is left, the slot is settled, or the full proposal has arrived.
      if (this.#options.screen(held.message) !== undefined) this.#drop(held);
      else this.#ask(held);
    }
  }

  /**
   * Requests the missing bundles when a request is due. The first request is delayed, because the client's own copy may
   * be on its way. Later requests back off, and are skipped while bundles keep arriving.
   */
  #ask(held: Awaited): void {
    const { statusIntervalTicks } = this.#options.config.parameters;
    const wait =
      held.asked === 0 ? BUNDLES_AWAITED_TICKS : statusIntervalTicks * Math.min(held.asked, FETCH_INTERVALS_MAX);
    if (this.#tick - held.waitedTick < wait) return;
    held.waitedTick = this.#tick;
    const answered = held.progress && held.asked > 0;
    held.progress = false;
    if (answered) return;
    const { seq, digest } = held.message.signed.body;
    const bundles = [...held.missing].slice(0, BUNDLES_PER_FETCH_MAX);
    for (const to of this.#donors(held)) this.#options.send(to, { type: "fetch-bundles", seq, digest, bundles });
    held.asked++;
  }

  /**
   * Returns the replicas to ask: first the primary, then f + 1 replicas at a time in rotation. If any correct replica
   * has the bundles, the rotation reaches it.
   */
  #donors({ asked, message }: Awaited): readonly ReplicaId[] {
    const {
      self,
      quorums: { n, weak },
    } = this.#options.config;
    if (asked === 0) return [message.signed.body.sender];
    return Array.from({ length: Math.min(weak, n - 1) }, (_, i) =>
      replicaId((self + 1 + (((asked - 1) * weak + i) % (n - 1))) % n),
    );
  }

  #settle(held: Awaited): Completed | Refused {
    const {
      message: { signed, timestampMs },
      bundles,
      bytes,
    } = held;
    const { epoch, sender, seq } = signed.body;
    if (this.#isTooLarge(held)) {
      const { batchBytesMax } = this.#options.config.parameters;
      return refused(
        sender,
        rejection(
          "BATCH_INVALID",
          `the batch for seq ${seq} has ${bytes} bytes or more, at most batchBytesMax ${batchBytesMax}`,
        ),
      );
    }
    const batch: Batch = this.#options.codec.makeBatch(
      epoch,
      timestampMs,
      bundles.filter((bundle) => typeof bundle !== "string"),
    );
    return { from: sender, message: { type: "pre-prepare", signed, batch } };
  }

  /** Enforces the bounds by dropping the highest slots, because the lower slots must be executed first. */
  #makeRoom(): void {
    while (
      this.#awaited.size > PROPOSALS_AWAITED_MAX ||
      (this.#awaited.size > 1 && this.#bytes > PROPOSALS_AWAITED_BYTES_MAX)
    ) {
      const highest = this.#awaited.get(Math.max(...this.#awaited.keys()));
      if (highest === undefined) return;
      this.#drop(highest);
    }
  }

  #drop(held: Awaited): void {
    const { seq } = held.message.signed.body;
    if (!this.#awaited.delete(seq)) return;
    this.#bytes -= held.bytes;
    for (const digest of held.missing) this.#unwant(digest, seq);
  }

  #want(digest: Digest, seq: number): void {
    const slots = this.#wanted.get(digest);
    if (slots === undefined) this.#wanted.set(digest, new Set([seq]));
    else slots.add(seq);
  }

  #unwant(digest: Digest, seq: number): void {
    const slots = this.#wanted.get(digest);
    slots?.delete(seq);
    if (slots?.size === 0) this.#wanted.delete(digest);
  }
}
