/** Decides from the replicas' reports which of them take part in consensus, and sums that up in one sentence. */
import type { ReplicaView } from "./api.ts";

/** The report of a replica that answers the gateway. */
export interface Hearing {
  readonly replica: number;
  /** The peers from which this replica receives nothing. */
  readonly misses: readonly number[];
}

/**
 * Returns whether a replica is cut off, although it may think that it votes. That is the case if it hears none of the
 * running replicas, or if f + 1 peers hear nothing from it. A peer that hears nobody does not count against others.
 */
export function isCutOff(
  replica: number,
  reports: readonly Hearing[],
  { n, weak }: { readonly n: number; readonly weak: number },
): boolean {
  const hearsNobody = ({ misses }: Hearing): boolean => misses.length >= n - 1;
  if (reports.length > 1 && reports.some((report) => report.replica === replica && hearsNobody(report))) return true;
  return reports.filter((report) => !hearsNobody(report) && report.misses.includes(replica)).length >= weak;
}

type Voter = Pick<ReplicaView, "votes" | "active" | "remark">;

/** A replica casts no votes during a view change. Unless something else hinders it, it votes again in the new view. */
const canVote = ({ votes, active, remark }: Voter): boolean =>
  votes === true || (active === false && remark === undefined);

/** `replicas` are in the order of their ids. */
export function summaryOf(replicas: readonly Voter[], quorum: number, primary: number): string {
  const n = replicas.length;
  const voting = replicas.filter(({ votes }) => votes === true).length;
  const able = replicas.filter(canVote).length;
  if (voting === n) return `all ${n} replicas vote`;
  if (voting >= quorum && replicas[primary]?.votes !== true)
    return `${voting} of ${n} replicas vote, but the primary does not: payments wait for a new one`;
  if (voting >= quorum) return `${voting} of ${n} replicas vote: payments continue, with reduced fault tolerance`;
  if (able >= quorum) return `${able} of ${n} replicas are changing the view: payments wait for the new primary`;
  return `${able} of ${n} replicas can vote, but ${quorum} are needed: payments wait until more return`;
}
