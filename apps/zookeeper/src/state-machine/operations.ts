/** The operations of the ZooKeeper state machine. Gateways send them, and replicas check them against this schema. */
import type { OperationContext } from "narses";
import { z } from "zod";
import type { Acl, Identity, Stat } from "./vocabulary.ts";

/** The most writes of one session in one operation. A gateway sends further ones in the next operation. */
export const WRITES_MAX = 512;
/** The most parts of a multi. A longer one fails with "bad arguments", because it would block the replicas. */
export const MULTI_PARTS_MAX = 4_096;
/** The most sessions that one operation renews. A gateway sends further renewals in the next operation. */
export const RENEWALS_MAX = 1_000;
/** The most identities of one connection. A further one fails like a wrong scheme, and the connection closes. */
export const IDENTITIES_MAX = 32;
/** The most nodes that one operation imports. */
export const IMPORTED_NODES_MAX = 128;

export interface Create {
  readonly type: "create";
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: Acl;
  readonly flags: number;
  /** The lifetime of a TTL node in milliseconds, or −1. */
  readonly ttl: number;
}

/** A `version` of −1 matches every version. */
export type Part =
  | Create
  | { readonly type: "delete" | "check"; readonly path: string; readonly version: number }
  | { readonly type: "set-data"; readonly path: string; readonly data: Uint8Array | null; readonly version: number }
  | { readonly type: "set-acl"; readonly path: string; readonly acl: Acl; readonly version: number };

/** Each write takes one zxid, whether or not it succeeds. */
export type Write = Part | { readonly type: "multi"; readonly parts: readonly Part[] };

export interface ImportedNode {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: Acl;
  readonly stat: Stat;
}

/** A session, and the number of the connection that acts for it. Each new connection voids the earlier ones. */
export interface Attachment {
  readonly session: string;
  readonly generation: number;
}

/** `sentAt` is the gateway's clock, in Unix milliseconds. */
export type Operation =
  | {
      readonly type: "open";
      readonly session: string;
      readonly passwordHash: Uint8Array;
      readonly timeoutMs: number;
      readonly sentAt: number;
    }
  | { readonly type: "resume"; readonly session: string; readonly sentAt: number }
  | { readonly type: "renew"; readonly ids: readonly string[]; readonly sentAt: number }
  | (Attachment & { readonly type: "close" })
  | (Attachment & {
      readonly type: "write";
      readonly identities: readonly Identity[];
      readonly writes: readonly Write[];
    })
  | { readonly type: "adopt"; readonly cluster: string }
  | { readonly type: "import-begin" }
  | { readonly type: "import-nodes"; readonly nodes: readonly ImportedNode[] }
  | { readonly type: "import-end"; readonly zxid: number }
  // Timers apply the remaining operations.
  | { readonly type: "lease-tick" }
  | { readonly type: "clean-up" }
  | { readonly type: "reap" };

export type OperationOf<Type extends Operation["type"]> = Extract<Operation, { readonly type: Type }>;
export type Context = OperationContext<Operation>;

const bytes: z.ZodType<Uint8Array, Uint8Array> = z.instanceof(Uint8Array);
const count = z.int().nonnegative();
const session = z.string().regex(/^[0-9a-f]{16}$/);
const attachment = { session, generation: count };
const path = z.string();
const data = bytes.nullable();
const version = z.int32();
const acl = z.array(z.tuple([z.int32(), z.string(), z.string()]));

const parts = [
  z.object({ type: z.literal("create"), path, data, acl, flags: z.int32(), ttl: z.int() }),
  z.object({ type: z.enum(["delete", "check"]), path, version }),
  z.object({ type: z.literal("set-data"), path, data, version }),
  z.object({ type: z.literal("set-acl"), path, acl, version }),
] as const;
const multi = z.object({
  type: z.literal("multi"),
  parts: z.array(z.discriminatedUnion("type", parts)).max(MULTI_PARTS_MAX),
});

const stat = z.object({
  czxid: count,
  mzxid: count,
  pzxid: count,
  ctime: z.int(),
  mtime: z.int(),
  version,
  cversion: version,
  aversion: version,
  ephemeralOwner: z.string().max(0),
  dataLength: count,
  numChildren: count,
});

export const operationSchema: z.ZodType<Operation, Operation> = z.discriminatedUnion("type", [
  z.object({ type: z.literal("open"), session, passwordHash: bytes, timeoutMs: count.max(2 ** 31), sentAt: count }),
  z.object({ type: z.literal("resume"), session, sentAt: count }),
  z.object({ type: z.literal("renew"), ids: z.array(session).max(RENEWALS_MAX), sentAt: count }),
  z.object({ type: z.literal("close"), ...attachment }),
  z.object({
    type: z.literal("write"),
    ...attachment,
    identities: z.array(z.tuple([z.enum(["ip", "digest"]), z.string()])).max(IDENTITIES_MAX),
    writes: z.array(z.discriminatedUnion("type", [...parts, multi])).max(WRITES_MAX),
  }),
  z.object({ type: z.literal("adopt"), cluster: z.string().max(64) }),
  z.object({ type: z.literal("import-begin") }),
  z.object({
    type: z.literal("import-nodes"),
    nodes: z.array(z.object({ path, data, acl, stat })).max(IMPORTED_NODES_MAX),
  }),
  z.object({ type: z.literal("import-end"), zxid: count }),
  z.object({ type: z.literal("lease-tick") }),
  z.object({ type: z.literal("clean-up") }),
  z.object({ type: z.literal("reap") }),
]);

/** The result of every operation. It stays small, because blocks store it. Gateways learn the rest from notes. */
export interface Outcome {
  readonly zxid: number;
  /** The number of the connection that has opened or resumed a session. It is missing if the session has ended. */
  readonly generation?: number;
  /** The lifetime of each renewed session in milliseconds, or 0 if it has ended. */
  readonly lifetimes?: readonly number[];
  /** The index of each imported node that was left out, with ZooKeeper's error code. */
  readonly skipped?: readonly (readonly [index: number, error: number])[];
}
