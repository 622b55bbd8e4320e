/** The register's operations and genesis. It checks them itself, so that an application may use any schema library. */
import type { StandardSchema } from "@narses/core";
import type { Consent } from "./consent.ts";

/** Each party has exactly one key in each of these roles. */
export type ServerRole = "manager" | "login" | "gateway";
export const SERVER_ROLES: readonly ServerRole[] = ["manager", "login", "gateway"];

/** A party's part of the genesis. The signing keys are public keys in hex. */
export interface PartyKeys {
  readonly manager: string;
  readonly login: string;
  readonly gateway: string;
  /** The public key to which others seal values for this party, such as an age recipient. */
  readonly encryptionKey?: string | undefined;
}

/** The operations that the register adds to an application. None names a party, so the sender's key decides. */
export type RegisterOperation<UserRole extends string = string, WorkerRole extends string = string> =
  | { type: "enrolUser"; name: string; role: UserRole; attempt: string; consent: Consent }
  | { type: "removeUser"; name: string }
  | { type: "addWorker"; name: string; role: WorkerRole; consent: Consent }
  | { type: "removeWorker"; name: string }
  | { type: "replaceKey"; role: ServerRole; consent: Consent }
  | { type: "setEncryptionKey"; encryptionKey: string }
  | { type: "expireKey"; key: string };

export interface Roles {
  readonly user: readonly string[];
  readonly worker: readonly string[];
}

interface Field {
  readonly accepts: (value: unknown) => boolean;
  readonly expected: string;
}
type Fields = Readonly<Record<string, Field>>;

const matching = (pattern: RegExp, expected: string): Field => ({
  accepts: (value) => typeof value === "string" && pattern.test(value),
  expected,
});
const oneOf = (roles: readonly string[]): Field => ({
  accepts: (value) => roles.some((role) => role === value),
  expected: `one of the roles ${JSON.stringify(roles)}`,
});
const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The names of parties and roles. They are too short to equal the id of a login attempt, as a consent's purpose. */
export const LABEL: Field = matching(/^[a-z0-9-]{1,40}$/, "1 to 40 lowercase letters, digits or hyphens");
const HEX_32 = matching(/^[0-9a-f]{64}$/, "64 lowercase hex digits");
const SIGNATURE = matching(/^[0-9a-f]{128}$/, "128 lowercase hex digits");
/** OpenID Connect allows a subject of this form. */
const NAME = matching(/^[ -~]{1,255}$/, "1 to 255 ASCII characters");
/** A post-quantum recipient of age has about 2,000 characters. An identity in its place would be published. */
const ENCRYPTION_KEY = matching(
  /^(?!AGE-(?:SECRET-KEY|PLUGIN)-)[!-~]{1,4096}$/i,
  "a public key of 1 to 4096 ASCII characters without spaces, and never a secret identity",
);
const CONSENT: Field = {
  accepts: (value) =>
    isRecord(value) &&
    HEX_32.accepts(value["key"]) &&
    Number.isSafeInteger(value["until"]) &&
    SIGNATURE.accepts(value["signature"]),
  expected: "a result of signConsent",
};

const issuesOf = (fields: Fields, value: Record<string, unknown>): { message: string; path: string[] }[] =>
  Object.entries(fields)
    .filter(([name, { accepts }]) => !accepts(value[name]))
    .map(([name, { expected }]) => ({ message: `must be ${expected}`, path: [name] }));

/** Returns a schema that checks the register's operations, and passes all others to `own`. */
export function operationSchema(roles: Roles, own: StandardSchema): StandardSchema {
  const fieldsByType = new Map<unknown, Fields>(
    Object.entries({
      enrolUser: { name: NAME, role: oneOf(roles.user), attempt: HEX_32, consent: CONSENT },
      removeUser: { name: NAME },
      addWorker: { name: NAME, role: oneOf(roles.worker), consent: CONSENT },
      removeWorker: { name: NAME },
      replaceKey: { role: oneOf(SERVER_ROLES), consent: CONSENT },
      setEncryptionKey: { encryptionKey: ENCRYPTION_KEY },
      expireKey: { key: HEX_32 },
    } satisfies Record<RegisterOperation["type"], Fields>),
  );
  return {
    "~standard": {
      version: 1,
      vendor: "narses",
      validate(value) {
        const fields = isRecord(value) ? fieldsByType.get(value["type"]) : undefined;
        if (fields === undefined) return own["~standard"].validate(value);
        const issues = issuesOf(fields, value as Record<string, unknown>);
        return issues.length > 0 ? { issues } : { value };
      },
    },
  };
}

/** @throws RangeError, which names the party and the field at fault. */
export function checkPartyKeys(party: string, keys: unknown): PartyKeys {
  if (!LABEL.accepts(party)) throw new RangeError(`the name of the party "${party}" must be ${LABEL.expected}`);
  const given = isRecord(keys) ? keys : {};
  const optional = given["encryptionKey"] === undefined ? {} : { encryptionKey: ENCRYPTION_KEY };
  const [issue] = issuesOf({ manager: HEX_32, login: HEX_32, gateway: HEX_32, ...optional }, given);
  if (issue !== undefined) throw new RangeError(`the field ${issue.path[0]} of the party ${party} ${issue.message}`);
  return keys as PartyKeys;
}

export function foundersIn(data: unknown): readonly (readonly [string, unknown])[] {
  const founders = isRecord(data) ? Object.entries(data) : [];
  if (founders.length === 0)
    throw new RangeError('the genesis must list the parties, as in {"acme": {"manager": …, "login": …, "gateway": …}}');
  return founders;
}
