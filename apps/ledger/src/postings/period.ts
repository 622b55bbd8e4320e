/** Computes the statement of one account for a period, from its proven balance and the blocks that lead to it. */
import { CommandError, count, EXIT } from "@narses/cli";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { AccountBlock } from "./account-blocks.ts";
import { positionOfAnswer, type LedgerBlock } from "./block.ts";
import { effectsOf, type Effect } from "./movements.ts";
import { balancesBefore, concerns, linesOf, type Balances, type Line } from "./statement.ts";

/** The most payments in one statement of the command `statement`. */
const STATEMENT_PAYMENTS_MAX = 500_000;

/** The period includes `fromMs` and excludes `untilMs`. */
export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Statement {
  readonly opening: Balances;
  /** The oldest line comes first. */
  readonly lines: readonly Line[];
  readonly closing: Balances;
}

export const DAY_MS = 86_400_000;

function refuseIncomplete({ seq, time }: Pick<LedgerBlock, "seq" | "time">): never {
  const day = new Date(time + DAY_MS).toISOString().slice(0, 10);
  const text =
    `the replicas have pruned block ${seq - 1}, so the statement could lack payments. ` +
    `Pass an archive that has this block with --archive DIR, or begin later with --from ${day}`;
  throw new CommandError("BLOCKS_PRUNED", EXIT.unreachable, text, { seq: seq - 1 });
}

function refuseTooLong(): never {
  const text = `the statement has more than ${count(STATEMENT_PAYMENTS_MAX)} payments; choose fewer days with --from and --to`;
  throw new CommandError("LIMIT_REACHED", EXIT.usage, text, { field: "from" });
}

/** Returns the effects on the account before position `end`. They and their movements come latest first. */
const effectsOn = (id: string, block: LedgerBlock, end: number): readonly Effect[] =>
  effectsOf(block)
    .map((effect) => ({ ...effect, movements: effect.movements.filter((one) => concerns(id, one)).reverse() }))
    .filter(({ at, movements }) => at.position < end && movements.length > 0)
    .reverse();

/**
 * `blocks` go backwards from the block in which the replicas answered with `account`.
 * @throws CommandError BLOCKS_PRUNED if they end within the period, and LIMIT_REACHED.
 */
export async function statementOf(
  account: AccountAnswer,
  blocks: AsyncIterable<AccountBlock>,
  { fromMs, untilMs }: Period,
): Promise<Statement> {
  const { id } = account;
  let balances: Balances = new Map(account.holdings.map(({ asset, balance }) => [asset, balance]));
  const kept = new Set<Effect>();
  /** These openings may turn out to repeat an earlier one, so the reading goes on beyond the period. */
  const doubtful = new Map<string, Effect>();
  let oldest: AccountBlock | undefined;
  for await (const block of blocks) {
    const end = oldest === undefined ? positionOfAnswer(block, account) : Infinity;
    oldest = block;
    if (block.time < fromMs && doubtful.size === 0) break;
    for (const effect of effectsOn(id, block, end)) {
      if (effect.opened !== undefined && effect.mayRepeat) {
        kept.delete(doubtful.get(effect.opened.id) ?? effect);
        doubtful.set(effect.opened.id, effect);
      }
      if (block.time >= untilMs && !effect.mayRepeat) balances = balancesBefore(id, effect.movements, balances);
      else if (block.time >= fromMs) kept.add(effect);
    }
    if (kept.size > STATEMENT_PAYMENTS_MAX) refuseTooLong();
  }
  if (oldest !== undefined && oldest.seq > 1 && oldest.isOldest !== true && oldest.time >= fromMs)
    refuseIncomplete(oldest);
  const movements = [...kept].flatMap((effect) => effect.movements);
  const later = movements.filter(({ timestampMs }) => timestampMs >= untilMs);
  const within = movements.slice(later.length);
  const closing = balancesBefore(id, later, balances);
  return { opening: balancesBefore(id, within, closing), lines: linesOf(id, within, closing).toReversed(), closing };
}
