/** Tests Byzantine replicas that send the messages of a mode which the epoch does not use. The codec reads them all. */
import { describe, expect, test } from "vitest";
import type { NewView, PeerMessage, Signed, ViewChange } from "@narses/core";
import {
  acts,
  batchOf,
  bench,
  codes,
  commit,
  committedOf,
  configOf,
  GENESIS,
  newViewOn,
  preparedOf,
  prePrepare,
  sign,
  toPrimary,
  types,
  under,
} from "../support/helpers.ts";
import { Net } from "../support/net.ts";
import { leave } from "../support/changing.ts";
import type { ReleaseName } from "../../../../test/support/old-parameters.ts";

const a = batchOf("a");

describe.each([
  ["current", "0.3"],
  ["0.3", "current"],
] as const)("an epoch of release %s that gets messages of release %s", (release, other) => {
  const { configOf, leaving, viewChangeOf } = under(release);
  const own = [0, 1, 3].map((id) => viewChangeOf(id, 1));
  // With a valid checkpoint, nothing but the form is wrong.
  const foreign = (id: number): Signed<ViewChange> =>
    sign({ ...under(other).viewChangeOf(id, 1).body, stable: GENESIS });

  test("does not count such a VIEW-CHANGE, and makes no evidence of it", () => {
    const b = bench(configOf(2));
    const message = toPrimary(foreign(3));
    expect(b.engine.screen(message)?.code).toBe("VIEW_CHANGE_INVALID");
    const effects = b.from(3, message);
    expect(codes(effects)).toEqual(["VIEW_CHANGE_INVALID"]);
    expect(effects[0]).not.toHaveProperty("evidence");
    expect(b.from(0, toPrimary(viewChangeOf(0, 1)))).toEqual([]);
  });

  test("refuses certificates that are attached to a classic VIEW-CHANGE", () => {
    const message: PeerMessage = { type: "view-change", signed: under("0.3").viewChangeOf(3, 1), certificates: [] };
    expect(bench(configOf(1)).engine.screen(message)?.code).toBe("UNSOLICITED");
  });

  test.each([
    ["wholly of the other form", other, [0, 1, 3].map(foreign)],
    ["of the other form around valid VIEW-CHANGEs", other, own],
    ["of the right form around VIEW-CHANGEs of the other", release, [0, 1, 3].map(foreign)],
    ["with one VIEW-CHANGE of the other form", release, [...own.slice(0, 2), foreign(3)]],
  ])("refuses a NEW-VIEW %s", (_name, form, viewChanges) => {
    const b = bench(configOf(2));
    const signed = newViewOn(1, { viewChanges, ...(form === "current" && { certificates: [] }) });
    expect(b.engine.screen({ type: "new-view", signed })?.code).toBe("NEW_VIEW_INVALID");
    leave(b);
    const effects = b.from(1, { type: "new-view", signed });
    expect(codes(effects)).toEqual(["NEW_VIEW_INVALID"]);
    expect(acts(effects)).toEqual(leaving(2));
  });
});

describe("one Byzantine primary cannot fork the cluster", () => {
  const evil = batchOf("evil");

  /**
   * Only replica 0 executes "a" in slot 1, and is then cut off. Replicas 2 and 3 have prepared the slot, and report that
   * to replica 1, which leads view 1. Returns their VIEW-CHANGEs.
   */
  function decideAtOneReplica(net: Net): readonly Signed<ViewChange>[] {
    const reports = new Map<number, Signed<ViewChange>>();
    net.down.add(1);
    net.delay = ({ from, message }) => {
      if (message.type === "view-change") reports.set(message.signed.body.sender, message.signed);
      return from === 0 && message.type !== "pre-prepare" ? undefined : 1;
    };
    net.request("a");
    net.run(10, () => net.has(0, "a"));
    net.down.add(0);
    net.run(100, () => reports.size === 2);
    expect([0, 2, 3].map((id) => net.has(id, "a"))).toEqual([true, false, false]);
    expect(new Set(reports.keys())).toEqual(new Set([2, 3]));
    return [...reports.values()];
  }

  // Each form keeps its certificates in another place. A backup that looked in the wrong one would find slot 1 free.
  test.each<readonly [string, ReleaseName, Pick<NewView, "certificates">]>([
    ["a classic NEW-VIEW around compact reports", "current", {}],
    ["a compact NEW-VIEW without the claimed certificate", "current", { certificates: [] }],
    ["a compact NEW-VIEW around classic VIEW-CHANGEs", "0.3", { certificates: [] }],
  ])("with %s (release %s)", (_name, release, lie) => {
    const net = new Net({ release });
    const viewChanges = [under(release).viewChangeOf(1, 1), ...decideAtOneReplica(net)];
    const signed = newViewOn(1, { viewChanges, ...lie });
    expect(signed.body.prePrepares).toEqual([]);
    for (const to of [2, 3]) {
      net.send(1, to, { type: "new-view", signed });
      net.send(1, to, prePrepare(1, 1, evil));
      net.send(1, to, commit(1, 1, 1, evil.digest));
    }
    net.run(10);
    net.agree();

    net.down.delete(0);
    net.delay = () => 1;
    net.run(200);
    expect([0, 2, 3].map((id) => net.executed[id]?.[0]?.batch)).toEqual([a, a, a]);
  });
});

describe("the messages of linear mode", () => {
  test.each<readonly [string, PeerMessage, string]>([
    ["prepared", { type: "prepared", certificate: preparedOf(0, 1, a.digest, [1, 3]) }, "vote"],
    ["commit", { type: "committed", certificate: committedOf(0, 1, a.digest, [0, 1, 3]) }, "execute"],
  ])("a valid relayed %s certificate counts only in a linear epoch", (_name, message, consequence) => {
    const linear = bench(configOf(2, 4, { linear: true }));
    const plain = bench(configOf(2));
    for (const b of [linear, plain]) b.from(0, prePrepare(0, 1, a));
    expect(types(linear.from(0, message))).toContain(consequence);
    expect(plain.engine.screen(message)?.code).toBe("UNSOLICITED");
    expect(plain.from(0, message)).toMatchObject([{ rejection: { code: "UNSOLICITED" } }]);
  });

  test("votes that bypass the primary of a linear epoch still need a quorum, and the backup relays nothing", () => {
    const b = bench(configOf(2, 4, { linear: true }));
    b.from(0, prePrepare(0, 1, a));
    for (const id of [3, 3, 1]) expect(acts(b.from(id, commit(id, 0, 1, a.digest)))).toEqual([]);
    expect(types(b.from(0, commit(0, 0, 1, a.digest)))).toEqual(["persist", "execute"]);
  });
});

test("without fast reads, a forwarded decision counts only with a quorum, and is not forwarded further", () => {
  const b = bench(configOf(2, 4, { fastReads: false }));
  const forward = (senders: readonly number[]) =>
    b.from(3, { type: "decision", certificate: committedOf(0, 1, a.digest, senders), batch: a });
  expect(forward([1, 3])).toMatchObject([{ rejection: { code: "CERTIFICATE_INVALID" } }]);
  expect(types(forward([0, 1, 3]))).toEqual(["persist", "execute"]);
  expect([...b.executed(1), ...b.tick(5)]).toEqual([]);
});
