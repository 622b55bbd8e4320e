/** Draws runs in which one party combines its tactics, and holds them to the manual's bound with the oracle `terms`. */
import { DEFAULT_PARAMETERS, quorums, TICK_MS } from "@narses/core";
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { TERM_TIMEOUTS } from "../oracles/oracle.ts";
import { measureService, type Experiment, type Measurement } from "./measure.ts";
import * as tactics from "./tactics.ts";

type InOffice = "holes" | "decoys" | "late" | "starves" | "certificates";
type OutOfOffice = "frames" | "complains" | "abstains";

const IN_OFFICE: Readonly<Record<InOffice, tactics.Tactic>> = {
  holes: tactics.leaveHoles,
  decoys: tactics.serveDecoys,
  late: tactics.delayBy(tactics.LATE_MS),
  starves: tactics.starveOneClient,
  certificates: tactics.delayCertificates,
};
const OUT_OF_OFFICE: Readonly<Record<OutOfOffice, tactics.Tactic>> = {
  frames: tactics.frameOthers,
  complains: tactics.complain,
  abstains: tactics.abstain,
};

const TERM_MS = TERM_TIMEOUTS * DEFAULT_PARAMETERS.requestTimeoutTicks * TICK_MS;
/** The complaints and a view change take less than this at the distances of these runs. */
const CHANGE_MS = 1_000;

export interface TermRun extends Omit<Experiment, "fault"> {
  readonly n: number;
  readonly strikes: "primary" | "backup";
  readonly inOffice: InOffice;
  readonly outOfOffice: readonly OutOfOffice[];
}

export function drawTermRun(seed: number | string): TermRun {
  const random = new Random(`seed ${seed}`).split("terms");
  const n = random.pick([4, 4, 4, 7]);
  return {
    seed,
    n,
    protocol: random.pick(["pbft", "linear"] as const),
    distances: random.pick([50, "world"] as const),
    load: [{ clients: 2 }],
    seconds: ((n + 1) * TERM_MS) / 1_000,
    strikes: random.pick(["primary", "backup"] as const),
    inOffice: random.pick(Object.keys(IN_OFFICE) as InOffice[]),
    outOfOffice: (Object.keys(OUT_OF_OFFICE) as OutOfOffice[]).filter(() => random.chance(0.6)),
  };
}

function breachOf({ groups, terms, replicas }: Measurement): string | undefined {
  const { n, f } = quorums(replicas.length);
  const long = terms.find(({ lengthMs }) => lengthMs > TERM_MS + CHANGE_MS);
  if (long !== undefined) return `view ${long.view} has lasted ${Math.round(long.lengthMs)} ms`;
  // A request can wait through the view changes before and after the faulty term.
  if (groups[0].longestMs > TERM_MS + 2 * CHANGE_MS)
    return `a request has waited ${Math.round(groups[0].longestMs)} ms`;
  // Skipped views count as short ones. The last view has not ended.
  const isCut = (view: number): boolean =>
    replicas[view % n]?.isFaulty === false &&
    (terms.find((term) => term.view === view)?.lengthMs ?? 0) < TERM_MS - CHANGE_MS;
  const cut = Array.from({ length: terms.at(-1)?.view ?? 0 }, (_, view) => view).filter(isCut);
  const isCrowded = cut.some((view, i) => (cut[i + f] ?? Infinity) < view + n);
  return isCrowded ? `the correct primaries of views ${cut.join(", ")} were cut short` : undefined;
}

/** @throws Violation if a term or a wait is too long, or if more than f correct primaries of a cycle are cut short. */
export async function runTerms({ strikes, inOffice, outOfOffice, ...setting }: TermRun): Promise<void> {
  const chosen = outOfOffice.map((name) => OUT_OF_OFFICE[name]);
  const begin = tactics.together(tactics.cling, IN_OFFICE[inOffice], ...chosen);
  const breach = breachOf(await measureService({ ...setting, fault: { strikes, begin } }));
  if (breach !== undefined) throw new Violation("liveness", "terms", breach);
}
