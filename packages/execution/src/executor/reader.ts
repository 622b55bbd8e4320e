/**
 * Asks the application whether a key may read blocks, state and events. Replicas, mirrors, dry runs and the test bench
 * all use these functions, so they agree whenever their states do.
 */
import { atOnce, behavioursOf, rulesAt, type Application, type Parameters } from "@narses/core";
import { endLease, leaseReader } from "../state/app-store.ts";
import type { PartyContext } from "./party.ts";

/**
 * Returns whether a key needs both a party and the consent of `mayRead` to read. Only the rules of that version count,
 * because combined rules files have a `mayRead` that refuses everybody where a version has none.
 */
export function limitsReaders(parameters: Parameters, app: Application, version: number): boolean {
  if (parameters.admitsByParty !== true || !behavioursOf(parameters).asksMayReadAmongParties) return false;
  return rulesAt(app, version).mayRead !== undefined;
}

/** Returns whether `mayRead` admits the key. @throws the error of `mayRead`, and a failure of the state store. */
export function mayReadIn({ app, state, ordered, version, place }: PartyContext, publicKey: Uint8Array): boolean {
  const store = leaseReader(state, ordered);
  const context = { store, version, time: place.time, seq: place.seq, membership: place.membership };
  try {
    const answer: unknown = app.mayRead?.(new Uint8Array(publicKey), context);
    return atOnce(answer, "mayRead must be synchronous") === true;
  } finally {
    endLease(store);
  }
}
