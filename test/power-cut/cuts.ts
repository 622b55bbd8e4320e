/** Chooses where the power fails. */
import type { Model } from "./image.ts";
import { pick, type Random } from "./random.ts";
import { acknowledges, type Entry } from "./record.ts";

export interface Cut {
  /** The index of the last entry before the cut. */
  readonly after: number;
  readonly model: Model;
}

/** A scenario acknowledges this name if its earlier entries only prepare it, and need no cuts. */
export const PREPARED = "prepared";

const LOSSY_MODELS: readonly Model[] = ["synced", "names", "torn", "prefix"];

/** Groups the entries that do the same to the same kind of file, so that a rare step is cut as often as a common one. */
function stepsOf(entries: readonly Entry[], isWanted: (entry: Entry) => boolean): readonly (readonly number[])[] {
  const prepared = entries.findIndex((entry) => acknowledges(entry, PREPARED));
  const steps = new Map<string, number[]>();
  for (const [index, entry] of entries.entries()) {
    if (index <= prepared || !isWanted(entry)) continue;
    const step = `${entry.kind} ${entry.path.replaceAll(/[\da-f]{8,}|\d+/g, "")}`;
    const indexes = steps.get(step) ?? [];
    indexes.push(index);
    steps.set(step, indexes);
  }
  return [...steps.values()];
}

/**
 * Returns `count` different cuts. A missing sync shows best if everything unsynced is lost right after an
 * acknowledgement, so each kind of acknowledgement gets such a cut first, and a quarter of the further draws.
 */
export function chooseCuts(entries: readonly Entry[], count: number, random: Random): readonly Cut[] {
  const acknowledgements = stepsOf(entries, ({ kind }) => kind === "acknowledge");
  // The beginning of a sync changes no image, and nothing reads LevelDB's file LOG.
  const changes = stepsOf(entries, ({ kind, path }) => kind !== "sync-begin" && !path.endsWith("/LOG"));
  if (count > changes.flat().length * LOSSY_MODELS.length)
    throw new RangeError(`the record is too short for ${count} cuts`);
  const cuts = new Map<string, Cut>();
  const add = (step: readonly number[], model: Model): void => {
    const after = pick(random, step);
    cuts.set(`${after} ${model}`, { after, model });
  };
  for (const step of acknowledgements) add(step, "synced");
  while (cuts.size < count) {
    if (random(4) === 0) add(pick(random, acknowledgements), "synced");
    else add(pick(random, changes), pick(random, LOSSY_MODELS));
  }
  return [...cuts.values()];
}
