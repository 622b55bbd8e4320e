/** Tests how the claims of compact VIEW-CHANGEs are matched with certificates, by the new primary and by backups. */
import { describe, expect, test } from "vitest";
import {
  type Effect,
  type LogRecord,
  type PeerMessage,
  type PreparedCertificate,
  seqNum,
  type Signed,
  view,
  type ViewChange,
} from "@narses/core";
import {
  acts,
  batchOf,
  type Bench,
  bench,
  codes,
  committedOf,
  configOf,
  GENESIS,
  leaving,
  newViewOn,
  preparedOf,
  recoveredOf,
  toPrimary,
  types,
  viewChangeOf,
} from "../support/helpers.ts";
import { certified, sent } from "../support/changing.ts";

const a = batchOf("a");
const short = (v: number, seq: number): PreparedCertificate => preparedOf(v, seq, a.digest, [3]);

/** Returns replica 1, which leads view 5 and holds its own report and that of replica 0. It needs one more. */
function leader(prepared: readonly PreparedCertificate[] = [], done = 0, executed = done): Bench {
  const left: LogRecord = { type: "view-left", view: view(5), stable: GENESIS, prepared, done: seqNum(done) };
  const b = bench(configOf(1), recoveredOf(executed, left));
  b.own(viewChangeOf(1, 5, prepared, GENESIS, done));
  b.from(0, toPrimary(viewChangeOf(0, 5)));
  return b;
}
const bare = (signed: Signed<ViewChange>): PeerMessage => ({ type: "view-change", signed });
const built = (effects: readonly Effect[]) => effects.find((e) => e.type === "new-view");

function execute(b: Bench, seq: number): readonly Effect[] {
  b.from(0, { type: "decision", certificate: committedOf(0, seq, a.digest, [0, 2, 3]), batch: a });
  return b.executed(seq);
}

describe("the new primary refuses an attachment, and still accepts the right one afterwards", () => {
  const [first, second] = [certified(2, 1), certified(2, 2)];
  const signed = viewChangeOf(3, 5, [first, second]);

  test.each<readonly [string, readonly PreparedCertificate[]]>([
    ["no certificate", []],
    ["a certificate too few", [first]],
    ["a certificate too many", [first, second, certified(2, 3)]],
    ["another slot", [first, certified(2, 3)]],
    ["an earlier view", [first, certified(0, 2)]],
    ["a later view", [first, certified(3, 2)]],
    ["another order", [second, first]],
    ["a vote too few", [first, short(2, 2)]],
    ["a vote too many", [first, preparedOf(2, 2, a.digest, [0, 1, 3])]],
  ])("%s", (_name, certificates) => {
    const b = leader();
    const message: PeerMessage = { type: "view-change", signed, certificates };
    expect(b.engine.screen(message)?.code).toBe("CERTIFICATE_INVALID");
    expect(b.from(2, message)).toMatchObject([{ from: 2, rejection: { code: "CERTIFICATE_INVALID" } }]);
    expect(b.engine.screen(toPrimary(signed))).toBeUndefined();
    expect(built(b.from(3, toPrimary(signed)))?.certificates).toEqual([first, second]);
  });
});

describe("an attachment does not count", () => {
  const report = viewChangeOf(3, 5, [certified(0, 1)]);

  test("at a backup, whose STATUS does not ask for one either", () => {
    const b = bench(configOf(2));
    expect(b.engine.screen(toPrimary(report))?.code).toBe("UNSOLICITED");
    b.from(3, bare(report));
    b.from(0, bare(viewChangeOf(0, 5)));
    expect(sent(b.peer(3, true))).toMatchObject([{ status: { viewChanges: Uint8Array.of(0b1101) } }]);
  });

  test("for an invalid report", () => {
    const effects = leader().from(3, toPrimary(viewChangeOf(3, 5, [certified(5, 1)])));
    expect(effects).toMatchObject([{ rejection: { code: "VIEW_CHANGE_INVALID" } }]);
  });

  test("for another report of the same sender and view", () => {
    const b = leader();
    b.from(3, bare(report));
    const effects = b.from(3, toPrimary(viewChangeOf(3, 5, [certified(0, 2)])));
    expect(effects).toMatchObject([{ rejection: { code: "EQUIVOCATION" } }]);
  });

  test("a second time, or for the sender's next report", () => {
    const b = bench(configOf(1));
    const earlier = toPrimary(viewChangeOf(3, 1, [certified(0, 2)]));
    b.from(3, earlier);
    expect(b.engine.screen(earlier)?.code).toBe("DUPLICATE");
    b.from(3, bare(report));
    b.from(0, bare(viewChangeOf(0, 5)));
    expect(b.own(viewChangeOf(1, 5))).toEqual([]);
  });

  test("for a report of the primary itself that a peer sends back", () => {
    const b = bench(configOf(1));
    const own = viewChangeOf(1, 5, [certified(0, 1)]);
    b.from(3, bare(own));
    expect(b.engine.screen(toPrimary(own))?.code).toBe("DUPLICATE");
  });
});

describe("a new primary that has executed slot 1, and prepared slot 2 in view 2", () => {
  const own = [certified(2, 2)];

  test.each([
    ["its executed slot", certified(3, 1)],
    ["its prepared slot in the same view", certified(2, 2)],
    ["its prepared slot in an earlier view", certified(0, 2, "b")],
  ])("needs no certificate for a claim of %s", (_name, claim) => {
    expect(built(leader(own, 1).from(3, bare(viewChangeOf(3, 5, [claim]))))?.certificates).toEqual(own);
  });

  test.each([
    ["its prepared slot in a later view", [certified(3, 2, "b")]],
    ["a further slot", [...own, certified(0, 3)]],
  ])("waits for the certificate of %s, and asks for it in its STATUS", (_name, claims) => {
    const b = leader(own, 1);
    const report = viewChangeOf(3, 5, claims);
    expect(b.from(3, bare(report))).toEqual([]);
    expect(sent(b.peer(3, true))).toMatchObject([{ status: { viewChanges: Uint8Array.of(0b0011) } }]);
    expect(built(b.from(3, toPrimary(report)))?.certificates).toEqual(claims);
  });

  test("does not rely on that report for a later view", () => {
    const b = leader(own, 1);
    const report = viewChangeOf(3, 9, own);
    b.from(3, bare(report));
    expect(b.engine.screen(toPrimary(report))).toBeUndefined();
  });
});

describe("the new primary uses only reports that it can back", () => {
  test.each([
    ["a claim without a certificate", viewChangeOf(2, 5, [certified(0, 1)])],
    ["a position that nobody has reached", viewChangeOf(2, 5, [], GENESIS, 1_000)],
  ])("%s is left out, and delays nothing", (_name, lie) => {
    const b = leader();
    expect(b.from(2, bare(lie))).toEqual([]);
    const newView = built(b.from(3, bare(viewChangeOf(3, 5))));
    expect(newView?.viewChanges.map(({ body }) => body.sender)).toEqual([0, 1, 3]);
  });

  test("a report counts once the primary has executed as far", () => {
    const b = leader([certified(0, 1)]);
    expect(b.from(3, bare(viewChangeOf(3, 5, [], GENESIS, 1)))).toEqual([]);
    expect(built(execute(b, 1))).toMatchObject({ certificates: [], proposals: [] });
  });

  test("its own report waits too, while a restart has set its execution back", () => {
    const b = leader([], 1, 0);
    expect(b.from(3, bare(viewChangeOf(3, 5)))).toEqual([]);
    expect(built(execute(b, 1))).toBeDefined();
  });

  test("certificates from several reports are sorted by slot", () => {
    const effects = leader([certified(0, 2)]).from(3, toPrimary(viewChangeOf(3, 5, [certified(0, 1)])));
    expect(built(effects)?.certificates).toEqual([certified(0, 1), certified(0, 2)]);
  });
});

describe("a backup checks the certificates of a NEW-VIEW", () => {
  // The base is slot 1. The highest claim for slot 2 is neither the first nor the last one.
  const [second, fourth] = [certified(2, 2), certified(0, 4)];
  const viewChanges = [
    viewChangeOf(0, 5, [certified(0, 1), fourth]),
    viewChangeOf(1, 5, [certified(0, 2, "b")], GENESIS, 1),
    viewChangeOf(2, 5, [second]),
    viewChangeOf(3, 5, [certified(1, 2, "c")]),
  ];
  // The proposals always match the certificates, so no later check can hide a missing one.
  const carrying = (certificates: readonly PreparedCertificate[]): PeerMessage => ({
    type: "new-view",
    signed: newViewOn(5, { viewChanges, certificates }),
  });

  test.each([2, 3, 4])("it accepts a certificate of view %i for a claim of view 2", (v) => {
    expect(types(bench(configOf(2)).from(1, carrying([certified(v, 2), fourth])))).toContain("view-entered");
  });

  test.each<readonly [string, readonly PreparedCertificate[]]>([
    ["no certificate", []],
    ["none for the first claim", [fourth]],
    ["none for the last claim", [second]],
    ["another slot in place of a claimed one", [second, certified(0, 3)]],
    ["one slot twice", [second, second]],
    ["another order", [fourth, second]],
    ["an earlier view than the highest claim", [certified(1, 2, "c"), fourth]],
    ["the view that begins", [certified(5, 2), fourth]],
    ["a later view than the one that begins", [certified(6, 2), fourth]],
    ["a vote too few", [second, short(0, 4)]],
    ["votes for another batch", [second, { ...fourth, prePrepare: certified(0, 4, "b").prePrepare }]],
    ["a slot that nobody claims", [second, fourth, certified(0, 5)]],
    ["the slot of the base", [certified(0, 1), second, fourth]],
  ])("it refuses %s", (_name, certificates) => {
    const b = bench(configOf(2));
    expect(b.engine.screen(carrying(certificates))?.code).toBe("NEW_VIEW_INVALID");
    for (const id of [0, 3]) b.from(id, bare(viewChangeOf(id, 5)));
    const effects = b.from(1, carrying(certificates));
    expect(codes(effects)).toEqual(["NEW_VIEW_INVALID"]);
    expect(acts(effects)).toEqual(leaving(6));
  });
});
