/** The messages of etcd's KV service. */

export interface RangeRequest {
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
  readonly limit: number;
  readonly revision: number;
  readonly sort_order: SortOrder;
  readonly sort_target: SortTarget;
  readonly serializable: boolean;
  readonly keys_only: boolean;
  readonly count_only: boolean;
  readonly min_mod_revision: number;
  readonly max_mod_revision: number;
  readonly min_create_revision: number;
  readonly max_create_revision: number;
}

export type SortOrder = "NONE" | "ASCEND" | "DESCEND";

export type SortTarget = "KEY" | "VERSION" | "CREATE" | "MOD" | "VALUE";

export interface RangeResponse {
  readonly header?: ResponseHeader | undefined;
  readonly kvs?: readonly KeyValue[] | undefined;
  readonly more?: boolean | undefined;
  readonly count?: number | undefined;
}

export interface ResponseHeader {
  readonly cluster_id?: bigint | undefined;
  readonly member_id?: bigint | undefined;
  readonly revision?: number | undefined;
  readonly raft_term?: number | undefined;
}

export interface KeyValue {
  readonly key?: Uint8Array | undefined;
  readonly create_revision?: number | undefined;
  readonly mod_revision?: number | undefined;
  readonly version?: number | undefined;
  readonly value?: Uint8Array | undefined;
  readonly lease?: bigint | undefined;
}

export interface PutRequest {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: bigint;
  readonly prev_kv: boolean;
  readonly ignore_value: boolean;
  readonly ignore_lease: boolean;
}

export interface PutResponse {
  readonly header?: ResponseHeader | undefined;
  readonly prev_kv?: KeyValue | undefined;
}

export interface DeleteRangeRequest {
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
  readonly prev_kv: boolean;
}

export interface DeleteRangeResponse {
  readonly header?: ResponseHeader | undefined;
  readonly deleted?: number | undefined;
  readonly prev_kvs?: readonly KeyValue[] | undefined;
}

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

export interface Compare {
  readonly result: CompareResult;
  readonly target: CompareTarget;
  readonly key: Uint8Array;
  readonly version?: number | undefined;
  readonly create_revision?: number | undefined;
  readonly mod_revision?: number | undefined;
  readonly value?: Uint8Array | undefined;
  readonly lease?: bigint | undefined;
  readonly range_end: Uint8Array;
}

export type CompareResult = "EQUAL" | "GREATER" | "LESS" | "NOT_EQUAL";

export type CompareTarget = "VERSION" | "CREATE" | "MOD" | "VALUE" | "LEASE";

export interface RequestOp {
  readonly request_range?: RangeRequest | undefined;
  readonly request_put?: PutRequest | undefined;
  readonly request_delete_range?: DeleteRangeRequest | undefined;
  readonly request_txn?: TxnRequest | undefined;
}

export interface TxnResponse {
  readonly header?: ResponseHeader | undefined;
  readonly succeeded?: boolean | undefined;
  readonly responses?: readonly ResponseOp[] | undefined;
}

export interface ResponseOp {
  readonly response_range?: RangeResponse | undefined;
  readonly response_put?: PutResponse | undefined;
  readonly response_delete_range?: DeleteRangeResponse | undefined;
  readonly response_txn?: TxnResponse | undefined;
}

export interface CompactionRequest {
  readonly revision: number;
  readonly physical: boolean;
}

export interface CompactionResponse {
  readonly header?: ResponseHeader | undefined;
}
