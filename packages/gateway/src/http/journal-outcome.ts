/** Answers a request whose idempotency key is in the journal. It never signs the operation again. */
import type { AppClient, Submitted } from "@narses/client";
import { NarsesError } from "@narses/core";
import { HttpError } from "./http-error.ts";
import type { KeyRecord } from "./key-journal.ts";
import { keyConflict, operationHash } from "./keyed-submits.ts";
import type { GatewayConnection } from "./options.ts";
import { awaitQuorum } from "./quorum.ts";

/** What the cluster has answered, or a receipt from the journal in base64, which may prove a refusal. */
export type Outcome = Submitted | string;

const UNSETTLED =
  "this idempotency key was used for a request that got no answer, and the cluster no longer knows its outcome; " +
  "look at the state, and use a new key if the operation has not executed";

/** Returns whether a bundle that failed like this can never execute later. */
const isUsedUp = ({ code, data }: NarsesError): boolean =>
  code === "IN_DOUBT" || ["ALREADY_EXECUTED", "STATE_FULL", "WORK_DEFERRED"].includes(String(data["code"]));

export async function journalOutcome(connection: GatewayConnection, held: KeyRecord, value: unknown): Promise<Outcome> {
  if (held.operation !== operationHash(value)) throw keyConflict();
  if ("receipt" in held) return held.receipt;
  await awaitQuorum(connection);
  // The cluster executes the same bytes only once.
  const [outcome] = await (connection.client as AppClient).forward(Buffer.from(held.bundle, "base64"));
  if (outcome?.status === "fulfilled") return outcome.value;
  const error: unknown = outcome?.reason;
  // No repeat can settle it, so the status must not ask for one.
  throw error instanceof NarsesError && isUsedUp(error) ? new HttpError(410, "IN_DOUBT", UNSETTLED) : error;
}
