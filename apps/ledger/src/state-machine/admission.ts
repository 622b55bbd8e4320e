/** Decides which keys the replicas admit, in a cluster that leaves that to the ledger. */
import { toHex, type AppMembership, type QueryContext } from "narses/client";
import { behavioursOf } from "./behaviours.ts";
import type { PayloadDigest } from "./digest.ts";
import { managerOf, partyIdOf, partyKeyOf, standingOf } from "./party-keys.ts";
import { memberOf } from "./records.ts";

/** Replicas take such a name as it is, and it is too short to equal a key. */
const PLAIN_NAME = /^[ -~]{1,63}$/;

export type AdmissionContext = QueryContext & { readonly membership?: AppMembership | undefined };

/** A member without a party pays for itself. */
function payerOfMember(key: string, context: QueryContext, digestOf: PayloadDigest): string | undefined {
  const { store } = context;
  const roles = memberOf(store, key)?.roles ?? [];
  const record = behavioursOf(context).hasPartyKeys ? partyKeyOf(store, key) : undefined;
  if (record === undefined) return roles.length > 0 ? key : undefined;
  const { party } = record;
  // A manager pays for itself, or a thief could use up the party's share and so keep the stolen key.
  if (record.isManager === true && managerOf(store, party) === key) return key;
  if (roles.length === 0) return undefined;
  if (standingOf(store, key)?.isActive !== true) return roles.includes("admin") ? key : undefined;
  return PLAIN_NAME.test(party) ? party : partyIdOf(party, digestOf);
}

/** Returns who pays for the key's requests, or undefined if the key may neither submit nor read. */
export function payerOf(publicKey: Uint8Array, context: AdmissionContext, digestOf: PayloadDigest): string | undefined {
  const key = toHex(publicKey);
  const payer = payerOfMember(key, context, digestOf);
  if (payer !== undefined || !behavioursOf(context).admitsApprovers) return payer;
  return context.membership?.approvers.keys.includes(key) === true ? key : undefined;
}
