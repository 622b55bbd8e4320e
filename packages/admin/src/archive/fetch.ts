/**
 * Runs one round of updating an archive. A commit certificate proves a block's batch, but not its results or state
 * root, which a Byzantine replica could forge. Blocks are therefore fetched from any replica, and are committed to
 * the archive only when they lead to a hash on which a weak quorum (f + 1) agrees.
 */
import { SourceRace, systemTimers, type Client, type Epochs } from "@narses/client";
import { AdminError, NarsesError, type Digest } from "@narses/core";
import { fetchAgreedBlock, fetchBlocks, fetchHead } from "@narses/mirror";
import { replicaState } from "../cluster/replica-report.ts";
import type { ArchiveWriter } from "./files.ts";
import { quickestBlocks } from "./quickest-blocks.ts";

/** Once a quorum has named its last block, the other replicas have this long to name theirs. */
const STRAGGLERS_MS = 100;
/** The most replicas that send blocks at once. Their open calls must stay within the limit of the client. */
const SOURCES_MAX = 5;

export interface Round {
  readonly signal: AbortSignal;
  readonly onBlock?: (seq: number, last: number) => void;
  /** Hears of a replica that failed or lied, before the next one is asked. */
  readonly onProblem: (message: string) => void;
  readonly client: Client;
  readonly epochs: Epochs;
  /** The replicas to ask. They are tried in this order, and then the quickest is preferred. */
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

/** Returns the last blocks that the replicas claim, in descending order. */
async function headsOf(round: Round): Promise<readonly number[]> {
  const heads: number[] = [];
  await new Promise<unknown>((resolve) => {
    const ask = async (replica: number): Promise<void> => {
      heads.push((await fetchHead(round.client, replica)).seq);
      if (heads.length === round.epochs.current.quorums.strong) setTimeout(resolve, STRAGGLERS_MS).unref();
    };
    void Promise.allSettled(round.replicas.map(ask)).then(resolve);
  });
  return heads.toSorted((a, b) => b - a);
}

async function newestAgreed(round: Round): Promise<Target> {
  const heads = await headsOf(round);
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

/** Adds the next block, and commits it if the replicas agree on it and it ends a segment or the round. */
async function append(round: Round, writer: ArchiveWriter, bytes: Uint8Array, target: Target): Promise<Digest> {
  round.signal.throwIfAborted();
  const seq = writer.next;
  const { hash } = writer.add(bytes);
  round.onBlock?.(seq, target.seq);
  // If too few replicas still have this block, its segment waits for a later agreed hash, which covers it too.
  const agreed = seq === target.seq ? target.hash : writer.isFull ? await agreedHash(round, seq) : undefined;
  if (agreed === hash) writer.commit();
  else if (agreed !== undefined) throw contradiction({ seq, hash }, agreed);
  return hash;
}

function contradiction({ seq, hash }: Target, agreed: Digest): NarsesError {
  const message = `its block ${seq} has hash ${hash}, but the other replicas report ${agreed}`;
  return new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", seq });
}

const endsRound = ({ signal }: Round, error: unknown): boolean =>
  signal.aborted || (error as NarsesError).code === "DISK_FAILED";

/** Copies from whichever of these replicas is quickest. Returns whether the archive has reached the target. */
async function copyFromQuickest(
  round: Round,
  replicas: readonly number[],
  target: Target,
  onFailure: (replica: number, error: unknown) => void,
): Promise<boolean> {
  const writer = round.open();
  if (writer.next > target.seq) return true;
  const race = new SourceRace(replicas.slice(0, SOURCES_MAX), { timers: systemTimers, onFailure });
  const range = { first: writer.next, last: target.seq, signal: round.signal };
  let previous: (Target & { readonly replica: number }) | undefined;
  let sender: number | undefined;
  try {
    for await (const { replica, bytes } of quickestBlocks(round.client, race, range)) {
      sender = replica;
      previous = { replica, seq: writer.next, hash: await append(round, writer, bytes, target) };
      sender = undefined;
    }
    return true;
  } catch (error) {
    round.signal.throwIfAborted();
    if (endsRound(round, error)) throw error;
    if (sender === undefined) return false;
    // A true block does not fit after a forged one, so the block before it decides who lied.
    const agreed = previous && previous.replica !== sender ? await agreedHash(round, previous.seq) : previous?.hash;
    if (previous === undefined || agreed === previous.hash) onFailure(sender, error);
    else if (agreed !== undefined) onFailure(previous.replica, contradiction(previous, agreed));
    return false;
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
  const failures = new Map<number, NarsesError>();
  const onFailure = (replica: number, error: unknown): void => {
    const { code, message } = error as NarsesError;
    if (code !== "BLOCKS_PRUNED" && !failures.has(replica)) round.onProblem(`replica ${replica}: ${message}`);
    failures.set(replica, error as NarsesError);
  };
  for (let known = -1; known < failures.size;) {
    known = failures.size;
    const left = round.replicas.filter((replica) => !failures.has(replica));
    if (await copyFromQuickest(round, left, target, onFailure)) return;
  }
  // A replica that lacked one run may have the next, and a forger may have gone unnamed. Each is now asked alone.
  for (const replica of round.replicas) {
    const writer = round.open();
    try {
      for await (const bytes of fetchBlocks(round.client, { replica, first: writer.next, last: target.seq }))
        await append(round, writer, bytes, target);
      return;
    } catch (error) {
      if (endsRound(round, error)) throw error;
      onFailure(replica, error);
    }
  }
  const pruned = [...failures.values()].filter(({ code }) => code === "BLOCKS_PRUNED").length;
  const problems = [...failures].map(([replica, { message }]) => `\n  replica ${replica}: ${message}`);
  const { next } = round.open();
  if (pruned === round.replicas.length) throw await gap(round, Math.max(1, next)); // Genesis is never pruned.
  throw new NarsesError(
    "UNAVAILABLE",
    `no replica provided blocks ${next} to ${target.seq}; try again, ` +
      `and check the archive with \`verify chain\`${problems.join("")}`,
    { next },
  );
}
