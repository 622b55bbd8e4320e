/** Counts the messages of one decision by running it, and takes the closed form from the complexity benchmark. */
import { ENGINES } from "../../complexity/theory/index.ts";
import { assert } from "@narses/core";
import type { Cluster } from "./cluster.ts";
import { NEXT } from "./link.ts";
import { Run } from "./run.ts";
import { freePlay } from "./setups.ts";

export const COUNTED_SIZES: readonly number[] = [4, 7, 10];

export function closedFormOf(protocol: Cluster["protocol"]): (typeof ENGINES)[number] {
  const form = ENGINES.find(({ name }) => name === protocol);
  assert(form !== undefined, `the benchmark has no closed form for ${protocol}`);
  return form;
}

export function countDecision(protocol: Cluster["protocol"], n: number): number {
  const run = new Run(freePlay(protocol, n));
  while (run.last.inFlight.length > 0) run.apply(NEXT);
  return [...run.last.costs.values()].reduce((sum, count) => sum + count, 0);
}
