/** The contract between the network servers and the code that answers etcd's calls. */
import type { AnswerBuilder } from "narses/coordination";
import type * as pb from "./messages.ts";

/** The version that the service reports. Clients choose features by it. */
export const ETCD_VERSION = "3.6.0";

/** An error that goes to the client as it is. Clients match on both the code and the text. */
export class EtcdError extends Error {
  override readonly name = "EtcdError";
  /** The gRPC status code. */
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** What the server knows about a call besides its messages. */
export interface Call {
  readonly token: string | undefined;
  /** The common name of the verified client certificate, with `--client-cert-auth`. */
  readonly commonName: string | undefined;
  /** The client wants an error instead of waiting while the cluster has no leader. */
  readonly requireLeader: boolean;
  /** Aborts when the call is cancelled, passes its deadline or loses its connection, and when a stream has ended. */
  readonly signal: AbortSignal;
  /** Counts the memory of the answer until the server has sent it. */
  readonly answer?: AnswerBuilder;
}

/** The stream of messages to the client. After the stream has ended, `send` and `end` do nothing. */
export interface Outlet<T> {
  /** Always takes the message. After a result of false, send no more until the stream drains. */
  send(message: T): boolean;
  /** Calls the listener each time the stream drains. */
  onDrain(listener: () => void): void;
  end(error?: EtcdError): void;
}

/** The stream of messages from the client. An error that `receive` throws ends the call. */
export interface Inlet<T> {
  /** The server reads no further message of the stream until the result settles. */
  receive(message: T): void | Promise<void>;
  /** The client sends no more messages, but it still reads. */
  halfClose(): void;
}

export type Unary<Q, R> = (request: Q, call: Call) => Promise<R>;
export type ServerStream<Q, R> = (request: Q, call: Call, outlet: Outlet<R>) => void;
export type Duplex<Q, R> = (call: Call, outlet: Outlet<R>) => Inlet<Q>;

/** Every call of etcd, by the names of its services and methods. */
export interface EtcdService {
  readonly KV: {
    readonly Range: Unary<pb.RangeRequest, pb.RangeResponse>;
    readonly Put: Unary<pb.PutRequest, pb.PutResponse>;
    readonly DeleteRange: Unary<pb.DeleteRangeRequest, pb.DeleteRangeResponse>;
    readonly Txn: Unary<pb.TxnRequest, pb.TxnResponse>;
    readonly Compact: Unary<pb.CompactionRequest, pb.CompactionResponse>;
  };
  readonly Watch: {
    readonly Watch: Duplex<pb.WatchRequest, pb.WatchResponse>;
  };
  readonly Lease: {
    readonly LeaseGrant: Unary<pb.LeaseGrantRequest, pb.LeaseGrantResponse>;
    readonly LeaseRevoke: Unary<pb.LeaseRevokeRequest, pb.LeaseRevokeResponse>;
    readonly LeaseKeepAlive: Duplex<pb.LeaseKeepAliveRequest, pb.LeaseKeepAliveResponse>;
    readonly LeaseTimeToLive: Unary<pb.LeaseTimeToLiveRequest, pb.LeaseTimeToLiveResponse>;
    readonly LeaseLeases: Unary<pb.LeaseLeasesRequest, pb.LeaseLeasesResponse>;
  };
  readonly Cluster: {
    readonly MemberAdd: Unary<pb.MemberAddRequest, pb.MemberAddResponse>;
    readonly MemberRemove: Unary<pb.MemberRemoveRequest, pb.MemberRemoveResponse>;
    readonly MemberUpdate: Unary<pb.MemberUpdateRequest, pb.MemberUpdateResponse>;
    readonly MemberList: Unary<pb.MemberListRequest, pb.MemberListResponse>;
    readonly MemberPromote: Unary<pb.MemberPromoteRequest, pb.MemberPromoteResponse>;
  };
  readonly Maintenance: {
    readonly Alarm: Unary<pb.AlarmRequest, pb.AlarmResponse>;
    readonly Status: Unary<pb.StatusRequest, pb.StatusResponse>;
    readonly Defragment: Unary<pb.DefragmentRequest, pb.DefragmentResponse>;
    readonly Hash: Unary<pb.HashRequest, pb.HashResponse>;
    readonly HashKV: Unary<pb.HashKVRequest, pb.HashKVResponse>;
    readonly Snapshot: ServerStream<pb.SnapshotRequest, pb.SnapshotResponse>;
    readonly MoveLeader: Unary<pb.MoveLeaderRequest, pb.MoveLeaderResponse>;
    readonly Downgrade: Unary<pb.DowngradeRequest, pb.DowngradeResponse>;
  };
  readonly Auth: {
    readonly AuthEnable: Unary<pb.AuthEnableRequest, pb.AuthEnableResponse>;
    readonly AuthDisable: Unary<pb.AuthDisableRequest, pb.AuthDisableResponse>;
    readonly AuthStatus: Unary<pb.AuthStatusRequest, pb.AuthStatusResponse>;
    readonly Authenticate: Unary<pb.AuthenticateRequest, pb.AuthenticateResponse>;
    readonly UserAdd: Unary<pb.AuthUserAddRequest, pb.AuthUserAddResponse>;
    readonly UserGet: Unary<pb.AuthUserGetRequest, pb.AuthUserGetResponse>;
    readonly UserList: Unary<pb.AuthUserListRequest, pb.AuthUserListResponse>;
    readonly UserDelete: Unary<pb.AuthUserDeleteRequest, pb.AuthUserDeleteResponse>;
    readonly UserChangePassword: Unary<pb.AuthUserChangePasswordRequest, pb.AuthUserChangePasswordResponse>;
    readonly UserGrantRole: Unary<pb.AuthUserGrantRoleRequest, pb.AuthUserGrantRoleResponse>;
    readonly UserRevokeRole: Unary<pb.AuthUserRevokeRoleRequest, pb.AuthUserRevokeRoleResponse>;
    readonly RoleAdd: Unary<pb.AuthRoleAddRequest, pb.AuthRoleAddResponse>;
    readonly RoleGet: Unary<pb.AuthRoleGetRequest, pb.AuthRoleGetResponse>;
    readonly RoleList: Unary<pb.AuthRoleListRequest, pb.AuthRoleListResponse>;
    readonly RoleDelete: Unary<pb.AuthRoleDeleteRequest, pb.AuthRoleDeleteResponse>;
    readonly RoleGrantPermission: Unary<pb.AuthRoleGrantPermissionRequest, pb.AuthRoleGrantPermissionResponse>;
    readonly RoleRevokePermission: Unary<pb.AuthRoleRevokePermissionRequest, pb.AuthRoleRevokePermissionResponse>;
  };
  readonly Lock: {
    readonly Lock: Unary<pb.LockRequest, pb.LockResponse>;
    readonly Unlock: Unary<pb.UnlockRequest, pb.UnlockResponse>;
  };
  readonly Election: {
    readonly Campaign: Unary<pb.CampaignRequest, pb.CampaignResponse>;
    readonly Proclaim: Unary<pb.ProclaimRequest, pb.ProclaimResponse>;
    readonly Leader: Unary<pb.LeaderRequest, pb.LeaderResponse>;
    readonly Observe: ServerStream<pb.LeaderRequest, pb.LeaderResponse>;
    readonly Resign: Unary<pb.ResignRequest, pb.ResignResponse>;
  };
  isHealthy(): Promise<boolean>;
  /** Returns the gauges for `/metrics`, by their Prometheus names. */
  stats(): Readonly<Record<string, number>>;
  close(): void;
}
