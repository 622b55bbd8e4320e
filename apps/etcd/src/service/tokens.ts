/**
 * Issues and checks the tokens of logins. A gateway signs each token, so the other gateways of its party accept it too.
 * Neither a token nor anything to make one from reaches a replica.
 */
import { randomBytes } from "node:crypto";
import type { GatewayParts } from "@narses/coordination/gateway";
import { z } from "zod";
import type { Call } from "../protocol/service.ts";
import type { Caller } from "../state-machine/operations.ts";

/** A token ends when it has not been used for this long. etcd has the same default. */
const TOKEN_IDLE_MS = 300_000;
/** The most tokens that a gateway keeps. The least recently used one ends first. */
const TOKENS_MAX = 65_536;

/** The state machine refuses this caller whenever authentication is on. */
const UNKNOWN_TOKEN: Caller = { name: "", loginRevision: 0 };

export type Seal = ReturnType<NonNullable<GatewayParts["loadSeal"]>>;

const claims = z.tuple([z.string(), z.int().nonnegative(), z.number(), z.string()]);

export class Tokens {
  readonly #seal: Seal | undefined;
  /** The entries are in the order of their last use. */
  readonly #entries = new Map<string, { readonly caller: Caller; readonly usedAtMs: number }>();

  constructor(seal: Seal | undefined) {
    this.#seal = seal;
  }

  issue(name: string, loginRevision: number): string {
    const own: z.infer<typeof claims> = [name, loginRevision, Date.now(), randomBytes(18).toString("base64")];
    const text = Buffer.from(JSON.stringify(own)).toString("base64url");
    const token = this.#seal?.sign(text) ?? text;
    this.#keep(token, { name, loginRevision });
    return token;
  }

  /** Returns the user of a call. A token counts before a client certificate. */
  callerOf({ token, commonName }: Call): Caller {
    if (token === undefined) return commonName === undefined ? null : { name: commonName, loginRevision: null };
    if (this.#seal?.isStillTrusted(token) === false) return UNKNOWN_TOKEN;
    const entry = this.#entries.get(token);
    const isInUse = entry !== undefined && performance.now() - entry.usedAtMs <= TOKEN_IDLE_MS;
    const caller = isInUse ? entry.caller : this.#open(token);
    if (caller !== UNKNOWN_TOKEN) this.#keep(token, caller);
    return caller;
  }

  /** As at each member of etcd, a token that was not used here has been idle since the login. */
  #open(token: string): Caller {
    const text = this.#seal?.open(token);
    if (text === undefined) return UNKNOWN_TOKEN;
    try {
      const [name, loginRevision, issuedAt] = claims.parse(JSON.parse(Buffer.from(text, "base64url").toString()));
      return Math.abs(Date.now() - issuedAt) <= TOKEN_IDLE_MS ? { name, loginRevision } : UNKNOWN_TOKEN;
    } catch {
      return UNKNOWN_TOKEN;
    }
  }

  #keep(token: string, caller: Caller): void {
    this.#entries.delete(token);
    if (this.#entries.size >= TOKENS_MAX) this.#entries.delete(this.#entries.keys().next().value as string);
    this.#entries.set(token, { caller, usedAtMs: performance.now() });
  }
}
