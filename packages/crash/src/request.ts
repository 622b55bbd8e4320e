/** Queues client requests. A leader proposes them in batches, and a follower forwards them to the leader. */
import type { Batch, Bundle, Digest, EngineConfig, SeqNum, View } from "@narses/core";
import { RELAYED_AT_ONCE_MAX, RELAYED_BYTES_MAX } from "./limits.ts";

export interface Waiting {
  readonly bundle: Bundle;
  readonly sinceTick: number;
  /** True if the runtime expects the bundle to take long. */
  readonly isLong?: boolean;
}

interface Forwarded {
  readonly waiting: Waiting;
  readonly tick: number;
}

/**
 * The bundles that a leader has yet to propose, or a follower has yet to forward. `operations` is the sum over them.
 */
export interface Queue {
  view: View | undefined;
  readonly bundles: Map<Digest, Waiting>;
  operations: number;
  /** The unexecuted bundles that a follower has forwarded, oldest first, each with the tick at which it left. */
  forwarded?: Map<Digest, Forwarded>;
}

export const newQueue = (): Queue => ({ view: undefined, bundles: new Map(), operations: 0 });

/** The part of a replica's state that the request queue uses. */
export interface Requests {
  readonly config: EngineConfig;
  readonly role: string;
  readonly tick: number;
  readonly wallMs: number;
  readonly executed: SeqNum;
  /** The last slot of the epoch. No requests are proposed above it. */
  readonly lastSlot: SeqNum | undefined;
  /** The unexecuted bundles that the runtime has admitted or the log holds, by digest, in order of arrival. */
  readonly waiting: Map<Digest, Waiting>;
  readonly queue: Queue;
  /** The time at which the application next has work to run. */
  readonly dueMs: number | undefined;
  /** Whether the application's work is due in this step. */
  isDue: boolean;
  /** Whether another request follows at once. */
  more: boolean;
}

/** The slots that were proposed or inherited and are not executed yet, in ascending order. */
type Open = readonly { readonly batch: Batch | undefined }[];

/** The leader's log. */
export interface Slots {
  open(): Open;
  /** The last slot in the log. `stable` is the slot of the last checkpoint. */
  readonly last: SeqNum;
  readonly stable: SeqNum;
  /** Returns the size of a batch that the leader's links carry in time. */
  batchBytes?(): number;
  propose(bundles: readonly Bundle[]): void;
}

/**
 * Queues a bundle that the runtime has admitted. The runtime bounds how many wait and never delivers one twice, so none
 * may be dropped here.
 */
export function onRequest(r: Requests, bundle: Bundle, more = false, isLong = false): void {
  r.more = more;
  if (r.waiting.has(bundle.digest)) return;
  const waiting: Waiting = { bundle, sinceTick: r.tick, isLong };
  r.waiting.set(bundle.digest, waiting);
  enqueue(r, waiting);
}

/** Removes a bundle that was executed, or that has nothing left to execute. */
export function forget(r: Requests, digest: Digest): void {
  r.waiting.delete(digest);
  r.queue.forwarded?.delete(digest);
  dequeue(r, digest);
}

function enqueue({ queue }: Requests, waiting: Waiting): void {
  queue.bundles.set(waiting.bundle.digest, waiting);
  queue.operations += waiting.bundle.operationCount;
}

function dequeue({ queue }: Requests, digest: Digest): void {
  const waiting = queue.bundles.get(digest);
  if (waiting === undefined) return;
  queue.bundles.delete(digest);
  queue.operations -= waiting.bundle.operationCount;
}

export function requestTick(r: Requests): void {
  // This is set only on ticks, so work that is always due costs at most one slot per tick.
  r.isDue = r.dueMs !== undefined && r.wallMs >= r.dueMs;
  // A forwarded bundle may be lost before it reaches any log. It queues again at the end, so that it blocks no other.
  for (const [digest, { waiting, tick }] of r.queue.forwarded ?? []) {
    if (r.tick - tick < r.config.parameters.requestTimeoutTicks) break;
    r.queue.forwarded?.delete(digest);
    enqueue(r, waiting);
  }
}

/**
 * Refills the queue for the leader of a new `view`. It takes every waiting bundle that is not already in the `open`
 * slots.
 */
export function startQueue(r: Requests, view: View, open: Open): void {
  if (r.queue.view === view) return;
  r.queue.view = view;
  r.queue.bundles.clear();
  r.queue.forwarded?.clear();
  r.queue.operations = 0;
  const held = new Map(open.flatMap(({ batch }) => (batch?.bundles ?? []).map((bundle) => [bundle.digest, bundle])));
  for (const [digest, bundle] of held) if (!r.waiting.has(digest)) r.waiting.set(digest, { bundle, sinceTick: r.tick });
  for (const [digest, waiting] of r.waiting) if (!held.has(digest)) enqueue(r, waiting);
}

/** Dequeues and returns the bundles that a follower forwards to the leader in this step. */
export function handedOn(r: Requests): readonly Bundle[] {
  if (r.queue.bundles.size === 0) return [];
  const forwarded = (r.queue.forwarded ??= new Map<Digest, Forwarded>());
  let bytes = 0;
  for (const { waiting } of forwarded.values()) bytes += waiting.bundle.bytes.length;
  const bundles: Bundle[] = [];
  for (const [digest, waiting] of r.queue.bundles) {
    if (bundles.length === RELAYED_AT_ONCE_MAX || bytes >= RELAYED_BYTES_MAX) break;
    dequeue(r, digest);
    forwarded.set(digest, { waiting, tick: r.tick });
    bundles.push(waiting.bundle);
    bytes += waiting.bundle.bytes.length;
  }
  return bundles;
}

/**
 * Proposes waiting bundles while the log has room and `isWorthIt` agrees. If the application has work due and no slot
 * is open, it proposes an empty batch.
 */
export function considerRequests(r: Requests, slots: Slots): void {
  if (r.more) return;
  while (r.queue.bundles.size > 0 && hasRoom(r, slots) && isWorthIt(r, slots.open())) {
    const bundles = pick(r, slots.batchBytes?.() ?? Infinity);
    for (const { digest } of bundles) dequeue(r, digest);
    slots.propose(bundles);
  }
  if (r.isDue && slots.open().length === 0 && hasRoom(r, slots)) slots.propose([]);
}

function hasRoom({ config, executed, lastSlot }: Requests, { last, stable }: Slots): boolean {
  const { pipelineDepth, logWindow } = config.parameters;
  return last - executed < pipelineDepth && last < Math.min(stable + logWindow, lastSlot ?? Infinity);
}

/**
 * Returns whether to propose now instead of gathering more. A slot costs the same whatever it carries. So the leader
 * proposes at once only when nothing is in flight. Otherwise it waits until as many operations wait as are in flight, a
 * full batch waits, or the oldest bundle has waited `batchDelayTicks`.
 */
function isWorthIt(r: Requests, open: Open): boolean {
  const { batchDelayTicks, batchOperationsMax } = r.config.parameters;
  const [oldest] = r.queue.bundles.values();
  if (open.length === 0 || oldest === undefined || r.tick - oldest.sinceTick >= batchDelayTicks) return true;
  const operations = open.reduce(
    (sum, { batch }) => sum + (batch?.bundles ?? []).reduce((all, { operationCount }) => all + operationCount, 0),
    0,
  );
  return r.queue.operations >= Math.min(operations, batchOperationsMax);
}

/** Picks the oldest bundles, up to the size limits of a batch. */
function pick(r: Requests, linkBytes: number): readonly Bundle[] {
  const { batchBytesMax, batchOperationsMax } = r.config.parameters;
  const picked: Bundle[] = [];
  let bytes = 0;
  let operations = 0;
  for (const { bundle } of r.queue.bundles.values()) {
    bytes += bundle.bytes.length;
    operations += bundle.operationCount;
    if (picked.length > 0 && (bytes > Math.min(batchBytesMax, linkBytes) || operations > batchOperationsMax)) break;
    picked.push(bundle);
  }
  return picked;
}
