/** Finds out from a replica's log that `partyOf` or `mayRead` has failed. A client would only wait for ever. */
import { Violation } from "../base/violation.ts";

const FAILED = /^partyOf failed|could not decide whether a key may read/;
/** The store refuses reads during a state transfer, and after a fault of its disk. That is no mistake of the rules. */
const OF_THE_STORE = /^\w+: NarsesError: /;

export function failedAdmission(fields: Readonly<Record<string, unknown>>, message: string): Violation | undefined {
  const cause = String(fields["error"] ?? fields["stack"]);
  if (!FAILED.test(message) || OF_THE_STORE.test(cause)) return undefined;
  return new Violation("crash", "application", `${message}: ${cause}`);
}
