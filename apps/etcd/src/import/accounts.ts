/** Turns the users and roles of a snapshot into the changes that create them, and checks that the service takes those. */
import { isUtf8 } from "node:buffer";
import { keyBounds, keysInRange } from "@narses/core";
import { AppRejection, type KeyRange, type OrderedStore } from "narses";
import { BCRYPT_COST_MAX, isBcrypt } from "../service/bcrypt.ts";
import { ROOT } from "../state-machine/accounts.ts";
import { changeAuth } from "../state-machine/auth.ts";
import { NAME_LENGTH_MAX, type AuthChange, type OperationOf, type Permission } from "../state-machine/operations.ts";
import { invalidSnapshot, type Accounts, type StoredRole, type StoredUser } from "./snapshot.ts";

/** The import acts as root, so that it can go on after it has enabled authentication. */
export const asRoot = (change: AuthChange): OperationOf<"auth"> => ({
  type: "auth",
  caller: { name: ROOT, loginRevision: null },
  change,
});

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** etcd can list one range twice, and then allows what either entry allows. The service keeps one entry for a range. */
function permissionsOf({ keyPermission }: StoredRole): Iterable<Permission> {
  const byRange = new Map<string, Permission>();
  for (const { permType, key, range_end: end } of keyPermission) {
    const range = `${key.toHex()} ${end.toHex()}`;
    const earlier = byRange.get(range)?.access ?? permType;
    byRange.set(range, { key, end, access: earlier === permType ? permType : "READWRITE" });
  }
  return byRange.values();
}

function* changesOfRole(stored: StoredRole): Generator<AuthChange> {
  const role = textOf(stored.name);
  yield { type: "add-role", role };
  for (const permission of permissionsOf(stored)) yield { type: "grant-permission", role, permission };
}

function* changesOfUser({ name, password, roles, options }: StoredUser): Generator<AuthChange> {
  const user = textOf(name);
  yield { type: "add-user", user, secret: options?.no_password === true ? null : textOf(password) };
  for (const role of roles) yield { type: "grant-role", user, role };
}

function emptyStore(): OrderedStore {
  const values = new Map<string, unknown>();
  const keys = (range: KeyRange = {}): readonly string[] => keysInRange(values.keys(), keyBounds(range));
  return {
    get: (key) => values.get(key),
    put: (key, value) => void values.set(key, value),
    delete: (key) => void values.delete(key),
    keys,
    range: (range) => keys(range).map((key) => ({ key, value: values.get(key) })),
  };
}

/** Applies a change with the replicas' own rules. Returns why they would refuse it, or why no login could use it. */
function tryChange(store: OrderedStore, change: AuthChange): string | undefined {
  if (change.type === "add-user" && change.secret !== null && !isBcrypt(change.secret))
    return `its password has no bcrypt hash with a cost of at most ${BCRYPT_COST_MAX}`;
  try {
    changeAuth(store, asRoot(change));
    return undefined;
  } catch (error) {
    if (!(error instanceof AppRejection)) throw error;
    return error.code === "INVALID_AUTH_MANAGEMENT" ? "a permission has an empty key or range" : error.message;
  }
}

/**
 * Returns the changes in the order in which they must run.
 * @throws CommandError SNAPSHOT_INVALID, which names the user or role that the service cannot keep.
 */
export function authChangesOf({ users, roles, isEnabled }: Accounts, path: string): readonly AuthChange[] {
  const store = emptyStore();
  const all: AuthChange[] = [];
  const add = (what: string, changes: Iterable<AuthChange>): void => {
    for (const change of changes) {
      const problem = tryChange(store, change);
      if (problem !== undefined) throw cannotKeep(what, problem);
      all.push(change);
    }
  };
  const cannotKeep = (what: string, problem: string): Error =>
    invalidSnapshot(path, `holds ${what}, which cannot be kept: ${problem}; change that in etcd, and save it again`);
  const describe = (kind: string, name: Uint8Array): string => {
    const what = `the ${kind} ${JSON.stringify(textOf(name).slice(0, NAME_LENGTH_MAX))}`;
    if (isUtf8(name) && textOf(name).length <= NAME_LENGTH_MAX) return what;
    throw cannotKeep(what, `a name must be UTF-8, with at most ${NAME_LENGTH_MAX} characters`);
  };

  for (const role of roles) add(describe("role", role.name), changesOfRole(role));
  for (const user of users) add(describe("user", user.name), changesOfUser(user));
  if (isEnabled) add("a store with authentication", [{ type: "enable" }]);
  return all;
}
