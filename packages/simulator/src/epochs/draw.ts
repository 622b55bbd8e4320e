/** Draws a reconfiguration that the cluster would accept and that its faulty replicas cannot block. */
import { faultsTolerated, quorums, type Parameters, type Quorums } from "@narses/core";
import type { Random } from "../base/random.ts";
import type { EpochSettings } from "./book.ts";

const CHANGE_KINDS = ["other parameters", "a replica is exchanged", "one replica more", "one replica fewer"] as const;
const LARGE_KINDS = ["several replicas more", "several replicas fewer"] as const;
type ChangeKind = (typeof CHANGE_KINDS)[number] | (typeof LARGE_KINDS)[number];

export interface Draft {
  readonly kind: ChangeKind;
  readonly quorums: Quorums;
  readonly parameters: Parameters;
  /** The replica ids that get a new replica with a new key. */
  readonly newMemberIds: readonly number[];
}

export interface DraftLimits {
  readonly replicasMax: number;
  /** The number of replicas may change by more than one at a time. */
  readonly largeSteps: boolean;
  /** The engine is Raft or Multi-Paxos, so f stays 0 and a minority may fail. */
  readonly crashOnly: boolean;
  /** Returns whether the member with this id is or will be faulty, and so counts against f. */
  readonly isFaulty: (memberId: number) => boolean;
  /** The number of future faults that may still hit any replica. */
  readonly faultsToCome: number;
  /** Returns whether the replica with this id must stay, so that a returning replica finds a peer that it knows. */
  readonly stays: (memberId: number) => boolean;
  readonly drawParameters: (random: Random, current: Parameters) => Parameters;
}

/** The maximum number of draws. Not every kind of reconfiguration is possible at every moment. */
const TRIES = 8;

export function drawAgain(draw: () => Draft | undefined): Draft | undefined {
  for (let tries = 1; tries < TRIES; tries++) {
    const draft = draw();
    if (draft !== undefined) return draft;
  }
  return draw();
}

function drawSize(random: Random, kind: ChangeKind, n: number): number {
  switch (kind) {
    case "one replica more":
      return n + 1;
    case "one replica fewer":
      return n - 1;
    case "several replicas more":
      return n + random.int(2, 3);
    case "several replicas fewer":
      return n - random.int(2, Math.max(2, n - 1));
    default:
      return n;
  }
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);

/**
 * Draws one reconfiguration. Returns undefined if the drawn one is not possible now.
 * @param exchanged the id of a replica that the reconfiguration must replace.
 */
export function drawChange(
  random: Random,
  { quorums: now, parameters }: EpochSettings,
  limits: DraftLimits,
  exchanged?: number,
): Draft | undefined {
  const kinds = limits.largeSteps ? [...CHANGE_KINDS, ...LARGE_KINDS] : CHANGE_KINDS;
  const kind = exchanged === undefined ? random.pick<ChangeKind>(kinds) : "a replica is exchanged";
  const memberId = exchanged ?? random.int(0, now.n - 1);
  const n = drawSize(random, kind, now.n);
  if (n < 1 || n > limits.replicasMax) return undefined;
  // A cluster that tolerates fewer faults than its size allows keeps it that way.
  const toleratesMost = !limits.crashOnly && now.f === faultsTolerated(now.n);
  const next = quorums(n, toleratesMost ? faultsTolerated(n) : Math.min(now.f, faultsTolerated(n)));
  const newMemberIds = kind === "a replica is exchanged" ? [memberId] : range(now.n, n);
  const remaining = range(0, Math.min(n, now.n)).filter((id) => !newMemberIds.includes(id));
  if (range(0, now.n).some((id) => !remaining.includes(id) && limits.stays(id))) return undefined;
  const faulty = remaining.filter(limits.isFaulty).length + limits.faultsToCome;
  // Joining replicas have no state yet, so the remaining replicas must form a quorum. Only a single replica, which
  // tolerates no fault anyway, may take a second one.
  const takesSecond = limits.largeSteps && now.n === 1 && n === 2;
  if ((remaining.length < next.strong && !takesSecond) || faulty > (limits.crashOnly ? n - next.strong : next.f))
    return undefined;
  return {
    kind,
    quorums: next,
    newMemberIds,
    parameters:
      kind === "other parameters" || random.chance(0.3) ? limits.drawParameters(random, parameters) : parameters,
  };
}
