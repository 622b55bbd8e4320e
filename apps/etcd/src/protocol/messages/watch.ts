/** The messages of etcd's Watch service. */
import type { KeyValue, ResponseHeader } from "./kv.ts";

export interface WatchRequest {
  readonly create_request?: WatchCreateRequest | undefined;
  readonly cancel_request?: WatchCancelRequest | undefined;
  readonly progress_request?: WatchProgressRequest | undefined;
}

export interface WatchCreateRequest {
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
  readonly start_revision: number;
  readonly progress_notify: boolean;
  readonly filters: readonly FilterType[];
  readonly prev_kv: boolean;
  readonly watch_id: bigint;
  readonly fragment: boolean;
}

export type FilterType = "NOPUT" | "NODELETE";

export interface WatchCancelRequest {
  readonly watch_id: bigint;
}

export type WatchProgressRequest = Readonly<Record<string, never>>;

export interface WatchResponse {
  readonly header?: ResponseHeader | undefined;
  readonly watch_id?: bigint | undefined;
  readonly created?: boolean | undefined;
  readonly canceled?: boolean | undefined;
  readonly compact_revision?: number | undefined;
  readonly cancel_reason?: string | undefined;
  readonly fragment?: boolean | undefined;
  readonly events?: readonly Event[] | undefined;
}

export interface Event {
  readonly type?: EventType | undefined;
  readonly kv?: KeyValue | undefined;
  readonly prev_kv?: KeyValue | undefined;
}

export type EventType = "PUT" | "DELETE";
