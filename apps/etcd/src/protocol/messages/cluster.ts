/** The messages of etcd's Cluster service. */
import type { ResponseHeader } from "./kv.ts";

export interface MemberAddRequest {
  readonly peerURLs: readonly string[];
  readonly isLearner: boolean;
}

export interface MemberAddResponse {
  readonly header?: ResponseHeader | undefined;
  readonly member?: Member | undefined;
  readonly members?: readonly Member[] | undefined;
}

export interface Member {
  readonly ID?: bigint | undefined;
  readonly name?: string | undefined;
  readonly peerURLs?: readonly string[] | undefined;
  readonly clientURLs?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
}

export interface MemberRemoveRequest {
  readonly ID: bigint;
}

export interface MemberRemoveResponse {
  readonly header?: ResponseHeader | undefined;
  readonly members?: readonly Member[] | undefined;
}

export interface MemberUpdateRequest {
  readonly ID: bigint;
  readonly peerURLs: readonly string[];
}

export interface MemberUpdateResponse {
  readonly header?: ResponseHeader | undefined;
  readonly members?: readonly Member[] | undefined;
}

export interface MemberListRequest {
  readonly linearizable: boolean;
}

export interface MemberListResponse {
  readonly header?: ResponseHeader | undefined;
  readonly members?: readonly Member[] | undefined;
}

export interface MemberPromoteRequest {
  readonly ID: bigint;
}

export interface MemberPromoteResponse {
  readonly header?: ResponseHeader | undefined;
  readonly members?: readonly Member[] | undefined;
}
