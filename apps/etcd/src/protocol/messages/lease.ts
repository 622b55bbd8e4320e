/** The messages of etcd's Lease service. */
import type { ResponseHeader } from "./kv.ts";

export interface LeaseGrantRequest {
  readonly TTL: number;
  readonly ID: bigint;
}

export interface LeaseGrantResponse {
  readonly header?: ResponseHeader | undefined;
  readonly ID?: bigint | undefined;
  readonly TTL?: number | undefined;
  readonly error?: string | undefined;
}

export interface LeaseRevokeRequest {
  readonly ID: bigint;
}

export interface LeaseRevokeResponse {
  readonly header?: ResponseHeader | undefined;
}

export interface LeaseKeepAliveRequest {
  readonly ID: bigint;
}

export interface LeaseKeepAliveResponse {
  readonly header?: ResponseHeader | undefined;
  readonly ID?: bigint | undefined;
  readonly TTL?: number | undefined;
}

export interface LeaseTimeToLiveRequest {
  readonly ID: bigint;
  readonly keys: boolean;
}

export interface LeaseTimeToLiveResponse {
  readonly header?: ResponseHeader | undefined;
  readonly ID?: bigint | undefined;
  readonly TTL?: number | undefined;
  readonly grantedTTL?: number | undefined;
  readonly keys?: readonly Uint8Array[] | undefined;
}

export type LeaseLeasesRequest = Readonly<Record<string, never>>;

export interface LeaseLeasesResponse {
  readonly header?: ResponseHeader | undefined;
  readonly leases?: readonly LeaseStatus[] | undefined;
}

export interface LeaseStatus {
  readonly ID?: bigint | undefined;
}
