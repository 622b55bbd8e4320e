/** The Auth service. The state machine holds users and roles, and the gateway checks passwords and issues tokens. */
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { EtcdError, type Call, type EtcdService, type Unary } from "../protocol/service.ts";
import { authStatusOf, roles, ROOT, users, type User } from "../state-machine/accounts.ts";
import { NAME_LENGTH_MAX, type AuthChange, type Caller } from "../state-machine/operations.ts";
import { checkRoot, rightsOf } from "../state-machine/permissions.ts";
import { refusal } from "../state-machine/refusals.ts";
import { NO_BYTES } from "../state-machine/spans.ts";
import type { Backend } from "./backend.ts";
import { etcdError, STATUS } from "./errors.ts";
import { Passwords } from "./passwords.ts";

interface Headed {
  readonly header: pb.ResponseHeader;
}

const userNamed = (store: OrderedReader, name: string): User | undefined =>
  name.length > NAME_LENGTH_MAX ? undefined : users.get(store, name);

async function authenticate(
  backend: Backend,
  passwords: Passwords,
  { name, password }: pb.AuthenticateRequest,
): Promise<pb.AuthenticateResponse> {
  const { status, user, revision } = await backend.read((store, meta) => ({
    status: authStatusOf(store),
    user: userNamed(store, name),
    revision: meta.revision,
  }));
  if (!status.isEnabled) throw etcdError("FAILED_PRECONDITION", "authentication is not enabled");
  if (user?.secret === null)
    throw new EtcdError(STATUS.UNKNOWN, "auth: authentication failed, password was given for no password user");
  if (user === undefined || !(await passwords.matches(password, user.secret)))
    throw etcdError("INVALID_ARGUMENT", "authentication failed, invalid user ID or password");
  return { header: backend.header(revision), token: backend.tokens.issue(name, status.revision) };
}

function secretOf(passwords: Passwords, request: { password: string; hashedPassword: string }): Promise<string> {
  if (request.hashedPassword === "") return passwords.secretOf(request.password);
  throw etcdError("INVALID_ARGUMENT", "this service takes no hashed passwords; send the password itself");
}

/** A user may read their own entry and their own roles. */
function getUser(store: OrderedReader, caller: Caller, name: string): pb.AuthUserGetResponse {
  if (rightsOf(store, caller) !== "everything" && caller?.name !== name) throw refusal("PERMISSION_DENIED");
  const user = userNamed(store, name);
  if (user === undefined) throw refusal("USER_NOT_FOUND");
  return { roles: [...user.roles] };
}

function getRole(store: OrderedReader, caller: Caller, name: string): pb.AuthRoleGetResponse {
  const isOwn = caller !== null && userNamed(store, caller.name)?.roles.includes(name) === true;
  if (rightsOf(store, caller) !== "everything" && !isOwn) throw refusal("PERMISSION_DENIED");
  const role = name.length > NAME_LENGTH_MAX ? undefined : roles.get(store, name);
  if (role === undefined) throw refusal("ROLE_NOT_FOUND");
  if (name === ROOT) return { perm: [{ permType: "READWRITE", key: NO_BYTES, range_end: Uint8Array.of(0) }] };
  return { perm: role.map(({ access, key, end }) => ({ permType: access, key, range_end: end })) };
}

export function authService(backend: Backend): EtcdService["Auth"] {
  const passwords = new Passwords();
  const changing = <Q>(changeOf: (request: Q) => AuthChange | Promise<AuthChange>): Unary<Q, Headed> =>
    backend.unary(async (request: Q, call: Call) => {
      const change = await changeOf(request);
      const { revision } = await backend.submit({ type: "auth", caller: backend.tokens.callerOf(call), change });
      return { header: backend.header(revision) };
    });
  const reading = <Q, R>(read: (store: OrderedReader, caller: Caller, request: Q) => R): Unary<Q, R & Headed> =>
    backend.unary((request: Q, call: Call) =>
      backend.read((store, { revision }) => ({
        ...read(store, backend.tokens.callerOf(call), request),
        header: backend.header(revision),
      })),
    );
  return {
    AuthEnable: changing(() => ({ type: "enable" })),
    AuthDisable: changing(() => ({ type: "disable" })),
    AuthStatus: reading((store, caller) => {
      // The call needs no login, but a void token is refused.
      if (caller !== null) rightsOf(store, caller);
      const { isEnabled, revision } = authStatusOf(store);
      return { enabled: isEnabled, authRevision: revision };
    }),
    Authenticate: backend.unary((request) => authenticate(backend, passwords, request)),
    UserAdd: changing(async (request) => {
      const secret = request.options?.no_password === true ? null : await secretOf(passwords, request);
      return { type: "add-user", user: request.name, secret };
    }),
    UserGet: reading((store, caller, { name }) => getUser(store, caller, name)),
    UserList: reading((store, caller) => {
      checkRoot(store, caller);
      return { users: users.all(store).map(({ id }) => id) };
    }),
    UserDelete: changing(({ name }) => ({ type: "delete-user", user: name })),
    UserChangePassword: changing(async (request) => {
      return { type: "set-password", user: request.name, secret: await secretOf(passwords, request) };
    }),
    UserGrantRole: changing(({ user, role }) => ({ type: "grant-role", user, role })),
    UserRevokeRole: changing(({ name, role }) => ({ type: "revoke-role", user: name, role })),
    RoleAdd: changing(({ name }) => ({ type: "add-role", role: name })),
    RoleGet: reading((store, caller, { role }) => getRole(store, caller, role)),
    RoleList: reading((store, caller) => {
      checkRoot(store, caller);
      return { roles: roles.all(store).map(({ id }) => id) };
    }),
    RoleDelete: changing(({ role }) => ({ type: "delete-role", role })),
    RoleGrantPermission: changing(({ name, perm }) => {
      if (perm === undefined) throw etcdError("INVALID_ARGUMENT", "permission not given");
      const permission = { access: perm.permType, key: perm.key, end: perm.range_end };
      return { type: "grant-permission", role: name, permission };
    }),
    RoleRevokePermission: changing(({ role, key, range_end }) => {
      return { type: "revoke-permission", role, span: { key, end: range_end } };
    }),
  };
}
