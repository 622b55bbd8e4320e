/**
 * Executes an operation at most once for each idempotency key, even if the gateway is killed at any moment.
 * The cluster remembers new keys if it can. For other clusters, and for keys that it already holds, the journal does:
 *
 * 1. The signed bundle is on disk before it is sent. A retry sends the same bytes, which the cluster executes once.
 * 2. The operation is signed anew only when the old bundle can never execute, and no block since its signing has
 *    executed it.
 */
import { needsPriority, withSortedFields, type AppClient, type Submitted } from "@narses/client";
import {
  KEYS_FULL,
  NarsesError,
  requestId,
  seqNum,
  sessionNumber,
  SESSIONS_PER_ANCHOR,
  toHex,
  type Receipt,
} from "@narses/core";
import { sha256 } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { randomInt } from "node:crypto";
import type { SigningConnection } from "./options.ts";
import { HttpError } from "./http-error.ts";
import { receiptText } from "./receipts.ts";
import type { KeyJournal, KeyRecord } from "./key-journal.ts";
import { awaitQuorum, executedSeq } from "./quorum.ts";

/** A session that was idle for this long may be evicted, so the gateway takes a new one. */
const SESSION_IDLE_MS = 60_000;
/** The most bundles that one request signs, apart from those that a block defers. It then gets status 503. */
const SIGNINGS_MAX = 3;
/** The most times that blocks may defer the work of one request. It then gets status 503. */
const DEFERRALS_MAX = 100;
/** Every release rejects this text as an invalid reconfiguration, without calling the state machine. */
const EMPTY_OPERATION = { config: "gateway", signatures: [] };

type Signed = Extract<KeyRecord, { readonly bundle: string }>;

/** What the cluster has answered, or a receipt from the journal in base64, which may prove a refusal. */
type Outcome = Submitted | string;

interface Session {
  readonly number: number;
  nextRid: number;
  /** The request ids that are being sent, in ascending order. All lower ones are acknowledged. */
  readonly open: Set<number>;
  /** A slot that was executed before now. */
  seq: number;
  usedMs: number;
}

/** Returns whether a bundle that failed like this can never execute later. */
const isUsedUp = ({ code, data }: NarsesError): boolean =>
  code === "IN_DOUBT" || (code === "NOT_EXECUTED" && ["ALREADY_EXECUTED", "STATE_FULL"].includes(String(data["code"])));

/**
 * Hashes an operation from JSON. The order of fields does not count, because a client may serialise it again.
 * @throws HttpError OPERATION_INVALID if the value has no encoding.
 */
export function operationHash(value: unknown): string {
  try {
    encodePayload(value); // This bounds the depth before the value is sorted.
    return toHex(sha256(encodePayload(withSortedFields(value))));
  } catch (error) {
    throw new HttpError(422, "OPERATION_INVALID", (error as Error).message);
  }
}

export const keyConflict = (): HttpError =>
  new HttpError(
    409,
    "IDEMPOTENCY_CONFLICT",
    "this idempotency key was first used with a different body, which may have executed; nothing was done now",
    "idempotency-key",
  );

export class KeyedSubmits {
  readonly #connection: SigningConnection;
  readonly #client: AppClient;
  readonly #journal: KeyJournal;
  readonly #scope: string;
  readonly #running = new Map<string, { readonly operation: string; readonly outcome: Promise<Outcome> }>();
  #session: Session | undefined;

  constructor(connection: SigningConnection, journal: KeyJournal, isOfToken: boolean) {
    // No idempotency key contains a line break, so no user can reach the records of another.
    this.#scope = isOfToken ? `${toHex(connection.key.publicKey)}\n` : "";
    this.#connection = connection;
    this.#client = connection.client as AppClient;
    this.#journal = journal;
  }

  /** Returns the outcome of the operation's one execution. */
  async submit(key: string, value: unknown): Promise<Outcome> {
    const operation = operationHash(value);
    const running = this.#running.get(key);
    if (running !== undefined && running.operation !== operation) throw keyConflict();
    if (running !== undefined) return running.outcome;
    const outcome = this.#run(key, operation, value).finally(() => this.#running.delete(key));
    this.#running.set(key, { operation, outcome });
    return outcome;
  }

  async #run(idempotencyKey: string, operation: string, value: unknown): Promise<Outcome> {
    const key = this.#scope + idempotencyKey;
    const held = await this.#journal.get(key);
    if (held !== undefined && held.operation !== operation) throw keyConflict();
    if (held !== undefined && "receipt" in held) return held.receipt;
    await awaitQuorum(this.#connection);
    const { idempotencyMs = 0 } = this.#connection.epochs.current.cluster.parameters;
    if (held === undefined && idempotencyMs > 0) {
      return this.#client.submit(value, { idempotencyKey }).catch((error: unknown) => {
        if (!(error instanceof NarsesError)) throw error;
        // The first result is gone for good, so a status that asks for a repeat would cause an endless loop.
        const isLost =
          error.data["code"] === "ALREADY_EXECUTED" && (error.data["receipt"] ?? error.data["refusals"]) === undefined;
        if (isLost) throw new HttpError(410, "ALREADY_EXECUTED", error.message);
        if (error.data["code"] === KEYS_FULL) throw new HttpError(429, KEYS_FULL, error.message);
        throw error.code === "IDEMPOTENCY_CONFLICT" ? keyConflict() : error;
      });
    }
    const payload = encodePayload(value);
    let receipt = held === undefined ? undefined : await this.#send(held);
    let deferrals = 0;
    for (let signings = 0; typeof receipt !== "object"; signings++) {
      if (receipt === "deferred") deferrals++;
      if (signings - deferrals === SIGNINGS_MAX || deferrals === DEFERRALS_MAX)
        throw new HttpError(
          503,
          "NOT_EXECUTED",
          "the cluster did not execute the operation; try again with the same key",
        );
      const isNew = held === undefined && signings === 0;
      receipt = await this.#signAndSend(payload, deferrals, (signed) =>
        this.#journal.put(key, { operation, ...signed }, isNew),
      );
    }
    const text = receiptText(receipt, this.#connection.epochs.file);
    await this.#journal.put(key, { operation, receipt: text }, false);
    return text;
  }

  async #currentSession(): Promise<Session> {
    const isFresh = (): boolean => performance.now() - (this.#session?.usedMs ?? -Infinity) < SESSION_IDLE_MS;
    const seq = isFresh() ? 0 : await executedSeq(this.#connection);
    if (this.#session === undefined || !isFresh()) {
      const number = sessionNumber(seqNum(seq), randomInt(SESSIONS_PER_ANCHOR));
      this.#session = { number, nextRid: 1, open: new Set(), seq, usedMs: 0 };
    }
    this.#session.usedMs = performance.now();
    return this.#session;
  }

  async #signAndSend(
    payload: Uint8Array,
    deferrals: number,
    store: (signed: Omit<Signed, "operation">) => Promise<void>,
  ): Promise<Receipt | "deferred" | undefined> {
    const session = await this.#currentSession();
    const rid = session.nextRid++;
    const [oldest = rid] = session.open.add(rid);
    try {
      const { epochs, key } = this.#connection;
      const ids = { session: session.number, ridFirst: requestId(rid), ackLow: oldest - 1 };
      const { cluster, codec } = epochs.current;
      const claimsTurn = needsPriority(cluster, deferrals);
      const { bytes } = codec.makeBundle({ ...ids, key, claimsTurn, operations: [{ kind: "apply", payload }] });
      const signed = { bundle: Buffer.from(bytes).toString("base64"), since: session.seq };
      await store(signed);
      const receipt = await this.#send(signed);
      if (typeof receipt === "object") session.seq = Math.max(session.seq, receipt.header.seq);
      else if (receipt === undefined) session.usedMs = -Infinity;
      return receipt;
    } finally {
      session.open.delete(rid);
    }
  }

  /** Returns the receipt of the bundle's execution. Anything else means that it has not executed and never will. */
  async #send({ bundle, since }: Omit<Signed, "operation">): Promise<Receipt | "deferred" | undefined> {
    const bytes = Buffer.from(bundle, "base64");
    const [outcome] = await this.#client.forward(bytes);
    if (outcome?.status === "fulfilled") return outcome.value.receipt;
    const error: unknown = outcome?.reason;
    if (error instanceof NarsesError && error.code === "APP_REJECTED") return error.data["receipt"] as Receipt;
    if (error instanceof NarsesError && error.data["code"] === "WORK_DEFERRED") return "deferred";
    if (error instanceof NarsesError && isUsedUp(error)) return this.#findInBlocks(bytes, since);
    throw error;
  }

  async #findInBlocks(bytes: Uint8Array, since: number): Promise<Receipt | undefined> {
    const decoded = this.#connection.epochs.current.codec.decodeExecutedBundle(bytes);
    if (!decoded.ok) throw new TypeError(`a stored bundle cannot be decoded: ${decoded.rejection.detail}`);
    const { client, session, ridFirst } = decoded.value;
    for await (const { seq, operations } of this.#client.blocks({ from: since + 1, to: await this.#laterSeq() })) {
      const operation = operations.findIndex(
        (one) =>
          one.client === client &&
          one.session === session &&
          one.rid === ridFirst &&
          one.result.status !== "not-executed",
      );
      if (operation >= 0) return this.#client.receipt({ seq, operation });
    }
    return undefined;
  }

  /** Returns a slot that comes after everything that the cluster has executed by now. */
  async #laterSeq(): Promise<number> {
    try {
      return (await this.#client.change(EMPTY_OPERATION)).seq;
    } catch (error) {
      // Even the answer that the client's own session was evicted names such a slot.
      const seq = error instanceof NarsesError && error.data["receipt"] !== undefined ? error.data["seq"] : undefined;
      if (typeof seq === "number") return seq;
      throw error;
    }
  }
}
