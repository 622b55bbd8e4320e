/** Lists etcd's methods with their schemas, their gRPC paths and their routes in the JSON gateway. */
import protobuf from "protobufjs";
import type { RequestOp, TxnRequest } from "./messages.ts";
import { DEFINITIONS, schemaOf, type Schema } from "./schema.ts";
import { EtcdError, type Duplex, type EtcdService, type ServerStream, type Unary } from "./service.ts";

interface Described {
  /** The service and the method, such as "KV.Range". */
  readonly name: string;
  readonly grpcPath: string;
  /** The labels of the method in metrics. */
  readonly labels: string;
  readonly routes: readonly string[];
  readonly request: Schema;
  readonly response: Schema;
}

export type UnaryMethod = Described & { readonly kind: "unary"; readonly run: Unary<object, object> };
export type StreamMethod = Described &
  (
    | { readonly kind: "serverStream"; readonly run: ServerStream<object, object> }
    | { readonly kind: "bidi"; readonly run: Duplex<object, object> }
  );
export type Method = UnaryMethod | StreamMethod;

/** The most bytes in a request that writes, and in any request. They are etcd's defaults. */
const WRITE_BYTES_MAX = 1.5 * 2 ** 20;
export const REQUEST_BYTES_MAX: number = 2 * 2 ** 20;

/** The routes below /v3/. Any other method has the route SERVICE/METHOD, in lower case. */
const ROUTES: Readonly<Record<string, readonly string[]>> = {
  "KV.RangeStream": [],
  "Health.Check": [],
  "Health.Watch": [],
  "KV.Compact": ["kv/compaction"],
  "Watch.Watch": ["watch"],
  "Lease.LeaseGrant": ["lease/grant"],
  "Lease.LeaseRevoke": ["lease/revoke", "kv/lease/revoke"],
  "Lease.LeaseKeepAlive": ["lease/keepalive"],
  "Lease.LeaseTimeToLive": ["lease/timetolive", "kv/lease/timetolive"],
  "Lease.LeaseLeases": ["lease/leases", "kv/lease/leases"],
  "Cluster.MemberAdd": ["cluster/member/add"],
  "Cluster.MemberRemove": ["cluster/member/remove"],
  "Cluster.MemberUpdate": ["cluster/member/update"],
  "Cluster.MemberList": ["cluster/member/list"],
  "Cluster.MemberPromote": ["cluster/member/promote"],
  "Maintenance.MoveLeader": ["maintenance/transfer-leadership"],
  "Auth.AuthEnable": ["auth/enable"],
  "Auth.AuthDisable": ["auth/disable"],
  "Auth.AuthStatus": ["auth/status"],
  "Auth.UserAdd": ["auth/user/add"],
  "Auth.UserGet": ["auth/user/get"],
  "Auth.UserList": ["auth/user/list"],
  "Auth.UserDelete": ["auth/user/delete"],
  "Auth.UserChangePassword": ["auth/user/changepw"],
  "Auth.UserGrantRole": ["auth/user/grant"],
  "Auth.UserRevokeRole": ["auth/user/revoke"],
  "Auth.RoleAdd": ["auth/role/add"],
  "Auth.RoleGet": ["auth/role/get"],
  "Auth.RoleList": ["auth/role/list"],
  "Auth.RoleDelete": ["auth/role/delete"],
  "Auth.RoleGrantPermission": ["auth/role/grant"],
  "Auth.RoleRevokePermission": ["auth/role/revoke"],
};

type Handlers = Record<string, Record<string, (...args: unknown[]) => unknown>>;

function methodOf(service: EtcdService, group: protobuf.Service, method: protobuf.Method): Method {
  const name = `${group.name}.${method.name}`;
  const handlers = (service as unknown as Handlers)[group.name];
  const routes = ROUTES[name] ?? [name.replace(".", "/").toLowerCase()];
  const streaming = method.requestStream === true ? "bidi" : "serverStream";
  const kind = method.responseStream === true ? streaming : "unary";
  const type = { unary: "unary", serverStream: "server_stream", bidi: "bidi_stream" }[kind];
  const fullName = group.fullName.slice(1).replace("healthpb", "grpc.health.v1");
  return {
    name,
    grpcPath: `/${fullName}/${method.name}`,
    labels: `grpc_method="${method.name}",grpc_service="${fullName}",grpc_type="${type}"`,
    routes: routes.map((route) => `/v3/${route}`),
    request: schemaOf(method.resolvedRequestType?.fullName ?? ""),
    response: schemaOf(method.resolvedResponseType?.fullName ?? ""),
    kind,
    run: handlers?.[method.name]?.bind(handlers),
  } as Method;
}

/** Returns every method, bound to its handler in `service`. */
export function methodsOf(service: EtcdService): readonly Method[] {
  return DEFINITIONS.nestedArray
    .flatMap((space) => (space as protobuf.Namespace).nestedArray)
    .filter((item) => item instanceof protobuf.Service)
    .flatMap((group) => group.methodsArray.map((method) => methodOf(service, group, method)));
}

function onlyReads({ name, kind }: Method, request: object): boolean {
  if (name !== "KV.Txn") return name === "KV.Range" || kind !== "unary";
  const { success, failure } = request as TxnRequest;
  const isRange = (operation: RequestOp): boolean => operation.request_range !== undefined;
  return success.every(isRange) && failure.every(isRange);
}

/** @throws EtcdError if etcd would refuse a request of this many bytes. */
export function checkSize(method: Method, request: object, bytes: number): void {
  if (bytes <= WRITE_BYTES_MAX) return;
  if (bytes > REQUEST_BYTES_MAX)
    throw new EtcdError(8, `grpc: received message larger than max (${bytes} vs. ${REQUEST_BYTES_MAX})`);
  if (!onlyReads(method, request)) throw new EtcdError(3, "etcdserver: request is too large");
}
