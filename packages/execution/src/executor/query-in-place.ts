/** Answers a query for a caller in the same process. Nothing is encoded, so neither ranges nor the answer have a limit. */
import { atOnce, NarsesError, type QueryContext as Reading } from "@narses/core";
import { endLease, leaseUnlimitedReader } from "../state/app-store.ts";
import { chargeOf } from "../work/meter.ts";
import { appVersionIn } from "./app-version.ts";
import { refusalOf, RETURNED_PROMISE, type QueryContext } from "./operation.ts";

/** Calls `read` with a reader of the application's state, which is valid only during the call. */
export function readInPlace<T>(
  read: (context: Reading) => T,
  { state, ordered, place }: Pick<QueryContext, "state" | "ordered" | "place">,
): T {
  const store = leaseUnlimitedReader(state, ordered);
  try {
    return read({ store, time: place.time, seq: place.seq, version: appVersionIn(state) });
  } finally {
    endLease(store);
  }
}

/** @throws NarsesError APP_REJECTED for a refusal. Any other error of the state machine or the state passes through. */
export function queryInPlace(question: unknown, context: QueryContext): unknown {
  const { app, place, caller } = context;
  if (app.query === undefined) throw new TypeError("this state machine answers no queries");
  try {
    const answer = readInPlace(
      (reading) => app.query?.(question, Object.assign(reading, { caller, charge: chargeOf(undefined) })),
      context,
    );
    return atOnce(answer, RETURNED_PROMISE) ?? null;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal?.status !== "rejected") throw error;
    const { code, message, data } = refusal;
    const text = `the state machine refused the question after block ${place.seq}: ${code}: ${message}`;
    throw new NarsesError("APP_REJECTED", text, { code, message, data, seq: place.seq }, { cause: error });
  }
}
