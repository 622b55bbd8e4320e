/** Tests that the ledger's rights follow the fault model under rules 3. Party d is the faulty one. */
import { describe, expect, test } from "vitest";
import type { AssetAnswer } from "../src/state-machine/questions.ts";
import { applied, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";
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
  PARTIES,
  passes,
  withdraw,
} from "./four-parties.ts";

const issuerIn = (ledger: LedgerOnABench): string | undefined =>
  (ledger.ask({ type: "assets" }) as { assets: AssetAnswer[] }).assets[0]?.issuer;

function notices(ledger: LedgerOnABench, kind: string): readonly string[] {
  const context = { store: ledger.store(), time: ledger.time, membership: membershipOf(PARTIES) };
  return (ledger.machine.notices?.(context) ?? []).flatMap((notice) => (notice.kind === kind ? [notice.text] : []));
}

describe("the notice of an approval", () => {
  test.each([
    ["an amount that is none", 3, overdraft("5\n")],
    ["fewer approvals under rules 2", 2, need(1)],
  ])("names no command for %s, because that would submit something else", (_, rules, operation) => {
    const ledger = found(rules);
    expect(passes(ledger, operation, "d")).toBe(false);
    expect(notices(ledger, "pending")).toEqual([expect.stringMatching(/: narses-ledger approvals show$/)]);
  });
});

describe("waiting", () => {
  test("one admin cannot lower the approvals by waiting, or return to the rules that allowed it", () => {
    const ledger = found();
    applied(ledger.apply("d", { type: "rules.set", rules: 2 }));
    expect(refused(ledger.apply("d", need(1))).code).toBe("APPROVAL_NEEDED");
    expect(passes(ledger, need(1), "d")).toBe(false);
    ledger.advance(8 * DAY_MS);
    expect(refused(ledger.apply("d", owner("a", "d"))).code).toBe("APPROVAL_NEEDED");
  });

  test.each([need(2), admins(2, ...PARTIES)])(
    "an issuer that one admin named does not take over after the rights are shared (%#)",
    (share) => {
      const ledger = found(3, 1);
      applied(ledger.apply("d", issuer("d")));
      applied(ledger.apply("d", share));
      ledger.advance(8 * DAY_MS);
      expect(issuerIn(ledger)).toBe(publicKeyOf("a"));
    },
  );

  test("one admin cannot call off the replacement of an issuer", () => {
    const ledger = found();
    passes(ledger, issuer("b"), "b", "c");
    expect(refused(ledger.apply("d", issuer("a"))).code).toBe("APPROVAL_NEEDED");
    ledger.advance(8 * DAY_MS);
    expect(issuerIn(ledger)).toBe(publicKeyOf("b"));
  });

  test("a ledger on rules 2 reports every takeover, and the switch to rules 3 ends them", () => {
    const ledger = found(2, 1);
    for (const op of [issuer("d"), need(2), need(1)]) applied(ledger.apply("d", op));
    passes(ledger, overdraft("500"), "c");
    expect(notices(ledger, "pending").join()).toMatch(
      /drops to 1.*"d" .* becomes the issuer.*"c" .* approved: set overdraft/,
    );
    expect(notices(ledger, "warning").join()).toContain("--upgrade");
    for (const op of [{ type: "rules.set", rules: 3 }, admins(1, "d"), approve(admins(1, "d")), withdraw(need(1))])
      expect(refused(ledger.apply("d", op)).code).toBe("OPERATION_INVALID");

    ledger.machine.upgrade?.(ledger.store(), 3);
    expect(notices(ledger, "pending")).toEqual([]);
    expect(notices(ledger, "warning").join()).toContain("admins set");
    ledger.advance(8 * DAY_MS);
    expect(ledger.ask({ type: "approvals" })).toMatchObject({ needed: 2, rules: 3 });
    expect(issuerIn(ledger)).toBe(publicKeyOf("a"));
  });
});

describe("an approval", () => {
  test.each([
    [overdraft("500"), overdraft("0")],
    [freeze("a", true), freeze("a", false)],
    [owner("a", "d"), owner("a", "a")],
    [issuer("d"), issuer("a")],
    [member("e", "member"), member("e")],
    [admins(2, "b", "c", "d"), admins(2, ...PARTIES)],
  ])("one admin cannot repeat a decision with an approval that came late (%#)", (decision, reversal) => {
    const ledger = found();
    expect(passes(ledger, decision, "d", "b", "c")).toBe(true);
    expect(notices(ledger, "pending").join()).not.toContain("approved");
    expect(passes(ledger, reversal, "b", "d")).toBe(true);
    expect(passes(ledger, decision, "d")).toBe(false);
  });

  test("is void once the admins have decided otherwise, or its giver has approved an alternative", () => {
    const ledger = found();
    passes(ledger, overdraft("500"), "c");
    passes(ledger, overdraft("5"), "a", "b");
    expect(passes(ledger, overdraft("500"), "d")).toBe(false);
    passes(ledger, overdraft("700"), "c");
    passes(ledger, overdraft("7"), "c");
    expect(passes(ledger, overdraft("700"), "d")).toBe(false);
  });

  test("is refused if a primary held it back until after a decision", () => {
    const ledger = found();
    const held = { ...approve(overdraft("500")), seen: ledger.seq };
    passes(ledger, overdraft("500"), "a", "b");
    passes(ledger, overdraft("0"), "a", "b");
    expect(refused(ledger.apply("c", held)).code).toBe("APPROVAL_STALE");
  });

  test("counts in a restored cluster, whose blocks begin below those of the old decisions", () => {
    const ledger = found();
    ledger.seq = 1_000;
    passes(ledger, overdraft("500"), "a", "b");
    ledger.seq = 1;
    expect(applied(ledger.apply("c", { ...approve(overdraft("0")), seen: 1 }))).toMatchObject({ approvals: 1 });
  });

  test("can be withdrawn by its giver and by nobody else", () => {
    const ledger = found();
    passes(ledger, overdraft("500"), "c");
    expect(applied(ledger.apply("d", withdraw(overdraft("500"))))).toEqual({ withdrawn: false });
    expect(applied(ledger.apply("c", withdraw(overdraft("500"))))).toEqual({ withdrawn: true });
    expect(passes(ledger, overdraft("500"), "d")).toBe(false);
  });

  test("does not return when its giver becomes an admin again", () => {
    const ledger = found();
    passes(ledger, overdraft("500"), "c");
    passes(ledger, member("c"), "a", "b");
    passes(ledger, member("c", "admin"), "a", "b");
    expect(passes(ledger, overdraft("500"), "d")).toBe(false);
  });

  test("is void once the owner has done the same, or another key has taken the account's name", () => {
    const ledger = found();
    for (const op of [owner("a", "d"), overdraft("500", "new")]) passes(ledger, op, "c");
    applied(ledger.apply("a", owner("a", "d")));
    applied(ledger.apply("d", owner("a", "b")));
    applied(ledger.apply("d", { type: "account.create", id: "new" }));
    for (const op of [owner("a", "d"), overdraft("500", "new")]) expect(passes(ledger, op, "d")).toBe(false);
  });

  test("survives when the owner moves the account among its own keys", () => {
    const ledger = found();
    passes(ledger, owner("d", "a"), "b");
    applied(ledger.apply("d", owner("d", "d2")));
    expect(passes(ledger, owner("d", "a"), "c")).toBe(true);
  });

  test("is reported until it lapses", () => {
    const ledger = found();
    passes(ledger, overdraft("500"), "c");
    expect(notices(ledger, "pending")).toHaveLength(1);
    ledger.advance(7 * DAY_MS);
    expect(notices(ledger, "pending")).toEqual([]);
  });

  test.each([
    [overdraft("1".repeat(100_000)), "operation.limit"],
    [admins(2, "d", "d"), "operation.admins"],
    [admins(2, "d"), "operation.needed"],
  ])("is refused if it is oversized or could never apply (%#)", (operation, field) => {
    expect(refused(found().apply("d", approve(operation))).data["field"]).toBe(field);
  });
});

describe("admin keys", () => {
  const replacement = admins(2, "a2", "b2", "c2", "d");

  test("a quorum of replicas replaces lost admin keys, and the retired keys cannot approve", () => {
    const ledger = found();
    expect(passes(ledger, replacement, "replica a", "replica b")).toBe(false);
    expect(passes(ledger, replacement, "replica c")).toBe(true);
    expect(refused(ledger.apply("a", approve(need(1)))).code).toBe("NOT_ALLOWED");
    expect(passes(ledger, freeze("d", true), "a2", "b2")).toBe(true);
  });

  test("a party cannot add its replica's key or a retired one to its admin key", () => {
    const ledger = found();
    expect(passes(ledger, replacement, "d", "replica d", "replica a")).toBe(false);
    ledger.membership = membershipOf(["a", "b", "c", "d2"]);
    expect(passes(ledger, replacement, "replica d2")).toBe(false);
    expect(refused(ledger.apply("replica d", approve(replacement))).code).toBe("NOT_A_MEMBER");
    expect(refused(ledger.apply("replica d2", approve(overdraft("5")))).code).toBe("NOT_A_MEMBER");
  });

  test("an admin cannot stop the replicas from replacing it", () => {
    const ledger = found(3, 1);
    passes(ledger, replacement, "replica a", "replica b");
    const last = { ...approve(replacement), seen: ledger.seq };
    passes(ledger, admins(2, "d", "d2"), "d");
    passes(ledger, admins(1, "d"), "d", "d2");
    expect(applied(ledger.apply("replica c", last))).toHaveProperty("result");
  });

  test("a party cannot approve with both its old key and its new one", () => {
    const ledger = found();
    passes(ledger, member("d2", "admin"), "a", "b");
    passes(ledger, owner("a", "d"), "d");
    expect(refused(ledger.apply("d2", approve(owner("a", "d")))).code).toBe("NOT_ALLOWED");
    expect(notices(ledger, "warning").join()).toContain("do not count");
    passes(ledger, member("d"), "a", "b");
    expect(passes(ledger, owner("a", "d"), "d2")).toBe(false);
  });
});

test("the ledger warns once half of its keys or accounts are used", () => {
  const ledger = found();
  const limitsWith = (counts: object): readonly unknown[] => {
    const real = ledger.store();
    const get = (key: string): unknown =>
      key === "counters" ? { ...(real.get(key) as object), ...counts } : real.get(key);
    const context = { store: { get }, time: ledger.time, membership: membershipOf(PARTIES) };
    return (ledger.machine.notices?.(context) ?? []).flatMap(({ limit }) => limit ?? []);
  };
  expect(limitsWith({ members: 4_999, accounts: 4_999_999 })).toEqual([]);
  expect(limitsWith({ members: 5_000, accounts: 5_000_000 })).toEqual([
    { name: "ledger-keys", used: 5_000, max: 10_000 },
    { name: "ledger-accounts", used: 5_000_000, max: 10_000_000 },
  ]);
});
