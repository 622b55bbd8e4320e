/**
 * Runs one round of updating an archive. A commit certificate proves a block's batch, but not its results or state
 * root, which a Byzantine replica could forge. Blocks are therefore fetched from any one replica, and are committed to
 * the archive only when they lead to a hash on which a weak quorum (f + 1) agrees.
 */
import type { Client, Epochs } from "@narses/client";
import { NarsesError, type Digest } from "@narses/core";
import { fetchAgreedBlock, fetchBlocks, fetchHead } from "@narses/mirror";
import { AdminError } from "@narses/core/internal";
import { replicaState } from "../cluster/replica-report.ts";
import type { ArchiveWriter } from "./files.ts";

export interface Round {
  readonly signal: AbortSignal;
  readonly onBlock?: (seq: number, last: number) => void;
  /** Hears of a replica that failed or lied, before the next one is asked. */
  readonly onProblem: (message: string) => void;
  readonly client: Client;
  readonly epochs: Epochs;
  /** The replicas to ask, in this order. */
  readonly replicas: readonly number[];
  /** Opens a writer after the last committed block. */
  readonly open: () => ArchiveWriter;
}

interface Target {
  readonly seq: number;
  readonly hash: Digest;
}

/** Asks every replica for a number, and returns the answers that arrive, in descending order. */
const numbersOf = async ({ replicas }: Round, ask: (replica: number) => Promise<number>): Promise<readonly number[]> =>
  (await Promise.allSettled(replicas.map(ask)))
    .flatMap((answer) => (answer.status === "fulfilled" ? [answer.value] : []))
    .sort((a, b) => b - a);

/** Resolves to the hash of block `seq` as soon as a weak quorum agrees on it, or to undefined if none does. */
const agreedHash = (round: Round, seq: number): Promise<Digest | undefined> =>
  fetchAgreedBlock(round, seq).then(
    ({ hash }) => hash,
    () => undefined,
  );

async function newestAgreed(round: Round): Promise<Target> {
  const heads = await numbersOf(round, async (replica) => (await fetchHead(round.client, replica)).seq);
  for (const seq of new Set(heads)) {
    const hash = await agreedHash(round, seq);
    if (hash !== undefined) return { seq, hash };
  }
  throw new NarsesError(
    "UNAVAILABLE",
    `fewer than ${round.epochs.current.quorums.weak} replicas agree on a recent block (${heads.length} ` +
      "answered); check the replicas with `status`",
  );
}

async function copyFrom(round: Round, replica: number, writer: ArchiveWriter, target: Target): Promise<void> {
  for await (const bytes of fetchBlocks(round.client, { replica, first: writer.next, last: target.seq })) {
    round.signal.throwIfAborted();
    const {
      hash,
      header: { seq },
    } = writer.add(bytes);
    round.onBlock?.(seq, target.seq);
    // If too few replicas still have this block, its segment waits for a later agreed hash, which covers it too.
    const agreed = seq === target.seq ? target.hash : writer.isFull ? await agreedHash(round, seq) : undefined;
    if (agreed === hash) writer.commit();
    else if (agreed !== undefined)
      throw new NarsesError(
        "RECEIPT_INVALID",
        `its block ${seq} has hash ${hash}, but the other replicas report ${agreed}`,
        {
          check: "contradiction",
          seq,
        },
      );
  }
}

/**
 * Builds the error for pruned blocks. The gap is final only if all replicas were asked, because an absent one may still
 * have the blocks.
 */
async function gap(round: Round, first: number): Promise<AdminError> {
  const { client, epochs, replicas } = round;
  const last =
    (await numbersOf(round, async (replica) => (await replicaState(client, replica)).prunedSeq ?? 0)).findLast(
      (seq) => seq >= first,
    ) ?? first;
  const isFinal = replicas.length >= epochs.current.quorums.n;
  const what =
    `blocks ${first} to ${last} are not in the archive, ` +
    `and ${isFinal ? "all replicas" : `all replicas that answer (${replicas.join(", ")})`} have pruned them`;
  const remedy =
    "continue from a copy of an archive that has them, " +
    `or keep this archive and start one in another directory from block ${last + 1} or later`;
  return new AdminError("ARCHIVE_GAP", isFinal ? "pruned" : "unreachable", `${what}; ${remedy}`, {
    first,
    last,
  });
}

/**
 * Appends the new blocks to the archive.
 * @throws AdminError ARCHIVE_GAP when every replica asked has pruned the next block.
 * @throws NarsesError UNAVAILABLE with each replica's failure, or DISK_FAILED.
 */
export async function fetchNew(round: Round): Promise<void> {
  const target = await newestAgreed(round);
  const problems: string[] = [];
  let pruned = 0;
  for (const replica of round.replicas) {
    const writer = round.open();
    if (writer.next > target.seq) return;
    try {
      return await copyFrom(round, replica, writer, target);
    } catch (error) {
      const { code, message } = error as NarsesError;
      if (round.signal.aborted || code === "DISK_FAILED") throw error;
      problems.push(`\n  replica ${replica}: ${message}`);
      if (code === "BLOCKS_PRUNED") pruned++;
      else round.onProblem(`replica ${replica}: ${message}`);
    }
  }
  const { next } = round.open();
  if (pruned === round.replicas.length) throw await gap(round, Math.max(1, next)); // Genesis is never pruned.
  throw new NarsesError(
    "UNAVAILABLE",
    `no replica provided blocks ${next} to ${target.seq}; try again, ` +
      `and check the archive with \`verify chain\`${problems.join("")}`,
    { next },
  );
}
