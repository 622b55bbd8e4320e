/** Compares what the replicas report about the limits that a cluster can reach with age. */
import type { ClusterConfig } from "@narses/core";
import type { ReplicaReport, ReplicaState } from "./replica-report.ts";

type LimitUse = NonNullable<ReplicaState["limits"]>[number];

/** The share from which `status` warns. The alert `NarsesLimitHalfUsed` has the same. */
const WARNING_SHARE = 0.5;
const ADVICE: Readonly<Record<string, string>> = {
  slots: "after the last one, no client can open a session. Restore a snapshot into a new cluster before then",
  "plan-bytes": "every plan holds the whole configuration. Expel unused client keys, or raise bundleBytesMax",
  "link-bytes": "beyond them, no snapshot or archive can be written. Restore a snapshot into a new cluster before then",
};

const shareOf = ({ used, max }: LimitUse): number => used / max;

/** Returns the use of each limit that f + 1 replicas report at least, so that faulty ones cannot raise it. */
export function limitsIn(reports: readonly ReplicaReport[], { f }: Pick<ClusterConfig, "f">): readonly LimitUse[] {
  const lists = reports.map(({ status }) => status?.limits ?? []);
  return [...new Set(lists.flat().map(({ name }) => name))].flatMap((name) => {
    const reported = lists.flatMap((list) => list.find((limit) => limit.name === name) ?? []);
    return reported.sort((a, b) => shareOf(b) - shareOf(a))[f] ?? [];
  });
}

const percent = (limit: LimitUse): string =>
  shareOf(limit) < 0.01 ? "under 1%" : `${Math.floor(100 * shareOf(limit))}%`;

/** Returns a line such as "limits used: slots under 1%, plan-bytes 12%". */
export const limitsText = (limits: readonly LimitUse[]): string =>
  `limits used: ${limits.map((limit) => `${limit.name} ${percent(limit)}`).join(", ")}`;

/** A state machine explains its own limits in its notices, so these warnings cover only the framework's. */
export const limitWarnings = (limits: readonly LimitUse[]): readonly string[] =>
  limits
    .filter((limit) => shareOf(limit) >= WARNING_SHARE && Object.hasOwn(ADVICE, limit.name))
    .map(({ name, used, max }) => `the cluster has used ${used} of its ${max} ${name}: ${ADVICE[name]}`);
