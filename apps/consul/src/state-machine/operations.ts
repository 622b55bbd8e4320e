/** The operations of the Consul state machine. Gateways send them, and replicas check them against this schema. */
import type { OperationContext } from "narses";
import { z } from "zod";

/** The largest value of a key, as in Consul. A larger one gets status 413. */
export const VALUE_BYTES_MAX: number = 512 << 10;
/** The most operations of a transaction, as in Consul. A longer one gets status 413. */
export const TXN_STEPS_MAX = 128;
/** The most characters of a key. A longer one gets status 400. */
export const KEY_LENGTH_MAX = 4_096;
/** The most checks of one service, of one session, or of a node itself. A further one gets status 400. */
export const CHECKS_MAX = 32;
/** The most sessions that one operation renews. A gateway sends further renewals in the next operation. */
export const RENEWALS_MAX = 1_000;

export const READ_VERBS = ["get", "get-tree", "check-index", "check-session", "check-not-exists"] as const;
export const WRITE_VERBS = ["set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree"] as const;
export const STATUSES = ["passing", "warning", "critical"] as const;

export type Verb = (typeof READ_VERBS)[number] | (typeof WRITE_VERBS)[number];
export type Status = (typeof STATUSES)[number];
/** A map whose keys come from users, sorted by key. */
export type Pairs<Value = string> = readonly (readonly [string, Value])[];

/** One step on the keys. Each verb reads only the fields that it needs. */
export interface Step {
  readonly verb: Verb;
  readonly key: string;
  readonly value: Uint8Array;
  /** An unsigned 64-bit number in decimal. */
  readonly flags: string;
  readonly index: number;
  readonly session: string;
  /**
   * From version 2 of the rules on, `true` lets a "get" succeed on a missing key. A new verb or a stricter type would
   * change the schema's refusals, which blocks store.
   */
  readonly orEmpty?: unknown;
}

export interface SessionSpec {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly behavior: "release" | "delete";
  /** The TTL as the client wrote it, and in milliseconds. With 0, the session needs no renewal. */
  readonly ttl: string;
  readonly ttlMs: number;
  readonly lockDelayNs: number;
  /** The session ends if a check in one of these lists fails. Consul shows each list as the client gave it. */
  readonly checks: readonly string[];
  readonly nodeChecks: readonly string[];
  readonly serviceChecks: readonly string[];
}

export interface NodeSpec {
  readonly id: string;
  readonly name: string;
  readonly address: string;
  readonly taggedAddresses: Pairs;
  readonly meta: Pairs;
}

export interface ServiceSpec {
  readonly id: string;
  readonly name: string;
  readonly tags: readonly string[];
  readonly address: string;
  readonly port: number;
  readonly taggedAddresses: Pairs<readonly [address: string, port: number]>;
  readonly meta: Pairs;
  readonly weights: readonly [passing: number, warning: number];
  readonly enableTagOverride: boolean;
}

export interface CheckSpec {
  readonly id: string;
  readonly name: string;
  /** Empty for a check of the node itself. */
  readonly serviceId: string;
  readonly type: string;
  readonly notes: string;
  readonly status: Status;
  readonly output: string;
}

export interface QuerySpec {
  readonly id: string;
  readonly name: string;
  /** A template also answers for every name that begins with its own. */
  readonly isTemplate?: boolean | undefined;
  readonly service: string;
  readonly onlyPassing: boolean;
  readonly ignoredChecks: readonly string[];
  /** A tag that begins with "!" must be absent. */
  readonly tags: readonly string[];
  readonly nodeMeta: Pairs;
  readonly serviceMeta: Pairs;
  readonly nearestN: number;
  readonly datacenters: readonly string[];
  readonly dnsTtl: string;
}

export interface Registration {
  readonly type: "register";
  readonly node: NodeSpec;
  /** Leaves the node's own fields as they are, if the node exists. */
  readonly keepsNode: boolean;
  readonly service: ServiceSpec | null;
  readonly checks: readonly CheckSpec[];
}

/** `sentAt` is the gateway's clock, in Unix milliseconds. */
export type Operation =
  | { readonly type: "write"; readonly step: Step }
  /** The sender recognises its transaction by `ticket` when its mirror executes it. */
  | { readonly type: "txn"; readonly ticket: string; readonly steps: readonly Step[] }
  | { readonly type: "create-session"; readonly session: SessionSpec; readonly sentAt: number }
  | { readonly type: "destroy-session"; readonly id: string }
  | { readonly type: "renew"; readonly sessions: readonly string[]; readonly sentAt: number }
  /** A gateway becomes the agent of a node, and then shows by heartbeats that it lives. */
  | { readonly type: "join"; readonly node: NodeSpec; readonly sentAt: number }
  | { readonly type: "heartbeat"; readonly node: string; readonly sentAt: number }
  | Registration
  | {
      readonly type: "report";
      readonly node: string;
      readonly check: string;
      readonly status: Status;
      readonly output: string;
    }
  /** Removes a service, or else a check, or else the whole node. */
  | { readonly type: "deregister"; readonly node: string; readonly service: string; readonly check: string }
  | { readonly type: "put-query"; readonly query: QuerySpec; readonly isNew: boolean }
  | { readonly type: "delete-query"; readonly id: string }
  | { readonly type: "allow"; readonly key: string; readonly isAllowed: boolean }
  | { readonly type: "adopt"; readonly cluster: string }
  // Timers apply the remaining operations.
  | { readonly type: "lease-tick" | "clean-up" | "sweep" };

export type OperationOf<Type extends Operation["type"]> = Extract<Operation, { readonly type: Type }>;
export type Context = OperationContext<Operation>;

/** Whether a write took effect or a heartbeat found its node alive, or which of the renewed sessions exist. */
export type Outcome = boolean | readonly boolean[];

const bytes: z.ZodType<Uint8Array, Uint8Array> = z.instanceof(Uint8Array);
const count = z.int().nonnegative();
const text = z.string();
const texts = z.array(text);
const name = text.min(1);
const id = z.guid();
const pairs = z.array(z.tuple([text, text]));
const status = z.enum(STATUSES);

const step = z.object({
  verb: z.enum([...READ_VERBS, ...WRITE_VERBS]),
  key: text.max(KEY_LENGTH_MAX),
  value: bytes.refine(({ length }) => length <= VALUE_BYTES_MAX),
  flags: text.regex(/^(?:0|[1-9]\d{0,19})$/),
  index: count,
  session: text,
  orEmpty: z.unknown().optional(),
});
const session = z.object({
  id,
  name: text,
  node: name,
  behavior: z.enum(["release", "delete"]),
  ttl: text,
  ttlMs: count.max(86_400_000),
  lockDelayNs: count,
  checks: texts.max(CHECKS_MAX),
  nodeChecks: texts.max(CHECKS_MAX),
  serviceChecks: texts.max(CHECKS_MAX),
});
const node = z.object({ id: text, name, address: text, taggedAddresses: pairs, meta: pairs });
const service = z.object({
  id: name,
  name,
  tags: texts,
  address: text,
  port: count.max(65_535),
  taggedAddresses: z.array(z.tuple([text, z.tuple([text, count])])),
  meta: pairs,
  weights: z.tuple([count.max(65_535), count.max(65_535)]),
  enableTagOverride: z.boolean(),
});
const check = z.object({ id: name, name: text, serviceId: text, type: text, notes: text, status, output: text });
const query = z.object({
  id,
  name: text,
  service: name,
  isTemplate: z.boolean().optional(),
  onlyPassing: z.boolean(),
  ignoredChecks: texts,
  tags: texts,
  nodeMeta: pairs,
  serviceMeta: pairs,
  nearestN: count,
  datacenters: texts,
  dnsTtl: text,
});

export const operationSchema: z.ZodType<Operation, Operation> = z.discriminatedUnion("type", [
  z.object({ type: z.literal("write"), step }),
  z.object({ type: z.literal("txn"), ticket: text, steps: z.array(step).max(TXN_STEPS_MAX) }),
  z.object({ type: z.literal("create-session"), session, sentAt: count }),
  z.object({ type: z.literal("destroy-session"), id: text }),
  z.object({ type: z.literal("renew"), sessions: texts.max(RENEWALS_MAX), sentAt: count }),
  z.object({ type: z.literal("join"), node, sentAt: count }),
  z.object({ type: z.literal("heartbeat"), node: name, sentAt: count }),
  z.object({
    type: z.literal("register"),
    node,
    keepsNode: z.boolean(),
    service: service.nullable(),
    checks: z.array(check).max(2 * CHECKS_MAX),
  }),
  z.object({ type: z.literal("report"), node: name, check: name, status, output: text }),
  z.object({ type: z.literal("deregister"), node: name, service: text, check: text }),
  z.object({ type: z.literal("put-query"), query, isNew: z.boolean() }),
  z.object({ type: z.literal("delete-query"), id: text }),
  z.object({ type: z.literal("allow"), key: text.regex(/^[0-9a-f]{64}$/), isAllowed: z.boolean() }),
  z.object({ type: z.literal("adopt"), cluster: text }),
  z.object({ type: z.enum(["lease-tick", "clean-up", "sweep"]) }),
]);
