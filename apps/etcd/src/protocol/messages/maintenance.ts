/** The messages of etcd's Maintenance service. */
import type { ResponseHeader } from "./kv.ts";

export interface AlarmRequest {
  readonly action: AlarmAction;
  readonly memberID: bigint;
  readonly alarm: AlarmType;
}

export type AlarmAction = "GET" | "ACTIVATE" | "DEACTIVATE";

export type AlarmType = "NONE" | "NOSPACE" | "CORRUPT";

export interface AlarmResponse {
  readonly header?: ResponseHeader | undefined;
  readonly alarms?: readonly AlarmMember[] | undefined;
}

export interface AlarmMember {
  readonly memberID?: bigint | undefined;
  readonly alarm?: AlarmType | undefined;
}

export type StatusRequest = Readonly<Record<string, never>>;

export interface StatusResponse {
  readonly header?: ResponseHeader | undefined;
  readonly version?: string | undefined;
  readonly dbSize?: number | undefined;
  readonly leader?: bigint | undefined;
  readonly raftIndex?: number | undefined;
  readonly raftTerm?: number | undefined;
  readonly raftAppliedIndex?: number | undefined;
  readonly errors?: readonly string[] | undefined;
  readonly dbSizeInUse?: number | undefined;
  readonly isLearner?: boolean | undefined;
  readonly storageVersion?: string | undefined;
  readonly dbSizeQuota?: number | undefined;
  readonly downgradeInfo?: DowngradeInfo | undefined;
}

export interface DowngradeInfo {
  readonly enabled?: boolean | undefined;
  readonly targetVersion?: string | undefined;
}

export type DefragmentRequest = Readonly<Record<string, never>>;

export interface DefragmentResponse {
  readonly header?: ResponseHeader | undefined;
}

export type HashRequest = Readonly<Record<string, never>>;

export interface HashResponse {
  readonly header?: ResponseHeader | undefined;
  readonly hash?: number | undefined;
}

export interface HashKVRequest {
  readonly revision: number;
}

export interface HashKVResponse {
  readonly header?: ResponseHeader | undefined;
  readonly hash?: number | undefined;
  readonly compact_revision?: number | undefined;
  readonly hash_revision?: number | undefined;
}

export type SnapshotRequest = Readonly<Record<string, never>>;

export interface SnapshotResponse {
  readonly header?: ResponseHeader | undefined;
  readonly remaining_bytes?: number | undefined;
  readonly blob?: Uint8Array | undefined;
  readonly version?: string | undefined;
}

export interface MoveLeaderRequest {
  readonly targetID: bigint;
}

export interface MoveLeaderResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface DowngradeRequest {
  readonly action: DowngradeAction;
  readonly version: string;
}

export type DowngradeAction = "VALIDATE" | "ENABLE" | "CANCEL";

export interface DowngradeResponse {
  readonly header?: ResponseHeader | undefined;
  readonly version?: string | undefined;
}
