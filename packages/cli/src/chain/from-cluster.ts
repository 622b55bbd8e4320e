/** Finds a running replica whose chain verifies, and has the other replicas confirm the end of that chain. */
import { NarsesError } from "@narses/core";
import { fetchAgreedBlock, type ChainReport } from "@narses/mirror";
import { replicaToAsk } from "@narses/admin/internal";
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

/**
 * Returns whether f + 1 replicas confirm the last block, whose hash covers all results before it.
 * @throws NarsesError RECEIPT_INVALID if they agree on a block that differs from the chain.
 */
async function isConfirmed(connection: Connection, { head, kept }: ChainReport, recent: Agreed): Promise<boolean> {
  if (recent === undefined) return false;
  const last = head.seq === recent.seq ? recent : await fetchAgreedBlock(connection, head.seq).catch(() => undefined);
  const { seq, hash } = last ?? recent;
  const own = seq === head.seq ? head.hash : kept.get(seq);
  if (own === undefined || own === hash) return last !== undefined;
  const message = `block ${seq} of the chain has hash ${own}, but the replicas agree on ${hash}; do not rely on it`;
  throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", seq });
}

/** Prefers a whole chain to a pruned one. @throws the failure of a replica, if no replica has a valid chain. */
export async function chainFromCluster<Verified extends { readonly report: ChainReport }>(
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
      return { ...verified, confirmed: await isConfirmed(connection, verified.report, recent) };
    } catch (error) {
      signal.throwIfAborted();
      const { code, message } = failureOf(error);
      if (code === "BLOCKS_PRUNED" && !rest) pruned.push(replica);
      else if (wanted !== undefined) throw error;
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
