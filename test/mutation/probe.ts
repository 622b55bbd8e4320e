/**
 * Builds all mutants of a file into one text, so that a process loads it once and then tries one mutant after another.
 * Each mutated expression passes through the probe, which also notes the mutants that would have changed it.
 */

/** What the expression becomes. "blank" is the empty value of its type, and "skipped" is not evaluated. */
export type Change = "true" | "false" | "undefined" | "blank" | "skipped";

interface Site {
  readonly id: string;
  readonly start: number;
  readonly end: number;
  readonly change: Change;
  readonly property: string | undefined;
}

export const PROBE_GLOBAL = "mutationProbe";

export function instrument(text: string, sites: readonly Site[]): string {
  const outermostFirst = sites.toSorted((a, b) => b.end - b.start - (a.end - a.start));
  const characters = text.split("");
  for (const { id, start, end, change, property } of outermostFirst.reverse()) {
    const call = `${PROBE_GLOBAL}.pass(${JSON.stringify(id)}, "${change}", `;
    const opening = change === "skipped" ? `${call}true) && (` : call;
    characters[start] = `${property === undefined ? "" : `${property}: `} ${opening}${characters[start]}`;
    characters[end - 1] += ")";
  }
  return characters.join("");
}

function changed(change: Change, value: unknown): unknown {
  if (change === "true") return value || true;
  if (change === "undefined") return undefined;
  if (change !== "blank" || typeof value === "boolean") return value && false;
  if (Array.isArray(value)) return value.length === 0 ? value : [];
  return typeof value === "number" ? 0 : undefined;
}

export class Probe {
  active: string | undefined;
  /** The mutants that would have changed a value. No other mutant can make the same run fail. */
  reached = new Set<string>();
  /** The probe throws after this many more calls, which ends most loops that a mutant has made endless. */
  callsLeft = Infinity;
  calls = 0;

  pass(id: string, change: Change, value: unknown): unknown {
    this.calls++;
    if (--this.callsLeft < 0) throw new RangeError("the mutant makes the test run far longer than before");
    if (this.active !== undefined) return this.active === id ? changed(change, value) : value;
    if (!Object.is(changed(change, value), value)) this.reached.add(id);
    return value;
  }
}
