/** Refuses a step that the program of a replica could not follow. */
import { termsOf, type ClusterChange } from "@narses/client";
import { AdminError, isAfter, RELEASE, SWITCHES, VERSION, type ClusterConfig } from "@narses/core";
import type { ReplicaReport, ReplicaState } from "../cluster/replica-report.ts";

interface Step {
  readonly current: ClusterConfig;
  readonly next: ClusterConfig;
  readonly change?: ClusterChange;
}

interface Requirement {
  readonly isNeededBy: (step: Step) => boolean;
  readonly isMetBy: (status: ReplicaState) => boolean;
  /** Continues the words "replica 1 runs". */
  readonly program: string;
}

const changesSwitch = ({ current, next }: Step): boolean =>
  SWITCHES.some(({ name, absent }) => (current.parameters[name] ?? absent) !== (next.parameters[name] ?? absent));

const REQUIREMENTS: readonly Requirement[] = [
  {
    // An older release may lack the new behaviour, and would then compute other results.
    isNeededBy: changesSwitch,
    isMetBy: ({ release }) => !isAfter(VERSION, release),
    program: `a release before ${RELEASE}, and this plan changes how replicas behave`,
  },
  {
    isNeededBy: ({ change }) => change !== undefined && termsOf(change).failsTimers === true,
    isMetBy: ({ release }) => !isAfter("0.8", release),
    program: "a release before 0.8, which cannot read a plan with --fail-timers",
  },
  {
    isNeededBy: ({ next }) => next.reads === "application" && next.parameters.admitsByParty !== true,
    isMetBy: ({ features }) => features.includes("may-read"),
    program: "a program that does not support --reads application, because its state machine has no mayRead",
  },
  {
    isNeededBy: ({ next }) => next.parameters.admitsByParty === true,
    isMetBy: ({ features }) => features.includes("party-of"),
    program: "a program that does not support --clients application, because its state machine has no partyOf",
  },
];

/**
 * A replica that does not answer blocks nothing, because the cluster already runs without it.
 * @throws AdminError PROGRAM_OLD, which names the replicas.
 */
export function refuseOldPrograms(reports: readonly ReplicaReport[], step: Step): void {
  for (const { isNeededBy, isMetBy, program } of REQUIREMENTS) {
    if (!isNeededBy(step)) continue;
    const replicas = reports.filter(({ status }) => status && !isMetBy(status)).map(({ replica }) => replica);
    if (replicas.length === 0) continue;
    const who = replicas.length === 1 ? `replica ${replicas[0]} runs` : `replicas ${replicas.join(", ")} run`;
    const advice = "upgrade the program there first, one replica after the other";
    throw new AdminError("PROGRAM_OLD", "version", `${who} ${program}: ${advice}`, { replicas });
  }
}
