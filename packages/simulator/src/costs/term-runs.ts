/** Draws runs in which one party combines its tactics, and holds them to the manual's bound with the oracle `terms`. */
import { DEFAULT_PARAMETERS, quorums, TICK_MS } from "@narses/core";
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { TERM_TIMEOUTS } from "../oracles/oracle.ts";
import { measureService, type Experiment, type Measurement } from "./measure.ts";
import * as tactics from "./tactics.ts";
import { leaveWork, race } from "./work-tactics.ts";

type InOffice = "holes" | "decoys" | "late" | "starves" | "certificates" | "races" | "parts" | "floods";
type OutOfOffice = "frames" | "complains" | "blames" | "abstains";

const IN_OFFICE: Readonly<Record<InOffice, tactics.Tactic>> = {
  holes: tactics.leaveHoles,
  decoys: tactics.serveDecoys,
  late: tactics.delayBy(tactics.LATE_MS),
  starves: tactics.starveOneClient,
  certificates: tactics.delayCertificates,
  races: race,
  parts: leaveWork(9_300),
  floods: leaveWork(0),
};
const OUT_OF_OFFICE: Readonly<Record<OutOfOffice, tactics.Tactic>> = {
  frames: tactics.frameOthers,
  complains: tactics.complain,
  // The last primary before its own term is the furthest from the successor that it may get skipped.
  blames: (replica, world, all) =>
    tactics.blame((primary) => (primary + 1) % all.length === replica.id)(replica, world, all),
  abstains: tactics.abstain,
};

const TERM_MS = TERM_TIMEOUTS * DEFAULT_PARAMETERS.requestTimeoutTicks * TICK_MS;
/** The complaints and a view change take less than this at the distances of these runs. */
const CHANGE_MS = 1_000;
/** A block that has begun cannot be interrupted. The fullest one takes this long on the fastest machine. */
const BLOCK_MS = 1_400;
/** The slower machines of a run take this many times as long. */
const SLOWER = 1.5;

export interface TermRun extends Omit<Experiment, "fault"> {
  readonly n: number;
  readonly strikes: "primary" | "backup";
  readonly inOffice: InOffice;
  readonly outOfOffice: readonly OutOfOffice[];
}

const leavesWork = (tactic: InOffice): boolean => tactic === "races" || tactic === "parts" || tactic === "floods";

export function drawTermRun(seed: number | string): TermRun {
  const random = new Random(`seed ${seed}`).split("terms");
  const n = random.pick([4, 4, 4, 7]);
  const inOffice = random.pick(Object.keys(IN_OFFICE) as InOffice[]);
  return {
    seed,
    n,
    slowness: Array.from({ length: n }, () => (random.chance(1 / 3) ? SLOWER : 1)),
    protocol: random.pick(["pbft", "linear"] as const),
    distances: random.pick([50, "world"] as const),
    load: [{ clients: 2 }],
    // A party that leaves work behind serves its first view well, so its attack needs a second cycle.
    seconds: (((leavesWork(inOffice) ? 2 : 1) * n + 1) * TERM_MS) / 1_000,
    strikes: random.pick(["primary", "backup"] as const),
    inOffice,
    outOfOffice: (Object.keys(OUT_OF_OFFICE) as OutOfOffice[]).filter(() => random.chance(0.6)),
  };
}

/** `leftMs` is the time that the party's last block, or a slower machine's backlog, may add to its term. */
function lengthBreach({ groups, terms }: Measurement, leftMs: number): string | undefined {
  const long = terms.find(({ lengthMs }) => lengthMs > TERM_MS + leftMs + CHANGE_MS);
  if (long !== undefined) return `view ${long.view} has lasted ${Math.round(long.lengthMs)} ms`;
  // A request can wait through the view changes before and after the faulty term.
  const { longestMs } = groups[0];
  return longestMs > TERM_MS + leftMs + 2 * CHANGE_MS ? `a request has waited ${Math.round(longestMs)} ms` : undefined;
}

/** A slower replica that has fallen behind cannot lead, whatever went before. Its lost term counts all the same. */
function allowanceBreach({ terms, replicas }: Measurement, mayLag: boolean): string | undefined {
  const { n, f } = quorums(replicas.length);
  const termOf = (view: number): Measurement["terms"][number] | undefined => terms.find((term) => term.view === view);
  // Skipped views count as short ones. The last view has not ended.
  const isShort = (view: number): boolean =>
    replicas[view % n]?.isFaulty === false && (termOf(view)?.lengthMs ?? 0) < TERM_MS - CHANGE_MS;
  const hasLagged = (view: number): boolean => mayLag && (replicas[view % n]?.slowness ?? 1) > 1;
  const short = Array.from({ length: terms.at(-1)?.view ?? 0 }, (_, view) => view).filter(isShort);
  const isCrowded = short.some((view, i) => !hasLagged(view) && (short[i - f] ?? -Infinity) > view - n);
  return isCrowded ? `the correct primaries of views ${short.join(", ")} were cut short` : undefined;
}

/**
 * @throws Violation if a term or a wait is too long, or if a correct primary is cut short although f correct ones of the
 * last cycle were.
 */
export async function runTerms({ strikes, inOffice, outOfOffice, ...setting }: TermRun): Promise<Measurement> {
  const chosen = outOfOffice.map((name) => OUT_OF_OFFICE[name]);
  const begin = tactics.together(tactics.cling, IN_OFFICE[inOffice], ...chosen);
  const measured = await measureService({ ...setting, fault: { strikes, begin } });
  const slowest = Math.max(1, ...(setting.slowness ?? []));
  const leftMs = leavesWork(inOffice) ? Math.max(slowest * BLOCK_MS, (slowest - 1) * TERM_MS) : 0;
  const breach = lengthBreach(measured, leftMs) ?? allowanceBreach(measured, leavesWork(inOffice));
  if (breach !== undefined) throw new Violation("liveness", "terms", breach);
  return measured;
}
