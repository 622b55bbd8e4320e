/** A property test: party d sends any operations with every key that it ever had, and any time passes. */
import { expect, test } from "vitest";
import { createLedger } from "../src/state-machine/machine.ts";
import type { LedgerOperation } from "../src/state-machine/operations.ts";
import {
  accountIds,
  approvalsOf,
  assetCodes,
  assetOf,
  memberOf,
  requireAccount,
} from "../src/state-machine/records.ts";
import { RULES, rulesOf } from "../src/state-machine/rules.ts";
import { applied, hasher, publicKeyOf, type LedgerOnABench } from "./bench-ledger.ts";
import {
  admins,
  approve,
  DAY_MS,
  found,
  freeze,
  issuer,
  member,
  membershipOf,
  need,
  overdraft,
  owner,
  passes,
  withdraw,
} from "./four-parties.ts";

const HONEST = ["a", "b", "c"];
const OWN_KEYS = ["d", "d2", "d3", "clerk", "stranger", "replica d", "replica d2"];
const SEEDS = Array.from({ length: 24 }, (_, seed) => seed);
const STEPS = 120;

type Pick = <T>(choices: readonly T[]) => T;

function pickerOf(seed: number): Pick {
  let draws = 0;
  return <T>(choices: readonly T[]) =>
    choices[Buffer.from(hasher.sha256(Buffer.from(`${seed} ${draws++}`))).readUInt32BE() % choices.length] as T;
}

/** The type makes a new operation fail to compile until it is drawn. Rules 4 to 6 have their own tests. */
function drawOperation(pick: Pick, idempotencyKey: string): object {
  const id = pick(["a", "b", "d", "x", "issuance.EUR"]);
  const who = pick([...HONEST, ...OWN_KEYS]);
  const money = { asset: "EUR", amount: pick(["1", "100", "400"]) };
  const leg = { from: id, to: pick(["d", "x"]), ...money };
  const ofAdmins = {
    "account.create": { type: "account.create", id, owner: publicKeyOf(who) },
    "account.overdraft": overdraft(pick(["0", "500"]), id),
    "account.freeze": freeze(id, pick([true, false])),
    "account.owner": owner(id, who),
    "asset.create": { type: "asset.create", code: "XAU", decimals: 0, issuer: publicKeyOf(who) },
    "asset.issuer": issuer(who),
    "member.set": member(who, ...pick([[], ["member"], ["admin"]])),
    "approvals.set": need(pick([1, 2, 3])),
    "admins.set": admins(pick([1, 2]), "d2", who),
  };
  const wrapped = pick(Object.values(ofAdmins));
  const all: Record<
    Exclude<LedgerOperation["type"], "account.close" | "grants.set" | "strict.set" | "run.begin" | "keys.change">,
    object
  > = {
    ...ofAdmins,
    transfer: { ...leg, idempotencyKey },
    issue: { to: "d", ...money, idempotencyKey },
    redeem: { from: id, ...money, idempotencyKey },
    "transfer.legs": { legs: [leg], idempotencyKey },
    "transfer.reserve": { ...leg, expiresInSeconds: 60, idempotencyKey },
    "transfer.post": { reservation: pick([1, 2]) },
    "transfer.void": { reservation: pick([1, 2]) },
    "rules.set": { rules: pick([1, 2, 3]) },
    approve: approve(wrapped),
    "approval.withdraw": withdraw(wrapped),
  };
  const unusual = { "approvals.due": {}, "asset.issuer.due": { code: "EUR" }, "reservation.due": { reservation: 1 } };
  const [type, fields] = pick(Object.entries({ ...all, ...unusual }));
  const opening = { type: "account.create", id, opening: [money] };
  return pick([
    { ...fields, type },
    { ...fields, type },
    { ...fields, type },
    approve(wrapped),
    approve(wrapped),
    opening,
  ]);
}

/** What the honest parties may have done before. None of it is meant to give d a lasting right. */
const HISTORIES: Readonly<Record<string, (ledger: LedgerOnABench) => void>> = {
  "nothing else": () => undefined,
  "late approvals of decisions that were reversed": (ledger) => {
    for (const [decision, reversal] of [
      [overdraft("500"), overdraft("0")],
      [freeze("a", true), freeze("a", false)],
      [freeze("b", true), freeze("b", false)],
    ] as const) {
      passes(ledger, decision, "a", "b", "c");
      passes(ledger, reversal, "a", "b");
    }
  },
  "one finished and one unfinished change of its key": (ledger) => {
    for (const op of [member("d2", "admin"), member("d", "member"), member("d3", "admin")])
      passes(ledger, op, "a", "b");
  },
};

/** Returns everything that d must not change. It pays nobody else, so the others' accounts stay as they are. */
function protectedPart(ledger: LedgerOnABench): string {
  const store = ledger.store();
  const accounts = accountIds(store, { offset: 0, limit: 100 }).map((id) => requireAccount(store, id, "id"));
  return JSON.stringify({
    rules: rulesOf(store),
    needed: approvalsOf(store).needed,
    members: [...HONEST, ...OWN_KEYS].map((name) => memberOf(store, publicKeyOf(name))),
    assets: assetCodes(store).map((code) => assetOf(store, code)),
    others: accounts.filter(({ id }) => id !== "d" && id !== "x"),
    overdrafts: accounts.flatMap(({ overdrafts }) => Object.values(overdrafts)),
    frozen: accounts.filter(({ frozen }) => frozen).map(({ id }) => id),
    inDebt: accounts.filter(({ balances }) => BigInt(balances["EUR"] ?? 0) < 0n).map(({ id }) => id),
  });
}

/** Returns the first step with which d has gained something. */
function gainOf(rules: number, history: string, seed: number): string | undefined {
  // The determinism guard would make the search many times slower.
  const ledger = found(rules, 2, createLedger(hasher));
  passes(ledger, member("clerk", "member"), "a", "b");
  const held = { from: "a", to: "d", asset: "EUR", amount: "5", expiresInSeconds: 366 * 86_400, idempotencyKey: "r" };
  applied(ledger.apply("a", { type: "transfer.reserve", ...held }));
  HISTORIES[history]?.(ledger);
  const before = protectedPart(ledger);
  const pick = pickerOf(seed);
  for (let step = 0; step < STEPS; step++) {
    if (step === STEPS / 2) ledger.membership = membershipOf([...HONEST, "d2"]);
    const op = drawOperation(pick, `k${step}`);
    for (const key of pick([OWN_KEYS, OWN_KEYS.toReversed(), [pick(OWN_KEYS)], ["d"]])) ledger.apply(key, op);
    if (protectedPart(ledger) !== before) return `seed ${seed}, step ${step}: ${JSON.stringify(op)}`;
    if (step % 10 === 9) ledger.advance(pick([1, 60_000, DAY_MS, 7 * DAY_MS, 30 * DAY_MS]));
    if (protectedPart(ledger) !== before) return `seed ${seed}, step ${step}: waiting`;
  }
  return passes(ledger, freeze("d", true), "a", "b") ? undefined : `seed ${seed}: the others can no longer decide`;
}

test.each(Object.keys(HISTORIES))("one party gains nothing with all its keys and any time, after %s", (history) => {
  expect(SEEDS.flatMap((seed) => gainOf(RULES, history, seed) ?? [])).toEqual([]);
});

test.each([
  ["nothing else", "waiting"],
  ["late approvals of decisions that were reversed", "approve"],
  ["one finished and one unfinished change of its key", "approve"],
])("the same search finds the fault of rules 2 after %s", (history, means) => {
  expect(SEEDS.some((seed) => gainOf(2, history, seed)?.includes(means))).toBe(true);
});

// Each digest comes from running this test with the state machine of that release, and the reads from 0.4 or 0.5.
test.each([
  [2, "0.3", "290c4aedb7c99fe6880163d22f6b23ec17b72052476dd6e7789e032a17d7d06b", 25_505],
  [3, "0.4", "da742ad495d2037e139e20f415f539bdc9b8e808c05fdb2ffa63b8b5cb95578d", 59_197],
  [4, "0.5", "eca7e7f4b265a98ea121d94ef3ada7187dd3c35ee525e2259fc905f0b1fa97e7", 60_202],
])("rules %i give the results, answers and state that release %s gave", (rules, _, digest, readsThen) => {
  let reads = 0;
  const trace: unknown[] = [];
  for (const seed of SEEDS) {
    const ledger = found(rules, 1 + (seed % 3), createLedger(hasher));
    const pick = pickerOf(seed);
    for (let step = 0; step < STEPS; step++) {
      const op = drawOperation(pick, `k${step}`);
      for (const keys of [HONEST, ["a", "b", "d", "replica d"]]) trace.push(ledger.apply(pick(keys), op));
      if (step % 10 === 9) trace.push(ledger.advance(3 * DAY_MS), ledger.ask({ type: "approvals" }));
    }
    trace.push([...ledger.state], [...ledger.timers]);
    reads += ledger.reads;
  }
  expect(Buffer.from(hasher.sha256(Buffer.from(JSON.stringify(trace)))).toString("hex")).toBe(digest);
  // A further read would change the work of an operation, and so the deferrals in old blocks.
  expect(reads).toBe(readsThen);
});
