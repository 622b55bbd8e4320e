/** Finds a running replica whose chain verifies, and has the other replicas confirm the end of that chain. */
import { NarsesError } from "@narses/core";
import { fetchAgreedBlock, fetchBlock, type ChainReport } from "@narses/mirror";
import { replicaToAsk } from "@narses/admin";
import type { Connection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { failureOf } from "../failure.ts";
import { runningChain, type ChainSource } from "./source.ts";

/** How long to wait for another replica to connect, after the first one has failed. */
const STRAGGLERS_MS = 1_500;

interface Search<Verified> extends Pick<CommandContext, "output" | "signal"> {
  readonly connection: Connection;
  /** The replica that the user has chosen. No other replica is then asked for the chain. */
  readonly wanted: number | undefined;
  readonly timeoutMs: number;
  /** Verifies a chain, and keeps the hashes of the blocks in `keep`. */
  readonly verify: (source: ChainSource, keep: readonly number[]) => Promise<Verified>;
}

type Agreed = { readonly seq: number; readonly hash: string } | undefined;

interface Checked {
  readonly report: ChainReport;
  /** Whether the chain was executed again, and gave the same results. */
  readonly executed: boolean;
}

async function isHeldByWeakQuorum({ client, epochs }: Connection, seq: number, hash: string): Promise<boolean> {
  const { codec, quorums } = epochs.current;
  const asked = Array.from({ length: quorums.n }, (_, replica) => fetchBlock(client, replica, seq, codec));
  const answers = await Promise.allSettled(asked);
  return answers.filter((answer) => answer.status === "fulfilled" && answer.value.hash === hash).length >= quorums.weak;
}

/**
 * Returns whether f + 1 replicas confirm the last block, whose hash covers all results before it. In an even fork both
 * sides have f + 1 replicas, and only a replay shows which one is right.
 * @throws NarsesError RECEIPT_INVALID if they agree on a block that differs from the chain.
 */
async function isConfirmed(connection: Connection, { report, executed }: Checked, recent: Agreed): Promise<boolean> {
  if (recent === undefined) return false;
  const { head, kept } = report;
  const last = head.seq === recent.seq ? recent : await fetchAgreedBlock(connection, head.seq).catch(() => undefined);
  const { seq, hash } = last ?? recent;
  const own = seq === head.seq ? head.hash : kept.get(seq);
  if (own === undefined || own === hash) return last !== undefined;
  const isForked = await isHeldByWeakQuorum(connection, seq, own);
  if (isForked && executed) return last !== undefined;
  const message = isForked
    ? `the replicas have forked: some have block ${seq} with hash ${own}, and some with ${hash}; ` +
      "only a replay with --app shows which side is right"
    : `block ${seq} of the chain has hash ${own}, but the replicas agree on ${hash}; do not rely on it`;
  throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", seq });
}

/** Prefers a whole chain to a pruned one. @throws the failure of a replica, if no replica has a valid chain. */
export async function chainFromCluster<Verified extends Checked>(
  search: Search<Verified>,
): Promise<Verified & { readonly confirmed: boolean }> {
  const { connection, wanted, output, signal } = search;
  const recent = await fetchAgreedBlock(connection, "latest").catch(() => undefined);
  const atLeast = wanted === undefined ? (recent?.seq ?? 0) : 0;
  const pruned: number[] = [];
  const failures: unknown[] = [];

  async function attempt(replica: number, rest: boolean): Promise<(Verified & { confirmed: boolean }) | undefined> {
    try {
      const source = await runningChain(connection, replica, { rest, atLeast });
      const verified = await search.verify(source, recent === undefined ? [] : [recent.seq]);
      return { ...verified, confirmed: await isConfirmed(connection, verified, recent) };
    } catch (error) {
      signal.throwIfAborted();
      const { code, message } = failureOf(error);
      if (code === "BLOCKS_PRUNED" && !rest) pruned.push(replica);
      // With APP_VERSION, the fault is in this machine's rules files, so another replica would not help.
      else if (wanted !== undefined || code === "APP_VERSION") throw error;
      else failures.push(error);
      output.note(`the chain of replica ${replica} cannot be used: ${message}`);
      return undefined;
    }
  }

  const asked: number[] = [];
  while (asked.length < (wanted === undefined ? connection.epochs.current.quorums.n : 1)) {
    const untilMs = Date.now() + (asked.length === 0 ? search.timeoutMs : STRAGGLERS_MS);
    const choosing = replicaToAsk(connection.client, { wanted, asked, untilMs });
    const replica = await (asked.length === 0 ? choosing : choosing.catch(() => undefined));
    if (replica === undefined) break;
    asked.push(replica);
    const verified = await attempt(replica, false);
    if (verified !== undefined) return verified;
  }
  // A pruned chain is not executed again, so it must not cover up a whole chain that f + 1 replicas failed with.
  const invalid = failures.filter((error) => failureOf(error).code === "RECEIPT_INVALID");
  for (const replica of invalid.length < connection.epochs.current.quorums.weak ? pruned : []) {
    const verified = await attempt(replica, true);
    if (verified !== undefined) return verified;
  }
  throw invalid[0] ?? failures[0];
}
