/** Tests linear mode, in which the primary collects the votes and relays them as certificates. */
import { NULL_DIGEST, replicaId, seqNum, view, type Votes } from "@narses/core";
import type { Envelope } from "@narses/simulator";
import { describe, expect, test } from "vitest";
import { BOTH_FORMS, Recorded } from "../papers/stage.ts";

const PARAMETERS = {
  linear: true,
  checkpointInterval: 100,
  logWindow: 200,
  requestTimeoutTicks: 100,
  statusIntervalTicks: 4,
  proposalDelayTicksMax: 30,
};

const stageOf = (n: number, more = {}) => new Recorded(n, { parameters: { ...PARAMETERS, ...more } });

/** Lets time pass, and delivers every message that is not lost. */
function run(stage: Recorded, ticks: number, isLost: (envelope: Envelope) => boolean): void {
  for (let tick = 0; tick < ticks; tick++) {
    for (const id of stage.ids) stage.tick(id);
    stage.pass((envelope) => !isLost(envelope));
    stage.drop();
  }
}

function orderSlowly(stage: Recorded, bundles: number, isLost: (envelope: Envelope) => boolean): void {
  run(stage, 1, isLost);
  for (let i = 0; i < bundles; i++) {
    stage.request(stage.shell(1).status().view % stage.ids.length, stage.makeBundle());
    run(stage, 40, isLost);
  }
}

const viewsOf = (stage: Recorded) => new Set(stage.ids.map((id) => stage.shell(id).status().view));

test.each([
  [4, 15, 24],
  [7, 30, 84],
  [13, 60, 312],
])("with %i replicas a batch takes %i messages instead of %i", (n, linear, quadratic) => {
  const messagesWith = (parameters: object) => {
    const stage = stageOf(n, parameters);
    stage.pass();
    stage.request(0, stage.makeBundle());
    const count = stage.pass();
    expect(stage.ids.map((id) => stage.executed(id))).toEqual(Array(n).fill([1]));
    return count;
  };
  expect([messagesWith({}), messagesWith({ linear: false })]).toEqual([linear, quadratic]);
});

test("while slots complete in time, a replica sends STATUS only as often as an idle one", () => {
  const statusesWith = (parameters: object) => {
    const stage = stageOf(4, parameters);
    let statuses = 0;
    for (let tick = 0; tick < 200; tick++) {
      stage.request(0, stage.makeBundle());
      stage.pass(({ message }) => message.type === "pre-prepare");
      for (const id of stage.ids) stage.tick(id);
      statuses += stage.inFlight.filter(
        ({ from, to, message }) => from === 1 && to === 2 && message.type === "status",
      ).length;
      stage.pass();
    }
    return statuses;
  };
  expect(statusesWith({})).toBeLessThanOrEqual(6);
  expect(statusesWith({ linear: false })).toBeGreaterThanOrEqual(49);
});

describe("a primary that holds certificates back", () => {
  test.each([[["prepared"]], [["committed"]], [["prepared", "committed"]]])(
    "delays no slot for ever, and is replaced: %j",
    (kept) => {
      const stage = stageOf(4);
      const isLost = ({ from, message }: Envelope) => from === 0 && kept.includes(message.type);
      orderSlowly(stage, 1, isLost);
      expect([stage.executed(3), viewsOf(stage)]).toEqual([[1], new Set([0])]);
      orderSlowly(stage, 26, isLost);
      expect([stage.executed(3).length, viewsOf(stage)]).toEqual([27, new Set([1])]);
    },
  );
});

test("a backup that sends different votes to the primary and to a peer cannot keep that peer from preparing", () => {
  const stage = stageOf(4);
  stage.crash(2);
  stage.pass();
  stage.vote(3, 1, "prepare", 0, 1, stage.config(0).genesisRoot);
  stage.order();
  expect(stage.executed(1)).toEqual([1]);
});

test.each([true, false])("a relayed certificate decides a slot only in linear mode: %s", (linear) => {
  const stage = stageOf(4, { linear });
  const slot = { view: view(0), seq: seqNum(1), digest: NULL_DIGEST };
  const commits = [0, 2, 3].map((id) => {
    const body: Votes = {
      type: "votes",
      epoch: stage.config(id).epoch,
      sender: replicaId(id),
      votes: [{ phase: "commit", ...slot }],
    };
    return { frame: stage.signer(id).sign(body), index: 0 };
  });
  stage.inject(0, 1, { type: "committed", certificate: { ...slot, commits } });
  stage.pass();
  expect(stage.executed(1)).toEqual(linear ? [1] : []);
});

test.each(["committed", "decision"] as const)("a primary relays what it learns from a backup's %s message", (type) => {
  const stage = stageOf(4);
  const isCommit = ({ message }: Envelope) =>
    message.type === "votes" && message.signed.body.votes[0]?.phase === "commit";
  run(stage, 1, () => false);
  for (let slot = 1; slot <= 6; slot++) {
    stage.request(0, stage.makeBundle());
    const [batch] = stage.inFlight.flatMap(({ message }) => (message.type === "pre-prepare" ? [message.batch] : []));
    stage.pass((envelope) => !isCommit(envelope));
    // A backup can collect these votes before the primary does, because its peers answer a STATUS with them.
    const commits = stage.inFlight
      .flatMap(({ message }) => (message.type === "votes" ? [{ frame: message.signed, index: 0 }] : []))
      .sort((a, b) => a.frame.body.sender - b.frame.body.sender);
    const certificate = { view: view(0), seq: seqNum(slot), digest: batch?.digest ?? NULL_DIGEST, commits };
    stage.inject(3, 0, type === "decision" ? { type, certificate, batch } : { type, certificate });
    stage.pass((envelope) => !isCommit(envelope));
    expect(stage.ids.map((id) => stage.executed(id).length)).toEqual([slot, slot, slot, slot]);
    run(stage, 40, () => false);
  }
  expect(viewsOf(stage)).toEqual(new Set([0]));
});

describe("the slots that a new view carries over", () => {
  const isOldNews = ({ message }: Envelope) =>
    message.type === "decision" || (message.type === "votes" && message.signed.body.votes[0]?.view === 0);

  /** Replaces the primary, and stops the clocks as soon as view 1 has begun. Returns the messages that were sent. */
  function failOver(stage: Recorded, isLost: (envelope: Envelope) => boolean = () => false) {
    const sent: Envelope["message"][] = [];
    const backups = stage.ids.slice(1);
    const bundle = stage.makeBundle();
    stage.crash(0);
    for (const id of backups) stage.request(id, bundle);
    for (let tick = 0; tick < 1_000 && !sent.some(({ type }) => type === "new-view"); tick++) {
      for (const id of backups) stage.tick(id);
      stage.pass((envelope) => {
        sent.push(envelope.message);
        return !isLost(envelope);
      });
      stage.drop();
    }
    return sent;
  }

  test.each(BOTH_FORMS)(
    "need no relayed certificates, and the new primary is not blamed for that (release %s)",
    (release) => {
      const stage = new Recorded(4, { release, parameters: PARAMETERS });
      orderSlowly(stage, 20, () => false);
      const relayed = failOver(stage).flatMap((message) =>
        message.type === "prepared" ? [message.certificate.prePrepare.body.seq] : [],
      );
      expect(new Set(relayed)).toEqual(new Set([21]));
      for (let tick = 0; tick < 200; tick++) {
        for (const id of [1, 2, 3]) stage.tick(id);
        stage.pass();
      }
      expect([stage.executed(3).length, stage.shell(3).status().view]).toEqual([21, 1]);
    },
  );

  test("are decided without a relayed certificate if no backup had decided them", () => {
    const stage = stageOf(4);
    stage.pass();
    stage.request(0, stage.makeBundle());
    stage.pass(({ message }) => message.type !== "committed");
    stage.drop();
    const sent = failOver(stage, isOldNews);
    expect(stage.votes(3, "commit")).toContain("v1 n1");
    expect(sent.filter((message) => message.type === "committed" && message.certificate.seq === 1)).toEqual([]);
    expect(stage.executed(3)).toEqual([1, 2]);
  });

  test("are decided at once by the backups, even if the new primary had already decided them (release 0.3)", () => {
    // The compact form does not carry over a slot that the new primary has executed. It sends the decision instead.
    const stage = new Recorded(4, { release: "0.3", parameters: PARAMETERS });
    stage.pass();
    stage.request(0, stage.makeBundle());
    stage.pass(({ to, message }) => message.type !== "committed" || to === 1);
    stage.drop();
    failOver(stage, isOldNews);
    expect(stage.executed(3)).toEqual([1, 2]);
  });
});
