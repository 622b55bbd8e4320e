/**
 * The types of the gateway's responses, shared with the explorer page that verifies them. Amounts are decimal text,
 * bytes are base64 and hashes are hex.
 */
import type { EngineName, Notice } from "narses/client";
import type { Movement } from "../postings/movements.ts";

export type { Movement };

/** A replica's report about itself, or the reason why it does not answer. The report is not verified. */
export interface ReplicaView {
  readonly replica: number;
  readonly answers: boolean;
  /** The reason why the replica does not answer. */
  readonly problem?: string | undefined;
  readonly view?: number | undefined;
  readonly primary?: number | undefined;
  /** True when the replica is in its view, and false during a view change. */
  readonly active?: boolean | undefined;
  /** True if a planned rotation has led to this view. */
  readonly rotated?: boolean | undefined;
  /** The last block that the replica executed. `block` is its hash. */
  readonly seq?: number | undefined;
  readonly block?: string | undefined;
  readonly stateRoot?: string | undefined;
  readonly stableSeq?: number | undefined;
  /** The number of blocks by which the replica trails the most advanced one. */
  readonly lag?: number | undefined;
  /** Whether the replica takes part in consensus. */
  readonly votes?: boolean | undefined;
  /** Why the replica is not executing or not voting, or the progress of its state transfer. */
  readonly remark?: string | undefined;
  readonly uptimeMs?: number | undefined;
  /** Whether the replica reports the messages that it sends and receives (`start --trace`). */
  readonly traces?: boolean | undefined;
  /** The messages that the replica rejected because no correct sender would send them. */
  readonly rejections: readonly RejectionView[];
}

export interface RejectionView {
  /** The replica that sent the message. Absent for a client. */
  readonly from?: number | undefined;
  readonly message: string;
  readonly code: string;
  readonly detail: string;
  /** The number of such rejections since the replica started. */
  readonly count: number;
}

/** The number of a replica's answers that the gateway's client rejected for one reason. */
export interface Distrust {
  readonly replica: number;
  readonly code: string;
  readonly count: number;
}

/** A proof that a replica violated the protocol, with the replicas that hold it. */
export interface EvidenceView {
  readonly name: string;
  readonly heldBy: readonly number[];
}

/** The result of comparing the answering replicas' reports with the gateway's blocks. */
export interface Agreement {
  /** The latest block at which all agreeing replicas were compared. Absent if no replica agrees. */
  readonly seq?: number | undefined;
  readonly agreeing: readonly number[];
  readonly differing: readonly number[];
}

export interface ClusterView {
  readonly name: string;
  readonly clusterId: string;
  /** The number of reconfigurations so far. The gateway's cluster file has the links that lead to this epoch. */
  readonly epoch: number;
  readonly engine: "pbft" | EngineName;
  readonly n: number;
  readonly f: number;
  /** The number of replicas needed for a decision. */
  readonly quorum: number;
  /** The latest view that f + 1 replicas have reached. */
  readonly view: number;
  readonly primary: number;
  /** The highest block that f + 1 replicas have executed. */
  readonly head: number;
  /** Whether the cluster can order payments. If it cannot, `summary` explains why. */
  readonly healthy: boolean;
  readonly summary: string;
  readonly replicas: readonly ReplicaView[];
  readonly agreement: Agreement;
  readonly distrust: readonly Distrust[];
  readonly evidence: readonly EvidenceView[];
  /** The pending decisions, warnings and powers that f + 1 replicas report. */
  readonly notices?: readonly Notice[] | undefined;
  readonly history?: Coverage | undefined;
}

export interface BlockRange {
  readonly first: number;
  readonly last: number;
}

/** The blocks that the gateway's lists, statements and search cover. */
export interface Coverage {
  /** The gateway has every block from `since` to `through`. */
  readonly since: number;
  readonly through: number;
  /** The missing blocks before `since`, oldest first. Those that are not `pruned` are being fetched. */
  readonly gaps: readonly (BlockRange & {
    readonly pruned: boolean;
    /** True if the gateway's copy of these blocks was damaged. Lists show what is left of them. */
    readonly damaged?: boolean | undefined;
  })[];
  readonly catchingUp: boolean;
  /** True if the cluster began with a snapshot. The payments before it are in another chain. */
  readonly restored: boolean;
  /** The reason why the history does not advance. */
  readonly problem?: string | undefined;
}

/** The answer to a request for a list. */
export interface Listed extends Coverage {
  /** The request's parameters that this route does not have. They have filtered nothing. Absent if there are none. */
  readonly ignored?: readonly string[] | undefined;
}

export interface BlockPage extends Listed {
  readonly blocks: readonly BlockSummary[];
}

export interface BlockSummary {
  readonly seq: number;
  readonly hash: string;
  readonly timestampMs: number;
  readonly operations: number;
  readonly payments: number;
  readonly questions: number;
  readonly refused: number;
}

/** A page of movements. Locations are written as BLOCK.POSITION, for example 17.3. */
export interface Movements extends Listed {
  readonly movements: readonly Movement[];
  /** The value of `before` that requests the next page. Absent on the last page. */
  readonly before?: string | undefined;
}

/** A certified answer. `receipt` proves to anybody that the question received this answer in block `seq`. */
export interface Proven<T> {
  readonly result: T;
  readonly seq: number;
  readonly receipt: string;
}

/** The accounts of a key, oldest first. The list has no proof, but each account can be asked for with one. */
export interface Owned {
  readonly accounts: readonly string[];
  /** The number of the key's accounts, including those beyond the limit of the list. */
  readonly total: number;
}

export interface Hit {
  readonly kind: "block" | "account" | "movement";
  readonly text: string;
  readonly seq?: number | undefined;
  readonly account?: string | undefined;
  readonly name?: string | undefined;
}

export interface Found extends Listed {
  readonly hits: readonly Hit[];
  /** True if the search reached one of its limits, so there may be further matches. */
  readonly truncated: boolean;
  /** The value of `before` that searches the earlier payments. Absent if all have been searched. */
  readonly before?: string | undefined;
}

/** The outcome of one operation that was signed in the browser. A refusal is also agreed on and has a receipt. */
export interface Outcome {
  readonly status: "ok" | "refused" | "not-executed" | "unknown";
  readonly result?: unknown;
  readonly code?: string | undefined;
  readonly message?: string | undefined;
  readonly field?: string | undefined;
  readonly seq?: number | undefined;
  readonly receipt?: string | undefined;
}

/**
 * A message between two replicas, as reported by both ends. Times are Unix milliseconds on the sender's and the
 * receiver's clock respectively.
 */
export interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly type: string;
  readonly view?: number | undefined;
  readonly seq?: number | undefined;
  readonly digest?: string | undefined;
  readonly sentMs?: number | undefined;
  readonly receivedMs?: number | undefined;
}

export interface ApiError {
  readonly error: Pick<Outcome, "field" | "seq" | "receipt"> & { readonly code: string; readonly message: string };
}

/** The Byzantine behaviours that a replica of the demo can be given. */
export const LIES = ["equivocate", "forge-reply", "corrupt-state"] as const;
export type Lie = (typeof LIES)[number];
/** What the demo's buttons do to one replica. */
export const DEMO_ACTIONS = [
  "kill",
  "start",
  "pause",
  "resume",
  "cut-off",
  "reconnect",
  "equivocate",
  "forge-reply",
  "corrupt-state",
  "be-honest",
] as const;
export type DemoAction = (typeof DEMO_ACTIONS)[number];

/** What had been reported against a replica at some time. */
export interface Reports {
  /** The names of the proofs. */
  readonly evidence: readonly string[];
  /** The number of rejections, by who has reported them and why. */
  readonly counts: Readonly<Record<string, number>>;
}

export interface DemoReplica {
  readonly replica: number;
  readonly state: "running" | "starting" | "killed" | "paused";
  readonly cutOff: boolean;
  readonly lie?: Lie | undefined;
  /** True from a reset until the replica lies again. The page then hides the reports of its earlier lies. */
  readonly pardoned?: boolean | undefined;
  /** The reports that stay hidden when the replica lies again after a reset. */
  readonly cleared?: Reports | undefined;
}

export interface DemoBank {
  readonly name: string;
  /** The replicas that this bank runs. */
  readonly replicas: readonly number[];
}

/** The faults that the demo has injected into the replicas. Events are listed oldest first. */
export interface DemoView {
  readonly banks: readonly DemoBank[];
  readonly replicas: readonly DemoReplica[];
  readonly events: readonly { readonly atMs: number; readonly text: string }[];
}
