/** Checks which replicas' programs support a new version of the state machine. */
import { quorums, type ClusterConfig } from "@narses/core";
import { AdminError } from "@narses/core/internal";
import type { ReplicaReport } from "../cluster/replica-report.ts";

/**
 * A replica that lacks the version stops when it takes effect, until its program is upgraded. Returns a warning about
 * such replicas, if there are any.
 * @throws AdminError CHANGE_UNSAFE when fewer than a quorum have the version.
 */
export function checkPrograms(
  reports: readonly ReplicaReport[],
  next: ClusterConfig,
  version: number,
): string | undefined {
  const { appHash } = next;
  const lacks = ({ status }: ReplicaReport): boolean =>
    appHash === undefined ? (status?.appVersion ?? 1) < version : status?.appHashes?.[version] !== appHash;
  const lacking = reports.filter(lacks).map(({ replica }) => replica);
  const file = appHash === undefined ? "" : `, whose file has the hash ${appHash}`;
  if (lacking.length === 0) return undefined;
  const { strong } = quorums(next.replicas.length, next.f);
  const who = `${lacking.length === 1 ? "replica" : "replicas"} ${lacking.join(", ")}`;
  if (reports.length - lacking.length >= strong)
    return (
      `${who} may lack version ${version}${file}; after this reconfiguration, ` +
      "a replica without it stops until its program is upgraded"
    );
  const text =
    `${who} would stop, but ${strong} replicas must keep running: ` +
    `restart each in turn with a program that has version ${version} of the state machine${file}, and plan again`;
  throw new AdminError("CHANGE_UNSAFE", "version", text, { lacking, needed: strong, version });
}
