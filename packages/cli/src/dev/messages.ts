/** The messages between `narses dev` and the child process that runs its replicas. */
import type { InspectRequest, LiveChange, LiveRequest, LiveUpdate, SubscribedEvent } from "@narses/client";
import type { GatewayMirror } from "@narses/gateway";
import type { Failure } from "../failure.ts";

/** The name of the key in the cluster's admin.key. Any other name stands for its test key. */
export const ADMIN = "admin";

/** The folder of a generation holds its rules file, and its cluster in a folder of this name. */
export const CLUSTER_FOLDER = "cluster";

/** Who may use the cluster: any key, or the keys to which the application gives a party. */
export type Clients = "open" | "application";

/** Rejects unless the key has a party. */
export type Admit = NonNullable<GatewayMirror["admit"]>;

/**
 * The call "live" lasts as long as its stream. The child sends the next update only after "live-sent", and answers
 * "live-change" when it has taken the change.
 */
export type LiveCall =
  | { readonly type: "admit"; readonly args: Parameters<Admit> }
  | { readonly type: "inspect"; readonly request: InspectRequest }
  | { readonly type: "live"; readonly stream: number; readonly request: LiveRequest }
  | { readonly type: "live-change"; readonly stream: number; readonly change: LiveChange }
  | { readonly type: "live-sent" | "live-end"; readonly stream: number };

export type Call =
  | LiveCall
  | { readonly type: "submit"; readonly operation: unknown; readonly key: string }
  | { readonly type: "query"; readonly question: unknown; readonly key: string }
  | { readonly type: "status" }
  | { readonly type: "kill" | "start"; readonly replica: number };

export interface Request {
  readonly id: number;
  readonly call: Call;
}

export interface Answer {
  readonly result: unknown;
  /** The block that contains the operation. */
  readonly seq: number;
  /** The encoded receipt, in base64. */
  readonly receipt: string;
}

/** Describes the cluster of one generation. */
export interface Description {
  readonly clusterId: string;
  /** The directory with cluster.json and admin.key. */
  readonly directory: string;
  /** The file of the key with which `dev` itself reads the cluster. */
  readonly readerKeyPath: string;
  readonly adminPublicKey: string;
  /** The application's schemas, as JSON Schema. */
  readonly schemas: Readonly<Record<"operation" | "question", Record<string, unknown>>>;
}

export interface ReplicaLine {
  readonly replica: number;
  readonly running: boolean;
  readonly view?: number;
  readonly primary?: number;
  /** Last block executed. */
  readonly seq?: number;
  readonly stateRoot?: string;
}

export type Report =
  | { readonly type: "ready"; readonly description: Description }
  | { readonly type: "event"; readonly event: Pick<SubscribedEvent, "seq" | "index" | "event"> }
  | { readonly type: "live"; readonly stream: number; readonly update: LiveUpdate }
  /** A replica has begun to execute an operation or query. `text` is a shortened description of it. */
  | { readonly type: "begins"; readonly text: string }
  /** The replicas failed to start, or have stopped with an error. */
  | { readonly type: "failed"; readonly failure: Failure }
  | { readonly type: "answer"; readonly id: number; readonly value: unknown }
  | { readonly type: "refusal"; readonly id: number; readonly failure: Failure };
