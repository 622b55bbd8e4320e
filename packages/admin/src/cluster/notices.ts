/** Compares the notices that the replicas report for their application. */
import type { ClusterConfig, Notice } from "@narses/core";
import type { ReplicaReport } from "./replica-report.ts";
import { visible } from "../text.ts";

/** Returns the notices that f + 1 replicas report. Faulty replicas can neither invent one nor hide one unnoticed. */
export function confirmedNotices(
  reports: readonly ReplicaReport[],
  { f }: Pick<ClusterConfig, "f">,
): readonly Notice[] {
  const claims = new Map<string, { readonly notice: Notice; readonly by: Set<number> }>();
  for (const { replica, status } of reports) {
    for (const notice of status?.notices ?? []) {
      const key = JSON.stringify([notice.kind, notice.text, notice.parties]);
      const claim = claims.get(key) ?? { notice, by: new Set<number>() };
      claim.by.add(replica);
      claims.set(key, claim);
    }
  }
  const confirmed = [...claims.values()].flatMap(({ notice, by }) => (by.size > f ? [notice] : []));
  const alone = new Set([...claims.values()].flatMap(({ by }) => (by.size > f ? [] : [...by])));
  if (alone.size === 0) return confirmed;
  const doubt = `too few replicas confirm some notices of replica ${[...alone].join(", ")}`;
  return [...confirmed, { kind: "warning", text: `${doubt}; the status of each replica shows what it claims` }];
}

/** Lists what the configuration itself lets too few parties do, in any application. */
function* powersIn({ f, admins }: ClusterConfig): Generator<Notice> {
  if (f === 0) yield { kind: "power", text: "f is 0, so any one replica can forge results" };
  if (admins === undefined) return;
  const text = `${admins.threshold} of the cluster's ${admins.keys.length} administrators can reconfigure it, and so replace every replica`;
  yield { kind: "power", text, parties: admins.threshold };
}

/** Formats notices for a party that founds or joins. A power is a warning if one party has it, or f parties do. */
export function noticeLines(notices: readonly Notice[], cluster: ClusterConfig): readonly string[] {
  const { f } = cluster;
  return [...powersIn(cluster), ...notices].map(({ kind, text, parties = 1 }) => {
    const ofPower = parties <= Math.max(1, f) ? "warning" : "note";
    return `${kind === "power" ? ofPower : kind}: ${visible(text)}`;
  });
}

/** Returns whether `next` has a replica that `current` lacks. */
export const bringsReplica = (current: ClusterConfig, next: ClusterConfig): boolean =>
  next.replicas.some(({ id, publicKey }) => current.replicas[id]?.publicKey !== publicKey);
