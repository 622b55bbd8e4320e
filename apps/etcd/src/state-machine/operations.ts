/** The operations of the etcd state machine. Gateways send them, and replicas check them against this schema. */
import type { OperationContext } from "narses";
import { z } from "zod";

/** The most operations in one branch of a transaction, and the most comparisons. `--max-txn-ops` raises it. */
export const TXN_OPERATIONS_MAX = 128;
/** The most operations and comparisons of a transaction and all those within it. More are refused. */
export const TXN_TOTAL_MAX = 16_384;
/** The most leases that one operation renews. A gateway sends further renewals in the next operation. */
export const RENEWALS_MAX = 1_000;
/** The longest name of a user or a role. A longer one is refused. */
export const NAME_LENGTH_MAX = 128;
/** The longest lifetime of a lease in seconds, as in etcd. A longer one is refused. */
export const LEASE_TTL_MAX = 9_000_000_000;
/** The most keys or leases that one operation imports. */
const IMPORT_ENTRIES_MAX = 128;

const bytes: z.ZodType<Uint8Array, Uint8Array> = z.instanceof(Uint8Array);
const count = z.int().nonnegative();
const name = z.string().max(NAME_LENGTH_MAX);
/** A lease id is sixteen hexadecimal digits. */
const leaseId = z.string().regex(/^[0-9a-f]{16}$/);
/** The empty text stands for no lease. */
const leaseOrNone = z.string().regex(/^(?:[0-9a-f]{16})?$/);

/** Keys as etcd names them. An empty `end` selects only `key`, and a single zero byte selects all keys from `key` on. */
export interface Span {
  readonly key: Uint8Array;
  readonly end: Uint8Array;
}
const span = { key: bytes, end: bytes };

export type Comparison = Span & { readonly result: "EQUAL" | "GREATER" | "LESS" | "NOT_EQUAL" } & (
    | { readonly target: "VERSION" | "CREATE" | "MOD"; readonly operand: number }
    | { readonly target: "VALUE"; readonly operand: Uint8Array }
    | { readonly target: "LEASE"; readonly operand: string }
  );

/** A `value` or `lease` of null keeps the one that the key has. */
export interface PutStep {
  readonly type: "put";
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
  readonly lease: string | null;
  /** The answer shows the previous value, so the caller needs permission to read it. */
  readonly reads: boolean;
}
export type DeleteStep = Span & { readonly type: "delete"; readonly reads: boolean };
/** Replicas only check a range. The gateway reads it from its mirror. */
export type RangeStep = Span & { readonly type: "range"; readonly revision: number };
export type Step = PutStep | DeleteStep | RangeStep;

export interface Txn {
  readonly type: "txn";
  readonly compare: readonly Comparison[];
  readonly success: readonly (Step | Txn)[];
  readonly failure: readonly (Step | Txn)[];
}

const compared = { ...span, result: z.enum(["EQUAL", "GREATER", "LESS", "NOT_EQUAL"]) };
const comparison = z.discriminatedUnion("target", [
  z.object({ ...compared, target: z.enum(["VERSION", "CREATE", "MOD"]), operand: z.int() }),
  z.object({ ...compared, target: z.literal("VALUE"), operand: bytes }),
  z.object({ ...compared, target: z.literal("LEASE"), operand: leaseOrNone }),
]);

function txnSchema(operationsMax: number): z.ZodType<Txn, Txn> {
  const branch: z.ZodType<Txn["success"], Txn["success"]> = z.lazy(() => z.array(step).max(operationsMax));
  const txn = z.object({
    type: z.literal("txn"),
    compare: z.array(comparison).max(operationsMax),
    success: branch,
    failure: branch,
  });
  const step = z.discriminatedUnion("type", [
    z.object({
      type: z.literal("put"),
      key: bytes,
      value: bytes.nullable(),
      lease: leaseOrNone.nullable(),
      reads: z.boolean(),
    }),
    z.object({ type: z.literal("delete"), ...span, reads: z.boolean() }),
    z.object({ type: z.literal("range"), ...span, revision: count }),
    txn,
  ]);
  return txn;
}

/**
 * The user for whom a gateway acts, or null if the call names none. `loginRevision` is the auth revision at which the
 * user's token was issued. It is null for a client certificate, and 0 for a token that the gateway does not know.
 */
export type Caller = { readonly name: string; readonly loginRevision: number | null } | null;
const caller = z.object({ name: z.string(), loginRevision: count.nullable() }).nullable();

export type Permission = Span & { readonly access: "READ" | "WRITE" | "READWRITE" };

/** A salted password hash, which only gateways compute. A user without a password has null. */
type Secret = string | null;
const secret = z.string().max(256).nullable();

export type AuthChange =
  | { readonly type: "enable" | "disable" }
  | { readonly type: "add-user" | "set-password"; readonly user: string; readonly secret: Secret }
  | { readonly type: "delete-user"; readonly user: string }
  | { readonly type: "grant-role" | "revoke-role"; readonly user: string; readonly role: string }
  | { readonly type: "add-role" | "delete-role"; readonly role: string }
  | { readonly type: "grant-permission"; readonly role: string; readonly permission: Permission }
  | { readonly type: "revoke-permission"; readonly role: string; readonly span: Span };

const permission = z.object({ ...span, access: z.enum(["READ", "WRITE", "READWRITE"]) });
const authChange = z.discriminatedUnion("type", [
  z.object({ type: z.enum(["enable", "disable"]) }),
  z.object({ type: z.enum(["add-user", "set-password"]), user: name, secret }),
  z.object({ type: z.literal("delete-user"), user: name }),
  z.object({ type: z.enum(["grant-role", "revoke-role"]), user: name, role: name }),
  z.object({ type: z.enum(["add-role", "delete-role"]), role: name }),
  z.object({ type: z.literal("grant-permission"), role: name, permission }),
  z.object({ type: z.literal("revoke-permission"), role: name, span: z.object(span) }),
]);

export interface ImportedKey {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  /** The position of the write within its revision. */
  readonly position: number;
  readonly version: number;
  readonly lease: Uint8Array | null;
}

const leaseBytes = bytes.refine((id) => id.length === 8);
const importedKey = z.object({
  key: bytes,
  value: bytes,
  createRevision: count,
  modRevision: count,
  position: count.max(2 ** 32),
  version: count,
  lease: leaseBytes.nullable(),
});
const ttl = count.max(LEASE_TTL_MAX);

/** `sentAt` is the gateway's clock, in Unix milliseconds. */
export type Operation =
  | { readonly type: "write"; readonly caller: Caller; readonly txn: Txn }
  | { readonly type: "compact"; readonly caller: Caller; readonly revision: number }
  | {
      readonly type: "grant";
      readonly caller: Caller;
      readonly id: string;
      readonly ttl: number;
      readonly sentAt: number;
    }
  | { readonly type: "revoke"; readonly caller: Caller; readonly id: string }
  | { readonly type: "renew"; readonly ids: readonly string[]; readonly sentAt: number }
  | { readonly type: "alarm"; readonly caller: Caller; readonly isRaised: boolean }
  | { readonly type: "auth"; readonly caller: Caller; readonly change: AuthChange }
  | { readonly type: "adopt"; readonly cluster: string }
  | { readonly type: "import-begin"; readonly snapshot?: string | undefined }
  | { readonly type: "import-leases"; readonly leases: readonly { readonly id: Uint8Array; readonly ttl: number }[] }
  | { readonly type: "import-keys"; readonly keys: readonly ImportedKey[] }
  | { readonly type: "import-end"; readonly revision: number }
  // Timers apply the remaining operations.
  | { readonly type: "lease-tick" }
  | { readonly type: "continue-deletion" }
  | { readonly type: "sweep" };

export type OperationOf<Type extends Operation["type"]> = Extract<Operation, { readonly type: Type }>;
export type Context = OperationContext<Operation>;

const schemaWith = (txn: z.ZodType<Txn, Txn>): z.ZodType<Operation, Operation> =>
  z.discriminatedUnion("type", [
    z.object({ type: z.literal("write"), caller, txn }),
    z.object({ type: z.literal("compact"), caller, revision: z.int() }),
    z.object({ type: z.literal("grant"), caller, id: leaseId, ttl, sentAt: count }),
    z.object({ type: z.literal("revoke"), caller, id: leaseId }),
    z.object({ type: z.literal("renew"), ids: z.array(leaseId).max(RENEWALS_MAX), sentAt: count }),
    z.object({ type: z.literal("alarm"), caller, isRaised: z.boolean() }),
    z.object({ type: z.literal("auth"), caller, change: authChange }),
    z.object({ type: z.literal("adopt"), cluster: z.string().max(64) }),
    z.object({ type: z.literal("import-begin"), snapshot: z.string().max(64).optional() }),
    z.object({
      type: z.literal("import-leases"),
      leases: z.array(z.object({ id: leaseBytes, ttl })).max(IMPORT_ENTRIES_MAX),
    }),
    z.object({ type: z.literal("import-keys"), keys: z.array(importedKey).max(IMPORT_ENTRIES_MAX) }),
    z.object({ type: z.literal("import-end"), revision: count }),
    z.object({ type: z.literal("lease-tick") }),
    z.object({ type: z.literal("continue-deletion") }),
    z.object({ type: z.literal("sweep") }),
  ]);

export const operationSchema: z.ZodType<Operation, Operation> = schemaWith(txnSchema(TXN_TOTAL_MAX));
export const earlierOperationSchema: z.ZodType<Operation, Operation> = schemaWith(txnSchema(TXN_OPERATIONS_MAX));

/** The result of every operation. It stays small, because blocks store it. Gateways read the rest from their mirror. */
export interface Outcome {
  /** The revision of this write, or the store's revision if nothing was written. */
  readonly revision: number;
  /** The operation made `revision`. */
  readonly wrote?: boolean;
  /** A long deletion completes `revision` some slots later, under versions 1 and 2 of the rules. */
  readonly isPending?: boolean;
  /** The revision is complete for readers, but a job has yet to write some of its records. */
  readonly isMarked?: boolean;
  /** Whether the comparisons held, for a transaction and then for each nested one that it reached. */
  readonly path?: readonly boolean[];
  /** The lifetime of each renewed lease in milliseconds, or 0 for an unknown lease. */
  readonly lifetimes?: readonly number[];
  /** The quota is full, so nothing was written. This is no refusal, because a refusal would undo the alarm. */
  readonly noSpace?: boolean;
}
