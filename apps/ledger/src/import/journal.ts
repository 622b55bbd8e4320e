/**
 * Reads the import journal from the chain: the payments that a key's imports requested recently, and their outcomes.
 * It includes what other keys have paid from the same accounts, which only a former owner can have done.
 * One replica supplies the blocks. They are trusted because their hash chain leads to a block that f + 1 replicas
 * attested.
 */
import { codecOf, fetchBlocks, NarsesError, toHex, type Block, type Digest } from "narses";
import { CommandError, EXIT } from "narses/cli";
import { blockHash, decodePayload, decodeResult, hasher, merkleRoot, resultLeaves } from "narses/protocol";
import type { Connection } from "../cli/connection.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { Transfer } from "../state-machine/operations.ts";
import type { Posted } from "../state-machine/transfers.ts";

/** The maximum number of recent blocks that are read. */
export const JOURNAL_BLOCKS_MAX = 2_048;
/**
 * How often each replica is asked before the import gives up. Retries are needed because a replica may lag by a block.
 */
const ROUNDS = 5;
const ROUND_MS = 200;

export interface PaidBefore {
  /** The submitted operation, expressed as a transfer. Submitting it again moves nothing and returns a receipt. */
  readonly transfer: Transfer;
  readonly seq: number;
  readonly timeMs: number;
  /** Set if a former owner of the account paid it. Older rules would pay it again, so it must not be submitted. */
  readonly isOfFormerOwner?: true;
}

/**
 * One run of the import command, identified by its client session. A run requests every line of its file, including the
 * lines that were paid before.
 */
export interface Run {
  /** The run's first block. The run knew of the payments up to this block when it decided what to request. */
  readonly since: number;
}

/** A payment that a run requested and whose outcome is known. */
export interface Asked {
  readonly run: Run;
  readonly transfer: Transfer;
  /**
   * When the payment was applied, by this run or an earlier one. Undefined if it was refused and its key was unused.
   */
  readonly paid: Omit<PaidBefore, "transfer"> | undefined;
}

export interface Journal {
  /** The requested payments, in block order. */
  readonly asked: readonly Asked[];
  /** The first block that was read. The journal is complete if this is 1. */
  readonly first: number;
  /** The timestamp of the last block. */
  readonly timeMs: number;
}

/** The inverse of `operationOf`. Returns undefined for an operation that did not come from an import. */
function importedOf(operation: unknown): Transfer | undefined {
  const { type, idempotencyKey, asset, ...rest } = (operation ?? {}) as Partial<Transfer>;
  if (
    typeof idempotencyKey !== "string" ||
    !idempotencyKey.startsWith("import:") ||
    !["transfer", "issue", "redeem"].includes(String(type))
  )
    return undefined;
  const issuance = ISSUANCE_PREFIX + String(asset);
  return { from: issuance, to: issuance, ...rest, type: "transfer", asset, idempotencyKey } as Transfer;
}

/**
 * Returns the outcome of a payment. Returns undefined if the result reveals no outcome, or if the key was used for
 * another payment.
 */
function outcomeOf(bytes: Uint8Array, { seq, timestampMs }: Block["header"]): Pick<Asked, "paid"> | undefined {
  const result = decodeResult(bytes);
  if (!result.ok) return undefined;
  if (result.value.status !== "ok")
    return result.value.status === "rejected" && result.value.code !== "IDEMPOTENCY_CONFLICT"
      ? { paid: undefined }
      : undefined;
  const posted = result.value.value as Partial<Posted>;
  return {
    paid:
      posted.replayed === true
        ? { seq: posted.seq ?? seq, timeMs: posted.time ?? timestampMs }
        : { seq, timeMs: timestampMs },
  };
}

/** Collects the payments that one client's imports requested, block by block. */
class Reader {
  readonly asked: Asked[] = [];
  readonly #client: string;
  readonly #payers: ReadonlySet<string>;
  readonly #runs = new Map<string, Run>();

  constructor(client: string, payers: ReadonlySet<string>) {
    this.#client = client;
    this.#payers = payers;
  }

  add({ header, batch, results }: Block): void {
    for (const [i, bundle] of (batch?.bundles ?? []).entries()) {
      const isOwn = bundle.client === this.#client;
      const session = `${bundle.client}/${bundle.session}`;
      const run = this.#runs.get(session) ?? { since: header.seq };
      this.#runs.set(session, run);
      for (const [j, { kind, payload }] of bundle.operations.entries()) {
        const operation = kind === "apply" ? decodePayload(payload) : undefined;
        const transfer = operation?.ok === true ? importedOf(operation.value) : undefined;
        if (transfer === undefined || !(isOwn || this.#payers.has(transfer.from))) continue;
        const outcome = outcomeOf(results[i]?.[j] ?? new Uint8Array(), header);
        if (isOwn && outcome !== undefined) this.asked.push({ run, transfer, ...outcome });
        // Any member may be refused or get a replay, but only an owner's request is applied.
        else if (outcome?.paid?.seq === header.seq)
          this.asked.push({ run, transfer, paid: { ...outcome.paid, isOfFormerOwner: true } });
      }
    }
  }
}

/** Checks the results against the header's result root. The batch is already checked when the block is decoded. */
const hasItsResults = ({ header, batch, results }: Block): boolean =>
  toHex(merkleRoot(resultLeaves(hasher, batch, results))) === header.resultRoot;

interface Range {
  readonly first: number;
  readonly last: number;
  /**
   * The certified hash of the last block. It authenticates the whole range, because each block holds its parent's hash.
   */
  readonly hash: Digest;
  /** The accounts that pay in the file. */
  readonly payers: ReadonlySet<string>;
}

async function readFrom(
  { client, cluster }: Connection,
  replica: number,
  { first, last, hash, payers }: Range,
): Promise<Journal> {
  const codec = codecOf(cluster);
  const reader = new Reader(client.id, payers);
  let timeMs = 0;
  let previous: Digest | undefined;
  for await (const bytes of fetchBlocks(client, { replica, first, last })) {
    const block = codec.decodeBlock(bytes);
    if ((previous !== undefined && block.header.parent !== previous) || !hasItsResults(block))
      throw new NarsesError("RECEIPT_INVALID", `block ${block.header.seq} does not belong to the chain`, { replica });
    reader.add(block);
    timeMs = block.header.timestampMs;
    previous = blockHash(hasher, block.header);
  }
  if (previous !== hash)
    throw new NarsesError("RECEIPT_INVALID", "its blocks do not lead to the block hash that the cluster confirmed", {
      replica,
    });
  return { asked: reader.asked, first, timeMs };
}

/** Returns the first block that each replica claims to keep, from `wanted` on. The longest history comes first. */
async function historiesOf({ client }: Connection, wanted: number): Promise<readonly (readonly [number, number])[]> {
  const firstOf = async (replica: number): Promise<readonly [number, number]> => {
    const { prunedSeq } = ((await client.call(replica, "status").catch(() => undefined)) ?? {}) as {
      prunedSeq?: unknown;
    };
    return [replica, Number.isSafeInteger(prunedSeq) ? Math.max(wanted, Number(prunedSeq) + 1) : wanted];
  };
  return (await Promise.all(client.status().connected.map(firstOf))).sort((a, b) => a[1] - b[1]);
}

/** @throws CommandError HISTORY_UNAVAILABLE when no replica can supply the blocks, and `signal.reason` when aborted. */
export async function readJournal(
  connection: Connection,
  payers: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<Journal> {
  const { client } = connection;
  const { seq: last, block: hash } = await client.query({ type: "summary" }, { signal });
  const first = Math.max(1, last - JOURNAL_BLOCKS_MAX + 1);
  const problems = new Map<number, string>();
  for (let round = 0; round < ROUNDS; round++) {
    // A shorter history is used only if no replica has supplied the whole one.
    const histories =
      round === 0
        ? client.status().connected.map((replica) => [replica, first] as const)
        : await historiesOf(connection, first);
    for (const [replica, kept] of histories) {
      signal.throwIfAborted();
      try {
        return await readFrom(connection, replica, { first: kept, last, hash, payers });
      } catch (error) {
        problems.set(replica, error instanceof Error ? error.message : String(error));
      }
    }
    await new Promise((resolve) => setTimeout(resolve, ROUND_MS));
  }
  const why = [...problems].map(([replica, problem]) => `replica ${replica}: ${problem}`).join("\n  ");
  throw new CommandError(
    "HISTORY_UNAVAILABLE",
    EXIT.unreachable,
    `no replica can supply blocks ${first} to ${last}, so the import cannot check what was paid before. ` +
      `Nothing was applied; try again later:\n  ${why}`,
    { first, last },
  );
}
