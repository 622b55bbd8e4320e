/** Strict ledgers must keep their results, their state and their number of reads, or their blocks would not replay. */
import { expect, test } from "vitest";
import { createLedger } from "../src/state-machine/machine.ts";
import { hasher, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";
import { approve, DAY_MS, member, membershipOf, owner, PARTIES } from "./four-parties.ts";
import { consentOf, genesisOf, grantOf } from "./managed-parties.ts";

function traceOf(rules: number): { readonly digest: string; readonly reads: number } {
  const ledger = new LedgerOnABench(genesisOf(rules), createLedger(hasher));
  ledger.membership = membershipOf(PARTIES);
  let seed = 11;
  const pick = <T>(list: readonly T[]): T => {
    seed = (seed * 16_807) % 2_147_483_647;
    return list[seed % list.length] as T;
  };
  const accounts = ["a:1", "b:1", "d:1", "d:2", "D:1", "LT124010051000000001"];
  const keys = [...PARTIES, "d", "clerk", "new 1", "manager d"];
  const digest = () => pick(["0", "1"]).repeat(24);
  const key = () => pick(["k", "import:x:", "import-run:x:", "import-run:y:"]) + pick([1, 2, 10, 11]);
  const payment = () => ({
    from: pick(accounts),
    to: pick(accounts),
    asset: "EUR",
    amount: pick(["1", "1.0", "2"]),
    idempotencyKey: key(),
  });
  const file = () => ({
    account: pick(accounts),
    run: pick(["x", "y"]),
    content: digest(),
    ids: digest(),
    withoutIds: digest(),
    confirmed: pick([true, false]),
  });
  const grants = () => ({
    type: "grants.set",
    parties: [
      { ...grantOf("a", undefined), prefixes: ["a:", pick(["LT??40100", "LT??4"])] },
      { ...grantOf("b", undefined), prefixes: ["b:", pick(["IT???01005", "DE??1", "IT??4"])] },
      grantOf("d", pick([undefined, undefined, "manager d"]), ...pick([[], ["clerk"]])),
    ],
  });
  const operations = [
    () => ({ type: "transfer", ...payment() }),
    () => ({
      type: "transfer",
      ...payment(),
      from: "d:1",
      to: "a:1",
      ...pick([{}, { memo: "x" }, { unlessPaidSince: 0 }]),
    }),
    () => ({ type: "transfer.reserve", ...payment(), expiresInSeconds: 60, settler: publicKeyOf(pick(keys)) }),
    () => ({ type: pick(["transfer.post", "transfer.void"]), reservation: pick([1, 2, 3]) }),
    () => ({ type: "run.begin", ...file() }),
    () => ({ type: "account.create", id: pick(accounts) }),
    () => owner(pick(accounts), pick(keys)),
    () => ({ type: "keys.change", ...pick([{ add: consentOf("new 1", "d") }, { remove: publicKeyOf("clerk") }]) }),
    () => approve(pick([grants(), member("clerk", ...pick([[], ["member"]])), owner(pick(accounts), pick(keys))])),
  ];
  const questions = [
    () => ({ type: "order", account: pick(accounts), idempotencyKey: key() }),
    () => ({ type: "equal-order", ...payment() }),
    () => ({ type: "run", ...file() }),
    () => ({ type: "member", publicKey: publicKeyOf(pick(keys)) }),
    () => ({ type: "accounts", offset: 0, limit: 20 }),
    () => ({ type: pick(["grants", "summary"]) }),
  ];
  const trace: unknown[] = [];
  for (let step = 0; step < 1_500; step++) {
    const operation = pick(operations)();
    for (const who of [pick(keys), pick(keys), pick(keys)]) trace.push(ledger.apply(who, operation));
    try {
      trace.push(ledger.ask(pick(questions)() as never));
    } catch (error) {
      trace.push(String(error));
    }
    if (step % 100 === 99) trace.push(ledger.advance(5 * DAY_MS));
  }
  trace.push([...ledger.state]);
  return {
    digest: Buffer.from(hasher.sha256(Buffer.from(JSON.stringify(trace)))).toString("hex"),
    reads: ledger.reads,
  };
}

// The figures of rules 5 come from running this test with the state machine of release 0.6.
test.each([
  [5, { digest: "c4b39a0bd69d4ea4c85502edeb7e8c2740610d66fda11f54547ddb53301b58cf", reads: 36_347 }],
  [6, { digest: "443a17fceb557fa8af4036830b0682498cf310fe8bbd4558791e77f763cbd0c3", reads: 54_073 }],
])("rules %i give the results, answers and state that they gave in their first release", (rules, expected) => {
  expect(traceOf(rules)).toEqual(expected);
});
