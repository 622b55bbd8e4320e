/**
 * Lets only the keys that have a party use a gateway, if the cluster admits by party. Every request for data must then
 * name a key, by a signature or by a token, and the gateway's mirror judges that key. In any other cluster, only the
 * tokens decide. A cluster can make that choice while the gateway runs, so each request and each write looks again.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { isKeyProof } from "@narses/client";
import { NarsesError } from "@narses/core";
import { ticketIn, tokenOf, type Asked, type Guard } from "./guard.ts";
import { HttpError } from "./http-error.ts";
import { provenKey } from "./live-request.ts";
import type { GatewayGuard, MirrorGatewayOptions } from "./options.ts";
import type { TokenRole } from "../listen/tokens.ts";

/** Resolves if the caller may see block `seq`, and everything before it. @throws HttpError otherwise. */
export type MayShow = (seq: number) => Promise<void>;

const keyNeeded = (): HttpError =>
  new HttpError(
    401,
    "KEY_NEEDED",
    "in this cluster every request names a key; use connectGateway, or a token with a key of its own",
  ).withHeader("www-authenticate", "Bearer");

const mirrorNeeded = (): HttpError =>
  new HttpError(503, "UNAVAILABLE", "this cluster admits by party, which only `narses serve --mirror` can check");

const tokensNeeded = (): HttpError =>
  new HttpError(
    503,
    "UNAVAILABLE",
    "this cluster admits by party, so start the gateway with --tokens, even on loopback",
  );

export class PartyGate {
  readonly #options: MirrorGatewayOptions;
  readonly #guard: Guard;
  #isByParty = false;

  constructor(options: MirrorGatewayOptions, guard: Guard) {
    this.#options = options;
    this.#guard = guard;
  }

  /** The guard for a program's own routes. It cannot wait for a mirror, so call `glance` before each of their requests. */
  readonly forFurtherRoutes: GatewayGuard = {
    allow: (asked, role, cost) => {
      this.#guard.allow(asked, role, cost);
      if (!this.#isByParty) return;
      if (this.#options.routesShareOwnKey !== true) throw mirrorNeeded();
      if (this.#options.tokens === undefined) throw tokensNeeded();
    },
  };

  /** Returns whether the cluster admits by party, without waiting for a connection that is not open. */
  async glance(): Promise<boolean> {
    await Promise.race([this.#look(), nextTurn()]);
    return this.#isByParty;
  }

  /** Allows a request that shows no data, or whose body is signed. Among parties it needs no token. */
  async allowPublic(asked: Asked, role: TokenRole, cost: number): Promise<void> {
    this.#guard.admit(asked, cost);
    try {
      this.#guard.allow(asked, role, 0);
    } catch (error) {
      if (!(await this.glance())) throw error;
    }
  }

  /** Checks the key that has signed a request's body. `keyOf` is called only among parties. */
  async allowSigner(keyOf: () => Promise<Uint8Array> | Uint8Array): Promise<void> {
    if (await this.#look()) await this.#admit(await keyOf(), {});
  }

  /** Allows a request for which the gateway signs. The replicas or the mirror check that key again. */
  async allowToken(asked: Asked, role: TokenRole, cost: number): Promise<MayShow> {
    this.#guard.allow(asked, role, cost);
    const mayShow = this.#mayShow(() => this.#keyOfToken(tokenOf(asked.req.raw)));
    await mayShow(0);
    return mayShow;
  }

  /** Allows a request for events or receipts. No replica sees its key, so the mirror must be up to date. */
  async allowReader(asked: Asked, cost: number): Promise<MayShow> {
    const { raw } = asked.req;
    const token = ticketIn(raw) ?? tokenOf(raw) ?? "";
    this.#guard.admit(asked, cost);
    const isSigned = ticketIn(raw) === undefined && isKeyProof(token) && (await this.#look());
    try {
      if (!isSigned) this.#guard.checkReader(asked);
    } catch (error) {
      throw token === "" && (await this.glance()) ? keyNeeded() : error;
    }
    const keyOf = async (): Promise<Uint8Array> =>
      isSigned ? provenKey(token, (await this.#options.connection()).epochs.clusterId) : this.#keyOfToken(token);
    const mayShow = this.#mayShow(keyOf);
    await mayShow(Infinity);
    return mayShow;
  }

  async #look(): Promise<boolean> {
    try {
      const { epochs } = await this.#options.connection();
      this.#isByParty = epochs.current.cluster.parameters.admitsByParty === true;
    } catch {
      // The route meets the same failure when it needs the cluster, and reports it.
    }
    return this.#isByParty;
  }

  /** With `Infinity`, the mirror first catches up with the cluster. */
  #mayShow(keyOf: () => Promise<Uint8Array>): MayShow {
    let key: Uint8Array | undefined;
    return async (seq) => {
      if (!(await this.#look())) return;
      key ??= await keyOf();
      await this.#admit(key, seq === Infinity ? { isLatest: true } : { atLeastSeq: seq });
    };
  }

  /** Without tokens, anybody could act with the gateway's own key. */
  async #keyOfToken(token: string | undefined): Promise<Uint8Array> {
    const { tokens, ownMirror } = this.#options;
    if (ownMirror === undefined) throw mirrorNeeded();
    const key = tokens === undefined ? undefined : await ownMirror.callerOf(token);
    if (key === undefined) throw keyNeeded();
    return key;
  }

  async #admit(key: Uint8Array, state: { readonly isLatest?: boolean; readonly atLeastSeq?: number }): Promise<void> {
    const admit = this.#options.ownMirror?.admit;
    if (admit === undefined) throw mirrorNeeded();
    await admit(key, state).catch((error: unknown) => {
      const isDenied = error instanceof NarsesError && error.code === "ACCESS_DENIED";
      throw isDenied ? new HttpError(403, "ACCESS_DENIED", error.message, "key") : error;
    });
  }
}
