/** Reaches each behaviour of the ledger. */
import { keyOf, times, type Script } from "./recorder.ts";

const genesis = (ledger: number) => ({
  ledger,
  members: [
    { publicKey: keyOf("bank"), roles: ["admin", "member"] },
    ...["alice", "bob"].map((name) => ({ publicKey: keyOf(name), roles: ["member"] })),
  ],
  assets: [{ code: "EUR", decimals: 2, issuer: keyOf("bank") }],
  accounts: [
    { id: "a:1", owner: keyOf("alice"), opening: [{ asset: "EUR", amount: "100" }] },
    { id: "a:taken", owner: keyOf("bob") },
    { id: "b:1", owner: keyOf("bob") },
  ],
});

const pay = (idempotencyKey: string, to = "b:1") => ({
  type: "transfer",
  from: "a:1",
  to,
  asset: "EUR",
  amount: "1",
  idempotencyKey,
});
const party = (name: string, ...prefixes: string[]) => ({ name, keys: [keyOf(name)], prefixes, accountsMax: 9 });
const grant = (...parties: readonly object[]) => ({ type: "grants.set", parties });
const DIGEST = "0".repeat(24);
const RUN = { account: "a:1", run: "x", content: DIGEST, ids: DIGEST, withoutIds: DIGEST, confirmed: false };

const script = (rows: string, run: Script["run"], cluster?: Script["cluster"]): Script => ({
  rows: rows.split(" ").map((row) => `ledger.${row}`),
  genesisAt: genesis,
  cluster,
  run,
});

/** Under older rules, these behaviours would only add a read. Its price decides how many operations fit into a block. */
const fillsBudget = (rows: string, operationOf: (name: string) => object): Script =>
  script(rows, ({ send }) => send("alice", ...times(250, (index) => operationOf(String(index)))), {
    parameters: { workMax: 10_000 },
  });

export const LEDGER_SCRIPTS: readonly Script[] = [
  fillsBudget("enforcesGrants", (id) => ({ type: "account.create", id })),
  fillsBudget("refusesDisputedPayees allowsStrictLedgers", (id) => ({ ...pay(`import:x:${id}`), amount: "0.01" })),
  fillsBudget("datesStrictness", (run) => ({ type: "run.begin", ...RUN, run, confirmed: true })),
  script("enforcesGrants refusesDisputedPayees countsGrantRevisions hasPartyKeys", ({ send, ask }) => {
    send("alice", { type: "account.create", id: "b:early" }, pay("0"));
    send("bank", grant(party("alice", "a:"), party("bob", "b:")));
    send("alice", { type: "account.create", id: "b:2" }, pay("1", "a:taken"));
    ask("alice", { type: "grants" }, { type: "account", id: "a:1" });
  }),
  script("remembersFormerOwners endsSettlersAtRecovery keepsReservationMemos", ({ send }) => {
    const reserve = { ...pay("2"), type: "transfer.reserve", memo: "rent", expiresInSeconds: 600 };
    send("alice", pay("1"), { ...reserve, settler: keyOf("bob") });
    send("bank", { type: "account.owner", id: "a:1", owner: keyOf("bank") }, pay("1"));
    send("bob", { type: "transfer.post", reservation: 1 });
  }),
  script("datesOpeningBalances checksIbans linksPayments countsOnlyActiveMembers", ({ send }) => {
    send("bank", { type: "account.create", id: "x", opening: [{ asset: "EUR", amount: "5" }] });
    send("bank", { type: "account.create", id: "DE23100000020000000010" });
    send("bank", { type: "member.set", publicKey: keyOf("bob"), roles: [] });
  }),
  script("allowsStrictLedgers groupsOrders", ({ send }) => {
    send("bank", { type: "strict.set" });
    send("alice", pay("import-run:x:1"), pay("import:x:2"));
  }),
  script("knowsIbanCountries", ({ send }) => send("bank", grant(party("alice", "LT??1"), party("bob", "IT??1")))),
  script(
    "admitsApprovers",
    ({ send }) => {
      const operation = { type: "admins.set", admins: [{ publicKey: keyOf("bob") }], needed: 1 };
      send("approver", { type: "approve", operation });
    },
    { reads: "application", admins: { keys: [keyOf("approver")], threshold: 1 }, parameters: { admitsByParty: true } },
  ),
];

/** Runs only under rules 6, and in a release that has rules 7. */
export const LEDGER_UPGRADE: Script = script("datesStrictness", ({ send, ask, upgrade }) => {
  upgrade(7);
  send("alice", { type: "run.begin", ...RUN });
  ask("alice", { type: "summary" }, { type: "lookups", lookups: [{ type: "run", ...RUN }] });
});
