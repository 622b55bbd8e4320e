/**
 * Tracks which key each client connection has proved, in a cluster that restricts reading. A proof only establishes
 * the key. Whether that key is admitted, and whether it may read, is decided again for every answer. A key therefore
 * loses access as soon as this replica learns of it.
 */
import { toHex, type Bundle, type ClientConnection, type ClientId } from "@narses/core";
import {
  ACCESS_DENIED,
  accessSigningInput,
  CHALLENGE_BYTES,
  explainDenial,
  explainReadDenial,
  PROOF_REQUIRED,
  READ_DENIED,
} from "@narses/client";
import { clientIdOf } from "@narses/wire";
import * as z from "zod";
import { ACCESS_SWEEP_TICKS } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Counters } from "../telemetry/counters.ts";
import { CallError } from "../base/call-error.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import type { Readers } from "./readers.ts";

export type AccessParts = Pick<
  ReplicaParts,
  "self" | "cluster" | "clusterId" | "hasher" | "verifyingKey" | "recentReaders"
>;

export interface AccessSources {
  readonly readers: Pick<Readers, "cluster" | "judge" | "judgeReading" | "forget" | "isReplica">;
  readonly connections: Pick<ClientConnections, "offence" | "forget">;
  readonly counters: Pick<Counters, "signaturesVerified">;
}

interface Identity {
  readonly key: string;
  readonly client: ClientId;
}

type RevocationListener = (connection: ClientConnection, refusal: CallError) => void;

const bytesOf = (length: number): z.ZodType<Uint8Array> =>
  z.instanceof(Uint8Array).refine((bytes) => bytes.length === length, `must have ${length} bytes`);
const proofParams = z.strictObject({ publicKey: bytesOf(32), signature: bytesOf(64) });

function undecided(judge: "partyOf" | "mayRead"): CallError {
  const problem = `this replica cannot decide now whether the key may read: it is catching up, or ${judge} failed`;
  return new CallError("UNAVAILABLE", `${problem}. Ask another replica, or use the key of a replica`);
}

export class Access {
  readonly #parts: AccessParts;
  readonly #sources: AccessSources;
  /** A connection's challenge is removed by the first attempt to answer it. */
  readonly #challenges = new WeakMap<ClientConnection, Uint8Array>();
  readonly #identities = new WeakMap<ClientConnection, Identity>();
  /** The open connections that have been served. Only these have anything to lose. */
  readonly #served = new Set<ClientConnection>();
  /** A client learns that it may not read from a call that plans need too, so such a connection loses those calls. */
  readonly #triedToRead = new WeakSet<ClientConnection>();
  readonly #listeners: RevocationListener[] = [];
  #ticks = 0;

  constructor(parts: AccessParts, sources: AccessSources) {
    this.#parts = parts;
    this.#sources = sources;
  }

  get isRestricted(): boolean {
    return this.#sources.readers.cluster.reads !== undefined;
  }

  /** True if the application decides who may read. A key is then admitted only as of the last executed block. */
  get dependsOnState(): boolean {
    return this.#sources.readers.cluster.reads === "application";
  }

  mayRead(connection: ClientConnection): boolean {
    if (!this.isRestricted) return true;
    const { readers } = this.#sources;
    const key = this.#identities.get(connection)?.key;
    return key !== undefined && readers.judge(key) === "admitted" && readers.judgeReading(key) === "admitted";
  }

  /** Returns why the connection is not admitted, or undefined if it is. */
  refusal(connection: ClientConnection): CallError | undefined {
    if (!this.isRestricted) return undefined;
    const { readers } = this.#sources;
    const identity = this.#identities.get(connection);
    if (identity === undefined) return this.#proofRequired(connection);
    const verdict = readers.judge(identity.key);
    if (verdict === "admitted") return undefined;
    if (verdict === "denied") {
      const { cluster } = readers;
      return new CallError(ACCESS_DENIED, explainDenial(cluster, identity.key), { epoch: cluster.epoch });
    }
    return undecided(readers.cluster.parameters.admitsByParty === true ? "partyOf" : "mayRead");
  }

  /** Returns why an admitted connection gets only its own results, or undefined if it may read everything. */
  readRefusal(connection: ClientConnection): CallError | undefined {
    const key = this.#identities.get(connection)?.key;
    if (key === undefined) return this.refusal(connection);
    const { readers } = this.#sources;
    const verdict = readers.judgeReading(key);
    if (verdict === "admitted") return undefined;
    if (verdict === "unknown") return undecided("mayRead");
    return new CallError(READ_DENIED, explainReadDenial(readers.cluster, key));
  }

  /** Returns why an admitted connection may not see the results of this client, or undefined if it may. */
  resultsRefusal(connection: ClientConnection, client: ClientId | undefined): CallError | undefined {
    return client !== undefined && this.hasProved(connection, client) ? undefined : this.readRefusal(connection);
  }

  /** Records that the connection makes a call which only a reader may make. */
  noteReading(connection: ClientConnection): void {
    const key = this.#identities.get(connection)?.key;
    if (key !== undefined) this.#parts.recentReaders?.note(key);
  }

  /** Decides on a new call or bundle, like `refusal`. A connection that passes is watched from then on. */
  admit(connection: ClientConnection): CallError | undefined {
    const refusal = this.refusal(connection);
    if (refusal === undefined) this.#served.add(connection);
    return refusal;
  }

  /**
   * Decides like `admit`, but also lets an administrator's own reconfigurations pass. Only a reader may carry the bundle
   * of another key, because whoever sends a bundle gets its results.
   */
  admitBundle(connection: ClientConnection, bundle: Bundle): CallError | undefined {
    const refusal = this.admit(connection);
    if (refusal === undefined) return this.resultsRefusal(connection, bundle.client);
    const isOwn = this.appliesPlans(connection) && this.actsAs(connection, bundle.client);
    if (isOwn && bundle.operations.every(({ kind }) => kind === "change")) return undefined;
    this.noteRefused(connection);
    return refusal;
  }

  /** Whether a connection that may not read may still apply a plan. No rules can lock out an administrator. */
  appliesPlans(connection: ClientConnection): boolean {
    const key = this.#identities.get(connection)?.key;
    if (key === undefined || !this.dependsOnState || this.#triedToRead.has(connection)) return false;
    return this.#sources.readers.cluster.admins?.keys.includes(key) === true;
  }

  /** Records that a connection was refused something that no plan needs. */
  noteRefused(connection: ClientConnection): void {
    if (this.#identities.has(connection)) this.#triedToRead.add(connection);
  }

  hasProved(connection: ClientConnection, client: ClientId): boolean {
    return this.#identities.get(connection)?.client === client;
  }

  /** Whether the connection may act as this client. Without a restriction no connection has an identity to check. */
  actsAs(connection: ClientConnection, client: ClientId): boolean {
    if (!this.isRestricted) return true;
    const identity = this.#identities.get(connection);
    // A replica sees all sessions anyway. Its key carries the plan of a listed client that the rules have locked out.
    return identity !== undefined && (identity.client === client || this.#sources.readers.isReplica(identity.key));
  }

  /**
   * Whether an attached connection gets the replies of this client. A key gets its own replies until its connection is
   * ended, so that it learns the result of an operation that removes it.
   */
  getsReplies(connection: ClientConnection, client: ClientId): boolean {
    return this.actsAs(connection, client) || this.mayRead(connection);
  }

  /** Handles the call `authenticate`. @throws CallError when the proof is wrong; z.ZodError when it is malformed. */
  authenticate(connection: ClientConnection, params: unknown): null {
    const { publicKey, signature } = proofParams.parse(params);
    const key = toHex(publicKey);
    if (this.#identities.get(connection)?.key === key) return null;
    const challenge = this.#challenges.get(connection);
    if (challenge === undefined) throw new CallError("REQUEST_INVALID", "this connection has no open challenge");
    this.#challenges.delete(connection);
    if (!this.#isSigned(challenge, publicKey, signature)) {
      this.#sources.connections.offence(connection);
      throw new CallError("SIGNATURE_INVALID", "the proof is not signed for this connection to this replica");
    }
    this.#identities.set(connection, { key, client: clientIdOf(this.#parts.hasher, publicKey) });
    return null;
  }

  /** The listener is called for each connection that has lost access, just before that connection is ended. */
  onRevoked(listener: RevocationListener): void {
    this.#listeners.push(listener);
  }

  /** Ends the connections that have lost access. They get no data in the meantime, but they still hold resources. */
  tick(): void {
    this.#ticks++;
    if (this.#ticks % ACCESS_SWEEP_TICKS !== 0 || !this.isRestricted) return;
    for (const connection of this.#served) {
      const refusal = this.refusal(connection);
      if (refusal === undefined || refusal.code === "UNAVAILABLE") continue;
      this.#served.delete(connection);
      this.#sources.connections.forget(connection);
      for (const listener of this.#listeners) listener(connection, refusal);
      connection.close?.("the connection may no longer read");
    }
  }

  /** Forgets a closed connection. */
  forget(connection: ClientConnection): void {
    this.#served.delete(connection);
    const identity = this.#identities.get(connection);
    if (identity !== undefined) this.#sources.readers.forget(identity.key);
  }

  /** Randomness is drawn only here, so a cluster without the restriction stays deterministic in the simulator. */
  #proofRequired(connection: ClientConnection): CallError {
    const challenge = this.#challenges.get(connection) ?? crypto.getRandomValues(new Uint8Array(CHALLENGE_BYTES));
    this.#challenges.set(connection, challenge);
    const problem = "this cluster restricts reading, and the connection has not proved a key";
    return new CallError(PROOF_REQUIRED, problem, { challenge });
  }

  #isSigned(challenge: Uint8Array, publicKey: Uint8Array, signature: Uint8Array): boolean {
    const { self, cluster, clusterId, verifyingKey } = this.#parts;
    const networkKey = cluster.replicas[self]?.networkKey;
    if (networkKey === undefined) return false;
    // The inbox charges this signature to the connection.
    this.#sources.counters.signaturesVerified++;
    try {
      return verifyingKey(publicKey).verify(accessSigningInput({ clusterId, networkKey, challenge }), signature);
    } catch {
      return false; // The signature suite does not accept these bytes as a key.
    }
  }
}
