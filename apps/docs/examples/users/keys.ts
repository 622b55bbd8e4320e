/** The register of keys. It knows nothing of the notes, so another application can take it as it is. */
import { assert, defineTable, fromHex, toHex, verifyingKey } from "narses/client";
import type { AppReader, AppStore, AppTypes, HandlerContext } from "narses/client";
import { consentText, founders, type Consent, type Op } from "./messages.ts";

export const KEY_MS = 12 * 3_600_000;
export const CONSENT_MS = 10 * 60_000;
export const KEYS_PER_PARTY = 1_000;
export const KEYS_PER_USER = 10;

interface Party {
  readonly login: string;
  readonly gateway: string;
  /** It grows when the login server's key is replaced, which ends the users' keys of all earlier generations. */
  readonly generation: number;
  /** The number of users' keys in the table, including the ended ones. */
  readonly used: number;
}

interface UserKey {
  readonly role: "user";
  readonly party: string;
  readonly user: string;
  readonly generation: number;
  readonly hasEnded: boolean;
}
type Key = UserKey | { readonly role: "manager" | "login" | "gateway"; readonly party: string };

type Context = HandlerContext<Op, AppTypes>;
type Own<Type> = Extract<Op, { type: Type }>;

const parties = defineTable<Party>("party/");
const keys = defineTable<Key>("key/").withIndex("user", (row) =>
  row.role === "user" ? [row.party, row.generation, row.user] : undefined,
);

function partyNamed(store: AppReader, name: string): Party {
  const party = parties.get(store, name);
  assert(party !== undefined, "every key has a party");
  return party;
}

/**
 * Returns the row of a key, unless the key is unknown or has ended. Expiry is left to timers, because replicas remember
 * an answer of `partyOf` across blocks only if it has not read the time.
 */
export function holderOf(publicKey: Uint8Array, store: AppReader): Key | undefined {
  const row = keys.get(store, toHex(publicKey));
  if (row?.role !== "user") return row;
  return !row.hasEnded && row.generation === partyNamed(store, row.party).generation ? row : undefined;
}

/** Returns the sender's party. No operation names a party, so nobody can act for another one. */
function partyOfSender(context: Context, role: Key["role"]): string {
  const row = holderOf(context.publicKey, context.store);
  if (row?.role !== role) throw context.refusal("NOT_ALLOWED", `this needs a party's ${role} key`);
  return row.party;
}

function isSigned({ key, signature }: Consent, text: Uint8Array): boolean {
  try {
    return verifyingKey(fromHex(key)).verify(text, fromHex(signature));
  } catch {
    return false; // These bytes are no public key.
  }
}

/** Without this check, a party could claim another's key, and have its old signed operations executed. */
function requireConsent(context: Context, party: string, purpose: string, consent: Consent): void {
  const { store, time, publicKey, membership, refusal } = context;
  if (keys.get(store, consent.key) !== undefined) throw refusal("KEY_KNOWN", "this key is already in the register");
  if (consent.until <= time) throw refusal("NO_CONSENT", "the key's consent has expired");
  const clusterId = membership?.cluster?.id ?? ""; // A test bench has no cluster.
  const text = consentText({ clusterId, party, sponsor: toHex(publicKey), purpose, until: consent.until });
  context.charge?.(1_000);
  if (!isSigned(consent, text)) throw refusal("NO_CONSENT", "the key has not signed this enrolment");
}

function countKeys(store: AppStore, name: string, change: number): void {
  const party = partyNamed(store, name);
  parties.put(store, name, { ...party, used: party.used + change });
}

function forget({ store, cancel }: Context, key: string): void {
  const row = keys.get(store, key);
  if (row?.role !== "user") return;
  keys.delete(store, key);
  cancel(`key/${key}`);
  countKeys(store, row.party, -1);
}

/** Ends a user's key, and returns the user's rows as they were. */
function endKeyOf({ store, time, schedule }: Context, party: string, user: string): readonly UserKey[] {
  const equals = [party, partyNamed(store, party).generation, user] as const;
  return keys.find(store, "user", { equals, limit: KEYS_PER_USER }).map(({ id, value }) => {
    const row = value as UserKey;
    if (!row.hasEnded) {
      keys.put(store, id, { ...row, hasEnded: true });
      // The row outlasts the key's consent, so that nobody can submit the consent again.
      schedule(`key/${id}`, time + CONSENT_MS, { type: "expire", key: id });
    }
    return row;
  });
}

/** A thief may have used up the quota, so a key of an earlier generation gives way to a new one. */
function makeRoom(context: Context, party: string): void {
  const { generation, used } = partyNamed(context.store, party);
  if (used < KEYS_PER_PARTY) return;
  const [stale] = keys.find(context.store, "user", { from: [party], to: [party, generation], limit: 1 });
  if (stale === undefined) throw context.refusal("QUOTA", `a party may have ${KEYS_PER_PARTY} keys of users`);
  forget(context, stale.id);
}

export function foundParties(data: unknown, store: AppStore): void {
  for (const [party, own] of Object.entries(founders.parse(data))) {
    parties.put(store, party, { login: own.login, gateway: own.gateway, generation: 0, used: 0 });
    for (const role of ["manager", "login", "gateway"] as const) {
      if (keys.get(store, own[role]) !== undefined) throw new RangeError(`the genesis repeats the key ${own[role]}`);
      keys.put(store, own[role], { role, party });
    }
  }
}

export function enrol({ user, attempt, consent }: Own<"enrol">, context: Context): string {
  const { store, time, refusal } = context;
  const party = partyOfSender(context, "login");
  if (consent.until > time + CONSENT_MS) throw refusal("NO_CONSENT", "the key's consent lasts too long");
  requireConsent(context, party, attempt, consent);
  if (endKeyOf(context, party, user).length >= KEYS_PER_USER)
    throw refusal("QUOTA", "this user has logged in too often; try again in ten minutes");
  makeRoom(context, party);
  const { generation } = partyNamed(store, party);
  keys.put(store, consent.key, { role: "user", party, user, generation, hasEnded: false });
  countKeys(store, party, 1);
  context.schedule(`key/${consent.key}`, time + KEY_MS, { type: "expire", key: consent.key });
  return "enrolled";
}

export function remove({ user }: Own<"remove">, context: Context): string {
  const rows = endKeyOf(context, partyOfSender(context, "login"), user);
  return rows.every(({ hasEnded }) => hasEnded) ? "had no key" : "removed";
}

export function replace({ role, consent }: Own<"replace">, context: Context): string {
  const { store } = context;
  const name = partyOfSender(context, "manager");
  requireConsent(context, name, role, consent);
  const party = partyNamed(store, name);
  keys.delete(store, party[role]);
  keys.put(store, consent.key, { role, party: name });
  const generation = party.generation + (role === "login" ? 1 : 0);
  parties.put(store, name, { ...party, [role]: consent.key, generation });
  return "replaced";
}

export function expire({ key }: Own<"expire">, context: Context): void {
  if (context.timer === undefined) throw context.refusal("NOT_ALLOWED", "only its timer lets a key expire");
  forget(context, key);
}
