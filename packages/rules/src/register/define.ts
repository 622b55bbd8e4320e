/** Puts the register together for an application's roles. */
import type { AppReader, OrderedReader, OrderedStore, QueryContext, StandardSchema } from "@narses/core";
import { handlersWith, requireHolder, type RegisterHandlers } from "./handlers.ts";
import {
  foundersIn,
  LABEL,
  operationSchema,
  SERVER_ROLES,
  type PartyKeys,
  type RegisterOperation,
  type ServerRole,
} from "./messages.ts";
import { currentRows, encryptionKeys, hasParty, partyNames, setParty, validRowOf, type Holder } from "./rows.ts";

/** The options of {@link defineRegister}. A role has 1 to 40 lowercase letters, digits or hyphens. */
export interface RegisterOptions<UserRole extends string, WorkerRole extends string> {
  /** The roles that a login server may give to people. The default is the one role `user`. */
  readonly userRoles?: readonly UserRole[];
  /** The roles that a manager may give to programs, whose keys last until they are removed. There are none by default. */
  readonly workerRoles?: readonly WorkerRole[];
  /** The roles that may read all blocks, events and state. The default is `gateway`. A user's role cannot be listed. */
  readonly readers?: readonly NoInfer<ServerRole | WorkerRole>[];
  /** How long a user's key lasts, in milliseconds. The default is 12 hours, and the minimum is ten minutes. */
  readonly userKeyMs?: number;
}

/** The context of a handler or of a question. */
type Sender = { readonly store: AppReader } & (
  | { readonly publicKey: Uint8Array }
  | { readonly caller: () => { readonly publicKey: Uint8Array } }
);

/** The parts of the register, which go into `defineApplication`, and its lookups. */
export interface Register<UserRole extends string, WorkerRole extends string> {
  /** Spread this into the application. It is one object, because `partyOf` without `mayRead` lets every user read. */
  readonly access: {
    /** Takes an object that maps the name of each party to its {@link PartyKeys}. */
    readonly genesis: (data: unknown, store: OrderedStore) => void;
    readonly partyOf: (publicKey: Uint8Array, context: Pick<QueryContext, "store">) => string | undefined;
    readonly mayRead: (publicKey: Uint8Array, context: Pick<QueryContext, "store">) => boolean;
  };
  /** Spread this into the application's `handlers`. */
  readonly handlers: RegisterHandlers;
  /** Returns a schema that accepts the register's operations and the application's own. */
  operation<Input, Output>(
    own: StandardSchema<Input, Output>,
  ): StandardSchema<Input | RegisterOperation<UserRole, WorkerRole>, Output | RegisterOperation<UserRole, WorkerRole>>;
  /**
   * Returns the holder of the key that has sent this operation or question.
   *
   * @throws AppRejection NOT_ALLOWED unless the key has one of the roles.
   */
  requireRole<Role extends ServerRole | UserRole | WorkerRole>(
    context: Sender,
    ...roles: readonly [Role, ...Role[]]
  ): Holder<Role>;
  /** Returns the holder of a key, unless the key is unknown or has ended. */
  holderOf(store: AppReader, publicKey: Uint8Array): Holder<ServerRole | UserRole | WorkerRole> | undefined;
  /** Returns the names of all parties. */
  parties(store: OrderedReader): string[];
  /** Returns the workers of a party that have a key. */
  workersOf(store: OrderedReader, party: string): Holder<WorkerRole>[];
  /** Returns the public key to which values for a party are sealed. */
  encryptionKeyOf(store: AppReader, party: string): string | undefined;
  /**
   * Adds a party, or ends all keys of an existing one and gives it these. It checks no sender and no consent, so call it
   * only in an `upgrade`, which the parties approve together.
   *
   * @throws RangeError if a key is malformed, is repeated, or belongs to another party.
   */
  setParty(store: OrderedStore, party: string, keys: PartyKeys): void;
}

const USER_KEY_MS_DEFAULT = 12 * 3_600_000;
/** A key that expired before its consent could be enrolled again. */
const USER_KEY_MS_MIN = 10 * 60_000;

function checkOptions(options: Required<RegisterOptions<string, string>>): void {
  const { userRoles, workerRoles, readers, userKeyMs } = options;
  const lasting = [...SERVER_ROLES, ...workerRoles];
  const all = [...lasting, ...userRoles];
  for (const [index, role] of all.entries()) {
    if (!LABEL.accepts(role)) throw new RangeError(`the role "${role}" must be ${LABEL.expected}`);
    if (all.indexOf(role) < index) throw new RangeError(`the register has the role "${role}" already; rename yours`);
  }
  for (const role of readers) {
    if (!lasting.includes(role))
      throw new RangeError(`"${role}" cannot be among the readers, who see all data; list only servers and workers`);
  }
  if (!Number.isSafeInteger(userKeyMs) || userKeyMs < USER_KEY_MS_MIN)
    throw new RangeError(`userKeyMs must be an integer of at least ${USER_KEY_MS_MIN}, got ${userKeyMs}`);
}

const holderIn = <Role extends string>({ party, role, name }: Holder): Holder<Role> => ({
  party,
  role: role as Role,
  name,
});

/**
 * Defines a register of keys, in which each party manages its own users, workers and servers. It uses the keys of the
 * state and the timers that begin with `register/`.
 *
 * @throws RangeError if an option is invalid.
 * @example
 * const register = defineRegister({ userRoles: ["clerk", "auditor"], workerRoles: ["importer"] });
 * const app = defineApplication({
 *   ...register.access,
 *   operation: register.operation(z.object({ type: z.literal("file"), id: z.string() })),
 *   handlers: {
 *     ...register.handlers,
 *     file({ id }, context) {
 *       const { party, name } = register.requireRole(context, "clerk", "importer");
 *       context.store.put(`claim/${party}/${id}`, { filedBy: name });
 *     },
 *   },
 * });
 */
export function defineRegister<const UserRole extends string = "user", const WorkerRole extends string = never>(
  options: RegisterOptions<UserRole, WorkerRole> = {},
): Register<UserRole, WorkerRole> {
  const { userRoles = ["user"], workerRoles = [], userKeyMs = USER_KEY_MS_DEFAULT } = options;
  const readers: readonly string[] = options.readers ?? ["gateway"];
  checkOptions({ userRoles, workerRoles, readers, userKeyMs });
  return {
    access: {
      genesis(data, store) {
        for (const [party, keys] of foundersIn(data)) setParty(store, party, keys);
      },
      partyOf: (publicKey, { store }) => validRowOf(publicKey, store)?.party,
      mayRead(publicKey, { store }) {
        const row = validRowOf(publicKey, store);
        // An earlier version may have given users a role that is now a worker's.
        return row !== undefined && row.kind !== "user" && readers.includes(row.role);
      },
    },
    handlers: handlersWith(userKeyMs),
    operation: (own) => operationSchema({ user: userRoles, worker: workerRoles }, own) as never,
    requireRole(context, ...roles) {
      const { publicKey } = "caller" in context ? context.caller() : context;
      return holderIn(requireHolder(publicKey, context.store, roles));
    },
    holderOf(store, publicKey) {
      const row = validRowOf(publicKey, store);
      return row === undefined ? undefined : holderIn(row);
    },
    parties: partyNames,
    workersOf(store, party) {
      const rows = hasParty(store, party) ? currentRows(store, party, "worker") : [];
      return rows.filter(({ value }) => !value.hasEnded).map(({ value }) => holderIn(value));
    },
    encryptionKeyOf: (store, party) => encryptionKeys.get(store, party),
    setParty,
  };
}
