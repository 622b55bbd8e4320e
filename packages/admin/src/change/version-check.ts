/** Checks which replicas' programs support a new version of the state machine. */
import { AdminError, quorums, rulesFileName, type ClusterConfig } from "@narses/core";
import type { ReplicaReport } from "../cluster/replica-report.ts";

/** Describes what a replica has in the place of the approved file. */
export function fileText(
  replica: number,
  version: number,
  hashes: Readonly<Record<number, string>> | undefined,
): string {
  const name = rulesFileName(version);
  if (hashes === undefined) return `replica ${replica} must be restarted with a folder of rules as its --app`;
  if (hashes[version] === undefined) return `replica ${replica} finds no readable ${name} in its folder`;
  return `the ${name} of replica ${replica} is incomplete or another file (${hashes[version]})`;
}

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
  if (lacking.length === 0) return undefined;
  const { strong } = quorums(next.replicas.length, next.f);
  const who = `${lacking.length === 1 ? "replica" : "replicas"} ${lacking.join(", ")}`;
  const found = reports.filter(lacks).map(({ replica, status }) => {
    if (status === undefined) return `replica ${replica} does not answer`;
    return fileText(replica, version, status.appHashes);
  });
  const advice =
    appHash === undefined
      ? `restart each in turn with a program that has version ${version} of the state machine`
      : `${found.join("; ")}. Give each the ${rulesFileName(version)} that has the hash ${appHash}`;
  if (reports.length - lacking.length >= strong)
    return (
      `${who} may lack version ${version}; after this reconfiguration, ` +
      `a replica without it stops${appHash === undefined ? " until its program is upgraded" : `: ${advice}`}`
    );
  const text = `${who} would stop, but ${strong} replicas must keep running: ${advice}, and plan again`;
  throw new AdminError("CHANGE_UNSAFE", "version", text, { lacking, needed: strong, version });
}
