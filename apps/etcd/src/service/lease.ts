/** The Lease service. A gateway confirms only lifetimes that the cluster has agreed on. */
import { randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { AnswerBuilder, Renewals } from "@narses/coordination/gateway";
import { attachedNames, getLease, leaseIds, leaseTimeAt, type Lease } from "@narses/coordination/machine";
import type * as pb from "../protocol/messages.ts";
import type { Call, EtcdService, Inlet, Outlet } from "../protocol/service.ts";
import { Doomed } from "../state-machine/marks.ts";
import { LEASE_TTL_MAX, RENEWALS_MAX } from "../state-machine/operations.ts";
import { checkLeaseKeys, checkSpan, rightsOf } from "../state-machine/permissions.ts";
import { keyNamed } from "../state-machine/records.ts";
import { NO_BYTES } from "../state-machine/spans.ts";
import type { Backend } from "./backend.ts";
import { etcdError, streamError, translate } from "./errors.ts";
import { Flow } from "./flow.ts";
import { leaseIdOf, leaseNumberOf, memoryOf } from "./history.ts";

/** A shorter lifetime is raised to this many seconds, as etcd does with its default election timeout. */
const LEASE_TTL_MIN = 2;
/** A revocation's answer ends with trailers, which take a client longer to handle than a message on an open stream. */
const REVOCATION_LEAD_MS = 50;

/** The last revocation of each lease through this gateway, until its answer has had its lead. */
type Revocations = Map<bigint, Promise<void>>;

export async function grant(
  backend: Backend,
  { ID, TTL }: pb.LeaseGrantRequest,
  call: Call,
): Promise<pb.LeaseGrantResponse> {
  if (TTL > LEASE_TTL_MAX) throw etcdError("OUT_OF_RANGE", "too large lease TTL");
  const chosen = ID === 0n ? (randomBytes(8).readBigUInt64BE() >> 1n) | 1n : ID;
  const ttl = Math.max(LEASE_TTL_MIN, TTL);
  const caller = backend.tokens.callerOf(call);
  const { revision } = await backend.submit(
    { type: "grant", caller, id: leaseIdOf(chosen), ttl, sentAt: Date.now() },
    call,
  );
  return { header: backend.header(revision), ID: chosen, TTL: ttl };
}

function timeToLive(
  backend: Backend,
  { ID, keys }: pb.LeaseTimeToLiveRequest,
  call: Call,
): Promise<pb.LeaseTimeToLiveResponse> {
  const id = leaseIdOf(ID);
  return backend.readInTurns(call, function* (store, meta) {
    const rights = rightsOf(store, backend.tokens.callerOf(call));
    const header = backend.header(meta.revision);
    const lease = getLease(store, id);
    if (lease === undefined) return { header, ID, TTL: -1 };
    const attached: Uint8Array[] = [];
    const doomed = new Doomed(store, meta);
    for (const name of keys ? attachedNames(store, id) : []) {
      yield 0;
      if (doomed.has(name)) continue;
      const key = keyNamed(store, name);
      checkSpan(rights, { key, end: NO_BYTES }, "READ");
      attached.push(key);
      yield memoryOf({ key });
    }
    const leftMs = Math.min(lease.ttlMs - 1, lease.deadline - leaseTimeAt(store, Date.now()));
    return {
      header,
      ID,
      TTL: Math.max(0, Math.floor(leftMs / 1_000)),
      grantedTTL: lease.ttlMs / 1_000,
      keys: attached,
    };
  });
}

function list(backend: Backend, call: Call): Promise<pb.LeaseLeasesResponse> {
  return backend.readInTurns(call, function* (store, meta) {
    const rights = rightsOf(store, backend.tokens.callerOf(call));
    const all: { readonly ID: bigint; readonly deadline: number }[] = [];
    const doomed = new Doomed(store, meta);
    for (const id of leaseIds(store)) {
      checkLeaseKeys(store, rights, id, doomed, "READ");
      all.push({ ID: leaseNumberOf(id), deadline: (getLease(store, id) as Lease).deadline });
      yield 128;
    }
    const leases = yield* AnswerBuilder.sorted(all, (a, b) => a.deadline - b.deadline);
    return { header: backend.header(meta.revision), leases: leases.map(({ ID }) => ({ ID })) };
  });
}

/** A client sends the renewals of all its leases on one stream, so they must not wait for each other. */
function keepAlive(
  backend: Backend,
  renewals: Renewals,
  revocations: Revocations,
  { call, outlet }: { call: Call; outlet: Outlet<pb.LeaseKeepAliveResponse> },
): Inlet<pb.LeaseKeepAliveRequest> {
  const flow = new Flow(backend, call, outlet);
  let pending = 0;
  let last: Promise<void> = Promise.resolve();
  const renew = async (ID: bigint): Promise<void> => {
    pending++;
    try {
      const lifetimeMs = await renewals.renew(leaseIdOf(ID));
      // A client must hear the answer to its own revocation before it hears that the lease is lost.
      if (lifetimeMs === 0) await revocations.get(ID);
      const header = backend.readLocal((_store, meta) => backend.header(meta.revision));
      flow.send({ header, ID, TTL: lifetimeMs / 1_000 });
    } catch (error) {
      outlet.end(streamError(error));
    }
    pending--;
  };
  return {
    async receive({ ID }) {
      try {
        backend.readLocal((store, meta) =>
          checkLeaseKeys(store, rightsOf(store, backend.tokens.callerOf(call)), leaseIdOf(ID), new Doomed(store, meta)),
        );
      } catch (error) {
        throw translate(error);
      }
      last = Promise.all([last, renew(ID)]).then(() => undefined);
      if (pending >= RENEWALS_MAX) await last;
      await flow.drained;
    },
    halfClose: () => void last.then(() => outlet.end()),
  };
}

async function revoke(
  backend: Backend,
  revocations: Revocations,
  ID: bigint,
  call: Call,
): Promise<pb.LeaseRevokeResponse> {
  const outcome = backend.submit({ type: "revoke", caller: backend.tokens.callerOf(call), id: leaseIdOf(ID) }, call);
  const answered: Promise<void> = Promise.allSettled([outcome]).then(async () => {
    await delay(REVOCATION_LEAD_MS);
    if (revocations.get(ID) === answered) revocations.delete(ID);
  });
  revocations.set(ID, answered);
  return { header: backend.header((await outcome).revision) };
}

export function leaseService(backend: Backend): EtcdService["Lease"] {
  const renewals = new Renewals(async (ids) => {
    const { lifetimes = [] } = await backend.submit({ type: "renew", ids, sentAt: Date.now() });
    return lifetimes;
  }, RENEWALS_MAX);
  const revocations: Revocations = new Map();
  return {
    LeaseGrant: backend.unary((request, call) => grant(backend, request, call)),
    LeaseRevoke: backend.unary(({ ID }, call) => revoke(backend, revocations, ID, call)),
    LeaseKeepAlive: (call, outlet) => keepAlive(backend, renewals, revocations, { call, outlet }),
    LeaseTimeToLive: backend.unary((request, call) => timeToLive(backend, request, call)),
    LeaseLeases: backend.unary((_request, call) => list(backend, call)),
  };
}
