/** Derives objections to a reconfiguration from the replicas' preflight answers. These functions are pure. */
import type { ClusterConfig } from "@narses/core";
import type { Rehearsal } from "@narses/host";
import { seconds } from "../text.ts";
import type { ReadyAnswer } from "./ask-ready.ts";
import { fileText } from "./version-check.ts";

/** The median lies within the range of correct answers as long as most replicas are correct. */
const median = (values: readonly number[]): number | undefined =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];

/** Returns the version of the state machine that is currently in force. */
export const versionInForce = (answers: readonly ReadyAnswer[]): number =>
  median(answers.flatMap(({ ready }) => ready?.state?.version ?? [])) ?? 1;

/** `answers` holds the answers of all replicas that count. Other replicas need not be reachable. */
export function objections(next: ClusterConfig, answers: readonly ReadyAnswer[]): readonly string[] {
  const current = versionInForce(answers);
  const wanted = Math.max(current, next.appVersion ?? 1);
  const members = answers.flatMap((one) =>
    one.ready === undefined || one.ready.state === undefined ? [] : [one.aheadMs],
  );
  const [earliest = -Infinity, latest = Infinity] = [
    median(members.map(([least]) => least)),
    median(members.map(([, most]) => most)),
  ];
  const at = (replica: number): string => `replica ${replica} at ${next.replicas[replica]?.addresses.join(", ")}`;
  return answers.flatMap((one) => {
    if (one.ready === undefined)
      return [`${at(one.replica)} does not answer (${one.problem}): start it there, or correct the address`];
    const {
      replica,
      aheadMs: [least, most],
      ready: { versions, learning, unreached },
    } = one;
    const found = unreached
      .filter((other) => answers.some(({ replica: id }) => id === other.replica))
      .map(
        (other) =>
          `replica ${replica} cannot reach ${at(other.replica)} (${other.problem}): check the address, ` +
          `"listen" in replica.json there, and firewalls`,
      );
    // Each clock gets half of the tolerance, because two clocks may err in opposite directions.
    const offMs = Math.max(least - latest, earliest - most);
    const allowedMs = next.parameters.timestampPrecisionMs / 2;
    if (offMs > allowedMs)
      found.push(
        `the clock of replica ${replica} is ${seconds(offMs)} ${least > latest ? "ahead" : "behind"}, ` +
          `but at most ${seconds(allowedMs)} is allowed: correct the clock`,
      );
    const lacking = versions.oldest > current ? current : versions.latest < wanted ? wanted : undefined;
    if (next.appHash !== undefined && versions.hashes?.[wanted] !== next.appHash)
      found.push(`${fileText(replica, wanted, versions.hashes)}: give it the file with the hash ${next.appHash}`);
    else if (lacking !== undefined)
      found.push(
        `the program of replica ${replica} lacks version ${lacking} of the state machine: ` +
          "restart the replica with a program that has this version",
      );
    if (learning?.phase === "fetching")
      found.push(`replica ${replica} is making no progress in fetching the state: ${learning.detail}`);
    return found;
  });
}

/**
 * Derives objections from each replica's dry run of `upgrade`. A string outcome is the reason why a replica did not run
 * it.
 */
export function dryRunObjections(outcomes: ReadonlyMap<number, Rehearsal | string>): readonly string[] {
  const replicasByDigest = new Map<string, number[]>();
  const failed = [...outcomes].flatMap(([replica, outcome]) => {
    if (typeof outcome === "string")
      return [`replica ${replica} did not complete the dry run of the upgrade: ${outcome}`];
    if ("failure" in outcome && /^(partyOf|mayRead) /.test(outcome.failure))
      return [`on replica ${replica}, ${outcome.failure}; correct the rules, and make a new plan`];
    if ("failure" in outcome)
      return [
        `\`upgrade\` fails on replica ${replica} (${outcome.failure}): fix it, ` + "and give the replica the new rules",
      ];
    replicasByDigest.set(outcome.digest, [...(replicasByDigest.get(outcome.digest) ?? []), replica]);
    return [];
  });
  if (replicasByDigest.size < 2) return failed;
  const groups = [...replicasByDigest]
    .map(([digest, replicas]) => `${digest.slice(0, 8)}… on ${replicas.join(", ")}`)
    .join("; ");
  return [
    ...failed,
    `\`upgrade\` produces different states from the same input (${groups}): the programs differ, ` +
      "or `upgrade` is not deterministic",
  ];
}
