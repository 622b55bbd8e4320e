/** The tokens that this gateway has issued. They never leave it, so a client logs in again at another gateway. */
import { randomBytes } from "node:crypto";
import type { Call } from "../protocol/service.ts";
import type { Caller } from "../state-machine/operations.ts";

/** A token ends when it has not been used for this long. etcd has the same default. */
const TOKEN_IDLE_MS = 300_000;
/** The most tokens that a gateway keeps. The least recently used one ends first. */
const TOKENS_MAX = 65_536;

/** The state machine refuses this caller whenever authentication is on. */
const UNKNOWN_TOKEN: Caller = { name: "", loginRevision: 0 };

export class Tokens {
  /** The entries are in the order of their last use. */
  readonly #entries = new Map<string, { readonly caller: Caller; readonly usedAtMs: number }>();

  issue(name: string, loginRevision: number): string {
    const [oldest] = this.#entries.keys();
    if (oldest !== undefined && this.#entries.size >= TOKENS_MAX) this.#entries.delete(oldest);
    const token = randomBytes(24).toString("base64url");
    this.#entries.set(token, { caller: { name, loginRevision }, usedAtMs: performance.now() });
    return token;
  }

  /** Returns the user of a call. A token counts before a client certificate. */
  callerOf({ token, commonName }: Call): Caller {
    if (token === undefined) return commonName === undefined ? null : { name: commonName, loginRevision: null };
    const entry = this.#entries.get(token);
    this.#entries.delete(token);
    const now = performance.now();
    if (entry === undefined || now - entry.usedAtMs > TOKEN_IDLE_MS) return UNKNOWN_TOKEN;
    this.#entries.set(token, { caller: entry.caller, usedAtMs: now });
    return entry.caller;
  }
}
