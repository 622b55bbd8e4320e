/** Fetches encoded blocks from one replica. The caller must verify them. */
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import type { Client } from "@narses/client";
import { NarsesError, type Digest } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, type Codec } from "@narses/wire";
import * as z from "zod";

/** The number of blocks that are requested ahead. This hides the round trip and bounds memory. */
const READ_AHEAD = 8;
/** The number of attempts per block. The replica or this process may be busy for longer than the call timeout. */
const TRIES = 3;
/** The most characters of a replica's explanation that are shown. */
const REASON_LENGTH_MAX = 400;

/** The number, hash and state root of the last block that one replica claims to have. */
export interface Head {
  readonly seq: number;
  readonly block: string;
  readonly stateRoot: string;
}

const HEAD: z.ZodType<Head> = z.object({
  seq: z.int().min(0),
  block: z.string().regex(/^[0-9a-f]{64}$/),
  stateRoot: z.string(),
});

/** Returns the last block that a replica claims to have. */
export const fetchHead = async (client: Pick<Client, "call">, replica: number): Promise<Head> =>
  HEAD.parse(await client.call(replica, "head"));

/** Returns true if `error` says that a replica has not fetched a block yet, or has pruned it. Another may have it. */
export const isBlockUnavailable = (error: unknown): error is NarsesError =>
  error instanceof NarsesError && (error.code === "BLOCKS_MISSING" || error.code === "BLOCKS_PRUNED");

/** Gives a replica's refusal for a missing block its own error code, so that the caller can try another replica. */
function withOwnCode(error: unknown, replica: number, seq: number): unknown {
  if (!(error instanceof NarsesError) || error.code !== "CALL_FAILED") return error;
  const { code, message, prunedSeq } = (error.data["answer"] ?? {}) as {
    readonly code?: unknown;
    readonly message?: unknown;
    readonly prunedSeq?: unknown;
  };
  if (code !== "BLOCKS_MISSING" || typeof message !== "string") return error;
  const why = `replica ${replica} does not have block ${seq}: ${message.slice(0, REASON_LENGTH_MAX)}`;
  return new NarsesError(prunedSeq === undefined ? code : "BLOCKS_PRUNED", why, { replica, seq });
}

async function ask(client: Pick<Client, "call">, replica: number, seq: number): Promise<unknown> {
  for (let tries = 1; ; tries++) {
    try {
      return await client.call(replica, "block", { seq });
    } catch (error) {
      if (!(error instanceof NarsesError && error.code === "TIMEOUT") || tries === TRIES) throw error;
    }
  }
}

/**
 * @throws NarsesError BLOCKS_MISSING when the replica has not yet fetched the blocks before a state transfer, or
 * BLOCKS_PRUNED when it has pruned them.
 */
async function blockBytes(client: Pick<Client, "call">, replica: number, seq: number): Promise<Uint8Array> {
  const answer = await ask(client, replica, seq).catch((error: unknown) => {
    throw withOwnCode(error, replica, seq);
  });
  if (!(answer instanceof Uint8Array))
    throw new TypeError(`replica ${replica} answered "block" with something other than bytes`);
  return answer;
}

/**
 * Fetches one block from one replica and computes its hash locally. The block is not verified.
 * Use `fetchAgreedBlock` unless a user has chosen the replica, because a faulty one can send anything.
 * @throws NarsesError BLOCKS_MISSING or BLOCKS_PRUNED when this replica lacks the block.
 */
export async function fetchBlock(
  client: Pick<Client, "call">,
  replica: number,
  seq: number,
  codec: Codec,
): Promise<{ readonly bytes: Uint8Array; readonly hash: Digest }> {
  const bytes = await blockBytes(client, replica, seq);
  return { bytes, hash: blockHash(hasher, codec.decodeBlock(bytes).header) };
}

/**
 * Yields the encoded blocks `first` to `last` of one replica, in order. They are not verified; see `verifyChain`.
 * @throws NarsesError BLOCKS_MISSING or BLOCKS_PRUNED when this replica lacks one of them.
 * @example
 * const { seq } = await fetchHead(client, 0);
 * await verifyChain(fetchBlocks(client, { replica: 0, first: 0, last: seq }), cluster, app);
 */
export async function* fetchBlocks(
  client: Client,
  range: { readonly replica: number; readonly first: number; readonly last: number },
): AsyncGenerator<Uint8Array> {
  const { replica, first, last } = range;
  const waiting: Promise<Uint8Array>[] = [];
  for (let seq = first; seq <= last + READ_AHEAD; seq++) {
    if (seq <= last) {
      const bytes = blockBytes(client, replica, seq);
      // The block is awaited in order below. An earlier rejection must not end the process.
      bytes.catch(() => undefined);
      waiting.push(bytes);
    }
    if (seq < first + READ_AHEAD && seq < last) continue;
    const next = waiting.shift();
    if (next === undefined) return;
    await yieldToEventLoop(); // The consumer may be busy for long, and unread answers would time out.
    yield await next;
  }
}
