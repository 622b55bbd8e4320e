/**
 * Tests the service that a correct sender gets while another sender floods the replica. Costs are measured in frames
 * and verified signatures, not in time.
 */
import {
  replicaId,
  sessionNumber,
  seqNum,
  view,
  type Bundle,
  type ClientConnection,
  type CommitCertificate,
  type Digest,
  type Recalled,
  type StateMachine,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { describe, expect, test } from "vitest";
import type { Input } from "../src/base/port.ts";
import { createAdmission } from "../src/intake/admission.ts";
import { ClientConnections } from "../src/replies/client-connections.ts";
import { newCounters, type Counters } from "../src/telemetry/counters.ts";
import { createExecutor } from "../../execution/src/executor/executor.ts";
import { genesisHeader } from "../src/startup/genesis.ts";
import { Inbox } from "../src/intake/inbox.ts";
import {
  ANSWER_BURST_BYTES,
  ANSWER_BYTES_PER_TICK,
  CLIENT_OFFENCES_MAX,
  CLIENT_QUEUE_FRAMES_MAX,
  PENALTY_TICKS,
  STATEMENT_BYTES_PER_SIGNATURE,
  STATEMENT_SIGNATURES_MAX,
  STATEMENTS_PER_SLOT,
  STATEMENTS_PER_TICK,
  STATEMENTS_WINDOW,
  TURN_FRAMES_PER_SOURCE_MAX,
  TURN_SIGNATURES_PER_SOURCE_MAX,
} from "../src/limits.ts";
import { createLogLimiter } from "../src/telemetry/log.ts";
import { Incidents } from "../src/telemetry/incidents.ts";
import { createOutbox } from "../src/loop/outbox.ts";
import { PendingBundles } from "../src/intake/pending.ts";
import { createReader } from "../src/intake/reader.ts";
import { createVerifier } from "../src/intake/verify.ts";
import { apply, clientKey, testCluster } from "../../execution/test/support/cluster.ts";
import {
  FakeConnection,
  FakeState,
  FakeTransport,
  firstEpochCheck,
  noAssembly,
  recordingLogger,
} from "./support/fakes.ts";
import { itemsOf } from "./inbox-items.ts";

const tools = testCluster(4, { parameters: { pendingBundlesMax: 200, sessionsMax: 64 } });

interface Rig {
  readonly inbox: Inbox;
  readonly counters: Counters;
  readonly admitted: Bundle[];
  /** Runs one turn. Returns the engine's inputs and the number of signatures verified. */
  turn(): { readonly inputs: readonly Input[]; readonly verified: number };
  tick(ticks?: number): void;
  /** Executes every admitted bundle. */
  execute(): void;
}

function rig(): Rig {
  const { cluster, codec, replicaKeys } = tools;
  const counters = newCounters();
  const inbox = new Inbox(counters);
  const state = new FakeState();
  const logger = recordingLogger();
  const header = genesisHeader(state.root());
  const app: StateMachine = { apply: (op) => op };
  const executor = createExecutor({
    state,
    app,
    hasher,
    logger,
    parameters: cluster.parameters,
    head: { header, hash: blockHash(hasher, header) },
  });
  const pending = new PendingBundles(cluster.parameters, () => 0);
  const connections = new ClientConnections((connection) => inbox.penalise(connection));
  const verifier = createVerifier({
    codec,
    hasher,
    counters,
    replicaKeys,
    verifyingKey,
    clientKeys: undefined,
    screen: () => undefined,
  });
  const admission = createAdmission({
    state,
    parameters: cluster.parameters,
    verifier,
    pending,
    connections,
    counters,
    executedSeq: () => executor.head.header.seq,
    halted: () => undefined,
  });
  const read = createReader({
    epochCheck: firstEpochCheck(),
    decodeUnderEarlierLimits: () => undefined,
    codec,
    verifier,
    admission,
    assembly: noAssembly,
    connections,
    counters,
    incidents: new Incidents(() => 0),
    logger,
    limiter: createLogLimiter(() => 0),
    state: { message: () => undefined },
    access: { admitBundle: () => undefined },
    control: { call: () => undefined },
    replies: { resend: () => undefined, refuse: () => undefined },
    penalise: (from) => inbox.penalise(from),
    evidence: { keep: () => undefined },
  });
  const admitted: Bundle[] = [];
  return {
    inbox,
    counters,
    admitted,
    turn() {
      const before = counters.signaturesVerified;
      const inputs: Input[] = [];
      inbox.take((item) => inputs.push(...read(item)));
      for (const input of inputs) if (input.type === "request") admitted.push(input.bundle);
      return { inputs, verified: counters.signaturesVerified - before };
    },
    tick(ticks = 1) {
      for (let i = 0; i < ticks; i++) inbox.input({ type: "tick", wallMs: 0 });
    },
    execute() {
      const bundles = admitted.splice(0);
      executor.execute(seqNum(executor.head.header.seq + 1), tools.batch(bundles), {} as CommitCertificate);
      pending.executed(bundles, admission.doneNow());
    },
  };
}

const digest = "ab".repeat(32) as Digest;
const votes = (sender: number, seq: number): Uint8Array =>
  tools.codec.encodePeer({
    type: "votes",
    signed: tools.votes(sender, [{ phase: "commit", view: 0 as never, seq: seqNum(seq + 1), digest }]),
  });
/** Returns a well-formed frame of votes with an invalid signature. */
function garbage(sender: number, seq: number): Uint8Array {
  const frame = votes(sender, seq).slice();
  frame[frame.length - 1] = (frame[frame.length - 1] ?? 0) ^ 1;
  return frame;
}
function forged(bundle: Bundle): Uint8Array {
  const frame = bundle.bytes.slice();
  frame[frame.length - 1] = (frame[frame.length - 1] ?? 0) ^ 1;
  return frame;
}

describe("row 50: a signature bomb from a replica", () => {
  test("costs one signature check per tick, does not delay a correct replica's votes, and its penalty expires", () => {
    const { inbox, counters, turn, tick } = rig();
    for (let i = 0; i < 3_000; i++) inbox.peer(replicaId(1), garbage(1, i));
    for (let i = 1; i <= 100; i++) {
      inbox.peer(replicaId(2), votes(2, i));
      const { inputs, verified } = turn();
      expect(inputs.filter((input) => input.type === "message" && input.from === 2)).toHaveLength(1);
      expect(verified).toBeLessThanOrEqual(2);
      if (i % 10 === 0) tick();
    }
    expect(counters).toMatchObject({ penalties: 1, signaturesVerified: 100 + 1 + 9 });
    expect(inbox.empty).toBe(false); // Only the tick is waiting. The throttled frames alone cause no turn.
    turn();
    expect(inbox.empty).toBe(true);

    const own = rig();
    own.inbox.peer(replicaId(1), garbage(1, 1));
    own.turn();
    expect(own.inbox.penalised).toBe(1);
    own.tick(PENALTY_TICKS);
    for (let i = 0; i < 10; i++) own.inbox.peer(replicaId(1), votes(1, i));
    expect(own.turn().verified).toBe(10);
    expect(own.inbox.penalised).toBe(0);
  });

  test("two senders cost only twice as much, and a relayed forgery is charged to the relayer", () => {
    const { inbox, turn, tick } = rig();
    for (let i = 0; i < 200; i++) {
      inbox.peer(replicaId(1), garbage(1, i));
      inbox.peer(replicaId(3), forged(tools.bundle([apply(i)], { ridFirst: i + 1 })));
    }
    expect(turn().verified).toBe(2);
    for (let i = 0; i < 20; i++) {
      tick();
      expect(turn().verified).toBe(2);
    }
  });

  test("a frame with many valid signatures is charged to its sender's following turns and delays nobody else", () => {
    const { inbox, turn } = rig();
    const bundles = Array.from({ length: 1_300 }, (_, i) => tools.bundle([apply(i)], { ridFirst: i + 1 }));
    const batch = tools.batch(bundles);
    inbox.peer(
      replicaId(0),
      tools.codec.encodePeer({ type: "pre-prepare", signed: tools.prePrepare(1, batch.digest), batch }),
    );
    inbox.peer(replicaId(0), votes(0, 2));
    const seen: number[] = [];
    for (let i = 0; i < 4; i++) {
      inbox.peer(replicaId(2), votes(2, i));
      const { inputs } = turn();
      seen.push(inputs.filter((input) => input.type === "message" && input.from === 0).length);
      expect(inputs.filter((input) => input.type === "message" && input.from === 2)).toHaveLength(1);
    }
    expect(1_301).toBeGreaterThan(2 * TURN_SIGNATURES_PER_SOURCE_MAX);
    expect(seen).toEqual([1, 0, 1, 0]);
  });
});

describe("a replica that floods valid messages", () => {
  const status = tools.codec.encodePeer({
    type: "status",
    status: {
      view: view(0),
      active: true,
      stableSeq: seqNum(0),
      executedSeq: seqNum(0),
      slots: new Uint8Array(),
      viewChanges: new Uint8Array(1),
    },
  });

  test("is read only as slots execute and time passes, without loss or reordering, and its STATUS does not wait", () => {
    const { inbox, counters, turn, tick } = rig();
    const frameCount = STATEMENTS_WINDOW + 400;
    for (let i = 0; i < frameCount; i++) inbox.peer(replicaId(1), votes(1, i));
    inbox.peer(replicaId(1), status);
    const heard: Input[] = [];
    const listen = (): number => {
      let verified = 0;
      do {
        const read = turn();
        heard.push(...read.inputs.filter(({ type }) => type === "message"));
        verified += read.verified;
      } while (!inbox.empty);
      return verified;
    };
    expect(listen()).toBe(STATEMENTS_WINDOW);
    expect(heard.at(-1)).toMatchObject({ message: { type: "status" } });
    tick();
    expect(listen()).toBe(STATEMENTS_PER_TICK);
    inbox.input({ type: "executed", seq: seqNum(1), obsolete: [] });
    expect(listen()).toBe(STATEMENTS_PER_SLOT);
    for (let i = 0; i < 400 / STATEMENTS_PER_TICK; i++) {
      tick();
      listen();
    }
    const slots = heard.flatMap((input) =>
      input.type === "message" && input.message.type === "votes"
        ? input.message.signed.body.votes.map(({ seq }) => seq)
        : [],
    );
    expect(slots).toEqual(Array.from({ length: frameCount }, (_, i) => i + 1));
    expect(counters).toMatchObject({ inboxDropped: 0, penalties: 0 });
  });

  test("is read less often if its messages are long, even when they need no signature check", () => {
    const { inbox, turn } = rig();
    const long = new Uint8Array(STATEMENT_BYTES_PER_SIGNATURE * STATEMENT_SIGNATURES_MAX * 2);
    long.set(votes(1, 1).subarray(0, 2)); // Only the version and tag matter. The decoder would refuse this frame.
    for (let i = 0; i < 10; i++) inbox.peer(replicaId(1), long);
    let read = 0;
    for (let i = 0; i < 20; i++) for (const item of itemsOf(inbox)) read += item.type === "peer" ? 1 : 0;
    expect(read).toBe(STATEMENTS_WINDOW / STATEMENT_SIGNATURES_MAX);
    expect(turn().inputs).toEqual([]);
  });
});

describe("row 62: a flood of requests", () => {
  const many = (prefix: string, count: number): Bundle[] =>
    Array.from({ length: count }, (_, i) => tools.bundle([apply(i)], { key: clientKey(`${prefix} ${i}`) }));

  test("a flood of new keys over one connection does not delay a correct client's bundle", () => {
    const { inbox, turn, execute, admitted } = rig();
    const flooder = new FakeConnection("flooder");
    const correct = new FakeConnection("correct");
    const flood = many("sybil", 1_000);
    flood.forEach(({ bytes }) => inbox.client(flooder, bytes));
    for (let i = 1; i <= 12; i++) {
      const mine = tools.bundle([apply(`mine ${i}`)], {
        key: clientKey("correct"),
        ridFirst: i,
        session: sessionNumber(seqNum(0), 5),
      });
      inbox.client(correct, mine.bytes);
      turn();
      expect(admitted.map((b) => b.digest)).toContain(mine.digest);
      if (i % 3 === 0) execute();
    }
  });

  test("when nothing is executed, the flood gets half of the table and a correct client is still admitted", () => {
    const { inbox, turn, admitted } = rig();
    const flooder = new FakeConnection("flooder");
    const correct = new FakeConnection("correct");
    many("sybil", 400).forEach(({ bytes }) => inbox.client(flooder, bytes));
    for (let i = 0; i < 8; i++) turn();
    expect(admitted).toHaveLength(100);
    const mine = tools.bundle([apply(1)], { key: clientKey("late") });
    inbox.client(correct, mine.bytes);
    turn();
    expect(admitted.at(-1)?.digest).toBe(mine.digest);
  });

  test("with k connections flooding, another connection is served within k + 1 frames", () => {
    const { inbox } = rig();
    const flooders = Array.from({ length: 20 }, (_, i) => new FakeConnection(`flooder ${i}`));
    for (let i = 0; i < 100; i++) for (const connection of flooders) inbox.client(connection, Uint8Array.of(i));
    const order = (): ClientConnection[] =>
      itemsOf(inbox).flatMap((item) => (item.type === "client" ? [item.connection] : []));
    order();
    const correct = new FakeConnection("correct");
    inbox.client(correct, Uint8Array.of(0));
    expect(order().indexOf(correct)).toBeLessThanOrEqual(20);
    expect(TURN_FRAMES_PER_SOURCE_MAX).toBeGreaterThan(21);
  });

  test("a full queue drops frames of the connection that holds the most, not of a new connection", () => {
    const { inbox, counters } = rig();
    const flooder = new FakeConnection("flooder");
    const correct = new FakeConnection("correct");
    for (let i = 0; i < CLIENT_QUEUE_FRAMES_MAX + 10; i++) inbox.client(flooder, Uint8Array.of(1));
    expect(counters.inboxDropped).toBe(10);
    inbox.client(correct, Uint8Array.of(2));
    expect(itemsOf(inbox).some((item) => item.type === "client" && item.connection === correct)).toBe(true);
  });

  test("forged bundles cost one signature check per connection and tick, and only a few per connection in total", () => {
    const { inbox, turn, tick } = rig();
    const bomber = new FakeConnection("bomber");
    for (let i = 0; i < 100; i++) inbox.client(bomber, forged(tools.bundle([apply(i)], { ridFirst: i + 1 })));
    let verified = 0;
    for (let i = 0; i < 50; i++) {
      verified += turn().verified;
      tick();
    }
    expect(verified).toBe(CLIENT_OFFENCES_MAX);
    const fresh = Array.from({ length: 30 }, (_, i) => new FakeConnection(`fresh ${i}`));
    for (const connection of fresh)
      for (let i = 0; i < 5; i++) inbox.client(connection, forged(tools.bundle([apply(i)], { ridFirst: i + 1 })));
    expect(turn().verified).toBe(30);
    for (const connection of fresh) inbox.forget(connection);
    expect(inbox.penalised).toBe(1);
  });
});

describe("row 46: a peer that claims to lack everything", () => {
  test("gets a bounded number of bytes per tick, and its budget refills over time", () => {
    const counters = newCounters();
    const transport = new FakeTransport();
    const signer = {
      sign: () => {
        throw new TypeError("nothing new is signed");
      },
    };
    const outbox = createOutbox({
      config: {
        self: replicaId(0),
        epoch: tools.cluster.epoch,
        quorums: { n: 4, f: 1, strong: 3, weak: 2 },
        parameters: tools.cluster.parameters,
      },
      signer,
      codec: tools.codec,
      transport,
      counters,
      logger: recordingLogger(),
    });
    const batch = tools.batch([tools.bundle([apply("x".repeat(200_000))])]);
    // The peer reconnects before each request, so that no copy counts as being on its way.
    const ask = (to: number): boolean => {
      outbox.forget(replicaId(to));
      return outbox.send(replicaId(to), { type: "batch", batch });
    };
    let taken = 0;
    while (ask(1)) taken++;
    const size = batch.bytes.length;
    expect(taken).toBe(Math.ceil(ANSWER_BURST_BYTES / size));
    expect(ask(2)).toBe(true); // Each peer has its own budget.
    expect(counters.answersDropped).toBe(1);
    for (let i = 0; i < 10; i++) outbox.tick();
    while (ask(1)) taken++;
    expect(taken * size).toBeLessThanOrEqual(ANSWER_BURST_BYTES + 10 * ANSWER_BYTES_PER_TICK + 2 * size);
    // A relayed bundle does not count as an answer.
    expect(outbox.send(replicaId(1), { type: "forward", bundle: batch.bundles[0] as Bundle })).toBe(true);
    const recalled: Recalled = {
      nonce: batch.digest,
      sure: true,
      view: view(0),
      seq: seqNum(0),
      votes: [],
      prePrepares: [],
      viewChange: undefined,
      stable: { seq: seqNum(0), root: batch.digest, proof: [] },
    };
    expect([
      outbox.send(replicaId(1), { type: "recalled", recalled }),
      outbox.send(replicaId(2), { type: "recalled", recalled }),
    ]).toEqual([false, true]);
  });
});
