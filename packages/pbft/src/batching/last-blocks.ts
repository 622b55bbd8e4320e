/**
 * Makes the work that a primary leaves behind a part of its term. A prepared slot outlasts the view, so a primary could
 * otherwise hold requests up for its term, and then for a pipeline of full blocks.
 *
 * A backup delays its PREPARE for a slot whose worst case would not finish in time. A delayed vote is always safe.
 */
import { behavioursOf, seqNum, TICK_MS, type SeqNum } from "@narses/core";
import type { Replica } from "../state/state.ts";
import { scaled } from "../state/synchroniser.ts";
import { hasTerms, termTicks } from "../state/term-length.ts";

/** The work may exceed the term by this many request timeouts, so that a correct primary keeps a pipeline to its end. */
const OVERRUN_TIMEOUTS = 2;
/** A unit of work takes about a microsecond. Operators who raise the budget also raise the timeout. */
const UNITS_PER_MS = 1_000;
const BUDGETS_PER_TIMEOUT = 4;
/** These two repeat the bound of a block in apps/docs/build/work.md. */
const ALLOWANCES_PER_BUDGET = 500;
const BUDGETS_IN_RESERVE = 1.5;
/** A batch counts as a full one of the default size at most, so that a cluster with larger ones keeps a pipeline. */
const BUDGETS_MAX = 5.5;

/** Returns the most budgets that a slot can use. A slot whose batch is unknown may be a full one. */
function budgetsOf(r: Replica, seq: SeqNum): number {
  const slot = r.slots.get(seq);
  const digest = (slot?.committed ?? slot?.proposal)?.digest;
  const batch = digest && slot?.payloads.get(digest);
  const operations =
    batch?.bundles.reduce((sum, { operationCount }) => sum + operationCount, 0) ??
    r.config.parameters.batchOperationsMax;
  return Math.min(operations, operations / ALLOWANCES_PER_BUDGET + BUDGETS_IN_RESERVE, BUDGETS_MAX);
}

/** Returns whether this backup must not prepare the slot yet. The answer can change with each tick and each execution. */
export function outlastsTerm(r: Replica, seq: SeqNum): boolean {
  const { parameters } = r.config;
  if (!hasTerms(r) || !behavioursOf(parameters).endsWorkWithTerm || seq <= r.newViewMaxSeq) return false;
  const { term, progressTick, progressed } = r.watch;
  const timeoutMs = parameters.requestTimeoutTicks * TICK_MS;
  const termMs = scaled(r, termTicks(r)) * TICK_MS;
  const overrunMs = OVERRUN_TIMEOUTS * timeoutMs;
  const [oldest] = r.waiting.values();
  const waitedMs = term.lateMs + Math.min(term.lengthMs, r.monotonicMs - (oldest?.sinceMs ?? r.monotonicMs));
  // The next slot keeps the view live, and only a view that has served something ends with its term. Right after an
  // execution, the clock lacks the time that it took.
  if (seq === r.executed + 1) return progressed && waitedMs + (progressTick === r.tick ? overrunMs : 0) >= termMs;

  const leftMs = termMs - Math.max(waitedMs, term.lateMs + term.busyMs - overrunMs);
  const budgetMs = Math.min((parameters.workMax ?? 0) / UNITS_PER_MS, timeoutMs / BUDGETS_PER_TIMEOUT);
  let budgets = 0;
  for (let open = r.executed + 1; open <= seq; open++) budgets += budgetsOf(r, seqNum(open));
  return budgetMs > 0 && budgets * budgetMs > leftMs;
}
