/** Executes an operation at most once for each idempotency key. The cluster remembers the keys. */
import { reserveKey, withSortedFields, type AppClient, type Submitted } from "@narses/client";
import { KEYS_FULL, NarsesError, rulesOld, toHex } from "@narses/core";
import { sha256 } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { HttpError } from "./http-error.ts";
import type { GatewayConnection } from "./options.ts";
import { awaitQuorum } from "./quorum.ts";

/**
 * Bounds the depth of a value from JSON before its fields are sorted.
 * @throws HttpError OPERATION_INVALID if the value has no encoding.
 */
export function requireEncodable(value: unknown): void {
  try {
    encodePayload(value);
  } catch (error) {
    throw new HttpError(422, "OPERATION_INVALID", (error as Error).message);
  }
}

/** Hashes an operation from JSON. The order of fields does not count, because a client may serialise it again. */
export function operationHash(value: unknown): string {
  requireEncodable(value);
  return toHex(sha256(encodePayload(withSortedFields(value))));
}

export const keyConflict = (): HttpError =>
  new HttpError(
    409,
    "IDEMPOTENCY_CONFLICT",
    "this idempotency key was first used with a different body, which may have executed; nothing was done now",
    "idempotency-key",
  );

function explained(error: unknown): unknown {
  if (!(error instanceof NarsesError)) return error;
  const { code, receipt, refusals } = error.data;
  // The first result is gone for good, so a status that asks for a repeat would cause an endless loop.
  if (code === "ALREADY_EXECUTED" && (receipt ?? refusals) === undefined)
    return new HttpError(410, "ALREADY_EXECUTED", error.message);
  if (code === KEYS_FULL) return new HttpError(429, KEYS_FULL, error.message);
  return error.code === "IDEMPOTENCY_CONFLICT" ? keyConflict() : error;
}

/** Runs a call that uses an idempotency key, and gives its failures their HTTP statuses. */
async function usingKey<T>(connection: GatewayConnection, call: (client: AppClient) => Promise<T>): Promise<T> {
  await awaitQuorum(connection);
  const { idempotencyMs = 0 } = connection.epochs.current.cluster.parameters;
  if (idempotencyMs === 0) throw rulesOld("a new idempotency key", { field: "idempotency-key" });
  try {
    return await call(connection.client as AppClient);
  } catch (error) {
    throw explained(error);
  }
}

/** Returns the outcome of the operation's one execution. */
export function submitOnce(connection: GatewayConnection, idempotencyKey: string, value: unknown): Promise<Submitted> {
  return usingKey(connection, (client) => client.submit(value, { idempotencyKey }));
}

/** Returns the outcome of the operation if it has used this key. Otherwise nothing can execute under the key any more. */
export function reserve(connection: GatewayConnection, key: string, value: unknown): Promise<Submitted | undefined> {
  return usingKey(connection, (client) => reserveKey(client, key, value));
}

/**
 * Returns what the cluster gets in place of a named user's key. Retries depend on this form, so it never changes. No key
 * of a request contains a line break, and the hash keeps the result short enough.
 */
export const keyOfUser = (user: string, key: string): string => `${user}\n${toHex(sha256(Buffer.from(key)))}`;
