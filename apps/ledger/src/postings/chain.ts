/**
 * Reads the chain backwards from a block that f + 1 replicas have signed. Each block names the hash of its parent, so
 * a block is verified before it is used, whichever replica or archive supplies it.
 */
import { setImmediate as yieldToEventLoop, setTimeout as pause } from "node:timers/promises";
import { isBlockUnavailable } from "@narses/mirror";
import { codecOf, fetchBlocks, NarsesError, type Block, type Digest } from "narses";
import type { readArchive } from "@narses/admin";
import { CommandError, EXIT, type Connection } from "@narses/cli";
import { merkleTree } from "@narses/crypto";
import { resultTreeOf } from "@narses/wire";
import { blockHash, hasher } from "narses/protocol";
import { plainBlock, type LedgerBlock } from "./block.ts";

export type Archive = Awaited<ReturnType<typeof readArchive>>;

/** The number of blocks that are requested at once. */
const WINDOW = 8;
/** How often every replica is asked for a block, because one may lag or be busy. */
const ROUNDS = 5;
const ROUND_MS = 200;

export interface Walk {
  readonly first: number;
  readonly last: number;
  /** The certified hash of the last block. */
  readonly hash: Digest;
  /** Supplies the blocks that it has, instead of the replicas. */
  readonly archive?: Archive | undefined;
  readonly signal: AbortSignal;
}

/** Stays with one replica until it fails, and fetches a few blocks ahead from it while the reader steps back one by one. */
class Replicas {
  readonly #client: Connection["client"];
  readonly #epochs: Connection["epochs"];
  readonly #walk: Walk;
  readonly #ahead = new Map<number, Promise<IteratorResult<Uint8Array>>>();
  #current: number | undefined;
  /** The last block that was asked for, and the number of single steps that led to it. */
  #position = { seq: 0, steps: 0 };

  constructor({ client, epochs }: Connection, walk: Walk) {
    this.#client = client;
    this.#epochs = epochs;
    this.#walk = walk;
  }

  /** Returns undefined if the block is pruned. One replica's word is not enough for that. */
  async get(seq: number, verify: (bytes: Uint8Array) => Block): Promise<Block | undefined> {
    const errors = new Map<number, unknown>();
    const isStep = seq === this.#position.seq - 1;
    if (!isStep) this.#ahead.clear();
    this.#position = { seq, steps: isStep ? this.#position.steps + 1 : 0 };
    for (let round = 0; round < ROUNDS; round++) {
      const { connected } = this.#client.status();
      for (const replica of new Set([...connected.filter((id) => id === this.#current), ...connected])) {
        this.#walk.signal.throwIfAborted();
        try {
          return verify(await this.#fetch(replica, seq));
        } catch (error) {
          errors.set(replica, error);
          this.#ahead.clear();
        }
      }
      const lacking = [...errors.values()].filter(isBlockUnavailable);
      const isConfirmed = lacking.length >= this.#epochs.current.quorums.weak && seq < this.#walk.last;
      if (isConfirmed && lacking.some(({ code }) => code === "BLOCKS_PRUNED")) return undefined;
      await pause(ROUND_MS);
    }
    const why = [...errors].map(([replica, error]) => `\n  replica ${replica}: ${(error as Error).message}`);
    const text = `no replica can supply block ${seq} with its payments. Nothing was applied or written; try again later`;
    const { first, last } = this.#walk;
    throw new CommandError("HISTORY_UNAVAILABLE", EXIT.unreachable, text + why.join(""), { first, last });
  }

  async #fetch(replica: number, seq: number): Promise<Uint8Array> {
    if (replica !== this.#current) this.#ahead.clear();
    this.#current = replica;
    const window = Math.min(WINDOW, Math.max(1, this.#position.steps));
    for (let next = seq; next > seq - window && next >= this.#walk.first; next--) {
      if (this.#ahead.has(next)) continue;
      const fetched = fetchBlocks(this.#client, { replica, first: next, last: next }).next();
      fetched.catch(() => undefined); // A failure counts only when that block's turn comes.
      this.#ahead.set(next, fetched);
    }
    const fetched = await this.#ahead.get(seq);
    this.#ahead.delete(seq);
    return fetched?.value as Uint8Array;
  }
}

/** Decoding has compared the batch with the header already. */
export const hasItsResults = (block: Block): boolean => resultTreeOf(hasher, block, merkleTree) !== undefined;

/** A verified block, with the hash that verifies the block before it. */
export type ChainBlock = LedgerBlock & { readonly parent: Digest };

/**
 * Returns a function that reads the block with this number and hash. It returns undefined for a pruned block.
 * @throws CommandError HISTORY_UNAVAILABLE, and NarsesError RECEIPT_INVALID for an archive of another chain.
 */
export function blockReader(
  connection: Connection,
  walk: Walk,
): (seq: number, hash: Digest) => Promise<ChainBlock | undefined> {
  const { archive, signal } = walk;
  const codec = codecOf(connection.epochs.file);
  const replicas = new Replicas(connection, walk);
  return async (seq, hash) => {
    const isArchived = archive !== undefined && archive.first <= seq && seq <= archive.last;
    const verify = (bytes: Uint8Array): Block => {
      const block = codec.decodeBlock(bytes);
      if (blockHash(hasher, block.header) === hash && hasItsResults(block)) return block;
      const what = `block ${seq}${isArchived ? ` in ${archive.name}` : ""}`;
      throw new NarsesError("RECEIPT_INVALID", `${what} does not belong to the cluster's chain; do not rely on it`, {
        seq,
      });
    };
    // An archive is read synchronously, and Ctrl-C needs a turn of the event loop.
    if (isArchived) await yieldToEventLoop();
    signal.throwIfAborted();
    const block = isArchived ? verify(archive.get(seq)) : await replicas.get(seq, verify);
    return block && { ...plainBlock(block, hash), parent: block.header.parent };
  };
}

/**
 * Yields the blocks from `last` down to `first`. It ends early at a block that the replicas have pruned.
 * @throws the errors of {@link blockReader}.
 */
export async function* blocksBackwards(connection: Connection, walk: Walk): AsyncGenerator<LedgerBlock> {
  const read = blockReader(connection, walk);
  let { hash } = walk;
  for (let seq = walk.last; seq >= walk.first; seq--) {
    const block = await read(seq, hash);
    if (block === undefined) return;
    yield block;
    hash = block.parent;
  }
}
