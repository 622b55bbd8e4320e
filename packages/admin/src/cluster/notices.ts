/** Compares the notices that the replicas report for their application. */
import type { ClusterConfig, Notice } from "@narses/core";
import type { ReplicaReport } from "./replica-report.ts";
import { visible } from "../text.ts";

const keyOf = ({ kind, text, parties }: Notice): string => JSON.stringify({ kind, text, parties });

/**
 * Takes one list of notices per replica, and returns those that more than `f` report. Faulty ones cannot invent any.
 * @example
 * const notices = confirmedNotices(reports.map(({ status }) => status?.notices ?? []), cluster.f);
 */
export function confirmedNotices(lists: readonly (readonly Notice[])[], f: number): readonly Notice[] {
  const counts = new Map<string, number>();
  for (const list of lists) for (const key of new Set(list.map(keyOf))) counts.set(key, (counts.get(key) ?? 0) + 1);
  return [...counts].flatMap(([key, count]) => (count > f ? [JSON.parse(key) as Notice] : []));
}

/** Adds a warning about unconfirmed notices, so that faulty replicas cannot hide one unnoticed. */
export function noticesOf(reports: readonly ReplicaReport[], { f }: Pick<ClusterConfig, "f">): readonly Notice[] {
  const lists = reports.map(({ status }) => status?.notices ?? []);
  const confirmed = confirmedNotices(lists, f);
  const keys = new Set(confirmed.map(keyOf));
  const alone = reports.filter(({ status }) => status?.notices?.some((notice) => !keys.has(keyOf(notice))));
  if (alone.length === 0) return confirmed;
  const doubt = `too few replicas confirm some notices of replica ${alone.map(({ replica }) => replica).join(", ")}`;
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
