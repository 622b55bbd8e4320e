/** Answers a query for a caller in the same process. Nothing is encoded, so neither ranges nor the answer have a limit. */
import { atOnce, NarsesError } from "@narses/core";
import { endLease, leaseUnlimitedReader } from "../state/app-store.ts";
import { appVersionIn } from "./app-version.ts";
import { refusalOf, RETURNED_PROMISE, type QueryContext } from "./operation.ts";

/** @throws NarsesError APP_REJECTED for a refusal. Any other error of the state machine or the state passes through. */
export function queryInPlace(question: unknown, { app, state, ordered, place, caller }: QueryContext): unknown {
  if (app.query === undefined) throw new TypeError("this state machine answers no queries");
  const store = leaseUnlimitedReader(state, ordered);
  const context = { store, caller, time: place.time, seq: place.seq, version: appVersionIn(state) };
  try {
    return atOnce(app.query(question, context), RETURNED_PROMISE) ?? null;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal?.status !== "rejected") throw error;
    const { code, message, data } = refusal;
    const text = `the state machine refused the question after block ${place.seq}: ${code}: ${message}`;
    throw new NarsesError("APP_REJECTED", text, { code, message, data, seq: place.seq }, { cause: error });
  } finally {
    endLease(store);
  }
}
