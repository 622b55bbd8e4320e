/** The messages of etcd's Lock and Election services. */
import type { KeyValue, ResponseHeader } from "./kv.ts";

export interface LockRequest {
  readonly name: Uint8Array;
  readonly lease: bigint;
}

export interface LockResponse {
  readonly header?: ResponseHeader | undefined;
  readonly key?: Uint8Array | undefined;
}

export interface UnlockRequest {
  readonly key: Uint8Array;
}

export interface UnlockResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface CampaignRequest {
  readonly name: Uint8Array;
  readonly lease: bigint;
  readonly value: Uint8Array;
}

export interface CampaignResponse {
  readonly header?: ResponseHeader | undefined;
  readonly leader?: LeaderKey | undefined;
}

export interface LeaderKey {
  readonly name: Uint8Array;
  readonly key: Uint8Array;
  readonly rev: number;
  readonly lease: bigint;
}

export interface ProclaimRequest {
  readonly leader?: LeaderKey | undefined;
  readonly value: Uint8Array;
}

export interface ProclaimResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface LeaderRequest {
  readonly name: Uint8Array;
}

export interface LeaderResponse {
  readonly header?: ResponseHeader | undefined;
  readonly kv?: KeyValue | undefined;
}

export interface ResignRequest {
  readonly leader?: LeaderKey | undefined;
}

export interface ResignResponse {
  readonly header?: ResponseHeader | undefined;
}
