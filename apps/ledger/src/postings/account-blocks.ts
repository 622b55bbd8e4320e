/**
 * Reads the blocks with the payments of one account, latest first. Under rules 7, each payment names the block of the
 * account's previous one, so the reader skips the blocks between them and can still miss none.
 */
import type { Connection } from "@narses/cli";
import { FOLLOW_CALL } from "@narses/client";
import type { Digest } from "narses";
import { agreedValues } from "../client/agreed.ts";
import { behavioursOf } from "../state-machine/behaviours.ts";
import type { Linked } from "../state-machine/posting.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { LedgerBlock } from "./block.ts";
import { blockReader, type ChainBlock, type Walk } from "./chain.ts";
import { effectsOf } from "./movements.ts";

export interface AccountBlock extends LedgerBlock {
  /** True if no earlier block has a payment of the account. */
  readonly isOldest?: boolean;
}

/** Returns the last block that was executed without links. */
function lastUnlinkedSeq({ epochs }: Connection): number {
  let seq = Infinity;
  for (let epoch = epochs.current as typeof epochs.current | undefined; epoch !== undefined; epoch = epoch.previous) {
    if (behavioursOf({ version: epoch.cluster.appVersion ?? 1 }).linksPayments) seq = epoch.start.seq;
  }
  return seq;
}

/** Returns the link of the account's first payment in the block, or undefined if it has none there. */
function linkIn(block: LedgerBlock, id: string): number | null | undefined {
  for (const { at, movements } of effectsOf(block)) {
    const side = movements.flatMap(({ from, to }) => [from, to]).indexOf(id);
    const result = block.operations[at.position]?.result;
    if (side >= 0 && result?.status === "ok") return (result.value as Linked).earlier?.[side] ?? null;
  }
  return undefined;
}

/** Returns the hash that f + 1 replicas name for a block, or undefined if too few of them still have it. */
async function agreedHash(connection: Connection, seq: number, signal: AbortSignal): Promise<Digest | undefined> {
  const [hash] = await agreedValues(connection, 1, async (replica) => {
    const question = { after: seq - 1, full: false, waitMs: 0 };
    const answer = await connection.client.call(replica, FOLLOW_CALL, question, { signal });
    return (answer as { readonly hashes: readonly unknown[] }).hashes.slice(0, 1);
  });
  return hash as Digest | undefined;
}

/**
 * Begins with the block in which the replicas answered with `account`, and ends early at a pruned block.
 * @throws the errors of {@link blockReader}.
 */
export async function* blocksOfAccount(
  connection: Connection,
  account: AccountAnswer,
  walk: Walk,
): AsyncGenerator<AccountBlock> {
  const read = blockReader(connection, walk);
  const unlinkedSeq = lastUnlinkedSeq(connection);
  let block: ChainBlock | undefined = await read(walk.last, walk.hash);
  /** The latest block before `block` that can have a payment of the account. */
  let next = account.lastBlock ?? unlinkedSeq;
  /** A jump to this block has failed, so the reader steps there one by one. */
  let unreachable: number | undefined;
  while (block !== undefined) {
    const { seq, parent }: ChainBlock = block;
    const link = seq <= unlinkedSeq ? null : linkIn(block, account.id);
    if (link !== undefined) next = link ?? Math.min(seq - 1, unlinkedSeq);
    // After a restore, the oldest link names a block of the earlier chain, so it leads nowhere.
    const isOldest = next === 0 || next >= seq;
    yield { ...block, isOldest };
    if (isOldest) return;
    const hash = next === seq - 1 || next === unreachable ? undefined : await agreedHash(connection, next, walk.signal);
    block = hash && (await read(next, hash));
    if (block !== undefined) continue;
    unreachable = next;
    block = await read(seq - 1, parent);
  }
}
