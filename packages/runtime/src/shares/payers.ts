/** Names the payers of a cluster that admits by party. No such name can be a client id. */
import { toHex, type Bundle, type ReplicaId } from "@narses/core";

export const payerOfParty = (party: string | undefined): string | undefined => party && `party ${party}`;

/**
 * The replica that relays a stranger's bundle pays for it. With one debt for all strangers, a faulty replica could make a
 * lagging primary hold the bundle of a new user.
 */
export function payerAmongParties(
  partyOf: (key: string) => string | undefined,
): (bundle: Bundle, relayedBy: ReplicaId | undefined) => string {
  return (bundle, relayedBy) =>
    payerOfParty(partyOf(toHex(bundle.publicKey))) ??
    (relayedBy === undefined ? "reconfigurations" : `replica ${relayedBy}`);
}
