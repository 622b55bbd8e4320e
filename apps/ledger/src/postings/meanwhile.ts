/**
 * Corrects a sum over all accounts for the payments that were made while it was read. The pages of a large ledger are
 * answered in several blocks, so a payment between two pages may be counted on one side only.
 */
import { isDeepStrictEqual } from "node:util";
import { CommandError, EXIT, type Connection } from "@narses/cli";
import { signedMinor } from "../amount.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { ReadPage, ReadPages } from "../client/pages.ts";
import type { SummaryAnswer } from "../state-machine/questions.ts";
import type { LedgerBlock } from "./block.ts";
import { blocksBackwards } from "./chain.ts";
import { effectsOf, type Movement } from "./movements.ts";

type Step = { readonly page: ReadPage } | { readonly movement: Movement };

/** Returns the block's payments and the answers to these pages, in the order of execution. */
export function stepsOf(block: LedgerBlock, pages: readonly ReadPage[]): readonly Step[] {
  const moved = new Map(effectsOf(block).map(({ at, movements }) => [at.position, movements]));
  return block.operations.flatMap(({ kind, operation, result }, position): readonly Step[] => {
    if (kind !== "query") return (moved.get(position) ?? []).map((movement) => ({ movement }));
    const isAnswered = ({ question, answer }: ReadPage): boolean =>
      result.status === "ok" && isDeepStrictEqual(operation, question) && isDeepStrictEqual(result.value, answer);
    return pages.filter(isAnswered).map((page) => ({ page }));
  });
}

/**
 * Returns, for each asset, what the accounts have gained since their pages were read. An account that lies on no page was
 * opened later, so all of its payments count.
 */
export function gainsOf(
  steps: readonly Step[],
  pageOf: ReadonlyMap<string, ReadPage>,
  decimals: ReadonlyMap<string, number>,
): ReadonlyMap<string, bigint> {
  const read = new Set<ReadPage | undefined>([undefined]);
  const gains = new Map<string, bigint>();
  for (const step of steps) {
    if ("page" in step) {
      read.add(step.page);
      continue;
    }
    const { from, to, asset, amount } = step.movement;
    const sides = Number(read.has(pageOf.get(to))) - Number(read.has(pageOf.get(from)));
    gains.set(asset, (gains.get(asset) ?? 0n) + BigInt(sides) * signedMinor(amount, decimals.get(asset) ?? 0));
  }
  return gains;
}

async function pagesOfAccounts(
  ledger: LedgerClient,
  pages: readonly ReadPage[],
): Promise<ReadonlyMap<string, ReadPage>> {
  const pageOf = new Map<string, ReadPage>();
  const left = pages.toSorted((a, b) => b.question.offset - a.question.offset);
  let index = 0;
  for await (const { id } of ledger.accounts()) {
    const page = left.at(-1);
    if (page === undefined) break;
    pageOf.set(id, page);
    if (++index === page.question.offset + page.question.limit) left.pop();
  }
  return pageOf;
}

/** @throws CommandError HISTORY_UNAVAILABLE */
export async function paidMeanwhile(
  connection: Connection & { readonly ledger: LedgerClient },
  { first, pages }: ReadPages,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, bigint>> {
  const { seq: last, block: hash, result } = await connection.client.query({ type: "summary" }, { signal });
  const blocks: (readonly Step[])[] = [];
  for await (const block of blocksBackwards(connection, { first, last, hash, signal }))
    blocks.push(stepsOf(block, pages));
  if (blocks.length <= last - first) {
    const text =
      `the replicas have already pruned block ${last - blocks.length}, in which the accounts were read, ` +
      "so payments of that time cannot be told from a fault. Try again, or raise keepBlocks";
    throw new CommandError("HISTORY_UNAVAILABLE", EXIT.unreachable, text, { first, last });
  }
  const decimals = new Map((result as SummaryAnswer).assets.map((asset) => [asset.code, asset.decimals]));
  return gainsOf(blocks.toReversed().flat(), await pagesOfAccounts(connection.ledger, pages), decimals);
}
