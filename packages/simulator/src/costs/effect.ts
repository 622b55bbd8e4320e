/** Judges from what a run has recorded whether its fault has taken place, and estimates how long that takes. */
import { DEFAULT_PARAMETERS, TICK_MS } from "@narses/core";
import { longestDelayMsOf } from "../links/distances.ts";
import { TERM_TIMEOUTS } from "../oracles/oracle.ts";
import type { Fault } from "./faults.ts";
import type { CostReplica } from "./replica.ts";
import type { Wait } from "./service.ts";
import type { Setting } from "./setting.ts";
import type { CostWorld } from "./world.ts";

/** Timeouts, and the answers to the requests that a fault has held up, take less than this on a fast network. */
const RECOVERY_MS = 5_000;
/** A change of the primary, or a request that has to find the new one, takes at most this many message delays. */
const CHANGE_DELAYS = 10;
const ROUNDING_SECONDS = 5;

export type Effect =
  | { readonly tookPlace: "yes"; readonly missing?: undefined }
  /** `missing` is a clause that says what has not happened. */
  | { readonly tookPlace: "in part" | "no"; readonly missing: string };

/** A fault that has begun. */
export interface Strike {
  readonly fault: Fault;
  /** A fault that strikes all replicas records its acts at the first one. */
  readonly victim: CostReplica;
  readonly atMs: number;
}

/** Raft and Multi-Paxos keep their leader, so a fault there has no term to wait for. */
function needOf({ needs = "request" }: Fault, { protocol }: Pick<Setting, "protocol">): NonNullable<Fault["needs"]> {
  return needs === "term" && (protocol === "raft" || protocol === "paxos") ? "request" : needs;
}

function whyIdle({ fault, victim, atMs }: Strike, world: CostWorld): string {
  if (fault.strikes === "all") return "no operation of the heavy clients has been answered";
  if (needOf(fault, world.setting) !== "term") return "the fault has not touched any message or write";
  const hasLed =
    fault.strikes === "primary" ||
    [...world.viewsEntered.values()].some((view) => view.atMs > atMs && view.primary === victim.id);
  return hasLed
    ? "the faulty replica has led, but the fault has not touched its work as primary"
    : "the faulty replica has not become primary";
}

/** `waits` are those of the measured clients. */
export function effectOf(strike: Strike, world: CostWorld, waits: readonly Wait[]): Effect {
  const { fault, victim } = strike;
  const need = needOf(fault, world.setting);
  const actedMs = need === "term" ? victim.actedAsPrimaryMs : victim.actedMs;
  if (actedMs === undefined) return { tookPlace: "no", missing: whyIdle(strike, world) };

  const successor = [...world.viewsEntered.values()].find(
    ({ atMs, primary }) => atMs > actedMs && primary !== victim.id,
  );
  const overMs = need === "request" ? actedMs : successor?.atMs;
  if (overMs === undefined) return { tookPlace: "in part", missing: "no other replica has taken over as primary" };
  // The longest wait is known only once the requests that the fault has held up are answered.
  if (waits.some(({ fromMs, untilMs }) => fromMs <= overMs && untilMs === Infinity))
    return { tookPlace: "in part", missing: "requests that met the fault still wait for their answers" };
  if (need === "request" && !waits.some(({ fromMs, untilMs }) => fromMs > actedMs && untilMs < Infinity))
    return { tookPlace: "in part", missing: "no request has been sent and answered since the fault began" };
  return { tookPlace: "yes" };
}

/** Returns a length of the run that is enough for the fault's whole effect, unless the cluster is overloaded. */
export function secondsNeeded(fault: Fault, setting: Omit<Setting, "load">): number {
  const { n = 4, distances = 0 } = setting;
  const termMs = Math.max(TERM_TIMEOUTS, n) * DEFAULT_PARAMETERS.requestTimeoutTicks * TICK_MS;
  const changeMs = CHANGE_DELAYS * longestDelayMsOf(distances);
  // The faulty backup is the last one to get its term.
  const terms = needOf(fault, setting) !== "term" ? 0 : fault.strikes === "backup" ? n : 1;
  const seconds = (terms * (termMs + changeMs) + changeMs + RECOVERY_MS) / 1_000;
  return ROUNDING_SECONDS * Math.round(seconds / ROUNDING_SECONDS);
}
