/** Tests linear mode, in which the primary collects the votes and relays them as certificates. */
import type { Envelope } from "@narses/simulator";
import { describe, expect, test } from "vitest";
import { Recorded } from "./paper-stage.ts";

const PARAMETERS = {
  linear: true,
  checkpointInterval: 100,
  logWindow: 200,
  requestTimeoutTicks: 100,
  statusIntervalTicks: 4,
  proposalDelayTicksMax: 20,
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
    run(stage, 30, isLost);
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

describe("a primary that holds certificates back", () => {
  test.each([[["prepared"]], [["committed"]], [["prepared", "committed"]]])(
    "delays no slot for ever, and is replaced: %j",
    (kept) => {
      const stage = stageOf(4);
      const isLost = ({ from, message }: Envelope) => from === 0 && kept.includes(message.type);
      orderSlowly(stage, 1, isLost);
      expect([stage.executed(3), viewsOf(stage)]).toEqual([[1], new Set([0])]);
      orderSlowly(stage, 5, isLost);
      expect([stage.executed(3), viewsOf(stage)]).toEqual([[1, 2, 3, 4, 5, 6], new Set([1])]);
    },
  );

  test("stays if it loses only one certificate in eight", () => {
    const stage = stageOf(4);
    orderSlowly(stage, 24, ({ message }) => message.type === "committed" && message.certificate.seq % 4 === 0);
    expect([stage.executed(3).length, viewsOf(stage)]).toEqual([24, new Set([0])]);
  });

  test("stays if its certificates come after the votes of the peers, but within its allowance", () => {
    const stage = stageOf(4);
    const isRelay = ({ message }: Envelope) => ["prepared", "committed"].includes(message.type);
    run(stage, 1, () => false);
    for (let slot = 1; slot <= 12; slot++) {
      stage.request(0, stage.makeBundle());
      for (let tick = 0; tick < 15; tick++) {
        for (const id of stage.ids) stage.tick(id);
        stage.pass((envelope) => !isRelay(envelope));
      }
      expect(stage.executed(3)).toHaveLength(slot);
      stage.pass();
    }
    expect(viewsOf(stage)).toEqual(new Set([0]));
  });
});

test("a backup that sends different votes to the primary and to a peer cannot keep that peer from preparing", () => {
  const stage = stageOf(4);
  stage.crash(2);
  stage.pass();
  stage.vote(3, 1, "prepare", 0, 1, stage.config(0).genesisRoot);
  stage.order();
  expect(stage.executed(1)).toEqual([1]);
});

test("a cluster that is not in linear mode takes no relayed certificate", () => {
  const [linear, plain] = [stageOf(4), stageOf(4, { linear: false })];
  linear.request(0, linear.makeBundle());
  linear.pass(({ message }) => message.type !== "committed");
  const { message } = linear.inFlight.find((envelope) => envelope.message.type === "committed")!;
  const decides = (stage: Recorded) => {
    stage.inject(0, 1, message);
    return stage.acts(1).some((effect) => effect.type === "persist" && effect.record.type === "committed");
  };
  expect([decides(stageOf(4)), decides(plain)]).toEqual([true, false]);
});
