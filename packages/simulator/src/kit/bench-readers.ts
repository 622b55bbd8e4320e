/** Decides whether a key may read, as a replica does whose cluster leaves that to the application. */
import { AssertionError } from "node:assert";
import { atOnce, rulesAt } from "@narses/core";
import { endLease, leaseReader, partyIn } from "@narses/execution";

type Judging = Parameters<typeof partyIn>[0];

/** @throws AssertionError if `partyOf` fails. A replica would answer UNAVAILABLE, and only log the cause. */
export function hasParty(judging: Judging, publicKey: Uint8Array): boolean {
  const { party, failure } = partyIn(judging, publicKey);
  if (failure !== undefined) throw new AssertionError({ message: `partyOf failed, so the key is refused: ${failure}` });
  return party !== undefined;
}

/** An application without `mayRead` restricts nobody. @throws the error of `mayRead`. */
export function passesMayRead({ app, state, ordered, version, place }: Judging, publicKey: Uint8Array): boolean {
  const rules = rulesAt(app, version);
  if (rules.mayRead === undefined) return true;
  const store = leaseReader(state, ordered);
  try {
    const answer: unknown = rules.mayRead(publicKey, { store, version, time: place.time, seq: place.seq });
    return atOnce(answer, "mayRead must be synchronous") === true;
  } finally {
    endLease(store);
  }
}
