/** Tests the compact view change with lost certificates, restarts and liars. Replica 1 leads the new view. */
import {
  compactContents,
  digest,
  epoch,
  rejection,
  replicaId,
  seqNum,
  view,
  type Parameters,
  type PeerMessage,
  type PreparedCertificate,
} from "@narses/core";
import { STAGE_WALL_MS, type Envelope } from "@narses/simulator";
import { describe, expect, test } from "vitest";
import { Recorded } from "../papers/stage.ts";

const TIMEOUT = 30;
const PARAMETERS = {
  checkpointInterval: 8,
  logWindow: 16,
  statusIntervalTicks: 4,
  requestTimeoutTicks: TIMEOUT,
  viewChangeTimeoutTicks: TIMEOUT,
};

type Filter = (envelope: Envelope) => boolean;
const hasVote = ({ message }: Envelope, phase: string) =>
  message.type === "votes" && message.signed.body.votes.some((vote) => vote.phase === phase);
const isAttached: Filter = ({ message }) => "certificates" in message;

class Cluster extends Recorded {
  readonly lostDisks: Set<number>;

  constructor(parameters: Partial<Parameters> = {}, n = 4) {
    const lostDisks = new Set<number>();
    const lost = { nonce: digest("ab".repeat(32)), lost: { view: view(0) } };
    super(n, {
      parameters: { ...PARAMETERS, ...parameters },
      memory: (id) => (lostDisks.delete(id) ? lost : undefined),
    });
    this.lostDisks = lostDisks;
  }

  /** Lets time pass. Each message takes one tick, unless it is lost. Returns all that were sent. */
  run(ticks: number, isLost: Filter = () => false) {
    const sent: Envelope[] = [];
    for (let i = 0; i < ticks; i++) {
      sent.push(...this.inFlight);
      this.drop(isLost);
      const due = new Set(this.inFlight);
      this.pass((envelope) => due.has(envelope));
      for (const id of this.ids) if (this.isUp(id)) this.input(id, { type: "tick", wallMs: STAGE_WALL_MS });
    }
    return sent;
  }

  /** Proposes one slot in view 0, and loses some of its messages. */
  slot(isLost: Filter = () => false) {
    this.request(0, this.makeBundle());
    this.pass((envelope) => !isLost(envelope));
    this.drop();
  }

  leave(...ids: number[]) {
    for (const id of ids)
      this.input(id, {
        type: "misbehaviour",
        replica: this.shell(id).status().primary,
        rejection: rejection("EQUIVOCATION", "scripted"),
      });
  }

  report(sender: number, done: number, slots: number[] = []) {
    const claims = slots.map((seq) => ({ seq: seqNum(seq), view: view(0) }));
    return this.signer(sender).sign({
      type: "view-change",
      epoch: epoch(0),
      sender: replicaId(sender),
      view: view(1),
      ...compactContents({ done: seqNum(done), claims }),
    });
  }

  sent<T extends PeerMessage["type"]>(type: T, from: number) {
    return this.inFlight.findLast((one) => one.from === from && one.message.type === type)?.message as Extract<
      PeerMessage,
      { type: T }
    >;
  }

  get positions() {
    return this.ids.filter((id) => this.isUp(id)).map((id) => this.shell(id).status().executedSeq);
  }
}

describe.each([false, true])("with linear mode %s", (linear) => {
  /** Slot 1 is executed. Slot 2 is prepared everywhere but at the next primary, which never heard of it. */
  function withOpenSlot() {
    const cluster = new Cluster({ linear });
    cluster.slot();
    cluster.slot((envelope) => envelope.to === 1 || hasVote(envelope, "commit"));
    cluster.crash(0);
    cluster.forget();
    cluster.leave(1, 2, 3);
    return cluster;
  }
  function expectCarriedOver(cluster: Cluster) {
    expect([cluster.views(), cluster.positions]).toEqual([
      ["1", "1", "1"],
      [2, 2, 2],
    ]);
    expect(cluster.acts(1).findLast(({ type }) => type === "execute")).toHaveProperty("batch.bundles.length", 1);
  }

  test("only the new primary gets certificates, and only the open slot gets new votes", () => {
    const cluster = withOpenSlot();
    expect(cluster.inFlight.filter(isAttached).map(({ to }) => to)).toEqual([1, 1]);
    cluster.pass();
    expectCarriedOver(cluster);
    expect(cluster.votes(2, "prepare")).toEqual(["v1 n2"]);
  });

  test("the primary waits for lost certificates, and its STATUS brings them again", () => {
    const cluster = withOpenSlot();
    cluster.run(10, isAttached);
    expect(cluster.shell(1).status().active).toBe(false);
    cluster.run(15);
    expectCarriedOver(cluster);
  });

  test.each<[string, (one: PreparedCertificate) => PreparedCertificate[]]>([
    ["no certificate", () => []],
    ["a certificate twice", (one) => [one, one]],
    ["too few votes", (one) => [{ ...one, prepares: one.prepares.slice(1) }]],
    ["a forged proposal", (one) => [{ ...one, prePrepare: { ...one.prePrepare, bytes: new Uint8Array(32) } }]],
  ])("a liar that relays a report with %s neither delays nor accuses its signer", (_what, spoil) => {
    const cluster = withOpenSlot();
    const { signed, certificates = [] } = cluster.sent("view-change", 2);
    cluster.inject(0, 1, { type: "view-change", signed });
    cluster.inject(0, 1, { type: "view-change", signed, certificates: certificates.flatMap(spoil) });
    cluster.pass(({ from }) => from === 0);
    const rejected = cluster.effects.get(replicaId(1))?.filter(({ type }) => type === "rejected");
    expect(rejected).toMatchObject([{ from: 0 }, { from: 0 }]);
    expect(rejected?.[1]).not.toHaveProperty("evidence");
    cluster.pass();
    expectCarriedOver(cluster);
  });

  test.each([
    [2, []],
    [2 ** 50, []],
    [Number.MAX_SAFE_INTEGER, []],
    [1, [2, 3]],
    [1, [2 ** 50]],
  ])("the primary leaves out a report with done %i and the unproven slots %j, and does not wait", (done, slots) => {
    const cluster = withOpenSlot();
    cluster.inject(0, 1, { type: "view-change", signed: cluster.report(0, done, slots) });
    cluster.pass(({ from }) => from === 0);
    cluster.pass();
    expectCarriedOver(cluster);
  });

  test.each([2, 2 ** 50])("the false base %i costs one timeout, and raises no read mark", (base) => {
    const cluster = new Cluster({ linear });
    cluster.slot();
    cluster.crash(1);
    cluster.leave(0, 2, 3);
    const viewChanges = [
      cluster.sent("view-change", 0).signed,
      cluster.report(1, base),
      cluster.sent("view-change", 2).signed,
    ];
    const signed = cluster.signer(1).sign({
      type: "new-view",
      epoch: epoch(0),
      sender: replicaId(1),
      view: view(1),
      viewChanges,
      prePrepares: [],
      certificates: [],
    });
    for (const to of [0, 2, 3]) cluster.inject(1, to, { type: "new-view", signed });
    cluster.pass();
    cluster.crash(3);
    cluster.start(3);
    expect(cluster.views()).toEqual(["1", "1", "1"]);
    expect(cluster.shell(3).engine.readMark?.()).toBe(1);
    cluster.run(TIMEOUT + 5);
    cluster.request(2, cluster.makeBundle());
    cluster.pass();
    expect([cluster.views(), cluster.positions]).toEqual([
      ["2", "2", "2"],
      [2, 2, 2],
    ]);
  });

  test("a backup refuses a NEW-VIEW that drops a claimed slot", () => {
    const cluster = withOpenSlot();
    cluster.pass(({ to }) => to === 1);
    const { body } = cluster.sent("new-view", 1).signed;
    cluster.drop();
    cluster.inject(1, 2, {
      type: "new-view",
      signed: cluster.signer(1).sign({ ...body, certificates: [], prePrepares: [] }),
    });
    cluster.pass();
    expect(cluster.shell(2).status()).toMatchObject({ view: 2, active: false });
  });

  test("a replica that executes more after it has left repeats the same report after a restart", () => {
    const cluster = new Cluster({ linear });
    cluster.request(0, cluster.makeBundle());
    const isLate: Filter = (one) => one.to === 2 && (hasVote(one, "commit") || one.message.type === "committed");
    cluster.pass((one) => !isLate(one));
    cluster.leave(2);
    const first = cluster.sent("view-change", 2);
    cluster.pass(isLate);
    cluster.drop();
    expect(cluster.executed(2)).toEqual([1]);
    cluster.crash(2);
    cluster.start(2);
    expect(cluster.sent("view-change", 2)).toEqual(first);
    expect(first.certificates).toHaveLength(1);
  });
});

test.each([2, 5, 9])(
  "a decision that only replica %i of 13 holds reaches the others through the new primary",
  (holder) => {
    const cluster = new Cluster({ statusIntervalTicks: 1_000 }, 13);
    cluster.run(2);
    cluster.slot((envelope) => hasVote(envelope, "commit") && envelope.to !== holder);
    for (const id of [0, 10, 11, 12]) cluster.crash(id);
    cluster.leave(...cluster.ids.slice(1, 10));
    cluster.run(5);
    expect([new Set(cluster.views()), new Set(cluster.positions)]).toEqual([new Set(["1"]), new Set([1])]);
  },
);

test("a replica that lost its disk votes only after it has executed the base, and never reports less", () => {
  const cluster = new Cluster();
  const disk = cluster.disks[3];
  cluster.slot();
  cluster.slot();
  cluster.crash(3);
  disk?.wipe();
  cluster.lostDisks.add(3);
  cluster.start(3);
  cluster.leave(0, 1, 2);
  cluster.run(10, ({ message }) => message.type === "decision");
  expect(cluster.shell(3).status()).toMatchObject({ view: 1, active: true, silence: { cause: "amnesia" } });
  cluster.run(10);
  expect(cluster.shell(3).status().silence).toBeUndefined();

  // Without its decisions, the replica restarts as if it were still replaying them.
  cluster.crash(3);
  disk?.withLog(disk.records.filter(({ type }) => type !== "committed"));
  cluster.start(3);
  cluster.leave(3);
  expect([cluster.positions[3], cluster.shell(3).engine.readMark?.()]).toEqual([0, 2]);
  expect(cluster.sent("view-change", 3).signed.body.report).toEqual({ done: 2, claims: [] });
});

describe("an idle cluster", () => {
  const IDLE_INTERVAL = 10 * PARAMETERS.statusIntervalTicks;
  function idle(n: number) {
    const cluster = new Cluster({}, n);
    cluster.slot();
    cluster.run(IDLE_INTERVAL + 5);
    return cluster;
  }

  test("of 13 replicas sends 24 messages per interval, and each replica hears from every peer in 12", () => {
    const sent = idle(13).run(12 * IDLE_INTERVAL);
    expect(sent).toHaveLength(12 * 24);
    expect(new Set(sent.map(({ from, to }) => `${from} ${to}`)).size).toBe(13 * 12);
  });

  test("asks only the peer that claims to be ahead, and ever less often", () => {
    const cluster = idle(4);
    cluster.crash(3);
    const none = new Uint8Array();
    const status = {
      view: view(0),
      active: true,
      stableSeq: seqNum(0),
      executedSeq: seqNum(2 ** 50),
      slots: none,
      viewChanges: none,
    };
    cluster.inject(3, 1, { type: "status", status });
    const sent = cluster.run(10 * IDLE_INTERVAL).filter(({ from }) => from === 1);
    expect(sent.filter(({ to }) => to === 2)).toHaveLength(10);
    expect(sent.filter(({ to }) => to === 3).length).toBeLessThan(25);
  });

  test.each([2, 6, 8])("helps a replica that was left out, even if it reaches only replica %i", (helper) => {
    const cluster = idle(10);
    cluster.slot(({ to }) => to === 9);
    cluster.run(2 * IDLE_INTERVAL, ({ to }) => to === 9);
    cluster.run(10 * IDLE_INTERVAL, ({ from, to }) => to === 9 && from !== helper);
    expect(cluster.positions[9]).toBe(2);
  });

  test("needs no tick before its next timer, and every tick while a request waits", () => {
    const cluster = idle(4);
    const idleTicks = () => cluster.shell(0).engine.idleTicks?.();
    cluster.input(0, { type: "due", atMs: STAGE_WALL_MS + 70 });
    expect(idleTicks()).toBe(7);
    cluster.request(0, cluster.makeBundle());
    expect(idleTicks()).toBe(0);
  });
});
