/** Compares the plans that the replicas report as waiting in their mailboxes. */
import type { ClusterConfig } from "@narses/core";
import type { WaitingPlan } from "@narses/runtime";
import type { ReplicaReport } from "./replica-report.ts";

/** Returns the plans that more than f replicas report, each with the signers that as many name. */
export function waitingPlansIn(reports: readonly ReplicaReport[], { f }: ClusterConfig): readonly WaitingPlan[] {
  const copies = new Map<string, WaitingPlan[]>();
  for (const { status } of reports) {
    const own = new Map(status?.plans?.map((plan) => [`${plan.id} ${plan.expiresAtMs}`, plan]));
    for (const [name, plan] of own) copies.set(name, [...(copies.get(name) ?? []), plan]);
  }
  return [...copies.values()].flatMap((all) => {
    const [first] = all;
    if (first === undefined || all.length <= f) return [];
    const named = new Set(all.flatMap(({ signed }) => signed));
    return [
      { ...first, signed: [...named].filter((key) => all.filter(({ signed }) => signed.includes(key)).length > f) },
    ];
  });
}

/** Returns the replicas that report a plan which is not among the `confirmed` ones. */
export const replicasWithOtherPlans = (
  reports: readonly ReplicaReport[],
  confirmed: readonly WaitingPlan[],
): readonly number[] =>
  reports
    .filter(({ status }) => status?.plans?.some((plan) => confirmed.every(({ id }) => id !== plan.id)))
    .map(({ replica }) => replica);
