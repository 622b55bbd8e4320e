/** Ties each "cannot" in the manual's table of powers to the test that shows it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** For each test file, the claims and a part of the title of the test that shows each. */
const SHOWN = {
  "test/liar/readers.long": {
    "Forge a result, block, event or snapshot": "is not deceived by %s",
    "Deceive a connected client or a mirror": "is not deceived by %s",
    "Forge a result for `connectGateway`": "accepts no result and no event with %s",
  },
  "test/liar/ledger.long": { "Falsify a ledger's statements": "is not deceived by %s" },
  "packages/execution/test/change": {
    "Reconfigure the cluster": "needs a quorum of signatures",
    "Return as a replica": "cannot bring back a retired key",
  },
  "packages/runtime/test/abandonment": { "Undo an acknowledged operation": "while a pledge is missing" },
  "packages/simulator/test/hostile-runs": {
    "Defer a session's next operation more than twice and remain the primary":
      "a primary that gives the turns to itself is replaced",
    "Have more than a pipeline of blocks decided in front of a request": "proposes 250 blocks at once",
    "Hold up a reconfiguration by claiming turns": "claims that fill every line",
  },
  "packages/simulator/test/hostile-runs.long": {
    "Keep correct primaries out of office": "breaks the bound of the terms",
  },
  "packages/narses/test/split-pages.long": {
    "Make a key unwritable by its choice of keys": "no client can fill a page",
  },
  "packages/runtime/test/attempts": { "Have a keyed operation executed twice": "after its key has expired" },
  "packages/runtime/test/retired-keys": { "Replace a known epoch": "a fork that retired keys sign is refused" },
  "packages/host/test/admin-tls": {
    "Pass a TLS listener without the certificate that it demands": "admits only a client with a trusted certificate",
  },
  "apps/ledger/test/one-party": {
    "Take, freeze or overdraw an account": "one party gains nothing",
    "Move another owner's money": "one party gains nothing",
  },
  "apps/ledger/test/grants": {
    "Open an account under another party's name, or hand it a debt": "it gains, blocks and hands on nothing",
  },
  "apps/ledger/test/decisions": {
    "Gain control by waiting": "cannot lower the approvals by waiting",
    "Reuse an approval": "cannot repeat a decision with an approval that came late",
    "Prevent its own replacement": "cannot stop the replicas from replacing it",
    "Approve in a ledger": "the retired keys cannot approve",
  },
  "apps/etcd/test/service/grants": {
    "Write outside its grants, or end another party's session or lease": "one party gains nothing",
    "Use a right that it was not granted": "only with that right",
    "Exceed its gateway's grants": "a put without a grant",
  },
  "apps/etcd/test/service/approvals": {
    "Change a service's grants or quota": "needs f + 1 replicas",
    "Feign a restore": "only a real restore can be adopted",
    "Approve grants": "the approval of a retired replica does not count",
  },
};

test("every denial in the table of powers names a test", () => {
  const rows = read("apps/docs/concepts/one-party.md").matchAll(/\| ([^|]+)\. \|$/gm);
  const denials = [...rows].flatMap(([, cell = ""]) => cell.split(". "));
  expect(denials.sort()).toEqual(Object.values(SHOWN).flatMap(Object.keys).sort());
});

test.each(Object.entries(SHOWN))("%s has the tests that the table relies on", (file, claims) => {
  const source = read(`${file}.test.ts`);
  expect(Object.values(claims).filter((title) => !source.includes(title))).toEqual([]);
});
