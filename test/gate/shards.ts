/** Orders the checks, and deals them to shards of about the same length. */
import type { Check } from "./checks.ts";

export interface Shard {
  /** The shards are numbered from 1. */
  readonly number: number;
  readonly count: number;
}

/** These rough seconds only balance the shards. A check runs whether its entry is right, wrong or missing. */
const HEAVY: Readonly<Record<string, number>> = {
  "chosen mutants": 2_200,
  "fresh seeds": 1_100,
  "fresh seeds of the engine": 1_000,
  "bench/test/figures-compared.long.test.ts": 600,
  "generated mutants": 500,
  "test/package/package-managers.long.test.ts": 350,
  "test/e2e/changes.long.test.ts": 250,
  "test/docs/runbooks.long.test.ts": 200,
  "test/e2e/deploy-kubernetes.long.test.ts": 200,
  "test/package/git-url.long.test.ts": 200,
  "test/package/manuals.long.test.ts": 200,
  prove: 200,
  "test/docs/one-party.long.test.ts": 150,
  "test/e2e/reconfiguration.long.test.ts": 150,
  "test/e2e/rules-files.long.test.ts": 150,
  "test/e2e/upgrade.long.test.ts": 150,
  "test/package/tracing.long.test.ts": 150,
  "test/releases/rolling-upgrade.long.test.ts": 150,
  "bench (slow tests)": 150,
  "test/gate (slow tests)": 150,
  "sim:ci": 150,
};
const TYPICAL_SECONDS = 45;
/** The first shard also has the static checks and `npm test`, beside which no other check runs. */
const FIRST_SHARD_SECONDS = 1_200;

const secondsOf = ({ name }: Check): number => HEAVY[name] ?? TYPICAL_SECONDS;

/** The heavy checks begin first, so that a run does not end with one busy core. */
export const heaviestFirst = (checks: readonly Check[]): readonly Check[] =>
  checks.toSorted((a, b) => secondsOf(b) - secondsOf(a));

/** Gives each check to the shard that has the least work so far, and returns the checks of one shard. */
export function shardOf(checks: readonly Check[], { number, count }: Shard): readonly Check[] {
  const loads = Array.from({ length: count }, (_, index): number => (index === 0 ? FIRST_SHARD_SECONDS : 0));
  const own: Check[] = [];
  for (const check of heaviestFirst(checks)) {
    const least = Math.min(...loads);
    const index = loads.indexOf(least);
    loads[index] = least + secondsOf(check);
    if (index === number - 1) own.push(check);
  }
  return own;
}
