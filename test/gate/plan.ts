/** Decides which checks a run has. It reads no clock and starts no process. */
import type { Tree } from "./checkout.ts";
import type { Check } from "./checks.ts";
import { concerns, standsAlone } from "./inputs.ts";
import type { Options } from "./options.ts";
import type { Runs, Size } from "./record.ts";
import type { Risk } from "./risks.ts";

export interface Job {
  readonly check: Check;
  /** The hash of the files that concern the check, at each size. */
  readonly inputs: Readonly<Record<Size, string>>;
  readonly seconds: number;
  /** The date of the last run. It is empty for a check that has never run. */
  readonly date: string;
}

export interface Plan {
  readonly size: Size;
  readonly core: readonly Job[];
  /** The checks that the change concerns. */
  readonly selected: readonly Job[];
  /** The change concerns these too, but they exceed the limit. They stay due for the next run. */
  readonly postponed: readonly Job[];
  /** The check that has waited longest. It runs even if no time is left, so that large changes cannot starve it. */
  readonly oldest: readonly Job[];
  /** The other checks, longest unrun first. */
  readonly queue: readonly Job[];
}

export interface Facts {
  readonly checks: readonly Check[];
  readonly risks: readonly Risk[];
  readonly tree: Tree;
  readonly runs: Runs;
}

/** Three checks run at a time on two cores. With the core, this much keeps the gate within 25 minutes. */
export const SELECTED_SECONDS_MAX = 3_000;
const UNMEASURED_SECONDS = 60;

const longestUnrunFirst = (a: Job, b: Job): number => a.date.localeCompare(b.date) || a.seconds - b.seconds;

function jobOf(check: Check, size: Size, { risks, tree, runs }: Facts, options: Options): Job & { isDue: boolean } {
  const isConcerned = concerns(check, risks, tree);
  const concerning = tree.paths.filter(isConcerned);
  // A release needs every check on its own code, so only files that the check cannot read may differ.
  const inputs = {
    small: tree.hash(concerning),
    full: tree.hash([...tree.paths.filter((path) => !standsAlone(path)), ...concerning]),
  };
  const last = runs.of(check.name, size);
  const seconds = (last ?? runs.of(check.name, "small"))?.seconds ?? UNMEASURED_SECONDS;
  const isDue = options.change?.paths.some(isConcerned) ?? (options.isFresh === true || last?.inputs !== inputs[size]);
  return { check, inputs, seconds, date: last?.date ?? "", isDue };
}

export function planOf(facts: Facts, options: Options): Plan {
  const size = options.seed === undefined ? "small" : "full";
  const jobs = facts.checks.map((check) => jobOf(check, size, facts, options)).sort(longestUnrunFirst);
  const core = jobs.filter(({ check }) => check.isCore);
  const others = jobs.filter(({ check }) => !check.isCore);
  const due = others.filter(({ isDue }) => isDue);
  if (size === "full") return { size, core, selected: due, postponed: [], oldest: [], queue: [] };

  let seconds = 0;
  const selected = due.filter((job) => (seconds += job.seconds) <= SELECTED_SECONDS_MAX || job === due[0]);
  const postponed = due.slice(selected.length);
  const rest = others.filter((job) => !selected.includes(job));
  const queue = rest.slice(1).sort((a, b) => Number(b.isDue) - Number(a.isDue));
  return {
    size,
    core,
    selected,
    postponed: postponed.filter((job) => job !== rest[0]),
    oldest: rest.slice(0, 1),
    queue,
  };
}

function listOf(title: string, jobs: readonly Job[]): readonly string[] {
  const lines = jobs.map(({ seconds, check }) => `${String(seconds).padStart(6)} s  ${check.name}`);
  return jobs.length === 0 ? [] : [title, ...lines];
}

const QUEUE_SHOWN = 10;

export function planText({ core, selected, postponed, oldest, queue }: Plan): string {
  const waiting = [...oldest, ...queue];
  return [
    ...listOf("The core has the static checks, npm test, and these checks:", core),
    ...listOf("The change selects these checks:", selected),
    ...listOf(`The limit of one run leaves out ${postponed.length} more that the change concerns:`, postponed),
    ...listOf(
      `That leaves out ${waiting.length} checks. They get the remaining minutes, beginning with these:`,
      waiting.slice(0, QUEUE_SHOWN),
    ),
  ].join("\n");
}
