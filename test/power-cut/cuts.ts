/** Chooses where the power fails. */
import { PAGE_BYTES, type Model } from "./image.ts";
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

const spansPages = ({ kind, number, data }: Entry): boolean =>
  kind === "write" && (number % PAGE_BYTES) + data.length > PAGE_BYTES;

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
 * acknowledgement, so the first one of each name gets such a cut. A quarter of the further cuts are of that kind too,
 * and another quarter tear a write that spans pages.
 */
export function chooseCuts(entries: readonly Entry[], count: number, random: Random): readonly Cut[] {
  const acknowledgements = stepsOf(entries, ({ kind }) => kind === "acknowledge");
  const tearable = stepsOf(entries, spansPages);
  // The beginning of a sync changes no image, and nothing reads LevelDB's file LOG.
  const changes = stepsOf(entries, ({ kind, path }) => kind !== "sync-begin" && !path.endsWith("/LOG"));
  if (count > changes.flat().length * LOSSY_MODELS.length)
    throw new RangeError(`the record is too short for ${count} cuts`);
  const cuts = new Map<string, Cut>();
  const add = (step: readonly number[], model: Model): void => {
    const after = pick(random, step);
    cuts.set(`${after} ${model}`, { after, model });
  };
  for (const step of acknowledgements) add(step.slice(0, 1), "synced");
  while (cuts.size < count) {
    const quarter = random(4);
    if (quarter === 0) add(pick(random, acknowledgements), "synced");
    else if (quarter === 1 && tearable.length > 0) add(pick(random, tearable), "torn");
    else add(pick(random, changes), pick(random, LOSSY_MODELS));
  }
  return [...cuts.values()];
}
