/**
 * Keeps a gateway from showing a caller more than the replicas would. If the cluster admits by party, every request for
 * data must name a key, by a signature or by a token, and the gateway's mirror judges that key. In any other cluster,
 * and with `trustsTokens`, a token is enough, and a stranger gets what the cluster gives to its key or to anybody. A
 * plan can change all that while the gateway runs, so each request and each write looks again.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { isKeyProof, type KeyCheck } from "@narses/client";
import { bytesEqual, NarsesError, type ClusterConfig } from "@narses/core";
import { ticketIn, tokenOf, type Asked, type Guard } from "./guard.ts";
import { HttpError } from "./http-error.ts";
import { provenKey } from "./live-request.ts";
import type { GatewayGuard, MirrorGatewayOptions } from "./options.ts";
import { requireListedReader, strangerRefused, strangersMayRead, strangersMaySubmit } from "./strangers.ts";
import type { TokenRole } from "../listen/tokens.ts";
import { CHALLENGES } from "../listen/challenges.ts";

/** Resolves if the caller may see block `seq`, and everything before it. @throws HttpError otherwise. */
export type MayShow = (seq: number) => Promise<void>;

/** Resolves if the caller may see a receipt of block `seq`. Without `signerOf`, it must be a reader. */
export type MayShowReceipt = (seq: number, signerOf?: () => Promise<Uint8Array>) => Promise<void>;

type KeyOf = () => Promise<Uint8Array>;

/** A proof of a key is checked only once, because a stream outlasts it. */
function remembered(keyOf: KeyOf): KeyOf {
  let key: Uint8Array | undefined;
  return async () => {
    key ??= await keyOf();
    return key;
  };
}

const keyNeeded = (): HttpError =>
  new HttpError(
    401,
    "KEY_NEEDED",
    "in this cluster every request names a key; use connectGateway, or a token with a key of its own",
  ).withHeader("www-authenticate", CHALLENGES.missing);

const mirrorNeeded = (): HttpError =>
  new HttpError(503, "UNAVAILABLE", "this cluster admits by party, which only `narses serve --mirror` can check");

export class KeyGate {
  readonly #options: MirrorGatewayOptions;
  readonly #guard: Guard;
  #cluster: ClusterConfig | undefined;

  constructor(options: MirrorGatewayOptions, guard: Guard) {
    this.#options = options;
    this.#guard = guard;
  }

  /** The guard for a program's own routes. It cannot wait for a mirror, so call `glance` before each of their requests. */
  readonly forFurtherRoutes: GatewayGuard = {
    allow: (asked, role, cost) => {
      this.#guard.allow(asked, role, cost);
      if (this.#judgesByParty && this.#options.routesShareOwnKey !== true) throw mirrorNeeded();
      if (this.#keepsOut(asked, strangersMaySubmit)) throw strangerRefused();
    },
  };

  /** Returns whether the gateway judges keys by party, without waiting for a connection that is not open. */
  async glance(): Promise<boolean> {
    await Promise.race([this.#look(), nextTurn()]);
    return this.#judgesByParty;
  }

  /** Allows a request that shows no data. Among parties it needs no token. */
  async allowPublic(asked: Asked): Promise<void> {
    try {
      await this.allowSigned(asked, "reader", 1);
    } catch (error) {
      const lacksToken = error instanceof HttpError && error.code === "TOKEN_NEEDED";
      if (!lacksToken || this.#cluster?.parameters.admitsByParty !== true) throw error;
    }
  }

  /** Allows a request whose body is signed. It needs no token if the gateway judges its key by party. */
  async allowSigned(asked: Asked, role: TokenRole, cost: number): Promise<void> {
    this.#guard.admit(asked, cost);
    try {
      this.#guard.allow(asked, role, 0);
    } catch (error) {
      if (!(await this.glance())) throw error;
    }
  }

  /** Checks the key that has signed a request's body. `keyOf` is called only if the key matters. */
  async allowSigner(asked: Asked, keyOf: () => Promise<Uint8Array> | Uint8Array): Promise<void> {
    await this.#look();
    if (this.#needsKey(asked)) await this.#admit(await keyOf(), {});
  }

  /** The mirror checks the signer of live questions before each answer, but not against a list of readers. */
  mayAnswer(asked: Asked, publicKey: Uint8Array): MayShow {
    return async () => {
      await this.#look();
      if (this.#cluster !== undefined && this.#needsKey(asked)) requireListedReader(this.#cluster, publicKey);
    };
  }

  /** Allows a request for which the gateway signs. The replicas or the mirror check that key again. */
  async allowToken(asked: Asked, role: TokenRole, cost: number): Promise<MayShow> {
    this.#guard.allow(asked, role, cost);
    const keyOf = remembered(() => this.#keyOfToken(asked, tokenOf(asked.req.raw)));
    const mayAsk = this.#mayShow(asked, keyOf);
    const mayShow: MayShow = async (seq) => {
      await this.#look();
      if (!this.#judgesByParty && this.#keepsOut(asked, strangersMaySubmit)) throw strangerRefused();
      await mayAsk(seq);
    };
    await mayShow(0);
    return mayShow;
  }

  /** Allows a request for events. No replica sees its key, so the mirror must be up to date. */
  async allowReader(asked: Asked, cost: number): Promise<MayShow> {
    const mayShow = this.#mayShow(asked, await this.#identify(asked, cost), { isReading: true });
    await mayShow(Infinity);
    if (ticketIn(asked.req.raw) === undefined) return mayShow;
    // A ticket from a proxy's log must not open a stream that lasts for ever.
    return async (seq) => {
      this.#guard.checkReader(asked);
      await mayShow(seq);
    };
  }

  /** Allows a request for the whole state. Even without parties, the key for which a token stands must be a reader. */
  async allowInspector(asked: Asked, cost: number): Promise<MayShow> {
    const mayRead = await this.allowReader(asked, cost);
    const mayShow: MayShow = async (seq) => {
      await mayRead(seq);
      if (this.#needsKey(asked) || this.#cluster?.reads === undefined) return;
      const key = await this.#options.ownMirror?.callerOf(tokenOf(asked.req.raw));
      if (key !== undefined) await this.#admit(key, { atLeastSeq: seq });
    };
    await mayShow(0);
    return mayShow;
  }

  /** Allows a request for a receipt. A key that may not read gets those of its own operations. */
  async allowReceipt(asked: Asked, cost: number): Promise<MayShowReceipt> {
    const keyOf = await this.#identify(asked, cost);
    const mayShowOwn = this.#mayShow(asked, keyOf);
    const mayShowAny = this.#mayShow(asked, keyOf, { isReading: true });
    await mayShowOwn(Infinity);
    return async (seq, signerOf) => {
      const signer = this.#judgesByParty ? await signerOf?.() : undefined;
      const isOwn = signer !== undefined && bytesEqual(signer, await keyOf());
      await (isOwn ? mayShowOwn(seq) : mayShowAny(seq));
    };
  }

  /** Checks the token of a request for events or receipts, unless it is signed. Returns how to find its key. */
  async #identify(asked: Asked, cost: number): Promise<KeyOf> {
    const { raw } = asked.req;
    const token = ticketIn(raw) ?? tokenOf(raw) ?? "";
    this.#guard.admit(asked, cost);
    const hasProof = ticketIn(raw) === undefined && isKeyProof(token);
    if (hasProof) await this.#look();
    const isSigned = hasProof && (this.#judgesByParty || this.#guard.isStranger(asked));
    try {
      if (!isSigned) this.#guard.checkReader(asked);
    } catch (error) {
      throw token === "" && (await this.glance()) ? keyNeeded() : error;
    }
    return remembered(async () =>
      isSigned ? provenKey(token, (await this.#options.connection()).epochs.clusterId) : this.#keyOfToken(asked, token),
    );
  }

  get #judgesByParty(): boolean {
    return this.#cluster?.parameters.admitsByParty === true && this.#options.trustsTokens !== true;
  }

  /** Returns whether the caller is a stranger, and the cluster denies strangers what `strangersMay` asks about. */
  #keepsOut(asked: Asked, strangersMay: (cluster: ClusterConfig) => boolean): boolean {
    return this.#cluster !== undefined && !strangersMay(this.#cluster) && this.#guard.isStranger(asked);
  }

  #needsKey(asked: Asked): boolean {
    return this.#judgesByParty || this.#keepsOut(asked, strangersMayRead);
  }

  async #look(): Promise<void> {
    try {
      this.#cluster = (await this.#options.connection()).epochs.current.cluster;
    } catch {
      // The route meets the same failure when it needs the cluster, and reports it.
    }
  }

  /** With `Infinity`, the mirror first catches up with the cluster. */
  #mayShow(asked: Asked, keyOf: KeyOf, purpose: Pick<KeyCheck, "isReading"> = {}): MayShow {
    return async (seq) => {
      await this.#look();
      if (!this.#needsKey(asked)) return;
      const state = seq === Infinity ? { isLatest: true } : { atLeastSeq: seq };
      await this.#admit(await keyOf(), { ...state, ...purpose });
    };
  }

  async #keyOfToken(asked: Asked, token: string = ""): Promise<Uint8Array> {
    if (!this.#judgesByParty) throw strangerRefused(token === "" ? "KEY_NEEDED" : "TOKEN_NEEDED");
    const { ownMirror } = this.#options;
    if (ownMirror === undefined) throw mirrorNeeded();
    const key = this.#guard.isStranger(asked) ? undefined : await ownMirror.callerOf(token);
    if (key === undefined) throw keyNeeded();
    return key;
  }

  async #admit(key: Uint8Array, check: KeyCheck): Promise<void> {
    if (this.#cluster?.reads === "listed") return requireListedReader(this.#cluster, key);
    const admit = this.#options.ownMirror?.admit;
    if (admit === undefined) throw this.#judgesByParty ? mirrorNeeded() : strangerRefused();
    await admit(key, check).catch((error: unknown) => {
      const isDenied = error instanceof NarsesError && (error.code === "ACCESS_DENIED" || error.code === "READ_DENIED");
      throw isDenied ? new HttpError(403, error.code, error.message, "key") : error;
    });
  }
}
