/**
 * The queue behind locks and elections, as etcd's own clients build it. Each contender puts the key NAME/LEASE with its
 * lease. The key that was created first holds the lock or leads.
 */
import type { Steps } from "@narses/coordination/gateway";
import { nameOf, prefixRange } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { EtcdError, type Call } from "../protocol/service.ts";
import { metaOf } from "../state-machine/meta.ts";
import type { Span } from "../state-machine/operations.ts";
import { checkSpan, rightsOf } from "../state-machine/permissions.ts";
import { keyIn, recordId, type KeyRecord } from "../state-machine/records.ts";
import { NO_BYTES } from "../state-machine/spans.ts";
import type { Backend } from "./backend.ts";
import { STATUS } from "./errors.ts";
import { find, goneAt, versionOf } from "./history.ts";
import { transact } from "./kv.ts";
import { grant } from "./lease.ts";

/** The lifetime in seconds of the lease that a contender without a lease gets, as in etcd. */
const SESSION_TTL = 60;

/** A contender's key and the revision that created it. */
export interface Place {
  readonly key: Uint8Array;
  readonly rev: number;
  readonly lease: bigint;
}

export function spanOf(name: Uint8Array): Span {
  const { from, to } = prefixRange(Buffer.concat([name, Buffer.from("/")]));
  return { key: from, end: to ?? Uint8Array.of(0) };
}

/** Returns the holder at a revision, or with `rev`, the last contender that came before that revision. */
export function* contender(
  store: OrderedReader,
  span: Span,
  revision: number,
  rev?: number,
): Steps<KeyRecord | undefined> {
  const found = yield* find(store, span, recordId(revision + 1));
  let best: KeyRecord | undefined;
  for (let next = 0; next < found.count; next++) {
    const record = yield* found.at(next);
    if (rev !== undefined && record.createRevision >= rev) continue;
    const isOlder = best !== undefined && record.createRevision < best.createRevision;
    if (best === undefined || isOlder === (rev === undefined)) best = record;
  }
  return best;
}

export const putOf = (key: Uint8Array, value: Uint8Array, lease: bigint): pb.RequestOp => ({
  request_put: { key, value, lease, prev_kv: false, ignore_value: false, ignore_lease: false },
});

export const deleteOf = (key: Uint8Array): pb.RequestOp => ({
  request_delete_range: { key, range_end: NO_BYTES, prev_kv: false },
});

/** Returns a transaction that runs `operation` only while the key is still the one that revision `rev` created. */
export const whileOwn = ({ key, rev }: Omit<Place, "lease">, operation: pb.RequestOp): pb.TxnRequest => ({
  compare: [{ key, range_end: NO_BYTES, target: "CREATE", result: "EQUAL", create_revision: rev }],
  success: [operation],
  failure: [],
});

function createdAt(store: OrderedReader, name: string): number | undefined {
  const now = recordId(metaOf(store).revision + 1);
  if (goneAt(store, now)?.(name) === true) return undefined;
  // The present version is one of the newest two, so this needs no turns.
  const steps = versionOf(store, name, now);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value?.createRevision;
}

/** Puts the contender's key, unless it is there with this value. A contender that asks again keeps its place. */
async function enter(backend: Backend, request: pb.CampaignRequest, call: Call): Promise<Place> {
  const { name, value } = request;
  const lease = request.lease || ((await grant(backend, { ID: 0n, TTL: SESSION_TTL }, call)).ID as bigint);
  const key = Buffer.concat([name, Buffer.from(`/${lease.toString(16)}`)]);
  const compare: pb.Compare[] = [{ key, range_end: NO_BYTES, target: "VALUE", result: "EQUAL", value }];
  await transact(backend, { compare, success: [], failure: [putOf(key, value, lease)] }, call);
  return { key, lease, rev: backend.readLocal((store) => createdAt(store, nameOf(key))) ?? 0 };
}

/** Waits until no older key is left, and returns the revision at which that is so. */
async function waitForTurn(backend: Backend, span: Span, place: Place, call: Call): Promise<number> {
  const own = nameOf(place.key);
  for (;;) {
    const { revision, ahead } = await backend.readLocalInTurns({}, function* (store, meta) {
      if (createdAt(store, own) !== place.rev) throw new EtcdError(STATUS.UNKNOWN, "mutex: session is expired");
      const last = yield* contender(store, span, meta.revision, place.rev);
      return { revision: meta.revision, ahead: last && { name: nameOf(keyIn(store, last)), rev: last.createRevision } };
    });
    if (ahead === undefined) return revision;
    await backend.conditions.until(
      ({ store }) => createdAt(store, ahead.name) !== ahead.rev || createdAt(store, own) !== place.rev,
      { signal: call.signal },
    );
  }
}

/** Joins the queue and resolves at its head. A contender whose call is cancelled leaves the queue. */
export async function acquire(
  backend: Backend,
  request: pb.CampaignRequest,
  call: Call,
): Promise<{ readonly place: Place; readonly revision: number }> {
  const span = spanOf(request.name);
  await backend.read((store) => checkSpan(rightsOf(store, backend.tokens.callerOf(call)), span, "READ"));
  const place = await enter(backend, request, call);
  try {
    return { place, revision: await waitForTurn(backend, span, place, call) };
  } catch (error) {
    const { token, commonName } = call;
    const leaving: Call = { token, commonName, requireLeader: false, signal: new AbortController().signal };
    // If this fails too, the key goes when its lease ends.
    await transact(backend, whileOwn(place, deleteOf(place.key)), leaving).catch(() => undefined);
    throw error;
  }
}
