/** Collects the replicas' status reports. They are not certified, so they are only displayed and compared. */
import { ConnectedClient, type AppClient, type Client } from "@narses/client";
import { NarsesError, REPLICAS_MAX, type Notice } from "@narses/core";
import type { NetworkClientTransport } from "@narses/network";
import { holdingsSchema, type Holdings } from "@narses/runtime";
import { untilConnected } from "./choice.ts";
import * as z from "zod";

/** The part of a replica's status that commands display. It is the replica's own claim, and is not certified. */
export interface ReplicaState {
  readonly view: number;
  /** False during a view change or an election. */
  readonly active: boolean;
  /** True if a planned rotation has led to this view. Its view change is then no obstacle. */
  readonly rotated?: boolean | undefined;
  readonly primary: number;
  /** The number of the last executed block. */
  readonly seq: number;
  /** The block number of the last stable checkpoint. */
  readonly stableSeq: number;
  /** The state root after block `seq`. */
  readonly stateRoot: string;
  /** The hash of block `seq`. */
  readonly block: string;
  readonly uptimeMs: number;
  /** The reason why the replica has stopped executing, if it has. */
  readonly halted: string | undefined;
  /** Present while f + 1 peers contradict the replica's blocks. */
  readonly fork?: ReplicaFork | undefined;
  /** The reason why the replica does not vote. Undefined if it votes. */
  readonly silence: { readonly cause: string; readonly reason: string } | undefined;
  /** The state transfer in progress, if any. */
  readonly transfer: ReplicaTransfer | undefined;
  /** The last completed state transfer. */
  readonly lastTransfer: ReplicaLastTransfer | undefined;
  /** The replica has pruned blocks 1 up to this number. */
  readonly prunedSeq: number | undefined;
  /** The blocks that the replica holds, and those that its setting keeps. */
  readonly history?: Holdings | undefined;
  /** Present while it lacks old blocks. `nextBytes` have arrived of the next one. */
  readonly backfill?: { readonly blocksLeft: number; readonly nextBytes?: number | undefined } | undefined;
  /** The latest version of the state machine that the replica's program supports. */
  readonly appVersion: number;
  /** The hash of each rules file that it has loaded, by version. */
  readonly appHashes?: Readonly<Record<number, string>> | undefined;
  /** The features that its program lists. */
  readonly features: readonly string[];
  /** The release of Narses that it runs. */
  readonly release: string;
  /** The replicas that vote, as far as this replica knows. */
  readonly voters: readonly number[] | undefined;
  /** True while the replica neither votes nor executes, because its disk is full. */
  readonly frozen?: boolean | undefined;
  /** The free bytes on its disk beyond the reserve. */
  readonly spareBytes?: number | undefined;
  /** The latest damage that the replica has found on its disk, if any. */
  readonly damage?: { readonly what: string; readonly repaired: boolean } | undefined;
  /** How long the oldest request has been waiting, if any is. */
  readonly pendingOldestMs?: number | undefined;
  /** How far the agreed time is ahead of the replica's clock, if that is more than clocks may differ. */
  readonly timeAheadMs?: number | undefined;
  /** The space that its stores take on the disk. */
  readonly stored?:
    | {
        readonly stateBytes: number;
        readonly garbageBytes: number;
        readonly oversizedBytes?: number | undefined;
        readonly blockBytes: number;
        readonly splitShare?: number | undefined;
      }
    | undefined;
  /** How much the cluster has used of each limit that it can reach with age. */
  readonly limits?: readonly NonNullable<Notice["limit"]>[] | undefined;
  /** What its state machine tells operators. */
  readonly notices?: readonly Notice[] | undefined;
  /** Counts the timers that the last `upgrade` has started. `ran` includes `failed`. */
  readonly migration?: { readonly ran: number; readonly failed: number; readonly pending: number } | undefined;
  /** The plans that wait in its mailbox. */
  readonly plans?:
    | readonly {
        /** Pass it to `cluster approve`, or to `fetchPlan`. */
        readonly id: string;
        /** The approvers that have signed it and have not withdrawn. */
        readonly signed: readonly string[];
        readonly expiresAtMs?: number | undefined;
      }[]
    | undefined;
}

export interface ReplicaFork {
  /** The lowest block that is known to differ. `isFirst` is false while an earlier one may differ too. */
  readonly seq: number;
  readonly isFirst: boolean;
  readonly operation: string;
  /** The last block whose results the replica may have signed. */
  readonly signedSeq: number;
  /** The replica's rules, Node and Narses. */
  readonly program: string;
  /** The peers that differ, each with its program. */
  readonly others: readonly { readonly replica: number; readonly program: string }[];
}

export interface ReplicaTransfer {
  readonly reason: string;
  readonly seq: number;
  readonly phase: string;
  readonly pagesTotal: number;
  readonly pagesHere: number;
}

export interface ReplicaLastTransfer {
  readonly reason: string;
  readonly seq: number;
  readonly pages: number;
  readonly difference: { readonly key: string | null } | null;
}

/** One replica's answer to a status request: either its status, or the reason why it gave none. */
export interface ReplicaReport {
  readonly replica: number;
  readonly status: ReplicaState | undefined;
  /** Why there is no status. */
  readonly problem: string | undefined;
}

const number = z.int().min(0);
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const notice = z.object({
  kind: z.enum(["pending", "warning", "power"]),
  text: z.string().max(1_000),
  parties: number.optional(),
});
const line = z.string().regex(/^[ -~]{0,255}$/);
const fork = z.object({
  seq: number,
  isFirst: z.boolean(),
  operation: line,
  signedSeq: number,
  program: line,
  others: z.array(z.object({ replica: number, program: line })).max(REPLICAS_MAX),
});
// The schema is not strict, because a newer replica may send more fields.
const SCHEMA = z.object({
  uptimeMs: z.number(),
  engine: z.object({
    view: number,
    active: z.boolean(),
    rotated: z.boolean().optional(),
    primary: number,
    stableSeq: number,
    silence: z.object({ cause: z.string(), reason: z.string() }).optional(),
  }),
  head: z.object({ seq: number, block: hash, stateRoot: hash }),
  halted: z.string().nullable(),
  fork: fork.optional(),
  transfer: z
    .object({ reason: z.string(), seq: number, phase: z.string(), pagesTotal: number, pagesHere: number })
    .nullish(),
  lastTransfer: z
    .object({
      reason: z.string(),
      seq: number,
      pages: number,
      difference: z.object({ key: z.string().nullable() }).nullable(),
    })
    .nullish(),
  prunedSeq: number.optional(),
  history: holdingsSchema,
  backfill: z.object({ blocksLeft: number, nextBytes: number.optional() }).nullish(),
  appVersions: z.object({ latest: number, hashes: z.record(z.string(), hash).optional() }),
  voters: z.array(number).optional(),
  features: z.array(z.string()),
  release: z.string().regex(/^[\w.+-]{1,40}$/),
  disk: z
    .object({ frozenMs: z.number().nullable(), freeBytes: z.number().optional(), reserveBytes: z.number().default(0) })
    .nullish(),
  damage: z.object({ what: z.string(), repaired: z.boolean() }).optional(),
  pendingOldestMs: z.number().nullish(),
  timeAheadMs: z.number().optional(),
  stored: z
    .object({
      stateBytes: number,
      garbageBytes: number,
      oversizedBytes: number.optional(),
      blockBytes: number,
      splitShare: z.number().optional(),
    })
    .optional(),
  limits: z
    .array(
      z.object({ name: z.string().regex(/^[a-z0-9-]{1,40}$/), used: z.number().min(0), max: z.number().positive() }),
    )
    .max(64)
    .optional()
    .catch(undefined),
  notices: z.array(notice).max(200).optional().catch(undefined),
  migration: z.object({ ran: number, failed: number, pending: number }).optional().catch(undefined),
  plans: z
    .array(z.object({ id: hash, signed: z.array(hash).max(512), expiresAtMs: number.max(8.64e15).optional() }))
    .max(4_096)
    .optional()
    .catch(undefined),
});

/** Returns the holdings in an answer to `status`, or undefined if the answer is not a status. */
export function holdingsIn(answer: unknown): Holdings | undefined {
  return SCHEMA.safeParse(answer).data?.history;
}

/**
 * Asks one replica for its status.
 * @throws when the replica does not answer, or its answer is not a status.
 */
export async function replicaState(client: Client, replica: number, signal?: AbortSignal): Promise<ReplicaState> {
  const status = SCHEMA.parse(await client.call(replica, "status", {}, signal && { signal }));
  const { engine, head, halted, uptimeMs, transfer, lastTransfer, prunedSeq, appVersions, voters, features } = status;
  return {
    ...engine,
    silence: engine.silence,
    ...head,
    uptimeMs,
    halted: halted ?? undefined,
    fork: status.fork,
    transfer: transfer ?? undefined,
    lastTransfer: lastTransfer ?? undefined,
    prunedSeq,
    history: status.history,
    backfill: status.backfill ?? undefined,
    appVersion: appVersions.latest,
    appHashes: appVersions.hashes,
    voters,
    features,
    release: status.release,
    spareBytes: status.disk?.freeBytes === undefined ? undefined : status.disk.freeBytes - status.disk.reserveBytes,
    frozen: typeof status.disk?.frozenMs === "number",
    damage: status.damage,
    pendingOldestMs: status.pendingOldestMs ?? undefined,
    timeAheadMs: status.timeAheadMs,
    migration: status.migration,
    stored: status.stored,
    limits: status.limits,
    notices: status.notices,
    plans: status.plans,
  };
}

/** Explains why a replica did not answer. Uses the transport's `problem` if there is one, and otherwise the error. */
export function whyUnanswered(error: unknown, problem: string | undefined): string {
  if (problem !== undefined) return problem;
  const code = error instanceof NarsesError ? error.code : undefined;
  const advice =
    "its process may hang (paused, swapping, a blocked disk). You can kill and restart it without losing data";
  if (code === "NOT_CONNECTED") return `it accepts the connection but sends nothing: ${advice}`;
  if (code === "TIMEOUT") return `it is connected and does not answer: ${advice}`;
  return error instanceof Error ? error.message : String(error);
}

/** How long replicas that are not connected yet are waited for, once another one is. */
const STRAGGLERS_MS = 1_500;

/**
 * Asks every replica for its status, and returns the reports in order of replica id. Waits up to `stragglersMs` for
 * replicas that are not connected yet. A replica that does not answer gets a report with a `problem`.
 */
export async function collectReports(
  { client, transport }: { readonly client: Client; readonly transport: NetworkClientTransport },
  stragglersMs: number = STRAGGLERS_MS,
): Promise<readonly ReplicaReport[]> {
  await untilConnected(client, Infinity, stragglersMs);
  return askAll(client, transport);
}

/** As `collectReports`, for a caller that has only the client. */
export async function reportsOf(client: AppClient, signal?: AbortSignal): Promise<readonly ReplicaReport[]> {
  await untilConnected(client, Infinity, STRAGGLERS_MS);
  return askAll(client, ConnectedClient.partsOf(client).transport, signal);
}

function askAll(
  client: Client,
  transport: Partial<NetworkClientTransport>,
  signal?: AbortSignal,
): Promise<readonly ReplicaReport[]> {
  const { connected, missing } = client.status();
  const ask = async (replica: number): Promise<ReplicaReport> => {
    try {
      return { replica, status: await replicaState(client, replica, signal), problem: undefined };
    } catch (error) {
      signal?.throwIfAborted();
      return { replica, status: undefined, problem: whyUnanswered(error, transport.peers?.()[replica]?.problem) };
    }
  };
  return Promise.all([...connected, ...missing].sort((a, b) => a - b).map(ask));
}
