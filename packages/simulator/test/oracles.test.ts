/**
 * Tests that every oracle can fire. Each gets a minimal sequence of events that breaks its property, and a valid one.
 */
import { describe, expect, test } from "vitest";
import {
  DEFAULT_PARAMETERS,
  epoch,
  NULL_DIGEST,
  quorums,
  replicaId,
  requestId,
  seqNum,
  view,
  type CommitCertificate,
  type Effect,
  type EngineStatus,
  type Parameters,
  type Signed,
  type ViewChangeCode,
  type Votes,
} from "@narses/core";
import { execute, GENESIS_STATE } from "../src/engine/app.ts";
import { Coverage } from "../src/coverage/coverage.ts";
import { Disk } from "../src/engine/disk.ts";
import { EpochBook, firstEpoch } from "../src/epochs/book.ts";
import { hashText } from "../src/base/hash.ts";
import { createKeyring } from "../src/engine/keyring.ts";
import { accusationOracle } from "../src/oracles/accusation.ts";
import { agreementOracle } from "../src/oracles/agreement.ts";
import { boundsOracle } from "../src/oracles/bounds.ts";
import { certificateOracle } from "../src/oracles/certificate.ts";
import { durabilityOracle } from "../src/oracles/durability.ts";
import { epochsOracle } from "../src/oracles/epochs.ts";
import { executionOracle } from "../src/oracles/execution.ts";
import { linearizabilityOracle } from "../src/oracles/linearizability.ts";
import { linearizabilitySearchOracle, SEARCHED } from "../src/oracles/linearizability-search.ts";
import { nonEquivocationOracle } from "../src/oracles/non-equivocation.ts";
import { stateOracle } from "../src/oracles/state.ts";
import { validityOracle } from "../src/oracles/validity.ts";
import { viewsOracle } from "../src/oracles/views.ts";
import { Violation } from "../src/base/violation.ts";

const bookOf = (n: number, f: number, parameters: Partial<Parameters> = {}): EpochBook =>
  new EpochBook(firstEpoch(quorums(n, f), { ...DEFAULT_PARAMETERS, ...parameters }, []));

const r0 = { id: replicaId(0), name: "r0" };
const r1 = { id: replicaId(1), name: "r1" };
const ring = createKeyring("oracles", 4);
const e = epoch(0);
const A = hashText("A");
const B = hashText("B");

const commits = (digest: string, senders: readonly number[], seq = 1): CommitCertificate["commits"] =>
  senders.map((id) => ({
    index: 0,
    frame: ring.signer(replicaId(id)).sign<Votes>({
      type: "votes",
      epoch: e,
      sender: replicaId(id),
      votes: [{ phase: "commit", view: view(0), seq: seqNum(seq), digest: digest as typeof A }],
    }),
  }));
const certificate = (digest: typeof A, senders: readonly number[], seq = 1): CommitCertificate => ({
  view: view(0),
  seq: seqNum(seq),
  digest,
  commits: commits(digest, senders, seq),
});
const executeEffect = (c: CommitCertificate): Effect => ({
  type: "execute",
  seq: c.seq,
  batch: undefined,
  certificate: c,
  checkpoint: false,
});
const fires = (what: () => void): string => {
  try {
    what();
  } catch (error) {
    if (error instanceof Violation) return `${error.kind} ${error.oracle}`;
    throw error;
  }
  return "silent";
};

const bundle = ring
  .client(0)
  .makeBundle({ ridFirst: requestId(1), ackLow: 0, operations: [{ kind: "apply", payload: Uint8Array.of(1) }] });
const batch = ring.toolkit.tools.makeBatch(e, 1, [bundle]);
const blockOf = (): ReturnType<typeof execute> =>
  execute(GENESIS_STATE, seqNum(1), batch, certificate(batch.digest, [0, 1, 2]));

describe("a replica that lost its last sync", () => {
  /** The replica prepares A in slots 1 and 2, and then loses the record of slot 2. */
  function afterLoss(lostLastSync = true): { prepare(seq: number, digest: typeof A): string; rejoin(): void } {
    const oracle = nonEquivocationOracle();
    const prepare = (seq: number, digest: typeof A): string => {
      const votes = [{ phase: "prepare", view: view(0), seq: seqNum(seq), digest }] as const;
      const signed = ring.signer(r1.id).sign<Votes>({ type: "votes", epoch: e, sender: r1.id, votes });
      return fires(() => oracle.onSigned?.(r1, signed));
    };
    prepare(1, A);
    prepare(2, A);
    const kept = { type: "pre-prepared", view: view(0), seq: seqNum(1), digest: A } as const;
    oracle.onStart?.(r1, { records: [kept], snapshot: { seq: seqNum(0) }, lostLastSync });
    return { prepare, rejoin: () => oracle.onEffect?.(r1, { type: "memory", state: "lost" } as Effect) };
  }

  test("may contradict a lost vote once", () => {
    const replica = afterLoss();
    expect([replica.prepare(2, B), replica.prepare(2, A)]).toEqual(["silent", "safety non-equivocation"]);
  });

  test("may not contradict a vote that it kept, or one that it casts later", () => {
    const replica = afterLoss();
    expect(replica.prepare(1, B)).toBe("safety non-equivocation");
    expect([replica.prepare(3, A), replica.prepare(3, B)]).toEqual(["silent", "safety non-equivocation"]);
  });

  test("has no excuse once it rejoins with an empty disk", () => {
    const replica = afterLoss();
    replica.rejoin();
    expect(replica.prepare(2, B)).toBe("safety non-equivocation");
  });

  test("is the only kind of replica that is excused for a missing record", () => {
    expect(afterLoss(false).prepare(2, B)).toBe("safety non-equivocation");
  });
});

describe("oracles fire", () => {
  test("agreement fires on two digests for one slot, whether executed or only decided", () => {
    const oracle = agreementOracle();
    oracle.onEffect?.(r0, executeEffect(certificate(A, [0, 1, 2])));
    expect(fires(() => oracle.onEffect?.(r1, executeEffect(certificate(A, [1, 2, 3]))))).toBe("silent");
    expect(
      fires(() =>
        oracle.onEffect?.(r1, {
          type: "persist",
          lazy: true,
          record: { type: "committed", certificate: certificate(B, [1, 2, 3]) },
        }),
      ),
    ).toBe("safety agreement");
  });

  test("validity fires on an unsubmitted bundle, an invented answer and an order that contradicts real time", () => {
    const { block, state } = blockOf();
    expect(fires(() => validityOracle().onExecuted?.(r0, block, state))).toBe("safety validity");
    const oracle = validityOracle();
    oracle.onSubmitted?.(bundle);
    expect(fires(() => oracle.onExecuted?.(r0, block, state))).toBe("silent");
    const answer = { bundle: bundle.digest, ridLast: 1, seq: seqNum(1), block: block.hash, result: "1:1" };
    expect(fires(() => oracle.onAccepted?.(bundle, { ...answer, block: A }))).toBe("safety validity");
    expect(fires(() => oracle.onAccepted?.(bundle, answer))).toBe("silent");
    const later = ring
      .client(1)
      .makeBundle({ ridFirst: requestId(1), ackLow: 0, operations: [{ kind: "apply", payload: Uint8Array.of(2) }] });
    oracle.onSubmitted?.(later);
    expect(fires(() => oracle.onAccepted?.(later, { ...answer, bundle: later.digest }))).toBe("safety validity");
  });

  test("non-equivocation fires on two digests for one key and on a vote in a view that was left", () => {
    const oracle = nonEquivocationOracle();
    const frame = (digest: typeof A): Signed<Votes> =>
      ring.signer(r0.id).sign<Votes>({
        type: "votes",
        epoch: e,
        sender: r0.id,
        votes: [{ phase: "prepare", view: view(0), seq: seqNum(1), digest }],
      });
    oracle.onSigned?.(r0, frame(A));
    expect(fires(() => oracle.onSigned?.(r0, frame(A)))).toBe("silent");
    expect(fires(() => oracle.onSigned?.(r0, frame(B)))).toBe("safety non-equivocation");
    const stable = { seq: seqNum(0), root: A, proof: [] };
    oracle.onEffect?.(r0, { type: "view-change", view: view(2), stable, prepared: [] });
    const vote = (v: number): Effect => ({
      type: "vote",
      vote: { phase: "commit", view: view(v), seq: seqNum(1), digest: A },
    });
    expect(fires(() => oracle.onEffect?.(r0, vote(2)))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r0, vote(1)))).toBe("safety non-equivocation");
    expect(fires(() => oracle.onEffect?.(r1, vote(1)))).toBe("silent");
  });

  test("durability fires on a vote before its record or its payload is durable", () => {
    const oracle = durabilityOracle();
    const { digest } = batch;
    const vote: Effect = { type: "vote", vote: { phase: "prepare", view: view(0), seq: seqNum(1), digest } };
    const accepted = { type: "pre-prepared", view: view(0), seq: seqNum(1), digest } as const;
    expect(fires(() => oracle.onEffect?.(r0, vote))).toBe("safety durability");
    oracle.onEffect?.(r0, { type: "persist", lazy: false, record: accepted });
    expect(fires(() => oracle.onEffect?.(r0, vote))).toBe("safety durability");
    oracle.onEffect?.(r0, { type: "persist", lazy: false, record: { ...accepted, batch } });
    expect(fires(() => oracle.onEffect?.(r0, vote))).toBe("silent");
    expect(
      fires(() => oracle.onEffect?.(r0, { ...vote, vote: { phase: "commit", view: view(0), seq: seqNum(1), digest } })),
    ).toBe("safety durability");
    // After a restart, only the records on the disk count.
    oracle.onStart?.(r0, new Disk());
    expect(fires(() => oracle.onEffect?.(r0, vote))).toBe("safety durability");
  });

  test("execution fires on a gap and on a request that takes effect twice", () => {
    const oracle = executionOracle();
    const { block, state } = blockOf();
    oracle.onExecuted?.(r0, block, state);
    expect(fires(() => oracle.onExecuted?.(r0, block, state))).toBe("safety execution");
    const again = { ...block, header: { ...block.header, seq: seqNum(2) } };
    expect(fires(() => oracle.onExecuted?.(r0, again, state))).toBe("safety execution");
    expect(fires(() => executionOracle().onExecuted?.(r0, again, state))).toBe("safety execution");
  });

  test("certificate fires on too few votes, a duplicate vote, a wrong slot and a forged vote", () => {
    const oracle = certificateOracle(bookOf(4, 1), ring.toolkit);
    const judge = (c: CommitCertificate, seq = 1): string =>
      fires(() => oracle.onEffect?.(r0, { ...executeEffect(c), seq: seqNum(seq) } as Effect));
    expect(judge(certificate(A, [0, 1, 2]))).toBe("silent");
    expect(judge(certificate(A, [0, 1]))).toBe("safety certificate");
    expect(judge(certificate(A, [0, 1, 1]))).toBe("safety certificate");
    expect(judge(certificate(A, [0, 1, 2]), 2)).toBe("safety certificate");
    expect(judge({ ...certificate(A, [0, 1, 2]), digest: B })).toBe("safety certificate");
    const good = certificate(A, [0, 1, 2]);
    const forged = {
      index: 0,
      frame: { ...(good.commits[0] as CommitCertificate["commits"][number]).frame, bytes: new Uint8Array(32) },
    };
    expect(judge({ ...good, commits: [forged, ...good.commits.slice(1)] })).toBe("safety certificate");
  });

  test("state fires on different blocks for one slot and on a diverged replica", () => {
    const oracle = stateOracle();
    const { block, state } = blockOf();
    oracle.onExecuted?.(r0, block, state);
    expect(fires(() => oracle.onExecuted?.(r1, block, state))).toBe("silent");
    expect(fires(() => oracle.onExecuted?.(r1, { ...block, hash: A }, state))).toBe("safety state");
    expect(fires(() => oracle.onEffect?.(r0, { type: "checkpoint", seq: seqNum(1), root: B }))).toBe("safety state");
    expect(fires(() => oracle.onEffect?.(r0, { type: "diverged", seq: seqNum(1), own: A, stable: B }))).toBe(
      "safety state",
    );
    expect(fires(() => oracle.onEffect?.(r0, { type: "truncate", seq: seqNum(9) }))).toBe("safety state");
  });

  test("bounds fires on queues and windows that exceed their limits", () => {
    const oracle = boundsOracle(bookOf(4, 1, { pendingBundlesMax: 3 }));
    const status: EngineStatus = {
      view: view(0),
      active: true,
      primary: r0.id,
      stableSeq: seqNum(0),
      executedSeq: seqNum(0),
      highWatermark: seqNum(256),
      pendingBundles: 3,
      openSlots: 5,
      waitingFor: [],
    };
    expect(fires(() => oracle.onTurn?.(r0, status, new Disk()))).toBe("silent");
    expect(fires(() => oracle.onTurn?.(r0, { ...status, pendingBundles: 4 }, new Disk()))).toBe("safety bounds");
    expect(fires(() => oracle.onTurn?.(r0, { ...status, openSlots: 10_000 }, new Disk()))).toBe("safety bounds");
    expect(fires(() => oracle.onTurn?.(r0, { ...status, highWatermark: seqNum(300) }, new Disk()))).toBe(
      "safety bounds",
    );
    for (let i = 0; i < 20_000; i++)
      oracle.onEffect?.(r0, { type: "send", to: "all", message: { type: "fetch-batch", digest: A } });
    expect(fires(() => oracle.onTurnEnd?.(r0))).toBe("safety bounds");
  });

  test("views fires on a view that no correct replica asked for and on a vote outside the window", () => {
    const oracle = viewsOracle(bookOf(1, 0, { logWindow: 4 }));
    const left = (v: number): Effect => ({ type: "view-left", view: view(v), reason: "" });
    expect(fires(() => oracle.onEffect?.(r0, left(1)))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r1, left(2)))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r0, left(4)))).toBe("safety views");
    const vote = (seq: number): Effect => ({
      type: "vote",
      vote: { phase: "prepare", view: view(0), seq: seqNum(seq), digest: A },
    });
    expect(fires(() => oracle.onEffect?.(r0, vote(4)))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r0, vote(5)))).toBe("safety views");
    oracle.onEffect?.(r0, { type: "truncate", seq: seqNum(2) });
    expect(fires(() => oracle.onEffect?.(r0, vote(5)))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r0, vote(2)))).toBe("safety views");
  });

  test("epochs fires on a vote above the last slot, before or after that slot is known, and on two last slots", () => {
    const vote = (seq: number): Effect => ({
      type: "vote",
      vote: { phase: "prepare", view: view(0), seq: seqNum(seq), digest: A },
    });
    const ends = (seq: number): Effect => ({
      type: "persist",
      record: { type: "last-slot", seq: seqNum(seq) },
      lazy: false,
    });
    const verdictAfter = (...effects: readonly Effect[]): string => {
      const oracle = epochsOracle(bookOf(4, 1));
      return fires(() => effects.forEach((effect, i) => oracle.onEffect?.(i % 2 === 0 ? r0 : r1, effect)));
    };
    expect(verdictAfter(vote(8), ends(8), ends(8), vote(7))).toBe("silent");
    expect(verdictAfter(vote(9), ends(8))).toBe("safety epochs");
    expect(verdictAfter(ends(8), vote(9))).toBe("safety epochs");
    expect(verdictAfter(ends(8), ends(16))).toBe("safety epochs");
  });

  test("linearizability fires at the end of the run on an answer that differs from the replay of the log", () => {
    const end = (result: string): string => {
      const { block, state } = blockOf();
      const oracle = linearizabilityOracle(() => 5);
      oracle.onSubmitted?.(bundle);
      oracle.onExecuted?.(r0, block, state);
      oracle.onAccepted?.(bundle, { bundle: bundle.digest, ridLast: 1, seq: seqNum(1), block: block.hash, result });
      return fires(() => oracle.atEnd?.());
    };
    expect(end("1:1")).toBe("silent");
    expect(end("1:2")).toBe("safety linearizability");
  });

  test.each([
    ["the log", linearizabilityOracle(() => 5)],
    ["a search", linearizabilitySearchOracle(() => 5, new Coverage())],
  ] as const)("linearizability by %s fires immediately on a malformed answer", (_, oracle) => {
    oracle.onSubmitted?.(bundle);
    const answer = (result: string) => (): void =>
      oracle.onAccepted?.(bundle, { bundle: bundle.digest, ridLast: 1, seq: seqNum(1), block: A, result });
    for (const result of ["a lie", "", "2:1", "1:1 2:2"]) expect(fires(answer(result))).toBe(`safety ${oracle.name}`);
    expect(fires(answer("1:1"))).toBe("silent");
  });

  test("the linearizability search fires at the end of the run on an answer that no order explains", () => {
    const end = (result: string): string => {
      const coverage = new Coverage();
      const oracle = linearizabilitySearchOracle(() => 5, coverage);
      oracle.onSubmitted?.(bundle);
      oracle.onAccepted?.(bundle, { bundle: bundle.digest, ridLast: 1, seq: seqNum(1), block: A, result });
      return `${fires(() => oracle.atEnd?.())} ${coverage.all[SEARCHED.linearizable] ?? 0}`;
    };
    expect([end("1:1"), end("1:2"), end("1:duplicate")]).toEqual([
      "silent 1",
      "safety linearizability-search 0",
      "safety linearizability-search 0",
    ]);
  });

  test("accusation fires when a correct replica is accused of misbehaviour, but not for duplicates or slowness", () => {
    const oracle = accusationOracle({ book: bookOf(4, 1), allCorrect: true, isCorrect: () => true });
    const rejected = (code: "DUPLICATE" | "EQUIVOCATION"): Effect => ({
      type: "rejected",
      from: r1.id,
      message: "prepare",
      rejection: { code, detail: "" },
    });
    expect(fires(() => oracle.onEffect?.(r0, rejected("DUPLICATE")))).toBe("silent");
    expect(fires(() => oracle.onEffect?.(r0, rejected("EQUIVOCATION")))).toBe("safety accusation");
    const among = accusationOracle({ book: bookOf(4, 1), allCorrect: false, isCorrect: (id) => id !== 1 });
    const left = (from: number, code: ViewChangeCode): Effect => ({
      type: "view-left",
      view: view(from + 1),
      code,
      reason: "",
    });
    expect(fires(() => among.onEffect?.(r0, rejected("EQUIVOCATION")))).toBe("silent");
    expect(fires(() => among.onEffect?.(r0, left(1, "PRIMARY_EQUIVOCATED")))).toBe("silent");
    expect(fires(() => among.onEffect?.(r0, left(2, "PRIMARY_EQUIVOCATED")))).toBe("safety accusation");
    expect(fires(() => among.onEffect?.(r0, left(5, "NEW_VIEW_INVALID")))).toBe("silent");
    expect(fires(() => among.onEffect?.(r0, left(6, "NEW_VIEW_INVALID")))).toBe("safety accusation");
    expect(fires(() => among.onEffect?.(r0, left(2, "REQUEST_LATE")))).toBe("silent");
  });
});

describe("execution in the simulator", () => {
  test("a request takes effect once, and a repeat is answered as a duplicate", () => {
    const first = blockOf();
    const second = execute(first.state, seqNum(2), batch, certificate(batch.digest, [0, 1, 2], 2));
    expect([first.block.results, second.block.results]).toEqual([["1:1"], ["1:duplicate"]]);
    expect(second.state.executedOperations).toBe(1);
    expect(second.block.header.parent).toBe(first.block.hash);
  });

  test("a null batch is a block too", () => {
    const { block } = execute(GENESIS_STATE, seqNum(1), undefined, certificate(NULL_DIGEST, [0, 1, 2]));
    expect(block.header.batchDigest).toBe(NULL_DIGEST);
    expect(block.results).toEqual([]);
  });
});
