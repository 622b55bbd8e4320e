/** Defines the keys of the replicated state. The application cannot reach keys outside its own prefix. */
import type { ClientId } from "@narses/core";
import { APP_STATE_PREFIX, INDEX_PREFIX } from "@narses/wire";

/** The key of the cluster id. Genesis writes it, so its presence shows that genesis has run. */
export const CONFIG_KEY = "c/config";
/** The key of the state machine's version that applies to the state. If the key is absent, the version is 1. */
export const APP_VERSION_KEY = "c/app-version";
/** The key of the hash of that version's rules file. It is absent if the parties have approved none. */
export const APP_HASH_KEY = "c/app-hash";
/** The key of the counts of a migration's timers. See `timers/migration.ts`. */
export const MIGRATION_KEY = "c/migration";

/** The prefix of the application's timer records. */
export const TIMER_PREFIX = "t/";
/** Returns whether operations write this key. All other keys are the framework's bookkeeping for bundles. */
export const isOfApplication = (key: string): boolean =>
  [APP_STATE_PREFIX, TIMER_PREFIX, INDEX_PREFIX, "c/"].some((prefix) => key.startsWith(prefix));

const APP_PREFIX = APP_STATE_PREFIX;
/** The maximum length of an application's key, in UTF-8 bytes. It is the state store's limit minus the prefix. */
export const APP_KEY_BYTES_MAX: number = 512 - APP_PREFIX.length;

const utf8 = new TextEncoder();

/**
 * The last key that `appKey` converted, and the result. A key that was read is usually written next, and reusing the
 * string saves the maps from hashing it again.
 */
let last = { key: "", full: "" };

/**
 * Returns the state key for an application's key. The outcome depends only on the key, so it is deterministic.
 * @throws TypeError if the state cannot hold the key.
 */
export function appKey(key: unknown): string {
  if (key === last.key && last.full !== "") return last.full;
  if (typeof key !== "string" || key.length === 0)
    throw new TypeError(`a state key must be a non-empty string, got ${typeof key}`);
  // A UTF-16 unit takes at most three UTF-8 bytes, so a short key need not be encoded to check its length.
  if (3 * key.length > APP_KEY_BYTES_MAX && utf8.encode(key).length > APP_KEY_BYTES_MAX) {
    throw new TypeError(
      `a state key must have at most ${APP_KEY_BYTES_MAX} UTF-8 bytes: ${JSON.stringify(key.slice(0, 40))}…`,
    );
  }
  // Testing a concatenated string flattens it. Testing `full` instead of `key` pays that cost only once.
  const full = APP_PREFIX + key;
  if (LONE_SURROGATE.test(full))
    throw new TypeError("a state key must be well-formed Unicode, it has a lone surrogate");
  last = { key, full };
  return full;
}

/** Keys with lone surrogates are refused, because two different keys could encode to the same UTF-8 bytes. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** The key of the session count and the table's floor. See `sessions/session-table.ts`. */
export const SESSION_TABLE_KEY = "s/table";
/** Returns the key that names the session at this position of the table. */
export const tableEntryKey = (position: number): string => `s/table/${position}`;
/** Returns the key of the record that lists a client's sessions. */
export const clientKey = (client: ClientId): string => `s/${client}`;

/** The keys of a client's last session, and of the reply record that it used last. */
interface RecentKeys {
  readonly session: number;
  readonly key: string;
  reply: { readonly ridFirst: number; readonly key: string } | undefined;
}

/** Each bundle needs its keys several times. A string that is used again is neither built nor hashed again. */
const recentKeys = new Map<ClientId, RecentKeys>();
const RECENT_CLIENTS_MAX = 1_024;

/** Above 2^53, a double prints only its leading digits, and the language leaves the last of them open. */
const digitsOf = (session: number): string => String(Number.isSafeInteger(session) ? session : BigInt(session));

function keysOf({ client, session }: SessionName): RecentKeys {
  const known = recentKeys.get(client);
  if (known?.session === session) return known;
  if (recentKeys.size >= RECENT_CLIENTS_MAX) recentKeys.clear();
  const keys = { session, key: ["s", client, digitsOf(session)].join("/"), reply: undefined };
  recentKeys.set(client, keys);
  return keys;
}

export const sessionKey = (name: SessionName): string => keysOf(name).key;
/** Returns the prefix of the keys of a session's reply records. */
export const sessionReplies = ({ client, session }: SessionName): string => `r/${client}/${digitsOf(session)}/`;

export function replyKey(name: SessionName, ridFirst: number): string {
  const keys = keysOf(name);
  if (keys.reply?.ridFirst !== ridFirst) keys.reply = { ridFirst, key: `${sessionReplies(name)}${ridFirst}` };
  return keys.reply.key;
}

/** Identifies a session. Different clients may use the same session number. A `Bundle` has these two fields as well. */
export interface SessionName {
  readonly client: ClientId;
  readonly session: number;
}
