import {
  replicaId,
  seqNum,
  sessionNumber,
  type Bundle,
  type ClientId,
  type CommitCertificate,
  type StateMachine,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { describe, expect, test } from "vitest";
import type { Input } from "../src/base/port.ts";
import { createAdmission, type AdmissionControl } from "../src/intake/admission.ts";
import { ClientConnections, type Evidence } from "../src/replies/client-connections.ts";
import { newCounters, type Counters } from "../src/telemetry/counters.ts";
import { createExecutor, type ExecutedSlot, type Executor } from "../../execution/src/executor/executor.ts";
import { genesisHeader } from "../src/startup/genesis.ts";
import {
  CLIENT_OFFENCES_MAX,
  CLIENTS_PER_CONNECTION_MAX,
  CONNECTIONS_PER_CLIENT_MAX,
  PENDING_BUNDLES_PER_CLIENT_MAX,
  PENDING_BYTES_PER_CLIENT_MAX,
} from "../src/limits.ts";
import { createLogLimiter } from "../src/telemetry/log.ts";
import { Incidents } from "../src/telemetry/incidents.ts";
import { PendingBundles } from "../src/intake/pending.ts";
import { createReader, type Read } from "../src/intake/reader.ts";
import { createVerifier } from "../src/intake/verify.ts";
import { apply, clientKey, testCluster, type TestCluster } from "../../execution/test/support/cluster.ts";
import { FakeConnection, FakeState, firstEpochCheck, noAssembly, recordingLogger } from "./support/fakes.ts";
import type { Halt } from "../src/base/halt.ts";

const tools = testCluster(4, { parameters: { sessionWindow: 256, pendingBundlesMax: 100 } });
const app: StateMachine = { apply: (op) => op };

interface Rig {
  readonly admission: AdmissionControl;
  readonly pending: PendingBundles;
  readonly connections: ClientConnections;
  readonly counters: Counters;
  readonly executor: Executor;
  readonly state: FakeState;
  readonly read: Read;
  readonly resent: unknown[];
  readonly refused: string[];
  readonly logger: ReturnType<typeof recordingLogger>;
  execute(...bundles: readonly Bundle[]): ExecutedSlot;
  halted: Halt | undefined;
}

function setUp(own: TestCluster = tools, seq = 0): Rig {
  const { cluster, codec, replicaKeys } = own;
  const state = new FakeState();
  const logger = recordingLogger();
  const counters = newCounters();
  const header = { ...genesisHeader(state.root()), seq: seqNum(seq) };
  const executor = createExecutor({
    state,
    app,
    hasher,
    logger,
    parameters: cluster.parameters,
    head: { header, hash: blockHash(hasher, header) },
  });
  const pending = new PendingBundles(cluster.parameters, () => 0);
  const connections = new ClientConnections();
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
    halted: () => rig.halted,
  });
  const resent: unknown[] = [];
  const refused: string[] = [];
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
    penalise: () => undefined,
    evidence: { keep: () => undefined },
    control: { call: () => undefined },
    state: { message: () => undefined },
    access: { admitBundle: () => undefined },
    replies: {
      resend: (connection, bundle, record) => void resent.push([connection, bundle.digest, record.seq]),
      refuse: (_connection, _digest, code) => void refused.push(code),
    },
  });
  const execute = (...bundles: readonly Bundle[]): ExecutedSlot =>
    executor.execute(seqNum(executor.head.header.seq + 1), own.batch(bundles), {} as CommitCertificate);
  const rig: Rig = {
    admission,
    pending,
    connections,
    counters,
    executor,
    state,
    read,
    resent,
    refused,
    logger,
    execute,
    halted: undefined,
  };
  return rig;
}

const connection = new FakeConnection();
const bundle = (
  ridFirst: number,
  options: { readonly ackLow?: number; readonly name?: string; readonly value?: unknown } = {},
): Bundle =>
  tools.bundle([apply(options.value ?? ridFirst)], {
    ridFirst,
    ackLow: options.ackLow ?? 0,
    key: clientKey(options.name),
  });
const code = (admission: ReturnType<AdmissionControl["request"]>): string =>
  admission.type === "refused" ? admission.code : admission.type;

describe("admission", () => {
  test("a new bundle is ordered once; its repetition waits; once executed it is answered, and never ordered again", () => {
    const { admission, pending, counters, execute } = setUp();
    const first = bundle(1);
    expect(code(admission.request(connection, first))).toBe("order");
    expect(code(admission.request(connection, first))).toBe("waiting");
    expect(counters).toMatchObject({ signaturesVerified: 1, bundlesAdmitted: 1 });
    const { bundles } = execute(first);
    expect(
      pending.executed(
        bundles.map((b) => b.bundle),
        admission.doneNow(),
      ),
    ).toEqual([]);
    expect(pending.size).toBe(0);
    expect(admission.request(connection, first)).toMatchObject({ type: "reply", record: { seq: 1, leafIndex: 0 } });
    expect(counters.signaturesVerified).toBe(1);
  });

  test("used request ids, ids beyond the window and far-future sessions are refused without a signature check", () => {
    const { admission, counters, execute } = setUp();
    execute(bundle(1));
    expect(code(admission.request(connection, bundle(1, { value: "other" })))).toBe("ALREADY_EXECUTED");
    expect(code(admission.request(connection, bundle(258)))).toBe("OUT_OF_WINDOW");
    expect(
      code(admission.request(connection, tools.bundle([apply(1)], { session: sessionNumber(seqNum(1_000), 0) }))),
    ).toBe("SESSION_UNKNOWN");
    expect(counters).toMatchObject({
      signaturesVerified: 0,
      refused: { ALREADY_EXECUTED: 1, OUT_OF_WINDOW: 1, SESSION_UNKNOWN: 1 },
    });
  });

  test("the window starts at the client's acknowledgement, so a lagging replica does not refuse a correct client", () => {
    const { admission } = setUp();
    expect(code(admission.request(connection, bundle(258, { ackLow: 100 })))).toBe("order");
  });

  test("quotas apply per client, per connection and in total", () => {
    const { admission, pending } = setUp();
    for (let i = 1; i <= PENDING_BUNDLES_PER_CLIENT_MAX; i++) {
      expect(code(admission.request(new FakeConnection(), bundle(i, { name: "greedy" })))).toBe("order");
    }
    expect(code(admission.request(connection, bundle(99, { name: "greedy" })))).toBe("OVERLOADED");
    const free = 100 - pending.size;
    let taken = 0;
    while (code(admission.request(connection, bundle(1, { name: `client ${taken}` }))) === "order") taken++;
    expect(taken).toBe(free / 2);
    expect(code(admission.request(new FakeConnection("modest"), bundle(1, { name: "modest" })))).toBe("order");
    for (let i = 0; pending.size < 100; i++) admission.request(new FakeConnection(), bundle(1, { name: `other ${i}` }));
    expect(code(admission.request(new FakeConnection(), bundle(1, { name: "late" })))).toBe("OVERLOADED");
    expect(admission.relayed(replicaId(2), bundle(2, { name: "late" }))).toMatchObject({ code: "QUEUE_FULL" });
  });

  test("a client that fills its quota here gets a second quota for the bundles that backups relay", () => {
    const pending = new PendingBundles({ pendingBundlesMax: 1_000 }, () => 0);
    const next = (): Bundle => bundle(pending.size + 1, { name: "two-faced" });
    while (pending.refusalReason(next(), connection) === undefined) pending.add(next(), connection);
    expect(pending.size).toBe(PENDING_BUNDLES_PER_CLIENT_MAX);
    while (pending.refusalReason(next(), replicaId(2)) === undefined) pending.add(next(), replicaId(2));
    expect(pending.size).toBe(2 * PENDING_BUNDLES_PER_CLIENT_MAX);
  });

  test("a client's pending bytes are bounded, but one bundle always fits", () => {
    const pending = new PendingBundles({ pendingBundlesMax: 100 }, () => 0);
    const sized = (ridFirst: number, bytes: number): Bundle => ({
      ...bundle(ridFirst),
      bytes: { length: bytes } as Uint8Array,
    });
    expect(pending.refusalReason(sized(1, PENDING_BYTES_PER_CLIENT_MAX + 1), connection)).toBeUndefined();
    pending.add(sized(1, PENDING_BYTES_PER_CLIENT_MAX - 10), connection);
    expect(pending.refusalReason(sized(2, 10), connection)).toBeUndefined();
    expect(pending.refusalReason(sized(2, 11), connection)).toMatch(/^this client has \d+ pending bytes/);
  });

  test("a forged bundle counts as an offence, and a connection with too many offences is ignored", () => {
    const { read, connections, counters } = setUp();
    const own = new FakeConnection();
    for (let i = 0; i < CLIENT_OFFENCES_MAX; i++) {
      expect(connections.isMuted(own)).toBe(false);
      const bytes = bundle(i + 1).bytes.slice();
      bytes[bytes.length - 1] = (bytes[bytes.length - 1] ?? 0) ^ 1;
      expect(read({ type: "client", connection: own, frame: bytes })).toEqual([]);
    }
    expect(counters.refused).toEqual({ SIGNATURE_INVALID: CLIENT_OFFENCES_MAX });
    expect(read({ type: "client", connection: own, frame: bundle(1).bytes })).toEqual([]);
    expect(counters).toMatchObject({ signaturesVerified: CLIENT_OFFENCES_MAX, rejected: { RATE_LIMITED: 1 } });
    connections.forget(own);
    expect(connections.size).toBe(0);
  });

  test("bundles that another bundle of the same client makes obsolete are reported and removed", () => {
    const { admission, pending, execute } = setUp();
    const single = bundle(2);
    const pair = tools.bundle([apply("a"), apply("b")], { ridFirst: 1 });
    const later = bundle(3);
    for (const b of [single, pair, later]) admission.request(connection, b);
    const slot = execute(pair);
    expect(
      pending.executed(
        slot.bundles.map((b) => b.bundle),
        admission.doneNow(),
      ),
    ).toEqual([single.digest]);
    expect([
      pending.has(single.digest),
      pending.has(pair.digest),
      pending.has(later.digest),
      pending.size,
      pending.bytes,
    ]).toEqual([false, false, true, 1, later.bytes.length]);
  });

  test("a pending bundle becomes obsolete in the slot that evicts its session or raises the floor past it", () => {
    const own = testCluster(4, { parameters: { sessionsMax: 2 } });
    const { admission, pending, executor, execute } = setUp(own);
    const of = (name: string, ridFirst = 1, session = 0): Bundle =>
      own.bundle([apply(ridFirst)], { key: clientKey(name), ridFirst, session });
    for (const name of ["a", "b"]) execute(of(name));
    const later = sessionNumber(executor.head.header.seq, 0);
    // Two bundles become obsolete: one of the evicted session, and one of a new client whose session number the floor
    // will pass. Two stay: one of the other open session, and one whose number is above the floor.
    const evicted = of("a", 2);
    const passed = of("unheard of", 1, 0);
    const open = of("b", 2);
    const above = of("d", 1, later);
    for (const waiting of [evicted, passed, open, above])
      expect(code(admission.request(connection, waiting))).toBe("order");
    const slot = execute(of("c", 1, later));
    const obsolete = pending.executed(
      slot.bundles.map((b) => b.bundle),
      admission.doneNow(),
      slot.evictions,
    );
    expect([...obsolete].sort()).toEqual([evicted.digest, passed.digest].sort());
    expect([pending.size, pending.has(open.digest), pending.has(above.digest)]).toEqual([2, true, true]);
    // The primary would always refuse the evicted bundle.
    expect(admission.relayed(replicaId(2), evicted)).toMatchObject({ code: "DUPLICATE" });
  });

  test("replaying a known bundle over many connections does not displace the client's connection", () => {
    const { admission, connections, counters, pending, execute } = setUp();
    const victim = new FakeConnection("victim");
    const first = bundle(1);
    const rush = (): void => {
      for (let i = 0; i < CONNECTIONS_PER_CLIENT_MAX; i++) admission.request(new FakeConnection(`replay ${i}`), first);
      expect(connections.of(first.client)).toContain(victim);
    };
    expect(code(admission.request(victim, first))).toBe("order");
    rush();
    const slot = execute(first);
    pending.executed(
      slot.bundles.map((b) => b.bundle),
      admission.doneNow(),
      slot.evictions,
    );
    expect(code(admission.request(new FakeConnection("replay"), first))).toBe("reply");
    rush();
    expect(counters.signaturesVerified).toBe(1);
    // A new bundle proves its connection, so that connection gets the replies.
    const moved = new FakeConnection("moved");
    expect(code(admission.request(moved, bundle(2)))).toBe("order");
    expect(connections.of(first.client)).toEqual(expect.arrayContaining([victim, moved]));
  });

  test("an evicted session is refused without a signature check, and a near-future session is admitted", () => {
    const own = testCluster(4, { parameters: { sessionsMax: 1, sessionWindow: 256 } });
    const { admission, counters, executor, execute } = setUp(own);
    const mine = own.bundle([apply(1)], { key: clientKey("a") });
    const waiting = own.bundle([apply(2)], { key: clientKey("a"), ridFirst: 2 });
    execute(mine);
    expect([
      code(admission.request(connection, waiting)),
      admission.doneNow()(waiting),
      admission.isOpen(mine),
    ]).toEqual(["order", false, true]);
    execute(own.bundle([apply(1)], { key: clientKey("b"), session: sessionNumber(executor.head.header.seq, 0) }));
    expect([code(admission.request(connection, mine)), admission.doneNow()(waiting), admission.isOpen(mine)]).toEqual([
      "EVICTED",
      true,
      false,
    ]);
    const ahead = (slots: number): Bundle =>
      own.bundle([apply(1)], {
        key: clientKey("c"),
        session: sessionNumber(seqNum(executor.head.header.seq + slots), 0),
      });
    expect(code(admission.request(connection, ahead(256)))).toBe("order");
    expect(code(admission.request(connection, ahead(257)))).toBe("SESSION_UNKNOWN");
    expect(counters.signaturesVerified).toBe(2);
  });

  test("a session number of more than 53 bits is admitted only once a backup would accept it in the next slot", () => {
    const wide = tools.bundle([apply(1)], { key: clientKey("c"), session: sessionNumber(seqNum(2 ** 33 + 1), 0) });
    const verdictAfter = (seq: number): unknown =>
      code(setUp(tools, seq).admission.request(new FakeConnection(), wide));
    expect([2 ** 33 - 1, 2 ** 33].map(verdictAfter)).toEqual(["SESSION_UNKNOWN", "order"]);
  });

  test("a halted replica refuses every bundle", () => {
    const rig = setUp();
    rig.halted = { code: "DIVERGED", reason: "the state differs" };
    expect(rig.admission.request(connection, bundle(1))).toEqual({
      type: "refused",
      code: "DIVERGED",
      detail: "the state differs",
    });
  });
});

describe("reader", () => {
  test("a new request goes to the engine, a repeat does not, and an executed bundle gets its reply again", () => {
    const { read, resent, refused, execute } = setUp();
    const first = bundle(1);
    const item = { type: "client", connection, frame: first.bytes } as const;
    expect(read(item)).toMatchObject([{ type: "request", bundle: { digest: first.digest } }]);
    expect(read(item)).toEqual([]);
    const own = setUp();
    own.execute(first);
    expect(own.read(item)).toEqual([]);
    expect(own.resent).toEqual([[connection, first.digest, 1]]);
    execute(bundle(7));
    read({ type: "client", connection, frame: bundle(7, { value: "x" }).bytes });
    expect([resent, refused]).toEqual([[], ["ALREADY_EXECUTED"]]);
  });

  test("a relayed bundle goes to the engine once, and later copies are dropped", () => {
    const { read, pending, counters } = setUp();
    const first = bundle(1);
    const frame = tools.codec.encodePeer({ type: "forward", bundle: first });
    expect(read({ type: "peer", from: replicaId(1), frame })).toMatchObject([
      { type: "message", from: 1, message: { type: "forward" } },
    ]);
    expect(pending.has(first.digest)).toBe(true);
    expect(read({ type: "peer", from: replicaId(2), frame })).toEqual([]);
    expect(counters).toMatchObject({ signaturesVerified: 1, rejected: { DUPLICATE: 1 } });
  });

  test("a relayed forgery does not enter the table, and is held against the relayer", () => {
    const { read, pending } = setUp();
    const frame = bundle(1).bytes.slice();
    frame[frame.length - 1] = (frame[frame.length - 1] ?? 0) ^ 1;
    expect(read({ type: "peer", from: replicaId(1), frame })).toMatchObject([
      { type: "misbehaviour", replica: 1, rejection: { code: "SIGNATURE_INVALID" } },
    ]);
    expect(pending.size).toBe(0);
  });

  test("garbage from a peer is misbehaviour, but a frame from another epoch is not", () => {
    const { read, counters, logger } = setUp();
    expect(read({ type: "peer", from: replicaId(3), frame: Uint8Array.of(1, 2, 3) })).toMatchObject([
      { type: "misbehaviour", replica: 3, rejection: { code: "FRAME_MALFORMED" } },
    ]);
    const foreign = tools.codec.encodePeer({ type: "fetch-batch", digest: bundle(1).digest }).slice();
    foreign[5] = 9;
    expect(read({ type: "peer", from: replicaId(3), frame: foreign })).toEqual([]);
    expect(counters.rejected).toEqual({ FRAME_MALFORMED: 1, EPOCH_FOREIGN: 1 });
    expect(logger.lines.filter(({ level }) => level === "warn")).toHaveLength(1);
  });

  test("a primary's signed proposal with a forged request becomes misbehaviour of the primary, whoever relays it", () => {
    const { read } = setUp();
    const bytes = bundle(1).bytes.slice();
    bytes[bytes.length - 1] = (bytes[bytes.length - 1] ?? 0) ^ 1;
    const forged = tools.codec.decodeBundle(bytes);
    if (!forged.ok) throw new TypeError(forged.rejection.detail);
    const batch = tools.batch([forged.value]);
    const frame = tools.codec.encodePeer({ type: "pre-prepare", signed: tools.prePrepare(1, batch.digest), batch });
    const inputs = read({ type: "peer", from: replicaId(2), frame });
    expect(inputs.map((input: Input) => (input.type === "misbehaviour" ? input.replica : input.type))).toEqual([2, 0]);
  });

  test("a decoder that throws causes a rejection and does not stop the replica", () => {
    const rig = setUp();
    const read = createReader({
      epochCheck: firstEpochCheck(),
      decodeUnderEarlierLimits: () => undefined,
      codec: {
        decodePeer: () => {
          throw new RangeError("bug");
        },
        decodeClient: () => {
          throw new RangeError("bug");
        },
      },
      verifier: {
        message: () => {
          throw new TypeError("unreachable");
        },
        bundle: () => {
          throw new TypeError("unreachable");
        },
        certificate: () => undefined,
        knows: () => false,
        remember: () => undefined,
      },
      admission: rig.admission,
      assembly: noAssembly,
      connections: rig.connections,
      counters: rig.counters,
      incidents: new Incidents(() => 0),
      logger: rig.logger,
      limiter: createLogLimiter(() => 0),
      penalise: () => undefined,
      evidence: { keep: () => undefined },
      access: { admitBundle: () => undefined },
      control: { call: () => undefined },
      state: { message: () => undefined },
      replies: { resend: () => undefined, refuse: () => undefined },
    });
    expect(read({ type: "peer", from: replicaId(1), frame: Uint8Array.of(1) })).toMatchObject([
      { type: "misbehaviour", replica: 1 },
    ]);
    expect(read({ type: "client", connection, frame: Uint8Array.of(1) })).toEqual([]);
    expect(rig.logger.lines.filter(({ level }) => level === "error")).toHaveLength(2);
  });
});

describe("connections of a client", () => {
  const client = "ab".repeat(32) as ClientId;

  const labelsOf = (connections: ClientConnections) => connections.of(client).map(({ label }) => label);
  function fill(connections: ClientConnections, evidence: Evidence, count = CONNECTIONS_PER_CLIENT_MAX) {
    const all = Array.from({ length: count }, (_, i) => new FakeConnection(`${evidence} ${i}`));
    for (const one of all) connections.attach(one, client, evidence);
    return all;
  }

  test("a connection that only names the client never displaces another connection", () => {
    const connections = new ClientConnections();
    const all = fill(connections, "named", 2 * CONNECTIONS_PER_CLIENT_MAX);
    expect(connections.of(client)).toEqual(all.slice(0, CONNECTIONS_PER_CLIENT_MAX));
  });

  test("the proven connection whose last new bundle is oldest is displaced first", () => {
    const connections = new ClientConnections();
    const all = fill(connections, "proven");
    connections.attach(all[0] as FakeConnection, client, "proven");
    connections.attach(new FakeConnection("next"), client, "proven");
    expect(labelsOf(connections)).toEqual([...[2, 3, 4, 5, 6, 7, 0].map((i) => `proven ${i}`), "next"]);
  });

  test.each([
    ["repeated", ["named"]],
    ["first", ["named", "repeated"]],
    ["proven", ["named", "repeated", "first"]],
    ["named", ["repeated", "first"]],
  ] as const)("a connection that is %s gets and keeps its place among strangers that are %j", (evidence, others) => {
    const connections = new ClientConnections();
    for (const other of others) fill(connections, other, 20);
    connections.attach(new FakeConnection("victim"), client, evidence);
    for (const other of others) fill(connections, other, 20);
    expect(labelsOf(connections)).toContain("victim");
    expect(connections.of(client)).toHaveLength(1 + others.length * CONNECTIONS_PER_CLIENT_MAX);
  });

  test("a gateway connection serves many clients, and the oldest is forgotten at the bound", () => {
    const connections = new ClientConnections();
    const gateway = new FakeConnection();
    const ids = Array.from(
      { length: CLIENTS_PER_CONNECTION_MAX + 1 },
      (_, i) => i.toString(16).padStart(64, "0") as ClientId,
    );
    for (const id of ids) connections.attach(gateway, id, "proven");
    expect(connections.of(ids[0] as ClientId)).toEqual([]);
    expect(connections.of(ids[1] as ClientId)).toEqual([gateway]);
    connections.forget(gateway);
    for (const id of ids) expect(connections.of(id)).toEqual([]);
  });
});
