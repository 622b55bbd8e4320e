/**
 * Tracks the bundles that were admitted and are not executed yet.
 *
 * Each waits for its payer's share, or the engine holds it too. The engine runs its request timers on them until it is
 * notified. Every bundle that leaves this table must therefore be executed or be reported as obsolete.
 */
import type { Bundle, ClientConnection, ClientId, Digest, Parameters, ReplicaId } from "@narses/core";
import type { Evictions } from "@narses/execution";
import { PENDING_BUNDLES_PER_CLIENT_MAX, PENDING_BYTES_MAX, PENDING_BYTES_PER_CLIENT_MAX } from "../limits.ts";

/** The origin of a bundle: a client connection, or the replica that relayed it. A party's connections count as one. */
export type BundleSource = ClientConnection | ReplicaId | string;

export interface HeldPriorityRequest {
  readonly bundle: Bundle;
  readonly source: BundleSource;
}

interface Held {
  bundles: number;
  bytes: number;
}

const NOTHING: Readonly<Held> = { bundles: 0, bytes: 0 };

export class PendingBundles {
  readonly #bundlesMax: number;
  readonly #nowMs: () => number;
  readonly #byDigest = new Map<Digest, Bundle>();
  readonly #byClient = new Map<ClientId, Map<Digest, Bundle>>();
  readonly #priorityRequests = new Map<Digest, HeldPriorityRequest>();
  /**
   * The arrival time of each bundle, in order of arrival. A priority request has none, because a long line is no fault.
   */
  readonly #sinceMs = new Map<Digest, number>();
  /** The bundles that may be waiting for their payer's share. */
  readonly #excused = new Set<Digest>();
  #executedAtMs = -Infinity;
  readonly #bySource = new Map<BundleSource, Held>();
  readonly #sources = new Map<Digest, BundleSource>();
  #bytes = 0;
  /** The floor of the session table as of the last eviction seen. It never exceeds the floor in the state. */
  #floor = -Infinity;

  constructor(parameters: Pick<Parameters, "pendingBundlesMax">, nowMs: () => number) {
    this.#bundlesMax = parameters.pendingBundlesMax;
    this.#nowMs = nowMs;
  }

  get size(): number {
    return this.#byDigest.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The pending bundles that are priority requests. */
  get priorityRequests(): ReadonlyMap<Digest, HeldPriorityRequest> {
    return this.#priorityRequests;
  }

  /**
   * How long the oldest bundle has waited, or undefined if none is pending. A debt is no fault, so an excused bundle
   * counts only the time since the last executed slot.
   */
  get oldestMs(): number | undefined {
    let oldest: number | undefined;
    for (const [digest, sinceMs] of this.#sinceMs) {
      const isExcused = this.#excused.has(digest);
      oldest = Math.min(oldest ?? Infinity, isExcused ? Math.max(sinceMs, this.#executedAtMs) : sinceMs);
      if (!isExcused) break;
    }
    return oldest === undefined ? undefined : this.#nowMs() - oldest;
  }

  /** How long the oldest bundle has waited for whatever reason, or 0 if none is pending. */
  get longestWaitMs(): number {
    for (const sinceMs of this.#sinceMs.values()) return this.#nowMs() - sinceMs;
    return 0;
  }

  /** Records that a pending bundle may have to wait for its payer's share. */
  excuse(digest: Digest): void {
    if (this.has(digest)) this.#excused.add(digest);
  }

  /** Lists up to `max` clients with pending bundles. The client that has waited longest comes first. */
  clients(max: number): readonly { readonly client: ClientId; readonly bundles: number; readonly oldestMs: number }[] {
    const now = this.#nowMs();
    const found: { client: ClientId; bundles: number; oldestMs: number }[] = [];
    for (const [client, bundles] of this.#byClient) {
      for (const digest of bundles.keys()) {
        found.push({ client, bundles: bundles.size, oldestMs: Math.round(now - (this.#sinceMs.get(digest) ?? now)) });
        break;
      }
    }
    return found.sort((a, b) => b.oldestMs - a.oldestMs).slice(0, max);
  }

  has(digest: Digest): boolean {
    return this.#byDigest.has(digest);
  }

  get(digest: Digest): Bundle | undefined {
    return this.#byDigest.get(digest);
  }

  /** Returns the bundles of one client, oldest first. */
  of(client: ClientId): Iterable<Bundle> {
    return this.#byClient.get(client)?.values() ?? [];
  }

  /**
   * Returns why there is no room for this bundle from this source, or undefined if there is room.
   *
   * A source may hold only as much as the table has free. If k sources flood the table, each holds 1/(k+1) of it. The
   * rest stays available to everybody else, however many keys the flooding sources use.
   *
   * A relayed bundle is held to twice the per-client bounds. Otherwise a client could fill its share at the primary,
   * send different bundles to the backups, and make them think that the primary starves it.
   */
  refusalReason(bundle: Bundle, source: BundleSource): string | undefined {
    const size = bundle.bytes.length;
    const shares = typeof source === "number" ? 2 : 1;
    const own = this.#byClient.get(bundle.client)?.size ?? 0;
    if (own >= shares * PENDING_BUNDLES_PER_CLIENT_MAX)
      return `this client has ${own} pending bundles, and the limit is ${shares * PENDING_BUNDLES_PER_CLIENT_MAX}`;
    let ownBytes = 0;
    for (const { bytes } of this.of(bundle.client)) ownBytes += bytes.length;
    if (own > 0 && ownBytes + size > shares * PENDING_BYTES_PER_CLIENT_MAX) {
      return `this client has ${ownBytes} pending bytes, and ${size} more would exceed the limit of ${shares * PENDING_BYTES_PER_CLIENT_MAX}`;
    }
    if (this.size >= this.#bundlesMax) return `${this.size} bundles are pending, and the limit is ${this.#bundlesMax}`;
    if (this.#bytes + size > PENDING_BYTES_MAX)
      return `${this.#bytes} bytes of bundles are pending, and ${size} more would exceed the limit of ${PENDING_BYTES_MAX}`;
    const held = this.#bySource.get(source) ?? NOTHING;
    const who = typeof source === "string" ? "this party" : "this connection";
    if (held.bundles >= this.#bundlesMax - this.size)
      return `${who} has ${held.bundles} pending bundles, and may not hold more than the queue has free`;
    if (held.bytes + size > PENDING_BYTES_MAX - this.#bytes)
      return `${who} has ${held.bytes} pending bytes, and may not hold more than the queue has free`;
    return undefined;
  }

  add(bundle: Bundle, source: BundleSource): void {
    if (this.has(bundle.digest)) return;
    this.#byDigest.set(bundle.digest, bundle);
    if (bundle.claimsTurn === true) this.#priorityRequests.set(bundle.digest, { bundle, source });
    else this.#sinceMs.set(bundle.digest, this.#nowMs());
    let own = this.#byClient.get(bundle.client);
    if (own === undefined) this.#byClient.set(bundle.client, (own = new Map()));
    own.set(bundle.digest, bundle);
    this.#bytes += bundle.bytes.length;
    let held = this.#bySource.get(source);
    if (held === undefined) this.#bySource.set(source, (held = { bundles: 0, bytes: 0 }));
    held.bundles++;
    held.bytes += bundle.bytes.length;
    this.#sources.set(bundle.digest, source);
  }

  delete(digest: Digest): void {
    const bundle = this.#byDigest.get(digest);
    if (bundle === undefined) return;
    this.#byDigest.delete(digest);
    this.#sinceMs.delete(digest);
    this.#priorityRequests.delete(digest);
    this.#excused.delete(digest);
    const own = this.#byClient.get(bundle.client);
    own?.delete(digest);
    if (own?.size === 0) this.#byClient.delete(bundle.client);
    this.#bytes -= bundle.bytes.length;
    this.#release(digest, bundle.bytes.length);
  }

  #release(digest: Digest, bytes: number): void {
    const source = this.#sources.get(digest);
    const held = source === undefined ? undefined : this.#bySource.get(source);
    this.#sources.delete(digest);
    if (source === undefined || held === undefined) return;
    held.bundles--;
    held.bytes -= bytes;
    if (held.bundles === 0) this.#bySource.delete(source);
  }

  /**
   * Removes the bundles of an executed slot. Also removes other pending bundles that have nothing left to execute
   * according to `isDone`, and returns their digests. It checks the bundles of:
   * - the clients in this slot,
   * - clients whose sessions were evicted,
   * - clients with a session that the floor of the session table has just passed.
   *
   * An obsolete bundle must not stay. Every primary's admission would refuse it, so the engine's request timer would
   * blame one primary after another.
   */
  executed(bundles: readonly Bundle[], isDone: (bundle: Bundle) => boolean, evictions?: Evictions): readonly Digest[] {
    if (this.size === 0 && evictions === undefined) return [];
    this.#executedAtMs = this.#nowMs();
    const clients = new Set<ClientId>(evictions?.clients);
    // Bundles at or below the previous floor need no scan. Their sessions were open when they arrived or when the floor
    // passed them, so the eviction of their own client covers them.
    if (evictions !== undefined && evictions.floor > this.#floor) {
      for (const { client, session } of this.#byDigest.values())
        if (session > this.#floor && session <= evictions.floor) clients.add(client);
      this.#floor = evictions.floor;
    }
    for (const bundle of bundles) {
      this.delete(bundle.digest);
      clients.add(bundle.client);
    }
    const obsolete: Digest[] = [];
    for (const client of clients) {
      for (const bundle of this.of(client)) {
        if (!isDone(bundle)) continue;
        this.delete(bundle.digest);
        obsolete.push(bundle.digest);
      }
    }
    return obsolete;
  }

  /**
   * Removes every bundle that has nothing left to execute and returns their digests. Call it after a state transfer.
   */
  obsolete(isDone: (bundle: Bundle) => boolean): readonly Digest[] {
    this.#floor = -Infinity;
    const done = [...this.#byDigest.values()].filter(isDone).map(({ digest }) => digest);
    for (const digest of done) this.delete(digest);
    return done;
  }
}
