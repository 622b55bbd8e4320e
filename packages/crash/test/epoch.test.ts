/**
 * Tests the boundaries of an epoch in both engines. An epoch starts from the state that the previous one left, and ends
 * at a slot that the state names.
 */
import { type Effect, type Input, mintVerified, seqNum, type StableCheckpoint, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import type { CrashProtocol } from "../src/index.ts";
import { Driver, type Execution } from "./driver.ts";
import { ENGINES } from "./engines.ts";
import { bundle, configOf, digestOf, toolsOf, WALL_MS } from "./makers.ts";
import type { EngineAdapter } from "./world.ts";

const ROOT = digestOf("the state after slot 8");
const FIRST_VIEW = view(2 ** 20);
const LAST = seqNum(16);

/** Reports a slot as executed, and a checkpoint as durable. Slot 9 decides that slot 16 is the last. */
const execute = ({ seq, checkpoint }: Execution): readonly Input<CrashProtocol>[] => [
  ...(seq === 9 ? [{ type: "last-slot" as const, seq: LAST }] : []),
  { type: "executed", seq, obsolete: [] },
  ...(checkpoint ? [{ type: "checkpointed" as const, seq, root: digestOf(`root ${seq}`) }] : []),
];

/** A replica in the epoch after slot 8. */
class TestReplica extends Driver<CrashProtocol> {
  private asked = 0;

  constructor(adapter: EngineAdapter, n: number, executed: number, self = 0) {
    const config = { ...configOf(self, n), genesisRoot: ROOT, baseSeq: seqNum(8), firstView: FIRST_VIEW };
    super(adapter.create(config, toolsOf(), { records: [], executedSeq: seqNum(executed) }), { execute });
  }

  get executed(): readonly number[] {
    return this.executions.map(({ seq }) => seq);
  }

  request(name: string): void {
    this.step({ type: "request", bundle: mintVerified(bundle(name)) });
  }

  /** Makes a read and returns the slots of any immediate answers. */
  read(): readonly (number | undefined)[] {
    return this.step({ type: "read", id: this.asked++ }).flatMap((effect) =>
      effect.type === "read-at" ? [effect.seq] : [],
    );
  }
}

const sentTypes = (effects: readonly Effect<CrashProtocol>[]): readonly string[] =>
  effects.flatMap((effect) => (effect.type === "send" ? [effect.message.type] : []));

/** Runs the replicas for some ticks. Messages among them arrive at once. Returns the targets that they ask to fetch. */
function pass(replicas: ReadonlyMap<number, TestReplica>, ticks: number): readonly StableCheckpoint[] {
  const targets: StableCheckpoint[] = [];
  for (let tick = 0; tick < ticks; tick++) {
    const queue = [...replicas].flatMap(([from, replica]) => replica.tick().map((effect) => ({ from, effect })));
    for (const { from, effect } of queue) {
      if (effect.type === "transfer") targets.push(effect.target);
      if (effect.type !== "send" || effect.to === "all") continue;
      const { to, message } = effect;
      for (const next of replicas.get(to)?.from(from, message) ?? []) queue.push({ from: to, effect: next });
    }
  }
  return targets;
}

describe.each(ENGINES)("%s", (_, adapter) => {
  test("continues after the previous epoch's last slot in a higher view, and ends at the slot that the state names", () => {
    const replica = new TestReplica(adapter, 1, 8);
    replica.start();
    replica.tick(20);
    const status = replica.engine.status();
    expect(status).toMatchObject({ active: true, primary: 0 });
    expect(status.view).toBeGreaterThan(FIRST_VIEW);
    for (let i = 0; i < 3; i++) replica.request(`early ${i}`);
    expect(replica.read()).toEqual([replica.executed.at(-1)]);
    for (let i = 0; i < 20; i++) replica.request(`late ${i}`);
    expect(replica.executed).toEqual([9, 10, 11, 12, 13, 14, 15, 16]);
    // The read is refused, because others may be in the next epoch already and have decided more.
    expect(replica.read()).toEqual([undefined]);
    expect(() => replica.step({ type: "last-slot", seq: seqNum(20) })).toThrow(
      /ends with slot 16, but slot 20 is now reported/,
    );
  });

  test("does not let a replica vote before it has the epoch's starting state", () => {
    const replica = new TestReplica(adapter, 3, 4);
    const started = replica.start();
    expect(started.find(({ type }) => type === "transfer")).toMatchObject({ target: { seq: 8, root: ROOT } });
    expect(sentTypes(replica.tick(100))).toEqual([]);
    const ask: CrashProtocol["message"] =
      replica.engine.name === "raft"
        ? { type: "vote-request", kind: "vote", term: FIRST_VIEW, last: { seq: seqNum(8), term: 0 }, wallMs: WALL_MS }
        : {
            type: "prepare",
            kind: "lead",
            ballot: view(2 * FIRST_VIEW + 1),
            left: FIRST_VIEW,
            after: seqNum(8),
            wallMs: WALL_MS,
          };
    const answers = (): readonly unknown[] =>
      replica
        .from(1, ask)
        .flatMap((effect) =>
          effect.type !== "send"
            ? []
            : "refusal" in effect.message
              ? [effect.message.refusal]
              : "objection" in effect.message
                ? [effect.message.objection]
                : [],
        );
    expect(answers()).toEqual(["lacks the state"]);
    replica.step({ type: "transferred", stable: { seq: seqNum(8), root: ROOT, proof: [] }, obsolete: [] });
    expect(answers()).toEqual([undefined]);
  });

  test("lets a candidate offer its state to a joining replica whose vote it needs", () => {
    const [first, second, joining] = [8, 8, 0].map((executed, self) => new TestReplica(adapter, 3, executed, self));
    if (first === undefined || second === undefined || joining === undefined)
      throw new TypeError("a replica is missing");
    const replicas = new Map([first, second].entries());
    for (const replica of [first, second, joining]) replica.start();
    pass(replicas, 40);
    for (let i = 0; i < 5; i++) {
      for (const replica of replicas.values()) replica.request(`request ${i}`);
      pass(replicas, 4);
    }
    const leader = first.engine.status().primary;
    replicas.delete(leader);
    replicas.set(2, joining);

    const [target, ...others] = pass(replicas, 60);
    expect([target, others]).toEqual([{ seq: 12, root: digestOf("root 12"), proof: [] }, []]);
    expect(joining.engine.status().active).toBe(false);
    joining.step({ type: "transferred", stable: target as StableCheckpoint, obsolete: [] });
    pass(replicas, 60);
    expect(joining.engine.status()).toMatchObject({ active: true, primary: 1 - leader });
    expect(joining.executed).toContain(13);
  });

  test("fetches an earlier checkpoint if only a failed leader had the later one", () => {
    const replica = new TestReplica(adapter, 3, 0);
    replica.start();
    const offer = (seq: number): readonly number[] => {
      const common = { type: "offer", round: 0, base: seqNum(8) } as const;
      const target = { seq: seqNum(seq), term: 0, root: digestOf(`root ${seq}`) };
      const message: CrashProtocol["message"] =
        replica.engine.name === "raft" ? { ...common, term: 0, target } : { ...common, ballot: view(0), target };
      return replica.from(1, message).flatMap((effect) => (effect.type === "transfer" ? [effect.target.seq] : []));
    };
    expect([16, 12, 12, 16].map(offer)).toEqual([[16], [12], [], [16]]);
  });
});
