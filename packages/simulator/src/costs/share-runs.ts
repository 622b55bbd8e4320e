/** Draws runs in which heavy clients stand beside light ones under correct primaries, for the oracle `shares`. */
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import type { Fault } from "./faults.ts";
import { measureService, type Experiment } from "./measure.ts";
import type { Load } from "./setting.ts";
import { every } from "./tactics.ts";
import { HEAVIEST } from "./work-tactics.ts";

const LIGHT: Load = { clients: 2 };
const HEAVY: readonly Load[] = [
  { clients: 1, job: HEAVIEST },
  { clients: 1, inFlight: 16, job: HEAVIEST },
  { clients: 3, job: HEAVIEST },
  { clients: 12, job: HEAVIEST },
  { clients: 4, job: { units: 60_000 } },
  { clients: 1, inFlight: 1_024, job: { units: 400 } },
];
/** The manual promises light clients this part of their rate alone, and the others this part of theirs. */
const KEPT_MIN = 1 / 3;
/** A key's first heavy operations pass as light ones, and the light clients' patience must run out first. */
const WARM_UP_SECONDS = 8;
const SECONDS = 12;
const ALONE_SECONDS = 4;

export interface ShareRun extends Omit<Experiment, "fault" | "load" | "seconds"> {
  readonly heavy: Load;
  readonly seconds?: number;
}

/** The rates beside each other, as parts of the rates alone. */
export interface Kept {
  readonly light: number;
  readonly heavy: number;
}

export function drawShareRun(seed: number | string): ShareRun {
  const random = new Random(`seed ${seed}`).split("shares");
  const protocol = random.pick(["pbft", "pbft", "linear", "raft", "paxos"] as const);
  const n = protocol === "raft" || protocol === "paxos" ? 3 : 4;
  return { seed, protocol, n, distances: random.pick([2, 5, 20]), heavy: random.pick(HEAVY) };
}

/** Asks every replica once a second what its monitoring would see. */
const watching = (problems: string[]): Fault => ({
  strikes: "all",
  begin: (replica) =>
    every(replica, 1_000, () => {
      const { reasons } = replica.core.health();
      const blamed = replica.core.status().slow?.filter(({ part }) => part.endsWith("primary"));
      const found = [...reasons, ...(blamed ?? []).map(({ text }) => text)];
      problems.push(...found.map((text) => `${replica.name}: ${text}`));
    }),
});

/** @throws Violation if a debt causes a failed view, an unready replica or an alert. */
export async function measureShares({ heavy, seconds = SECONDS, ...setting }: ShareRun): Promise<Kept> {
  const alone = async (load: Load, measuredSeconds: number): Promise<number> => {
    const timing = { warmUpSeconds: 2, seconds: measuredSeconds, measuredSeconds };
    return (await measureService({ ...setting, ...timing, load: [load] })).groups[0].rate;
  };
  const problems: string[] = [];
  const { groups, viewChanges } = await measureService({
    warmUpSeconds: WARM_UP_SECONDS,
    ...setting,
    load: [LIGHT, heavy],
    fault: watching(problems),
    seconds,
    measuredSeconds: seconds,
  });
  const [problem] = [...viewChanges.filter(({ isRotation }) => !isRotation).map(({ reason }) => reason), ...problems];
  if (problem !== undefined) throw new Violation("liveness", "shares", `a debt was taken for a fault: ${problem}`);
  return {
    light: groups[0].rate / (await alone(LIGHT, ALONE_SECONDS)),
    heavy: (groups[1]?.rate ?? 0) / (await alone(heavy, heavy.inFlight === 1_024 ? ALONE_SECONDS : seconds)),
  };
}

/** @throws Violation like `measureShares`, and if either side keeps less than the manual promises. */
export async function runShares(run: ShareRun): Promise<void> {
  for (const [side, kept] of Object.entries(await measureShares(run))) {
    if (kept < KEPT_MIN)
      throw new Violation("liveness", "shares", `the ${side} clients keep ${Math.round(100 * kept)}% of their rate`);
  }
}
