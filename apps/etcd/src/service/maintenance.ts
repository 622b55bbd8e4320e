/** The Maintenance and Cluster services. A client sees a cluster of one member, which is this gateway. */
import { crc32 } from "node:zlib";
import type * as pb from "../protocol/messages.ts";
import { ETCD_VERSION, type Call, type EtcdError, type EtcdService, type Unary } from "../protocol/service.ts";
import { checkRevision } from "../state-machine/compaction.ts";
import { checkRoot, rightsOf } from "../state-machine/permissions.ts";
import { keyIn, recordId, revisionOf, valueIn } from "../state-machine/records.ts";
import { RAFT_TERM, type Backend } from "./backend.ts";
import { etcdError, noLeader, streamError } from "./errors.ts";
import { find } from "./history.ts";

/** How the gateway presents itself in the member list. */
export interface Member {
  readonly name: string;
  /** By default, each client gets the URL under which it has reached the gateway. */
  readonly clientUrls: readonly string[] | undefined;
}

const notHere = (what: string, command: string): EtcdError =>
  etcdError("UNIMPLEMENTED", `this service runs on Narses, where ${what}; use \`narses-etcd ${command}\``);

/** Wraps a call that needs a login or the role root. The check asks no replica, so it also works without a quorum. */
function needing<Q, R>(who: "login" | "root", backend: Backend, handle: (request: Q, call: Call) => R): Unary<Q, R> {
  const check = who === "root" ? checkRoot : rightsOf;
  return backend.unary((request: Q, call) => {
    backend.mirror.read(({ store }) => void check(store, backend.tokens.callerOf(call)));
    return handle(request, call);
  });
}

/** Hashes the keys that exist at a revision. Unlike the history, they do not depend on how far a sweep has come. */
function hashKv(backend: Backend, asked: number, call: Call): Promise<pb.HashKVResponse> {
  const everything = { key: Uint8Array.of(0), end: Uint8Array.of(0) };
  return backend.readInTurns(call, function* (store, meta) {
    checkRoot(store, backend.tokens.callerOf(call));
    checkRevision(meta, asked);
    const revision = asked > 0 ? asked : meta.revision;
    const found = yield* find(store, everything, recordId(revision + 1));
    let hash = 0;
    for (let next = 0; next < found.count; next++) {
      const record = yield* found.at(next);
      const key = keyIn(store, record);
      const fields = [key.length, record.createRevision, revisionOf(record.id), record.version, record.lease].join();
      for (const part of [fields, key, valueIn(store, record)]) hash = crc32(part, hash);
    }
    const header = backend.header(meta.revision);
    return { header, hash, compact_revision: meta.compactRevision, hash_revision: revision };
  });
}

async function alarm(backend: Backend, request: pb.AlarmRequest, call: Call): Promise<pb.AlarmResponse> {
  const { action } = request;
  const raised: pb.AlarmMember[] = [{ memberID: backend.memberId, alarm: "NOSPACE" }];
  const { hasNoSpace, revision } = await backend.read((store, meta) => {
    const check = action === "GET" ? rightsOf : checkRoot;
    check(store, backend.tokens.callerOf(call));
    return meta;
  });
  if (action === "ACTIVATE" && request.alarm === "CORRUPT")
    throw notHere("replicas find and repair damage by themselves", "status");
  const header = backend.header(revision);
  if (action === "GET") return { header, alarms: hasNoSpace && request.alarm !== "CORRUPT" ? raised : [] };
  if (request.alarm !== "NOSPACE") return { header };
  const isRaised = action === "ACTIVATE";
  await backend.submit({ type: "alarm", caller: backend.tokens.callerOf(call), isRaised });
  return { header, alarms: isRaised || hasNoSpace ? raised : [] };
}

/** Answers from the mirror as it is, so that it also works without a quorum. */
function status(backend: Backend): pb.StatusResponse {
  const { hasQuorum } = backend.quorum;
  return backend.readLocal((_store, { revision, bytes, quotaBytes, hasNoSpace }) => ({
    header: backend.header(revision),
    version: ETCD_VERSION,
    storageVersion: ETCD_VERSION,
    dbSize: bytes,
    dbSizeInUse: bytes,
    dbSizeQuota: quotaBytes,
    leader: hasQuorum ? backend.memberId : 0n,
    raftIndex: backend.mirror.seq,
    raftAppliedIndex: backend.mirror.seq,
    raftTerm: RAFT_TERM,
    errors: [
      ...(hasQuorum ? [] : [noLeader().message]),
      ...(hasNoSpace ? [`memberID:${backend.memberId} alarm:NOSPACE `] : []),
    ],
    downgradeInfo: {},
  }));
}

export const maintenanceService = (backend: Backend): EtcdService["Maintenance"] => ({
  Alarm: backend.unary((request, call) => alarm(backend, request, call)),
  Status: needing("login", backend, () => status(backend)),
  // Compaction frees the space, so there is nothing to do.
  Defragment: needing("root", backend, () => ({})),
  Hash: backend.unary(async (_request, call) => {
    const { header, hash } = await hashKv(backend, 0, call);
    return { header, hash };
  }),
  HashKV: backend.unary(({ revision }, call) => hashKv(backend, revision, call)),
  Snapshot(request, call, outlet) {
    const explain = needing("root", backend, () =>
      notHere("a backup is a snapshot that the replicas certify", "snapshot save"),
    );
    void explain(request, call)
      .catch(streamError)
      .then((error) => outlet.end(error));
  },
  MoveLeader: needing("root", backend, ({ targetID }) => {
    if (targetID !== backend.memberId) throw etcdError("FAILED_PRECONDITION", "bad leader transferee");
    return {};
  }),
  Downgrade: needing("root", backend, () => {
    throw notHere("the administrators choose the version of the rules", "cluster plan");
  }),
});

export function clusterService(backend: Backend, { name, clientUrls }: Member): EtcdService["Cluster"] {
  const refuse = (): never => {
    throw notHere("the administrators sign every change of the replicas", "cluster plan");
  };
  const change = needing("root", backend, ({ ID }: { readonly ID: bigint }) => {
    if (ID !== backend.memberId) throw etcdError("NOT_FOUND", "member not found");
    return refuse();
  });
  return {
    MemberAdd: needing("root", backend, refuse),
    MemberRemove: change,
    MemberUpdate: change,
    MemberPromote: change,
    // Some clients move to the addresses in this list, and only their own gateway can be trusted.
    // It needs no login, because older releases of Patroni ask for it before they log in.
    MemberList: backend.unary((_request, { url }) => ({
      header: backend.header(),
      members: [
        { ID: backend.memberId, name, peerURLs: [], clientURLs: clientUrls ?? (url === undefined ? [] : [url]) },
      ],
    })),
  };
}
