/** Rules 4: names belong to parties, a payment outlives its key, and a key's rights do not. */
import { describe, expect, test } from "vitest";
import { createLedger } from "../src/state-machine/machine.ts";
import type { AccountAnswer, AccountsAnswer } from "../src/state-machine/questions.ts";
import { applied, hasher, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";
import { approve, DAY_MS, found, issuer, member, overdraft, owner, PARTIES, passes } from "./four-parties.ts";

const party = (name: string, more: object = {}) => ({
  name,
  keys: [name, `${name}2`].map(publicKeyOf),
  prefixes: [`${name.toUpperCase()}BANK:`],
  accountsMax: 50,
  ...more,
});
const grants = (...parties: readonly object[]) => ({ type: "grants.set", parties });
const ALL = grants(...PARTIES.map((name) => party(name)));
const open = (id: string) => ({ type: "account.create", id });
const close = (id: string) => ({ type: "account.close", id });
const pay = (
  from: string,
  to: string,
  amount: string,
  idempotencyKey = `${from} ${to} ${amount}`.replaceAll(" ", "/"),
) => ({
  type: "transfer",
  from,
  to,
  asset: "EUR",
  amount,
  idempotencyKey,
});
const reserve = (settler: string) => ({
  ...pay("d", "c", "100"),
  type: "transfer.reserve",
  expiresInSeconds: 366 * 86_400,
  settler: publicKeyOf(settler),
});
const codeOf = (ledger: LedgerOnABench, key: string, op: object) => refused(ledger.apply(key, op)).code;

/** Each party has a second key with the role "member". */
function founded(rules = 4): LedgerOnABench {
  const ledger = found(rules, 2, createLedger(hasher));
  for (const name of PARTIES) passes(ledger, member(`${name}2`, "member"), "a", "b");
  return ledger;
}

function granted(operation: object = ALL): LedgerOnABench {
  const ledger = founded();
  expect(passes(ledger, operation, "a", "b")).toBe(true);
  return ledger;
}

describe("with grants", () => {
  test.each(["BBANK:4711", "bbank:4711", "BBANK.4711", "8BANK:4711", "B-BANK:4711", "BBNK:4711", "dbank:1"])(
    "party d cannot open %s",
    (id) => expect(codeOf(granted(), "d", open(id))).toBe("NOT_ALLOWED"),
  );

  test("a party opens accounts up to its quota, and closing an empty one frees its place for good", () => {
    const ledger = granted(grants(party("d", { accountsMax: 1 })));
    applied(ledger.apply("d2", open("DBANK:1")));
    expect(codeOf(ledger, "d", open("DBANK:2"))).toBe("LIMIT_REACHED");
    applied(ledger.apply("d", pay("d", "DBANK:1", "5")));
    expect(codeOf(ledger, "d2", close("DBANK:1"))).toBe("ACCOUNT_NOT_EMPTY");
    applied(ledger.apply("d2", pay("DBANK:1", "d", "5")));
    expect(codeOf(ledger, "c", close("DBANK:1"))).toBe("NOT_ALLOWED");
    expect([1, 2].map(() => applied(ledger.apply("d2", close("DBANK:1")))["replayed"])).toEqual([false, true]);
    expect(codeOf(ledger, "d2", open("DBANK:1"))).toBe("ACCOUNT_CLOSED");
    expect(codeOf(ledger, "c", pay("c", "DBANK:1", "1"))).toBe("ACCOUNT_CLOSED");
    applied(ledger.apply("d", open("DBANK:2")));
    expect(ledger.ask({ type: "grants" })).toMatchObject({ parties: [{ name: "d", accounts: 1 }] });
  });

  test("an overdrawn account and an asset go only to a key of the same party, unless the admins approve", () => {
    const ledger = granted();
    passes(ledger, overdraft("500"), "a", "b");
    applied(ledger.apply("d", pay("d", "c", "600")));
    applied(ledger.apply("d", owner("d", "d2")));
    expect(codeOf(ledger, "d2", owner("d", "b"))).toBe("NOT_ALLOWED");
    expect(codeOf(ledger, "a", issuer("b"))).toBe("APPROVAL_NEEDED");
    applied(ledger.apply("a", issuer("a2")));
    expect(codeOf(ledger, "a2", issuer("b"))).toBe("NOT_ALLOWED");
    expect(passes(ledger, owner("d", "b"), "a", "b")).toBe(true);
  });

  test("an account that another party opened before cannot be paid until the admins move it", () => {
    const ledger = founded();
    applied(ledger.apply("d", open("bbank:4711")));
    passes(ledger, ALL, "a", "b");
    expect(codeOf(ledger, "c", pay("c", "bbank:4711", "7"))).toBe("ACCOUNT_DISPUTED");
    expect(codeOf(ledger, "d", owner("bbank:4711", "d2"))).toBe("NOT_ALLOWED");
    passes(ledger, owner("bbank:4711", "b"), "a", "b");
    applied(ledger.apply("c", pay("c", "bbank:4711", "7")));
  });

  test.each([
    ["look alike", [party("b"), party("d", { prefixes: ["88ank.1"] })], /could look alike/],
    ["share a key", [party("b"), party("d", { keys: [publicKeyOf("b2")] })], /list the key/],
    ["share a name", [party("b"), party("d", { name: "b" })], /name the party "b" twice/],
  ])("no approval is recorded for parties that %s", (_, parties, problem) => {
    expect(refused(founded().apply("d", approve(grants(...parties)))).message).toMatch(problem);
  });
});

describe("after an account got a new key", () => {
  test.each([
    ["its owner", (ledger: LedgerOnABench) => ledger.apply("d", owner("d", "d2"))],
    ["the admins", (ledger: LedgerOnABench) => passes(ledger, owner("d", "d2"), "a", "b")],
  ])("from %s, a payment from before the upgrade is not made again", (_, handOn) => {
    const ledger = founded(3);
    applied(ledger.apply("d", pay("d", "c", "10")));
    ledger.machine.upgrade?.(ledger.store(), 4);
    ledger.version = 4;
    handOn(ledger);
    expect(applied(ledger.apply("d2", pay("d", "c", "10")))["replayed"]).toBe(true);
    expect(ledger.balance("c", "EUR")).toBe("110.00");
  });

  test("an issue is not made again, and the old key cannot use up the new one's idempotency keys", () => {
    const ledger = founded();
    const issue = { type: "issue", to: "c", asset: "EUR", amount: "10", idempotencyKey: "first" };
    applied(ledger.apply("a", issue));
    applied(ledger.apply("a", issuer("a2")));
    applied(ledger.apply("a", pay("a", "b", "1", "second")));
    const replays = [issue, { ...issue, idempotencyKey: "second" }].map(
      (op) => applied(ledger.apply("a2", op))["replayed"],
    );
    expect(replays).toEqual([true, false]);
  });

  test("more than 32 times, it remembers the payments of the last 32 keys", () => {
    const ledger = founded();
    const keys = ["d", ...Array.from({ length: 34 }, (_, i) => `key ${i}`)];
    for (const [i, key] of keys.slice(1).entries()) {
      passes(ledger, member(key, "member"), "a", "b");
      applied(ledger.apply(keys[i] ?? "", pay("d", "c", "1", `p${i}`)));
      applied(ledger.apply(keys[i] ?? "", owner("d", key)));
    }
    expect(ledger.ask({ type: "account", id: "d" })).toHaveProperty("formerOwners.length", 32);
    expect(applied(ledger.apply("key 33", pay("d", "c", "1", "p2")))["replayed"]).toBe(true);
  });
});

describe("the settler of a reservation", () => {
  const settle = (type: string) => ({ type, reservation: 1 });

  test.each([
    ["give the account a new key", owner("d", "d2"), "d2"],
    ["take its roles", member("c2"), "d"],
  ])("loses its right when the admins %s", (_, decision, payer) => {
    const ledger = founded();
    applied(ledger.apply("d", reserve("c2")));
    passes(ledger, decision, "a", "b");
    expect(ledger.apply("c2", settle("transfer.post")).ok).toBe(false);
    expect(ledger.ask({ type: "reservation", reservation: 1 })).not.toHaveProperty("settler");
    applied(ledger.apply(payer, settle("transfer.void")));
  });

  test("keeps its right when the payer only changes its own key, or reserves after a recovery", () => {
    const ledger = founded();
    passes(ledger, owner("d", "d2"), "a", "b");
    applied(ledger.apply("d2", reserve("c")));
    applied(ledger.apply("d2", owner("d", "d")));
    expect(codeOf(ledger, "d", settle("transfer.void"))).toBe("NOT_ALLOWED");
    applied(ledger.apply("c", settle("transfer.post")));
  });
});

describe("party d sends anything, while c pays new customers of b", () => {
  const IDS = ["BBANK:1", "BBANK:2", "BBANK:3", "bbank:1", "DBANK:1", "DBANK:2", "d", "c", "b"];

  /** Returns how d has gained, blocked or handed on money. Half of the customers are paid before they are opened. */
  function harmOf(ledger: LedgerOnABench, seed: number): string | undefined {
    let draws = 0;
    const pick = <T>(choices: readonly T[]) =>
      choices[Buffer.from(hasher.sha256(Buffer.from(`${seed} ${draws++}`))).readUInt32BE() % choices.length] as T;
    const accounts = () => (ledger.ask({ type: "accounts", offset: 0, limit: 100 }) as AccountsAnswer).accounts;
    const isOfD = (account: AccountAnswer) => ["d", "d2"].map(publicKeyOf).includes(account.owner);
    const moneyOf = (some: readonly AccountAnswer[]) =>
      some.reduce((sum, { holdings }) => sum + Number(holdings[0]?.balance ?? 0), 0);
    passes(ledger, overdraft("500"), "a", "b");
    for (const customer of IDS.slice(0, 3)) {
      for (let step = 0; step < 25; step++) {
        const [id, other] = [pick(IDS), pick(IDS)];
        const payment = pay(id, other, pick(["1", "100", "400"]), `k${draws}`);
        const takeover = grants(party("d", { prefixes: ["B"] }));
        const op = pick([
          ...[open(id), close(id), owner(id, pick(["b", "d", "d2"])), takeover, approve(takeover), payment],
          { ...payment, type: "transfer.reserve", expiresInSeconds: 86_400, settler: publicKeyOf(pick(["d2", "b"])) },
          { type: pick(["transfer.post", "transfer.void"]), reservation: pick([1, 2]) },
        ]);
        const [before, others] = [moneyOf(accounts().filter(isOfD)), accounts().filter((one) => !isOfD(one)).length];
        ledger.apply(pick(["d", "d2"]), op);
        if (moneyOf(accounts().filter(isOfD)) > before) return "it got rid of a debt";
        if (accounts().filter((one) => !isOfD(one)).length !== others) return "it handed an account to another party";
      }
      ledger.advance(pick([1, 8 * DAY_MS]));
      const before = moneyOf(accounts().filter(isOfD));
      if (pick([true, false])) ledger.apply("c", pay("c", customer, "7"));
      const steps = [ledger.apply("b", open(customer)), ledger.apply("c", pay("c", customer, "7"))];
      if (moneyOf(accounts().filter(isOfD)) > before) return "it received a payment for b";
      if (![...steps, ledger.apply("b", pay(customer, "b", "7"))].every(({ ok }) => ok)) return "it blocked a payment";
    }
    return undefined;
  }
  const harms = (start: () => LedgerOnABench) =>
    new Set(Array.from({ length: 30 }, (_, seed) => harmOf(start(), seed)));

  test("and with grants it gains, blocks and hands on nothing", () => {
    expect(harms(granted)).toEqual(new Set([undefined]));
  });

  test("and without grants the same search finds that it does", () => {
    expect([...harms(founded)]).toEqual(
      expect.arrayContaining(["it received a payment for b", "it handed an account to another party"]),
    );
  });
});
