/** Tests the rules for elections that hold in every Raft. A log is written as the terms of its entries. */
import { replicaId, seqNum } from "@narses/core";
import { describe, expect, test } from "vitest";
import { digestOf, WALL_MS } from "../../crash/test/makers.ts";
import { bench, campaign, elect, point, reply, roleOf, sent, vote } from "./helpers.ts";
import { Net } from "./net.ts";
import type { RaftMessage } from "../src/index.ts";

const refusalOf = (effects: Parameters<typeof sent>[0]): string | undefined =>
  sent(effects, "vote-reply")[0]?.message.refusal;

describe("counting votes, five replicas", () => {
  test("a candidate leads once two others grant their votes", () => {
    const b = bench(0, 5);
    const term = campaign(b, 5, 0);
    b.from(1, reply(term, "vote"));
    expect(roleOf(b).leads).toBe(false);
    b.from(2, reply(term, "vote"));
    expect(roleOf(b).leads).toBe(true);
  });

  test("a candidate gives up after three refusals, but not after two", () => {
    const b = bench(0, 5);
    const term = campaign(b, 5, 0);
    for (const id of [1, 2]) b.from(id, reply(term, "vote", "longer log"));
    expect(roleOf(b).waitsFor).toContain("votes from 1 of 3");
    b.from(3, reply(term, "vote"));
    b.from(4, reply(term, "vote", "longer log"));
    expect(roleOf(b).waitsFor).not.toContain("votes from");
  });

  test("a repeated answer counts once, and an answer to an earlier request does not count", () => {
    const b = bench(0, 5);
    const term = campaign(b, 5, 0);
    for (const message of [reply(term, "vote"), reply(term, "vote"), reply(term - 1, "vote"), reply(term, "ask")])
      b.from(1, message);
    b.from(2, reply(term, "ask"));
    expect(roleOf(b).leads).toBe(false);
  });
});

describe("giving a vote", () => {
  test.each([
    { own: [1, 1], candidate: point(1, 1), refusal: "longer log" },
    { own: [1, 1], candidate: point(2, 1), refusal: undefined },
    { own: [1, 1], candidate: point(1, 2), refusal: undefined },
    { own: [2], candidate: point(1, 2), refusal: "longer log" },
  ])("log $own, candidate's ends at $candidate: $refusal", ({ own, candidate, refusal }) => {
    expect(refusalOf(bench(0, 3, { terms: own }).from(1, vote(3, candidate)))).toBe(refusal);
  });

  test("a replica votes once per term, and the same candidate may ask again", () => {
    const b = bench(0, 3);
    expect(refusalOf(b.from(1, vote(1, point(0, 0))))).toBeUndefined();
    expect(refusalOf(b.from(2, vote(1, point(0, 0))))).toBe("voted for another");
    expect(refusalOf(b.from(1, vote(1, point(0, 0))))).toBeUndefined();
  });

  test("term and vote are written together, before the answer", () => {
    const effects = bench(0, 3).from(1, vote(5, point(0, 0)));
    expect(effects.map(({ type }) => type)).toEqual(["persist", "send"]);
    expect(effects[0]).toMatchObject({ record: { type: "term", term: 5, vote: 1 }, lazy: false });
  });

  test("a pre-vote promises nothing and writes nothing", () => {
    const b = bench(0, 3);
    for (const id of [1, 2]) expect(b.from(id, vote(1, point(0, 0), "ask")).map(({ type }) => type)).toEqual(["send"]);
    expect(refusalOf(b.from(2, vote(1, point(0, 0))))).toBeUndefined();
  });

  test("a candidate whose clock is a year ahead is refused with that reason", () => {
    const b = bench(0, 3);
    expect(refusalOf(b.from(1, vote(1, point(0, 0), "vote", WALL_MS + 365 * 86_400_000)))).toBe("other clock");
  });

  test("a replica that lost its disk does not vote nor stand for election, also after another restart", () => {
    const b = bench(0, 3, { lost: true });
    expect(refusalOf(b.from(1, vote(1, point(0, 0))))).toBe("lost its memory");
    expect(sent(b.tick(200), "vote-request")).toEqual([]);
    expect(b.engine.status().silence?.reason).toContain("replica 1 has not answered, replica 2 has not answered");
    const again = b.restart();
    expect(refusalOf(again.from(2, vote(2, point(0, 0))))).toBe("lost its memory");
  });

  test("a replica with amnesia votes again once all others have reported and it has the log of the latest leader", () => {
    const b = bench(0, 3, { lost: true });
    const tickedUntil = (from: number, term: number, last: number): void =>
      void b.from(from, { type: "reminder", nonce: digestOf("nonce"), term, voter: true, last: seqNum(last) });
    const append = (term: number, count: number): RaftMessage => ({
      type: "append",
      term,
      prev: point(0, 0),
      entries: Array.from({ length: count }, (_, i) => ({ seq: seqNum(i + 1), term, batch: undefined })),
      commit: seqNum(0),
      round: 1,
    });
    const votes = (): boolean => b.engine.status().silence === undefined;
    b.from(1, append(3, 2));
    tickedUntil(1, 3, 2);
    expect(votes()).toBe(false); // Replica 2 may lead a later term, elected with a forgotten vote.
    tickedUntil(2, 4, 0);
    expect(votes()).toBe(false); // Replica 2 is in a later term, and what it has decided is not here.
    b.from(2, append(5, 1));
    tickedUntil(2, 5, 2);
    expect(votes()).toBe(false); // One slot is still missing.
    b.from(2, append(5, 2));
    expect(votes()).toBe(true);
    expect(refusalOf(b.from(1, vote(5, point(5, 2), "handed-over")))).toBe("voted for another");
    expect(refusalOf(b.restart().from(1, vote(6, point(5, 2))))).toBeUndefined();
  });

  test("a replica with amnesia keeps asking a peer that has amnesia too, because that peer may recover", () => {
    const b = bench(0, 3, { lost: true });
    b.from(1, { type: "reminder", nonce: digestOf("nonce"), term: 1, voter: true, last: seqNum(0) });
    b.from(2, { type: "reminder", nonce: digestOf("nonce"), term: 1, voter: false, last: seqNum(0) });
    expect(sent(b.tick(2), "remind").map(({ to }) => to)).toEqual([2]);
  });
});

describe("a stable leader", () => {
  test("keeps its followers from voting for others, except in a hand-over", () => {
    const b = bench(0, 3);
    b.from(1, { type: "append", term: 1, prev: point(0, 0), entries: [], commit: b.zero, round: 1 });
    expect(refusalOf(b.from(2, vote(2, point(0, 0))))).toBe("hears a leader");
    expect(refusalOf(b.from(2, vote(2, point(0, 0), "handed-over")))).toBeUndefined();
  });

  test("resigns and stops sending when no quorum has answered for an election timeout", () => {
    const b = bench(0, 3);
    elect(b, 3, 0);
    const effects = b.tick(10);
    expect(effects).toContainEqual(expect.objectContaining({ type: "view-left", code: "PEERS_UNREACHABLE" }));
    expect(b.tick(5).filter(({ type }) => type === "send")).toEqual([]);
  });

  test("is not deposed by a replica that returns after a long partition", () => {
    const net = new Net([{}, {}, {}]);
    net.pass(40);
    const [leader] = net.leaders as [number];
    const away = (leader + 1) % 3;
    net.lost = ({ from, to }) => from === away || to === away;
    net.pass(100);
    net.lost = () => false;
    const { view } = net.at(leader).engine.status();
    net.pass(50);
    expect(net.leaders).toEqual([leader]);
    expect(net.at(leader).engine.status().view).toBe(view);
  });

  test.each([
    { links: "01 02 12 13 24", of: "two reach only one other each" },
    { links: "01 02 03 04 12 34", of: "one reaches all, and is the only bridge between two pairs" },
  ])("emerges and is not deposed among five replicas of which $of", ({ links }) => {
    for (const before of [[0, 1, 2, 3, 4], [4, 3, 2], [3, 1, 0], [1, 2, 3], []]) {
      const net = new Net([{}, {}, {}, {}, {}]);
      // The choice of ticking replicas varies who leads when the links fail.
      net.pass(60, before);
      net.lost = ({ from, to }) => !links.includes(`${Math.min(from, to)}${Math.max(from, to)}`);
      net.pass(300);
      const { leaders } = net;
      const views = net.benches.map((b) => b.engine.status().view);
      expect(leaders).toHaveLength(1);
      net.pass(300);
      expect(net.leaders).toEqual(leaders);
      expect(net.benches.map((b) => b.engine.status().view)).toEqual(views);
    }
  });

  test("steps down when the answer to an append reveals a higher term", () => {
    const b = bench(0, 3);
    elect(b, 3, 0);
    const stale = bench(1, 3, { term: 9 });
    const [heartbeat] = sent(b.tick(2), "append").filter(({ to }) => to === 1);
    const answer = sent(stale.from(0, (heartbeat as NonNullable<typeof heartbeat>).message), "mismatch")[0];
    b.from(1, (answer as NonNullable<typeof answer>).message);
    expect(roleOf(b).leads).toBe(false);
    expect(Math.floor(b.engine.status().view / 3)).toBe(9);
  });
});

describe("handing over", () => {
  test("the successor becomes leader", () => {
    const net = new Net([{}, {}, {}]);
    net.pass(40);
    const [leader] = net.leaders as [number];
    const successor = (leader + 1) % 3;
    net.settle(leader, net.at(leader).step({ type: "hand-over", to: replicaId(successor) }));
    expect(net.leaders).toEqual([successor]);
  });

  test("a successor that lacks an entry is not yet told to campaign", () => {
    const b = bench(0, 3);
    elect(b, 3, 0);
    expect(sent(b.step({ type: "hand-over", to: replicaId(1) }), "campaign")).toEqual([]);
    expect(
      sent(
        b.from(1, { type: "appended", term: 1, round: 0, voter: true, match: seqNum(1), fetching: false }),
        "campaign",
      ),
    ).toHaveLength(1);
  });

  test("a successor ignores `campaign` if its log has changed since", () => {
    const b = bench(0, 3, { terms: [1, 1] });
    b.from(1, { type: "append", term: 1, prev: point(1, 2), entries: [], commit: b.zero, round: 1 });
    expect(sent(b.from(1, { type: "campaign", term: 1, last: point(1, 1) }), "vote-request")).toEqual([]);
    expect(sent(b.from(1, { type: "campaign", term: 1, last: point(1, 2) }), "vote-request")).toHaveLength(2);
  });

  test("a hand-over that does not complete is abandoned after an election timeout", () => {
    const b = bench(0, 3);
    elect(b, 3, 0);
    b.step({ type: "hand-over", to: replicaId(1) });
    expect(roleOf(b).waitsFor).toContain("replica 1 to take over");
    for (let i = 0; i < 10; i++) {
      b.tick(1);
      b.from(2, { type: "appended", term: 1, round: 0, voter: true, match: b.zero, fetching: false });
    }
    expect(roleOf(b)).toMatchObject({ leads: true, waitsFor: expect.not.stringContaining("take over") as string });
  });
});
