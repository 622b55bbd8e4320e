/**
 * Requests and serves payloads: whole batches by digest, and the bundles that a compact pre-prepare names. Payloads are
 * content-addressed, so any peer may answer and none is trusted.
 */
import type { Batch, Bundle, Digest, FetchBundles, ReplicaId } from "@narses/core";
import { replicaId } from "@narses/core";
import { emit, n, reject, type Replica, weak } from "../state/state.ts";

/** The most payload requests answered per peer in one status interval. */
const FETCHES_PER_INTERVAL_MAX = 32;
/** The payload bytes served per peer in one status interval. The payload that crosses the limit is still sent. */
const FETCHED_BYTES_MAX = 4 << 20;

/**
 * Counts a request against the quota of `from`. Returns a function that charges a payload's bytes to the quota, and
 * that returns false once the quota is used up. If it is used up already, rejects the request and returns undefined.
 */
function shareOf(
  r: Replica,
  from: ReplicaId,
  message: "fetch-batch" | "fetch-bundles",
): ((bytes: number) => boolean) | undefined {
  const peer = r.peers.get(from);
  if (peer === undefined) return undefined;
  const interval = Math.floor(r.tick / r.config.parameters.statusIntervalTicks);
  const { count, bytes: before } = peer.fetched?.interval === interval ? peer.fetched : { count: 0, bytes: 0 };
  if (count >= FETCHES_PER_INTERVAL_MAX || before >= FETCHED_BYTES_MAX) {
    reject(
      r,
      from,
      message,
      "RATE_LIMITED",
      `${count} payloads of ${before} bytes were asked for in one status interval`,
    );
    return undefined;
  }
  let given = before;
  peer.fetched = { interval, count: count + 1, bytes: given };
  return (bytes) => {
    if (given >= FETCHED_BYTES_MAX) return false;
    given += bytes;
    peer.fetched = { interval, count: count + 1, bytes: given };
    return true;
  };
}

function findBatch(r: Replica, digest: Digest): Batch | undefined {
  for (const { payloads } of r.slots.values()) {
    const batch = payloads.get(digest);
    if (batch !== undefined) return batch;
  }
  return undefined;
}

export function onFetchBatch(r: Replica, from: ReplicaId, digest: Digest): void {
  const give = shareOf(r, from, "fetch-batch");
  const batch = give && findBatch(r, digest);
  if (batch !== undefined && give?.(batch.bytes.length) === true)
    emit(r, { type: "send", to: from, message: { type: "batch", batch } });
}

/**
 * Serves the requested bundles from the named batch, if it is held, or from the waiting bundles. A replica that lacks
 * one bundle of a batch may still hold the others.
 */
export function onFetchBundles(r: Replica, from: ReplicaId, { seq, digest, bundles }: FetchBundles): void {
  const give = shareOf(r, from, "fetch-bundles");
  if (give === undefined) return;
  const batch = r.slots.get(seq)?.payloads.get(digest);
  const held = new Map<Digest, Bundle>(batch?.bundles.map((bundle) => [bundle.digest, bundle]));
  for (const wanted of new Set(bundles)) {
    const bundle = held.get(wanted) ?? r.waiting.get(wanted)?.bundle;
    if (bundle === undefined) continue;
    if (!give(bundle.bytes.length)) return;
    emit(r, { type: "send", to: from, message: { type: "forward", bundle } });
  }
}

/**
 * Asks f + 1 peers for a payload, and different peers in each status interval. At least quorum − f correct replicas
 * hold any certified payload, and one answer is enough.
 */
export function askForPayload(r: Replica, digest: Digest): void {
  const interval = Math.floor(r.tick / r.config.parameters.statusIntervalTicks);
  for (let i = 0; i < weak(r); i++) {
    const offset = 1 + ((interval * weak(r) + i) % (n(r) - 1));
    emit(r, { type: "send", to: replicaId((r.self + offset) % n(r)), message: { type: "fetch-batch", digest } });
  }
}
