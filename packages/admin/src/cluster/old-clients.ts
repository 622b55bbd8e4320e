/** Names the old clients, gateways and mirrors that the replicas have seen. It is advice, and blocks nothing. */
import { fromHex, type ClusterConfig } from "@narses/core";
import { hasher } from "@narses/crypto";
import { clientIdOf } from "@narses/wire";
import type { ReplicaReport, ReplicaState } from "./replica-report.ts";

type Sighting = NonNullable<ReplicaState["oldClients"]>[number];

/** A warning names this many old clients. `status --json` lists the others. */
const NAMED_MAX = 10;
const MINUTE_MS = 60_000;

/** A client connects to every replica, so it counts only if more than f of them report it. */
export function oldClientsIn(reports: readonly ReplicaReport[], { f }: Pick<ClusterConfig, "f">): readonly Sighting[] {
  const byClient = new Map<string, Map<number, Sighting>>();
  for (const { replica, status } of reports) {
    for (const sighting of status?.oldClients ?? [])
      byClient.set(sighting.client, (byClient.get(sighting.client) ?? new Map()).set(replica, sighting));
  }
  return [...byClient].flatMap(([client, byReplica]) => {
    const all = [...byReplica.values()].sort((a, b) => a.agoMs - b.agoMs);
    const confirmed = all[f];
    if (confirmed === undefined) return [];
    const key = all.find((each) => each.key !== undefined && clientIdOf(hasher, fromHex(each.key)) === client)?.key;
    // Often only the primary has seen the client's bundles.
    const isProven = all.some((each) => each.isProven);
    return { client, key, isProven, isBehind: all.filter((each) => each.isBehind).length > f, agoMs: confirmed.agoMs };
  });
}

function nameOf({ client, key, isProven, agoMs }: Sighting): string {
  const when = agoMs === 0 ? "connected" : `left ${Math.ceil(agoMs / MINUTE_MS)} min ago`;
  return `${key === undefined ? `client id ${client}` : `key ${key}`} (${when}${isProven ? "" : ", unproven"})`;
}

export function oldClientsText(clients: readonly Sighting[]): string {
  const more = clients.length > NAMED_MAX ? ", and others that `status --json` lists" : "";
  return clients.slice(0, NAMED_MAX).map(nameOf).join(", ") + more;
}

/** Returns a warning about the clients that cannot read the current epoch, if there are any. */
export function leftBehindWarnings(clients: readonly Sighting[]): readonly string[] {
  const behind = clients.filter(({ isBehind }) => isBehind);
  if (behind.length === 0) return [];
  const problem = "these clients, gateways or mirrors are too old for this epoch, and their operations are refused";
  return [`${problem}. Upgrade them: ${oldClientsText(behind)}`];
}
