/**
 * Lets a party's manager add and remove that party's keys, under rules 6. A manager changes no role of an admin and no
 * issuer, because those concern all parties.
 */
import { fromHex, toHex, verifyingKey, type AppStore, type OperationContext } from "narses/client";
import { GRANT_ENTRIES_MAX } from "./limits.ts";
import type { ChangeKeys, KeyConsent } from "./operations.ts";
import { keysAddedBy, managerOf, partyKeyOf, putKeysAddedBy, putPartyKey } from "./party-keys.ts";
import { memberOf, putMember } from "./records.ts";
import { refuse } from "./refuse.ts";

export interface KeysChanged {
  readonly replayed: boolean;
  readonly party: string;
}

interface Manager {
  readonly party: string;
  readonly manager: string;
}

/** The units of work for checking one signature. */
const SIGNATURE_WORK = 2_000;

/** Returns what a new key signs. Without its consent, a party could claim the key of another. */
export const consentText = (clusterId: string, { party, manager }: Manager): Uint8Array =>
  new TextEncoder().encode(JSON.stringify(["narses-ledger/party-key/1", clusterId, party, manager]));

function isSigned({ publicKey, signature }: KeyConsent, text: Uint8Array): boolean {
  try {
    return verifyingKey(fromHex(publicKey)).verify(text, fromHex(signature));
  } catch {
    return false; // These bytes are no public key.
  }
}

/** Returns whether anything has changed. */
function removeKey(store: AppStore, { party, manager }: Manager, key: string): boolean {
  const record = partyKeyOf(store, key);
  if (record?.party !== party || record.isManager === true)
    refuse("NOT_ALLOWED", `remove: key ${key.slice(0, 16)}… does not act for party ${JSON.stringify(party)}`, {
      field: "remove",
    });
  if (record.isRemoved === true) return false;
  putPartyKey(store, key, { ...record, isRemoved: true });
  const others = keysAddedBy(store, manager).filter((added) => added !== key);
  putKeysAddedBy(store, manager, others);
  return true;
}

/** Returns whether anything has changed. */
function addKey(context: OperationContext, by: Manager, consent: KeyConsent): boolean {
  const { store } = context;
  const { party, manager } = by;
  const { publicKey } = consent;
  const added = keysAddedBy(store, manager);
  if (added.includes(publicKey)) return false;
  if (partyKeyOf(store, publicKey) !== undefined || memberOf(store, publicKey) !== undefined)
    refuse("NOT_ALLOWED", `add: the ledger already knows key ${publicKey.slice(0, 16)}…; create a new one`, {
      field: "add",
    });
  if (added.length >= GRANT_ENTRIES_MAX)
    refuse("LIMIT_REACHED", `add: this manager has added ${GRANT_ENTRIES_MAX} keys; remove one first`, {
      field: "add",
    });
  context.charge?.(SIGNATURE_WORK);
  if (!isSigned(consent, consentText(context.membership?.cluster?.id ?? "", by)))
    refuse("NOT_ALLOWED", `add: the new key has not signed its consent to join party ${JSON.stringify(party)}`, {
      field: "add.signature",
    });
  putPartyKey(store, publicKey, { party, addedBy: manager });
  putMember(store, { publicKey, name: party, roles: ["member"], isAdded: true });
  putKeysAddedBy(store, manager, [...added, publicKey]);
  return true;
}

export function changeKeys({ add, remove }: ChangeKeys, context: OperationContext): KeysChanged {
  const { store } = context;
  const manager = toHex(context.publicKey);
  const party = partyKeyOf(store, manager)?.party;
  if (party === undefined || managerOf(store, party) !== manager)
    refuse("NOT_ALLOWED", `only a party's manager may change its keys; key ${manager.slice(0, 16)}… is none`, {
      role: "manager",
    });
  // The removal comes first, so that a party with the most keys can still replace one.
  const hasRemoved = remove !== undefined && removeKey(store, { party, manager }, remove);
  const hasAdded = add !== undefined && addKey(context, { party, manager }, add);
  return { replayed: !hasRemoved && !hasAdded, party };
}
