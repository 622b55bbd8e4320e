/**
 * Says for which party a key acts, under rules 6. A key belongs to one party for ever, and an account belongs to the
 * party of its owner key. If a party has a manager, each of its active keys acts for all of its accounts.
 *
 *   party-key/<publicKey>   PartyKey, which is never deleted
 *   manager/<party>         the public key of its manager, or false
 *   added/<manager>         the keys that this manager has added and not removed
 *
 * These records repeat a part of the grants, which can be too long for the small budget of `partyOf`.
 */
import { toHex, type AppReader, type AppStore } from "narses/client";
import type { PayloadDigest } from "./digest.ts";
import type { Party } from "./operations.ts";
import { grantsOf, type Grant } from "./records.ts";
import { refuse } from "./refuse.ts";

export interface PartyKey {
  readonly party: string;
  /** The manager that added the key. A key from the grants has none. */
  readonly addedBy?: string;
  /** Whether the grants list the key now. */
  readonly isListed?: boolean;
  readonly isRemoved?: true;
  readonly isManager?: true;
}

/** What a key may do for its party now. */
export interface Standing {
  readonly party: string;
  /** False once the key has been removed, or its manager has been replaced. It then acts for no account at all. */
  readonly isActive: boolean;
  /** Whether the party has a manager. Without one, a key acts only for the accounts that it owns itself. */
  readonly isManaged: boolean;
}

export const partyKeyOf = (store: AppReader, key: string): PartyKey | undefined =>
  store.get(`party-key/${key}`) as PartyKey | undefined;
export const putPartyKey = (store: AppStore, key: string, record: PartyKey): void =>
  store.put(`party-key/${key}`, record);

export const keysAddedBy = (store: AppReader, manager: string): readonly string[] =>
  (store.get(`added/${manager}`) as readonly string[] | undefined) ?? [];
export const putKeysAddedBy = (store: AppStore, manager: string, keys: readonly string[]): void =>
  store.put(`added/${manager}`, keys);

/** Returns the id under which a party's idempotency keys are kept. It has the form of a client's id. */
export const partyIdOf = (party: string, digestOf: PayloadDigest): string => toHex(digestOf(["party", party]));

export const managerOf = (store: AppReader, party: string): string | undefined =>
  (store.get(`manager/${party}`) as string | false | undefined) || undefined;

/** Returns undefined for a key that has never belonged to a party. */
export function standingOf(store: AppReader, key: string): Standing | undefined {
  const record = partyKeyOf(store, key);
  if (record === undefined) return undefined;
  const manager = managerOf(store, record.party);
  const isManaged = manager !== undefined;
  // Without a manager, a key that the grants have dropped keeps its own accounts, as under the older rules.
  const isInForce = record.addedBy === undefined ? !isManaged || record.isListed === true : record.addedBy === manager;
  const isActive = isInForce && record.isRemoved !== true && record.isManager !== true;
  return { party: record.party, isActive, isManaged };
}

/** Returns the party in whose name the key may open accounts, and receive those of its other keys. */
export function partyOfActiveKey(store: AppReader, key: string): Grant | undefined {
  const standing = standingOf(store, key);
  if (standing?.isActive !== true) return undefined;
  const grant = grantsOf(store).find(({ name }) => name === standing.party);
  return standing.isManaged || grant?.keys.includes(key) === true ? grant : undefined;
}

function refuseKey(key: string, problem: string): never {
  refuse("NOT_ALLOWED", `parties: key ${key.slice(0, 16)}… ${problem}; use a new key`, {
    field: "parties",
    publicKey: key,
  });
}

/**
 * Refuses grants that would move a key, and with it its accounts, to another party. A manager must be a new key, because
 * the return of a replaced one would bring back every key that it has added.
 */
export function requireOwnKeys(store: AppReader, parties: readonly Party[]): void {
  for (const { name, keys, manager } of parties) {
    for (const key of keys) {
      const record = partyKeyOf(store, key);
      if (record?.isManager === true) refuseKey(key, "has been a manager, and can never act for accounts");
      if (record !== undefined && record.party !== name)
        refuseKey(key, `belongs to party ${JSON.stringify(record.party)} for ever`);
    }
    if (manager === undefined || managerOf(store, name) === manager) continue;
    if (partyKeyOf(store, manager) !== undefined) refuseKey(manager, "has served a party before, so it cannot manage");
  }
}

function markListed(store: AppStore, parties: readonly Party[], isListed: boolean): void {
  for (const { name: party, keys, manager } of parties) {
    for (const key of keys) putPartyKey(store, key, { ...partyKeyOf(store, key), party, isListed });
    if (manager !== undefined) putPartyKey(store, manager, { party, isManager: true });
    store.put(`manager/${party}`, isListed && (manager ?? false));
  }
}

/** Brings the records into line with grants that replace `before`. */
export function recordKeys(store: AppStore, before: readonly Party[], parties: readonly Party[]): void {
  markListed(store, before, false);
  markListed(store, parties, true);
}
