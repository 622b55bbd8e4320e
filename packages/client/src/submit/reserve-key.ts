/**
 * Finds out whether an idempotency key is used, without executing anything. Replicas answer that only for an ordered
 * operation, so the question is one whose payload is no value. They refuse it before the state machine sees it.
 */
import { IDEMPOTENCY_HASH_BYTES, KEY_CONFLICT, KEY_REPEATED, NarsesError, type Operation } from "@narses/core";
import type { AppClient } from "../app-client.ts";
import { ConnectedClient } from "../client.ts";
import { encodeApply } from "./idempotency.ts";
import type { Submitted } from "./unit.ts";

/** No msgpack value begins with this byte. */
const NO_VALUE = Uint8Array.of(0xc1);

/**
 * Reserves a key, so that no operation can execute under it, even one that is already under way. Any number of callers
 * may reserve the same key. If `value` has used the key before, this returns its outcome instead.
 *
 * @throws NarsesError IDEMPOTENCY_CONFLICT if another operation has used the key, and the errors of `submit`.
 */
export async function reserveKey(client: AppClient, key: string, value: unknown): Promise<Submitted | undefined> {
  const question: Operation = { ...encodeApply(client.epochs, value, key), payload: NO_VALUE };
  // All reservations have the same hash in place of the operation's, so they count as repeats of each other.
  const idempotency = Uint8Array.from(question.idempotency ?? []).fill(0, IDEMPOTENCY_HASH_BYTES);
  try {
    await ConnectedClient.submitEncoded(client, { ...question, idempotency }, {});
  } catch (error) {
    const code = error instanceof NarsesError ? error.data["code"] : undefined;
    if (code === KEY_CONFLICT) return ConnectedClient.submitEncoded(client, question, { idempotencyKey: key });
    if (code !== "BAD_OPERATION" && code !== KEY_REPEATED) throw error;
  }
  return undefined;
}
