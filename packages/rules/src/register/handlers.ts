/** The operations with which a party changes its own keys. */
import { AppRejection, toHex, type AppReader, type OperationContext } from "@narses/core";
import { isSigned, type Consent } from "./consent.ts";
import type { RegisterOperation } from "./messages.ts";
import {
  addRow,
  currentRows,
  deleteRow,
  encryptionKeys,
  endGeneration,
  endRow,
  groupOf,
  outdatedKey,
  rowOf,
  ROWS_PER_HOLDER,
  ROWS_PER_PARTY,
  validRowOf,
  type Holder,
  type Kind,
} from "./rows.ts";

/** The codes with which the register refuses. Add them to the `refusal` of `declareTypes`. */
export type RegisterRefusal = "NOT_ALLOWED" | "NO_CONSENT" | "KEY_KNOWN" | "QUOTA";

type Own<Type> = Extract<RegisterOperation, { type: Type }>;
type Context = Omit<OperationContext<Own<"expireKey">>, "emit">;

/** The handlers of the register's operations, for the `handlers` of `defineApplication`. */
export interface RegisterHandlers {
  readonly enrolUser: (op: Own<"enrolUser">, context: Context) => "enrolled";
  readonly removeUser: (op: Own<"removeUser">, context: Context) => "removed" | "had no key";
  readonly addWorker: (op: Own<"addWorker">, context: Context) => "added";
  readonly removeWorker: (op: Own<"removeWorker">, context: Context) => "removed" | "had no key";
  readonly replaceKey: (op: Own<"replaceKey">, context: Context) => "replaced";
  readonly setEncryptionKey: (op: Own<"setEncryptionKey">, context: Context) => "set";
  readonly expireKey: (op: Own<"expireKey">, context: Context) => void;
}

/** A manager's key is offline, so somebody needs time to fetch it. */
const CONSENT_MINUTES: Readonly<Record<Kind, number>> = { user: 10, worker: 60, server: 60 };
const SIGNATURE_UNITS = 1_000;

const refusal = (code: RegisterRefusal, message: string): AppRejection => new AppRejection(code, message);
const timerOf = (key: string): string => `register/${key}`;

export function requireHolder(publicKey: Uint8Array, store: AppReader, roles: readonly string[]): Holder {
  const row = validRowOf(publicKey, store);
  if (row === undefined || !roles.includes(row.role))
    throw refusal("NOT_ALLOWED", `this needs a key with the role ${roles.join(" or ")}`);
  return { party: row.party, role: row.role, name: row.name };
}

const partyOfSender = ({ publicKey, store }: Context, role: "login" | "manager"): string =>
  requireHolder(publicKey, store, [role]).party;

function expireAfter({ schedule, time }: Context, key: string, ms: number): void {
  schedule(timerOf(key), time + ms, { type: "expireKey", key });
}

interface NewKey extends Holder {
  readonly kind: Kind;
  readonly purpose: string;
  readonly consent: Consent;
}

function requireConsent(context: Context, { kind, party, purpose, consent }: NewKey): void {
  const { store, time, publicKey, membership } = context;
  const minutes = CONSENT_MINUTES[kind];
  if (rowOf(store, consent.key) !== undefined) throw refusal("KEY_KNOWN", "this key is already in the register");
  if (consent.until <= time) throw refusal("NO_CONSENT", "the key's consent has expired");
  if (consent.until > time + minutes * 60_000)
    throw refusal("NO_CONSENT", `the key's consent may last at most ${minutes} minutes`);
  const clusterId = membership?.cluster?.id ?? ""; // A test bench has no cluster.
  context.charge?.(SIGNATURE_UNITS);
  if (!isSigned(consent, { clusterId, party, sponsor: toHex(publicKey), purpose }))
    throw refusal("NO_CONSENT", "the key has not signed this cluster, party, sponsor and purpose");
}

function endKeyOf(context: Context, party: string, kind: Kind, name: string): "removed" | "had no key" {
  const row = currentRows(context.store, party, kind, name).find(({ value }) => !value.hasEnded);
  if (row === undefined) return "had no key";
  endRow(context.store, row);
  expireAfter(context, row.id, CONSENT_MINUTES[kind] * 60_000);
  return "removed";
}

function makeRoom({ store, cancel }: Context, { party, kind, name }: NewKey): void {
  if (currentRows(store, party, kind, name).length >= ROWS_PER_HOLDER)
    throw refusal("QUOTA", `this ${kind} has had too many keys; try again in ${CONSENT_MINUTES[kind]} minutes`);
  if (groupOf(store, party, kind).rows < ROWS_PER_PARTY[kind]) return;
  // A thief may have used up the quota, so a key of an earlier generation gives way.
  const outdated = outdatedKey(store, party, kind);
  if (outdated === undefined) throw refusal("QUOTA", `a party may have ${ROWS_PER_PARTY[kind]} keys of ${kind}s`);
  deleteRow(store, outdated);
  cancel(timerOf(outdated));
}

/** Gives a holder a new key, and ends the one that it had. */
function install(context: Context, key: NewKey): void {
  requireConsent(context, key);
  makeRoom(context, key);
  endKeyOf(context, key.party, key.kind, key.name);
  addRow(context.store, key.consent.key, key.kind, key);
}

export const handlersWith = (userKeyMs: number): RegisterHandlers => ({
  enrolUser({ name, role, attempt, consent }, context) {
    install(context, { kind: "user", party: partyOfSender(context, "login"), role, name, purpose: attempt, consent });
    expireAfter(context, consent.key, userKeyMs);
    return "enrolled";
  },
  removeUser: ({ name }, context) => endKeyOf(context, partyOfSender(context, "login"), "user", name),
  addWorker({ name, role, consent }, context) {
    install(context, { kind: "worker", party: partyOfSender(context, "manager"), role, name, purpose: role, consent });
    return "added";
  },
  removeWorker: ({ name }, context) => endKeyOf(context, partyOfSender(context, "manager"), "worker", name),
  replaceKey({ role, consent }, context) {
    const party = partyOfSender(context, "manager");
    install(context, { kind: "server", party, role, name: role, purpose: role, consent });
    // Whoever had the old login key may have enrolled keys under any name.
    if (role === "login") endGeneration(context.store, party, "user");
    return "replaced";
  },
  setEncryptionKey({ encryptionKey }, context) {
    encryptionKeys.put(context.store, partyOfSender(context, "manager"), encryptionKey);
    return "set";
  },
  expireKey({ key }, { store, timer }) {
    if (timer !== timerOf(key)) throw refusal("NOT_ALLOWED", "only its timer lets a key expire");
    const row = rowOf(store, key);
    // `setParty` cannot cancel timers, and may have made this a server's key again.
    if (row?.kind === "user" || row?.hasEnded === true) deleteRow(store, key);
  },
});
