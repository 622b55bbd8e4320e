/** Tests the engine's side of state transfer: when it asks for a state, what it does meanwhile, and how it resumes. */
import {
  digest,
  epoch,
  mintVerified,
  NULL_DIGEST,
  quorums,
  replicaId,
  seqNum,
  view,
  type Checkpoint,
  type CommitCertificate,
  type Digest,
  type Effect,
  type EngineConfig,
  type EngineTools,
  type Input,
  type LogRecord,
  type OrderingEngine,
  type PeerMessage,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type Vote,
  type Votes,
} from "@narses/core";
import { describe, expect, test } from "vitest";
import { createEngine } from "../../src/index.ts";
import { BOTH_FORMS } from "../support/helpers.ts";
import { parametersOf, type ReleaseName } from "../../../../test/support/old-parameters.ts";

const K = 4;
const L = 8;
const root = (mark: number): Digest => digest(mark.toString(16).padStart(64, "0"));
const configUnder = (release: ReleaseName): EngineConfig => ({
  self: replicaId(3),
  epoch: epoch(0),
  quorums: quorums(4),
  parameters: {
    ...parametersOf(release),
    checkpointInterval: K,
    logWindow: L,
    pipelineDepth: 4,
    requestTimeoutTicks: 20,
  },
  genesisRoot: root(0),
});
const tools: EngineTools = {
  makeBatch: () => {
    throw new TypeError("a backup makes no batch");
  },
};

/** The engine reads only the body of a signed message, so the bytes can be empty. */
const sign = <B extends SignedBody>(body: B): Signed<B> => ({ body, bytes: new Uint8Array(0) });
const author = (sender: number) => ({ epoch: epoch(0), sender: replicaId(sender) });
const checkpoint = (sender: number, seq: number, mark: number): Signed<Checkpoint> =>
  sign({ type: "checkpoint", ...author(sender), seq: seqNum(seq), root: root(mark) });
const stable = (seq: number, mark = seq): StableCheckpoint => ({
  seq: seqNum(seq),
  root: root(mark),
  proof: [0, 1, 2].map((sender) => checkpoint(sender, seq, mark)),
});
const message = (from: number, m: PeerMessage): Input => ({
  type: "message",
  from: replicaId(from),
  message: mintVerified(m),
});
const stableFrom = (from: number, s: StableCheckpoint): Input => message(from, { type: "stable", stable: s });
const vote = (phase: Vote["phase"], seq: number): Vote => ({
  phase,
  view: view(0),
  seq: seqNum(seq),
  digest: NULL_DIGEST,
});
const frame = (sender: number, ...votes: Vote[]): Signed<Votes> => sign({ type: "votes", ...author(sender), votes });
const committed = (seq: number): CommitCertificate => ({
  view: view(0),
  seq: seqNum(seq),
  digest: NULL_DIGEST,
  commits: [0, 1, 2].map((sender) => ({ frame: frame(sender, vote("commit", seq)), index: 0 })),
});
const decision = (seq: number): Input =>
  message(0, { type: "decision", certificate: committed(seq), batch: undefined });
const executed = (seq: number): Input => ({ type: "executed", seq: seqNum(seq), obsolete: [] });
const transferred = (s: StableCheckpoint): Input => ({ type: "transferred", stable: s, obsolete: [] });

function started(
  records: readonly LogRecord[] = [],
  executedSeq = 0,
  release: ReleaseName = "current",
): { engine: OrderingEngine; first: readonly Effect[] } {
  const engine = createEngine(configUnder(release), tools, { records, executedSeq: seqNum(executedSeq) });
  return { engine, first: engine.step({ type: "start", wallMs: 0 }) };
}

/** Filters out the periodic STATUS, which status.test.ts covers. */
const quiet = (effects: readonly Effect[]): readonly Effect[] =>
  effects.filter((e) => e.type !== "send" || e.message.type !== "status");
const ticks = (engine: OrderingEngine, count: number): readonly Effect[] =>
  Array.from({ length: count }, () => quiet(engine.step({ type: "tick", wallMs: 0 }))).flat();
const transfer = (target: StableCheckpoint, reason: "behind" | "diverged" = "behind"): Effect => ({
  type: "transfer",
  target,
  reason,
});
const ownCheckpoint = (seq: number, r: Digest): readonly Effect[] => [
  { type: "persist", record: { type: "vouched", seq: seqNum(seq), root: r }, lazy: false },
  { type: "checkpoint", seq: seqNum(seq), root: r },
];
const adopted = (s: StableCheckpoint): readonly Effect[] => [
  { type: "persist", record: { type: "stable", stable: s }, lazy: false },
  { type: "truncate", seq: s.seq },
];
/** A compact report promises the decisions of the executed slots, so they are made durable after a transfer. */
const remembered = (release: ReleaseName, slots: readonly number[]): readonly Effect[] =>
  release === "current"
    ? slots.map((seq) => ({ type: "persist", record: { type: "committed", certificate: committed(seq) }, lazy: false }))
    : [];

/** Executes null slots `first` … `last` with their checkpoints. Each root is the slot's number plus `wrong`. */
function execute(engine: OrderingEngine, first: number, last: number, wrong = 0): readonly Effect[] {
  const effects: Effect[] = [];
  for (let seq = first; seq <= last; seq++) {
    effects.push(...engine.step(decision(seq)), ...engine.step(executed(seq)));
    if (seq % K === 0)
      effects.push(...engine.step({ type: "checkpointed", seq: seqNum(seq), root: root(seq + wrong) }));
  }
  return effects;
}

describe("a replica that is behind", () => {
  test("by a window or less catches up through decisions", () => {
    const { engine } = started();
    expect(engine.step(stableFrom(0, stable(L)))).toEqual([]);
    expect(engine.step(decision(1))).toMatchObject([{ type: "execute", seq: 1 }]);
  });

  test("by more than a window asks once for the state of the certified checkpoint", () => {
    const { engine } = started();
    expect(engine.step(stableFrom(0, stable(L + K)))).toEqual([transfer(stable(L + K))]);
    expect(engine.step(stableFrom(1, stable(L + K)))).toEqual([]);
    expect(engine.step(stableFrom(1, stable(L)))).toEqual([]);
    expect(engine.status().waitingFor[0]).toContain("the state as of checkpoint 12 from peers");
  });

  test("starts no transfer for a mere claim, such as a STATUS of slot 10^12 or an invalid proof", () => {
    const { engine } = started();
    const status = {
      view: view(0),
      active: true,
      stableSeq: seqNum(10 ** 12),
      executedSeq: seqNum(10 ** 12),
      slots: new Uint8Array(),
      viewChanges: new Uint8Array(),
    };
    expect(quiet(engine.step(message(1, { type: "status", status })))).toEqual([]);
    const two = { ...stable(400), proof: stable(400).proof.slice(0, 2) };
    const twice = { ...stable(400), proof: [0, 1, 1].map((sender) => checkpoint(sender, 400, 400)) };
    const mixed = {
      ...stable(400),
      proof: [checkpoint(0, 400, 400), checkpoint(1, 400, 400), checkpoint(2, 400, 401)],
    };
    for (const bad of [two, twice, mixed, { ...stable(400), seq: seqNum(10 ** 12) }]) {
      expect(engine.step(stableFrom(1, bad))).toMatchObject([
        { type: "rejected", rejection: { code: "CERTIFICATE_INVALID" } },
      ]);
    }
  });

  test("by a little asks for the state after a request timeout without decisions", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(K)));
    expect(ticks(engine, 20)).toEqual([]);
    expect(ticks(engine, 1)).toEqual([transfer(stable(K))]);
  });

  test("restarts that timeout whenever it executes a decision", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(K)));
    ticks(engine, 15);
    execute(engine, 1, 1);
    expect(ticks(engine, 20)).toEqual([]);
    expect(ticks(engine, 1)).toEqual([transfer(stable(K))]);
  });

  test("also asks for a later checkpoint during the transfer, and accepts either state", () => {
    for (const end of [12, 16]) {
      const { engine } = started();
      engine.step(stableFrom(0, stable(12)));
      expect(engine.step(stableFrom(0, stable(16)))).toEqual([transfer(stable(16))]);
      expect(engine.step(transferred(stable(end)))).toEqual(adopted(stable(end)));
      expect(engine.status()).toMatchObject({ stableSeq: end, executedSeq: end, highWatermark: end + L });
    }
  });

  test("executes decisions after a transfer that did not halve the gap, until the gap grows by a window", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(12)));
    engine.step(stableFrom(0, stable(40)));
    expect(engine.step(transferred(stable(12)))).toEqual(adopted(stable(12)));
    execute(engine, 13, 20);
    expect(engine.status().executedSeq).toBe(20);
    expect(engine.step(stableFrom(0, stable(56)))).toEqual([]);
    expect(engine.step(stableFrom(0, stable(60)))).toEqual([transfer(stable(60))]);
  });

  test("fetches a state again after a transfer that halved the gap", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(100)));
    engine.step(stableFrom(0, stable(140)));
    expect(engine.step(transferred(stable(100)))).toEqual([...adopted(stable(100)), transfer(stable(140))]);
  });

  describe("when the peers have dropped the target, and a later checkpoint lacks this replica's signature", () => {
    const checkpointFrom = (sender: number, seq: number, mark = seq): Input =>
      message(sender, { type: "checkpoint", signed: checkpoint(sender, seq, mark) });
    const behind = (): OrderingEngine => {
      const { engine } = started();
      engine.step(stableFrom(0, stable(12)));
      return engine;
    };

    test("it asks, after a request timeout, for a later state that f + 1 peers have signed", () => {
      const engine = behind();
      for (const sender of [0, 1]) expect(quiet(engine.step(checkpointFrom(sender, 20)))).toEqual([]);
      expect(ticks(engine, 19)).toEqual([]);
      expect(ticks(engine, 1)).toEqual([
        transfer({ seq: seqNum(20), root: root(20), proof: [0, 1].map((sender) => checkpoint(sender, 20, 20)) }),
      ]);
      expect(ticks(engine, 40)).toEqual([]);
    });

    test("installing that state moves the low watermark only to the certified checkpoint, until its own CHECKPOINT counts", () => {
      const engine = behind();
      for (const sender of [0, 1]) engine.step(checkpointFrom(sender, 20));
      const target = ticks(engine, 20).flatMap((e) => (e.type === "transfer" ? [e.target] : []))[0];
      expect(target?.proof).toHaveLength(2);
      expect(quiet(engine.step(transferred(target as StableCheckpoint)))).toEqual([
        ...ownCheckpoint(20, root(20)),
        ...adopted(stable(12)),
      ]);
      expect(engine.status()).toMatchObject({ stableSeq: 12, executedSeq: 20 });
      expect(quiet(engine.step(message(3, { type: "checkpoint", signed: checkpoint(3, 20, 20) })))).toMatchObject([
        { type: "persist", record: { type: "stable" } },
        { type: "truncate", seq: 20 },
      ]);
    });

    test("one Byzantine peer and this replica's own CHECKPOINT do not make a target", () => {
      const { engine } = started();
      execute(engine, 1, 8, 1);
      for (const seq of [4, 8]) engine.step(message(3, { type: "checkpoint", signed: checkpoint(3, seq, seq + 1) }));
      expect(quiet(engine.step(stableFrom(0, stable(4))))).toMatchObject([
        { type: "diverged" },
        transfer(stable(4), "diverged"),
      ]);
      engine.step(checkpointFrom(2, 8, 9));
      expect(ticks(engine, 60)).toEqual([]);
    });
  });

  test("drops the slots that are too far ahead when an earlier target is installed", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(12)));
    engine.step(stableFrom(0, stable(16)));
    for (const seq of [12 + 2 * L, 13 + 2 * L]) engine.step(decision(seq));
    expect(engine.status().openSlots).toBe(2);
    engine.step(transferred(stable(12)));
    expect(engine.status().openSlots).toBe(1);
    expect(engine.step(decision(13 + 2 * L))).toMatchObject([
      { type: "rejected", rejection: { code: "SEQ_ABOVE_WINDOW" } },
    ]);
  });

  test.each(BOTH_FORMS)(
    "executes nothing during the transfer, and afterwards executes the slots decided above the target (release %s)",
    (release) => {
      const { engine } = started([], 0, release);
      engine.step(stableFrom(0, stable(12)));
      expect(
        [decision(13), decision(14), decision(1)].flatMap((input) =>
          quiet(engine.step(input)).filter((e) => e.type !== "persist"),
        ),
      ).toEqual([]);
      const effects = engine.step(transferred(stable(12)));
      expect(effects).toEqual([
        ...remembered(release, [13, 14]),
        ...adopted(stable(12)),
        ...[13, 14].map((seq) => ({
          type: "execute",
          seq,
          batch: undefined,
          certificate: committed(seq),
          checkpoint: false,
        })),
      ]);
      expect(engine.step(executed(13))).toEqual([]);
    },
  );

  test("does not suspect the primary during the transfer", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(12)));
    engine.step(decision(13));
    expect(ticks(engine, 100)).toEqual([]);
    expect(engine.status()).toMatchObject({ view: 0, active: true });
  });

  test("asks in its STATUS for the slots after the target", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(12)));
    const [effect] = engine.step({ type: "peer", replica: replicaId(1), connected: true });
    expect(effect).toMatchObject({
      type: "send",
      message: { type: "status", status: { executedSeq: 12, stableSeq: 0 } },
    });
  });

  test("keeps its votes above the new low watermark, prepares the proposals that it held, and never equivocates", () => {
    const { engine } = started();
    engine.step(stableFrom(0, stable(12)));
    const commits = [0, 1].map((sender) =>
      message(sender, { type: "votes", signed: frame(sender, vote("commit", 13)) }),
    );
    for (const input of commits) expect(engine.step(input)).toEqual([]);
    engine.step(transferred(stable(12)));
    const effects = engine.step(message(2, { type: "votes", signed: frame(2, vote("commit", 13)) }));
    expect(effects.map(({ type }) => type)).toEqual(["persist", "execute"]);
  });
});

describe("a diverged replica", () => {
  test("stops executing, reports it and asks for the state at once when its root differs from a quorum's", () => {
    const { engine } = started();
    execute(engine, 1, 4, 900);
    expect(engine.step(stableFrom(0, stable(4)))).toEqual([
      { type: "diverged", seq: 4, own: root(904), stable: root(4) },
      transfer(stable(4), "diverged"),
    ]);
    expect(quiet(engine.step(decision(5))).filter((e) => e.type === "execute")).toEqual([]);
    expect(engine.step({ type: "checkpointed", seq: seqNum(8), root: root(908) })).toEqual([]);
  });

  test.each(BOTH_FORMS)(
    "returns to the certified slot after the repair, executes again, and signs no second root for a slot (release %s)",
    (release) => {
      const { engine } = started([], 0, release);
      const effects = execute(engine, 1, 9, 900);
      expect(effects.filter((e) => e.type === "checkpoint")).toEqual([
        { type: "checkpoint", seq: 4, root: root(904) },
        { type: "checkpoint", seq: 8, root: root(908) },
      ]);
      engine.step(stableFrom(0, stable(4)));
      expect(engine.step(transferred(stable(4)))).toMatchObject([
        ...remembered(release, [5, 6, 7, 8, 9]),
        ...adopted(stable(4)),
        ...[5, 6, 7, 8, 9].map((seq) => ({ type: "execute", seq })),
      ]);
      for (let seq = 5; seq <= 8; seq++) engine.step(executed(seq));
      expect(engine.step({ type: "checkpointed", seq: seqNum(8), root: root(8) })).toEqual([]);
      expect(engine.step(stableFrom(0, stable(8)))).toEqual(adopted(stable(8)));
      engine.step(executed(9));
      expect(execute(engine, 10, 12).filter((e) => e.type === "checkpoint")).toEqual([
        { type: "checkpoint", seq: 12, root: root(12) },
      ]);
    },
  );
});

describe("after a restart", () => {
  test("a state older than the log's stable checkpoint is fetched", () => {
    const { engine, first } = started([{ type: "stable", stable: stable(12) }], 8);
    expect(first).toEqual([transfer(stable(12))]);
    expect(engine.status()).toMatchObject({ stableSeq: 12, executedSeq: 8 });
    expect(engine.step(transferred(stable(12)))).toEqual([]);
    expect(engine.step(decision(13))).toMatchObject([{ type: "persist" }, { type: "execute", seq: 13 }]);
  });

  test("the replica remembers the root that it signed, and signs no other for that slot", () => {
    const { engine } = started([{ type: "vouched", seq: seqNum(8), root: root(908) }], 8);
    expect(engine.step({ type: "checkpointed", seq: seqNum(8), root: root(8) })).toEqual([]);
    expect(engine.step(stableFrom(0, stable(8)))).toEqual(adopted(stable(8)));
  });

  test("a state that was installed just before the crash becomes stable when its proof arrives again", () => {
    const { engine } = started([], 12);
    expect(engine.step({ type: "checkpointed", seq: seqNum(12), root: root(12) })).toEqual(ownCheckpoint(12, root(12)));
    expect(engine.step(stableFrom(0, stable(12)))).toEqual(adopted(stable(12)));
  });
});

test("installing a state that nobody asked for violates an invariant", () => {
  const { engine } = started();
  expect(() => engine.step(transferred(stable(12)))).toThrow(/which no transfer asked for/);
});
