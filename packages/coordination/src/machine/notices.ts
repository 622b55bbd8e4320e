/** Tells operators and founders what one party can do alone, and what is being decided. */
import type { Notice } from "@narses/core";
import { approvalsNeeded, votesOf, type Ballot, type Electorate } from "./approvals.ts";
import { lifetimesOf, type GrantTerms, type Party } from "./grants.ts";

export const OLD_RULES: string =
  "the service runs version 1 of its rules, in which any gateway or admin key can change all data and feign a restore, " +
  "a timer that fails stays dead, and a faulty primary can cut a lease short. " +
  "Upgrade all replicas and gateways, and run `cluster plan FILE --upgrade` with the service's own program. " +
  "If several parties run the cluster, then give each its rights with `grants plan`";

export const NO_GRANTS: string =
  "the cluster has no grants, so any one gateway or admin key can change all data, pose as every user, and end " +
  "anybody's session or lease. If several parties run it, give each its own prefix: run `grants plan FILE` with " +
  "one --member for each party's member.json";

/** A cluster has this notice exactly if it has grants. */
export const SHARED_BY_PARTIES = "any party can read all data, and use up the quota that all parties share";

/** Each prefix has a notice of its own, because a long notice is cut. */
export function powersOf(parties: readonly Party[], { rights, remaining }: GrantTerms): Notice[] {
  if (parties.length === 0) return [{ kind: "power", text: NO_GRANTS }];
  const placeOf = (prefix: string): string => (prefix === "" ? "every key" : `under ${JSON.stringify(prefix)}`);
  return [
    SHARED_BY_PARTIES,
    ...(remaining === undefined ? [] : [`any party can ${remaining}`]),
    ...parties.flatMap((party) => party.rights.map((right) => `${party.name} can ${rights[right]}`)),
    ...parties.flatMap(({ name, prefixes }) => prefixes.map((prefix) => `${name} can write ${placeOf(prefix)}`)),
    ...lifetimesOf(parties).map(
      (prefix) => `whoever can write ${placeOf(prefix)} can change others' leased keys there`,
    ),
  ].map((text) => ({ kind: "power", text }));
}

/** The state holds only the fingerprint of a proposal, so the reader must get its file from the party. */
export function pendingIn(ballot: Ballot, cluster: Electorate, program: string | undefined): Notice[] {
  const grants = program === undefined ? "grants" : `${program} grants`;
  // `grants show` also lists these notices, so only its first line says anything about the file.
  const advice =
    "ask its party for the proposal, and save it as grants.json. " +
    `Read it with \`${grants} show grants.json\`, whose first line must have this fingerprint. ` +
    `To approve it too, add the --home of your replica to: ${grants} approve grants.json`;
  return votesOf(ballot, cluster).flatMap(({ replica, fingerprint }) => {
    if (fingerprint === null) return [];
    const approval = `replica ${cluster.replicaKeys.indexOf(replica)} approves the grants ${fingerprint}`;
    return { kind: "pending", text: `${approval}, which need ${approvalsNeeded(cluster)} approvals; ${advice}` };
  });
}
