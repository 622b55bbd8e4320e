/** Decides whether a key may read, as a replica does whose cluster leaves that to the application. */
import { AssertionError } from "node:assert";
import { rulesAt } from "@narses/core";
import { mayReadIn, partyIn } from "@narses/execution";

type Judging = Parameters<typeof partyIn>[0];

/** @throws AssertionError if `partyOf` fails. A replica would answer UNAVAILABLE, and only log the cause. */
export function hasParty(judging: Judging, publicKey: Uint8Array): boolean {
  const { party, failure } = partyIn(judging, publicKey);
  if (failure !== undefined) throw new AssertionError({ message: `partyOf failed, so the key is refused: ${failure}` });
  return party !== undefined;
}

/** An application without `mayRead` restricts nobody. @throws the error of `mayRead`. */
export function passesMayRead(judging: Judging, publicKey: Uint8Array): boolean {
  const rules = rulesAt(judging.app, judging.version);
  return rules.mayRead === undefined || mayReadIn({ ...judging, app: rules }, publicKey);
}
