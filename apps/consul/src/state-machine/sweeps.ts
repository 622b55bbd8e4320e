/** Deletes prefixes. A large deletion hides its entries at once, and a job then removes them over several slots. */
import { budgetOf, namesIn, type Spend } from "@narses/coordination/machine";
import { backlog } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { settleKey } from "./endings.ts";
import { hides, KEYS, namesUnder, removeEntry, storedEntry, TREES } from "./entries.ts";
import type { Context } from "./operations.ts";
import { announce } from "./topics.ts";
import { metaOf, refusal, saveMeta, type Sweep, type Work } from "./work.ts";

/** The most deleted prefixes whose entries are still being removed. A further deletion gets status 429. */
const SWEEPS_MAX = 128;
/** The most characters of those prefixes together. Every operation reads them, so a further deletion gets status 429. */
const SWEEPS_LENGTH_MAX = 16_384;

/** Removes entries while the budget lasts, and returns what is left of the sweep. */
function advance(work: Work, sweep: Sweep, spend: Spend): Sweep | undefined {
  for (const name of namesIn(work.store, KEYS, { ...namesUnder(sweep.prefix), from: sweep.from })) {
    if (!spend()) return { ...sweep, from: name };
    settleKey(work, name);
    const entry = storedEntry(work, name);
    if (entry !== undefined && hides(sweep, entry)) removeEntry(work, name, entry, sweep.index);
  }
  return undefined;
}

function keepSweeps({ meta, context }: Work, sweeps: readonly Sweep[]): void {
  meta.sweeps = sweeps;
  if (sweeps.length > 0) context.schedule("sweep", context.time, { type: "sweep" });
}

export function deleteTree(work: Work, prefix: string): void {
  const range = namesUnder(prefix);
  if (namesIn(work.store, KEYS, range).next().done === true) return;
  announce(work, TREES + prefix);
  const { context } = work;
  const does = behavioursOf(context);
  const spend = does.sweepsInBacklog ? backlog.allowance(context) : budgetOf(context, "deletions");
  const rest = advance(work, { prefix, era: ++work.meta.era, index: work.index, from: range.from }, spend);
  if (rest === undefined) return;
  if (work.meta.sweeps.length >= SWEEPS_MAX)
    throw refusal("BUSY", `${SWEEPS_MAX} deleted prefixes are still being removed; try again later`);
  const length = work.meta.sweeps.reduce((sum, sweep) => sum + sweep.prefix.length, prefix.length);
  if (does.limitsSweptPrefixes && length > SWEEPS_LENGTH_MAX)
    throw refusal(
      "BUSY",
      `deleted prefixes of ${SWEEPS_LENGTH_MAX} characters are still being removed; try again later`,
    );
  if (!does.sweepsInBacklog) return keepSweeps(work, [...work.meta.sweeps, rest]);
  work.meta.sweeps = [...work.meta.sweeps, rest];
  backlog.add(context, work.signer.owner, { type: "sweep", era: rest.era });
}

/** Returns whether the sweep of this era is finished. */
export function advanceSweep(work: Work, era: number, spend: Spend): boolean {
  const { meta } = work;
  meta.sweeps = meta.sweeps.flatMap((sweep) => (sweep.era === era ? (advance(work, sweep, spend) ?? []) : sweep));
  return meta.sweeps.every((sweep) => sweep.era !== era);
}

/** Versions 1 and 2 of the rules have a timer for their sweeps. */
export function continueSweeps(work: Work): void {
  const unfinished = work.meta.sweeps.flatMap((sweep) => advance(work, sweep, budgetOf(work.context, "sweeps")) ?? []);
  keepSweeps(work, unfinished);
}

export function rotateSweeps({ store }: Context): void {
  const meta = metaOf(store);
  saveMeta(store, { ...meta, sweeps: [...meta.sweeps.slice(1), ...meta.sweeps.slice(0, 1)] });
}
