/** The schemas of the gateway's responses, for its OpenAPI description. `api.ts` documents the fields. */
import { z } from "@hono/zod-openapi";
import type { AccountAnswer, AccountsAnswer, GrantsAnswer, SummaryAnswer } from "../state-machine/questions.ts";
import type { ApiError, BlockPage, ClusterView, Found, Movements, Outcome, Owned, Proven } from "./api.ts";

const count = z.int().min(0);
const hash = z.string().openapi({
  example: "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
  description: "64 hex digits",
});
const amount = z.string().openapi({ example: "12.50", description: "decimal text, never a number" });
const bytes = z.string().openapi({ format: "byte", description: "base64" });

const coverage = {
  since: count.openapi({ description: "the gateway has every block from `since` to `through`" }),
  through: count,
  gaps: z
    .array(z.object({ first: count, last: count, pruned: z.boolean(), damaged: z.boolean().optional() }))
    .readonly(),
  catchingUp: z.boolean(),
  restored: z.boolean(),
  problem: z.string().optional(),
};

const listed = {
  ...coverage,
  ignored: z
    .array(z.string())
    .readonly()
    .optional()
    .openapi({ description: "the parameters that this route does not have" }),
};

const rejection = z.object({
  from: count.optional(),
  message: z.string(),
  code: z.string(),
  detail: z.string(),
  count,
});
const replica = z.object({
  replica: count,
  answers: z.boolean(),
  problem: z.string().optional(),
  view: count.optional(),
  primary: count.optional(),
  active: z.boolean().optional(),
  rotated: z.boolean().optional(),
  seq: count.optional(),
  block: hash.optional(),
  stateRoot: hash.optional(),
  stableSeq: count.optional(),
  lag: count.optional(),
  votes: z.boolean().optional(),
  remark: z.string().optional(),
  uptimeMs: count.optional(),
  traces: z.boolean().optional(),
  rejections: z.array(rejection).readonly(),
});
export const CLUSTER: z.ZodType<ClusterView> = z
  .object({
    name: z.string(),
    clusterId: hash,
    epoch: count,
    engine: z.enum(["pbft", "raft", "paxos"]),
    n: count,
    f: count,
    quorum: count,
    view: count,
    primary: count,
    head: count,
    healthy: z.boolean(),
    summary: z.string(),
    replicas: z.array(replica).readonly(),
    agreement: z.object({
      seq: count.optional(),
      agreeing: z.array(count).readonly(),
      differing: z.array(count).readonly(),
    }),
    distrust: z.array(z.object({ replica: count, code: z.string(), count })).readonly(),
    evidence: z.array(z.object({ name: z.string(), heldBy: z.array(count).readonly() })).readonly(),
    notices: z
      .array(z.object({ kind: z.enum(["pending", "warning", "power"]), text: z.string(), parties: count.optional() }))
      .readonly()
      .optional(),
    history: z.object(coverage).optional(),
  })
  .openapi("Cluster");

const blockSummary = z.object({
  seq: count,
  hash,
  timestampMs: count,
  operations: count,
  payments: count,
  questions: count,
  refused: count,
});
export const BLOCKS: z.ZodType<BlockPage> = z
  .object({ blocks: z.array(blockSummary).readonly(), ...listed })
  .openapi("Blocks");
export interface BlockBytes {
  readonly seq: number;
  readonly block: string;
  readonly receipt?: string | undefined;
}
export const BLOCK: z.ZodType<BlockBytes> = z
  .object({ seq: count, block: bytes, receipt: bytes.optional() })
  .openapi("Block");
export const RECEIPT: z.ZodType<{ readonly receipt: string }> = z
  .object({ receipt: bytes })
  .openapi("OperationReceipt");

const movement = z.object({
  seq: count,
  position: count,
  timestampMs: count,
  kind: z.enum(["transfer", "issue", "redeem", "opening"]),
  from: z.string(),
  to: z.string(),
  asset: z.string(),
  amount,
  reference: z.string().optional(),
  memo: z.string().optional(),
  idempotencyKey: z.string().optional(),
  balance: amount.optional(),
});
export const MOVEMENTS: z.ZodType<Movements> = z
  .object({ movements: z.array(movement).readonly(), before: z.string().optional(), ...listed })
  .openapi("Movements");

const proven = <T>(name: string, result: z.ZodType<T>): z.ZodType<Proven<T>> =>
  z.object({ result, seq: count, receipt: bytes }).openapi(name) as unknown as z.ZodType<Proven<T>>;
const holding = z.object({ asset: z.string(), balance: amount, overdraft: amount, reserved: amount.optional() });
const account = z.object({
  id: z.string(),
  owner: hash,
  name: z.string(),
  kind: z.enum(["customer", "issuance"]),
  holdings: z.array(holding).readonly(),
  frozen: z.literal(true).optional(),
  closed: z.literal(true).optional(),
  formerOwners: z.array(hash).readonly().optional(),
  party: z.string().optional(),
  lastBlock: count.optional(),
});
const successor = z.object({ issuer: hash, at: count });
const asset = z.object({
  code: z.string(),
  name: z.string(),
  decimals: count,
  issuer: hash,
  issuance: z.string(),
  supply: amount,
  successor: successor.optional(),
});
export const ACCOUNT: z.ZodType<Proven<AccountAnswer>> = proven("Account", account);
export const ACCOUNTS: z.ZodType<Proven<AccountsAnswer>> = proven(
  "Accounts",
  z.object({ accounts: z.array(account).readonly(), total: count }),
);
export const OWNED: z.ZodType<Owned> = z
  .object({ accounts: z.array(z.string()).readonly(), total: count })
  .openapi("Owned");
export const SUMMARY: z.ZodType<Proven<SummaryAnswer>> = proven(
  "Summary",
  z.object({
    members: count,
    accounts: count,
    transfers: count,
    assets: z.array(asset).readonly(),
    strict: z.object({ seq: count, time: count }).optional(),
  }),
);
const party = z.object({
  name: z.string(),
  keys: z.array(hash).readonly(),
  prefixes: z.array(z.string()).readonly(),
  accountsMax: count,
  accounts: count,
});
export const GRANTS: z.ZodType<Proven<GrantsAnswer>> = proven(
  "Grants",
  z.object({ parties: z.array(party).readonly(), revision: count.optional() }),
);

const hit = z.object({
  kind: z.enum(["block", "account", "movement"]),
  text: z.string(),
  seq: count.optional(),
  account: z.string().optional(),
  name: z.string().optional(),
});
export const FOUND: z.ZodType<Found> = z
  .object({ hits: z.array(hit).readonly(), truncated: z.boolean(), before: z.string().optional(), ...listed })
  .openapi("Found");

export interface Outcomes {
  readonly outcomes: readonly Outcome[];
}
const outcome = z.object({
  status: z.enum(["ok", "refused", "not-executed", "unknown"]),
  result: z.unknown().optional(),
  code: z.string().optional(),
  message: z.string().optional(),
  field: z.string().optional(),
  seq: count.optional(),
  receipt: bytes.optional(),
});
export const OUTCOMES: z.ZodType<Outcomes> = z.object({ outcomes: z.array(outcome).readonly() }).openapi("Outcomes");

export const ERROR: z.ZodType<ApiError> = z
  .object({
    error: z.object({
      code: z.string(),
      message: z.string(),
      field: z.string().optional(),
      seq: count.optional(),
      receipt: bytes.optional(),
    }),
  })
  .openapi("Error");
