/** Changes users and roles, with etcd's rules and in the order of etcd's checks. */
import { bytesEqual, type OrderedStore, type Table } from "narses";
import { authStatusOf, roles, ROOT, saveAuthStatus, users, type AuthStatus, type User } from "./accounts.ts";
import type { AuthChange, OperationOf, Permission, Span } from "./operations.ts";
import { checkRoot } from "./permissions.ts";
import { refusal } from "./refusals.ts";
import { isEmpty } from "./spans.ts";

/** The most users, and the most roles. A further one is refused. */
const ACCOUNTS_MAX = 1_000;
/** The most roles of one user. A further one is refused. */
const USER_ROLES_MAX = 256;
/** The most bytes of one role's permissions. A further permission is refused. */
const ROLE_BYTES_MAX: number = 64 << 10;

function userNamed(store: OrderedStore, name: string): User {
  const user = users.get(store, name);
  if (user === undefined) throw refusal("USER_NOT_FOUND");
  return user;
}

function roleNamed(store: OrderedStore, name: string): readonly Permission[] {
  const role = roles.get(store, name);
  if (role === undefined) throw refusal("ROLE_NOT_FOUND");
  return role;
}

function checkRoom(store: OrderedStore, table: Table<unknown>): void {
  if (table.page(store, { limit: ACCOUNTS_MAX }).length === ACCOUNTS_MAX) throw refusal("AUTH_TOO_LARGE");
}

/** While authentication is on, the user root and its role root must stay. */
function protectRoot({ isEnabled }: AuthStatus, ...names: string[]): void {
  if (isEnabled && names.every((name) => name === ROOT)) throw refusal("INVALID_AUTH_MANAGEMENT");
}

const isSame = (a: Span, b: Span): boolean => bytesEqual(a.key, b.key) && bytesEqual(a.end, b.end);

function grantPermission(store: OrderedStore, name: string, permission: Permission): void {
  if (permission.key.length === 0 || isEmpty(permission)) throw refusal("INVALID_AUTH_MANAGEMENT");
  const role = [...roleNamed(store, name)];
  const index = role.findIndex((own) => isSame(own, permission));
  role[index < 0 ? role.length : index] = permission;
  const bytes = role.reduce((sum, { key, end }) => sum + key.length + end.length + 32, 0);
  if (bytes > ROLE_BYTES_MAX) throw refusal("AUTH_TOO_LARGE");
  role.sort((a, b) => Buffer.compare(a.key, b.key));
  roles.put(store, name, role);
}

function revokePermission(store: OrderedStore, name: string, span: Span): void {
  const role = roleNamed(store, name);
  const kept = role.filter((own) => !isSame(own, span));
  if (kept.length === role.length) throw refusal("PERMISSION_NOT_GRANTED");
  roles.put(store, name, kept);
}

/** Returns false if the user has the role already. */
function grantRole(store: OrderedStore, name: string, role: string): boolean {
  const user = userNamed(store, name);
  if (role !== ROOT) roleNamed(store, role);
  if (user.roles.includes(role)) return false;
  if (user.roles.length === USER_ROLES_MAX) throw refusal("AUTH_TOO_LARGE");
  users.put(store, name, { ...user, roles: [...user.roles, role].sort() });
  return true;
}

function revokeRole(store: OrderedStore, name: string, role: string): void {
  const user = userNamed(store, name);
  if (!user.roles.includes(role)) throw refusal("ROLE_NOT_GRANTED");
  users.put(store, name, { ...user, roles: user.roles.filter((own) => own !== role) });
}

function deleteRole(store: OrderedStore, role: string): void {
  roleNamed(store, role);
  roles.delete(store, role);
  for (const { id, value } of users.all(store)) if (value.roles.includes(role)) revokeRole(store, id, role);
}

function enable(store: OrderedStore, status: AuthStatus): AuthStatus {
  if (status.isEnabled) return status;
  const root = users.get(store, ROOT);
  if (root === undefined) throw refusal("NO_ROOT_USER");
  if (!root.roles.includes(ROOT)) throw refusal("NO_ROOT_ROLE");
  return { ...status, isEnabled: true, since: status.revision };
}

/** Applies a change, and returns the status after it. */
function change(store: OrderedStore, status: AuthStatus, asked: AuthChange): AuthStatus {
  const next = { ...status, revision: status.revision + 1 };
  switch (asked.type) {
    case "enable":
      return enable(store, status);
    case "disable":
      return status.isEnabled ? { ...next, isEnabled: false } : status;
    case "add-user":
      if (asked.user === "") throw refusal("USER_EMPTY");
      if (users.get(store, asked.user) !== undefined) throw refusal("USER_EXISTS");
      checkRoom(store, users);
      users.put(store, asked.user, { secret: asked.secret, since: next.revision, roles: [] });
      return next;
    case "set-password": {
      const user = userNamed(store, asked.user);
      const secret = user.secret === null ? null : asked.secret;
      users.put(store, asked.user, { ...user, secret, since: next.revision });
      return next;
    }
    case "delete-user":
      protectRoot(status, asked.user);
      userNamed(store, asked.user);
      users.delete(store, asked.user);
      return next;
    case "grant-role":
      return grantRole(store, asked.user, asked.role) ? next : status;
    case "revoke-role":
      protectRoot(status, asked.user, asked.role);
      revokeRole(store, asked.user, asked.role);
      return next;
    case "add-role":
      if (asked.role === "") throw refusal("ROLE_EMPTY");
      if (roles.get(store, asked.role) !== undefined) throw refusal("ROLE_EXISTS");
      checkRoom(store, roles);
      roles.put(store, asked.role, []);
      return next;
    case "delete-role":
      protectRoot(status, asked.role);
      deleteRole(store, asked.role);
      return next;
    case "grant-permission":
      grantPermission(store, asked.role, asked.permission);
      return next;
    case "revoke-permission":
      revokePermission(store, asked.role, asked.span);
      return next;
  }
}

export function changeAuth(store: OrderedStore, operation: OperationOf<"auth">): void {
  checkRoot(store, operation.caller);
  saveAuthStatus(store, change(store, authStatusOf(store), operation.change));
}

/** Also gives a password to a root who had only a certificate. It never refuses, so no party can make a change fail. */
export function resetRoot(store: OrderedStore, secret: string): void {
  const status = authStatusOf(store);
  const revision = status.revision + 1;
  users.put(store, ROOT, { roles: [ROOT], ...users.get(store, ROOT), secret, since: revision });
  saveAuthStatus(store, { ...status, revision });
}
