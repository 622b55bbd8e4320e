/**
 * Checks that the replicas that stay form a quorum of the next epoch. A joining replica does not count, because it
 * votes only after it has fetched the state from them.
 */
import { AdminError, invalidOption, quorums, type ClusterConfig } from "@narses/core";
import type { ReplicaReport } from "../cluster/replica-report.ts";

export interface QuorumCheck {
  /** The replicas that vote now, according to their own status or, if they are unreachable, to another replica's. */
  readonly voting: readonly number[];
  readonly missing: readonly number[];
  /** The voting replicas that stay in the next epoch. */
  readonly staying: readonly number[];
  /** The quorum of the next epoch, which `staying` must reach. */
  readonly needed: number;
}

/** Refuses an option that names a replica which the cluster does not have. */
export function requireReplicas(field: string, ids: readonly number[], { length }: readonly unknown[]): void {
  if (!ids.every((id) => Number.isInteger(id) && id >= 0 && id < length))
    throw invalidOption(field, `there is no such replica: the replica ids are 0 to ${length - 1}`);
}

/** The replicas in `without` count as down, whatever they report. */
export function checkQuorum(
  reports: readonly ReplicaReport[],
  current: ClusterConfig,
  next: ClusterConfig,
  without: readonly number[] = [],
): QuorumCheck {
  const named = new Set(reports.flatMap(({ status }) => status?.voters ?? []));
  const votes = ({ replica, status }: ReplicaReport): boolean =>
    status === undefined
      ? named.has(replica)
      : status.silence === undefined && status.halted === undefined && status.frozen !== true;
  const voting = reports
    .filter(votes)
    .map(({ replica }) => replica)
    .filter((replica) => !without.includes(replica));
  return {
    voting,
    missing: reports.map(({ replica }) => replica).filter((replica) => !voting.includes(replica)),
    staying: voting.filter((id) => next.replicas[id]?.publicKey === current.replicas[id]?.publicKey),
    // A single replica may take a second one, and the cluster then waits until that one has the state.
    needed: current.replicas.length === 1 ? 1 : quorums(next.replicas.length, next.f).strong,
  };
}

/**
 * Returns whether only replicas that have just started keep the quorum from being reached. Such a replica votes as soon
 * as its peers have answered.
 */
export function isStarting({ staying, needed }: QuorumCheck, reports: readonly ReplicaReport[]): boolean {
  const starting = reports.filter(({ status }) => status?.silence?.cause === "recalling");
  return staying.length < needed && staying.length + starting.length >= needed;
}

const list = (replicas: readonly number[]): string =>
  `replica${replicas.length === 1 ? "" : "s"} ${replicas.join(", ")}`;

/** Returns the reason why the reconfiguration would stop the cluster, or undefined if it would not. */
export function stopsBecause({ missing, staying, needed }: QuorumCheck): string | undefined {
  if (staying.length >= needed) return undefined;
  const remedy =
    missing.length === 0
      ? "replace, add or remove fewer replicas at once"
      : `start ${list(missing)} first, or replace ${missing.length === 1 ? "it" : "them"}`;
  return (
    `the cluster would stop: ${needed} of the replicas that stay must vote, ` +
    `but only ${staying.length} do; ${remedy}`
  );
}

/** @throws AdminError CHANGE_UNSAFE when too few of the replicas that stay are voting. */
export function requireQuorum(quorum: QuorumCheck): void {
  const reason = stopsBecause(quorum);
  if (reason !== undefined) throw new AdminError("CHANGE_UNSAFE", "quorum", reason, { ...quorum });
}

export function quorumText(quorum: QuorumCheck): string {
  const { voting, missing, staying, needed } = quorum;
  const reason = stopsBecause(quorum);
  const voters = voting.length === 0 ? "no replica votes" : `${list(voting)} ${voting.length === 1 ? "votes" : "vote"}`;
  const now = `  now     ${voters}${missing.length === 0 ? "" : `; not voting: ${missing.join(", ")}`}`;
  return reason === undefined
    ? `${now}; ${staying.length - needed} more of the replicas that stay may fail during the reconfiguration`
    : `${now}\n  if the plan were applied now, ${reason}`;
}
