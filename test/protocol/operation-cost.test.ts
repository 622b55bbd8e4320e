/**
 * Bounds what four replicas and a gateway's client spend on an operation of one among many users, on real sockets. It
 * measures no time.
 */
import { Socket } from "node:net";
import { logApp, requestId } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { silentLogger } from "@narses/runtime";
import { encodePayload } from "@narses/wire";
import { createCluster, startReplica } from "@narses/host";
import { connect } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { until } from "../support/wait.ts";

const USERS = 256;
const ROUNDS = 4;
/** One message takes a bundle to the primary, and each replica verifies it. All else is shared by a block. */
const BOUNDS = { messages: [1, 2.5], socketWrites: [0.02, 1], verifications: [4, 4.6] } as const;

test("a forwarded operation takes a bounded number of messages, socket writes and verifications", async () => {
  const [port = 0] = await reservePorts(4);
  const { homes, cluster } = await createCluster(`${temporaryDirectory()}/cluster`, { port });
  // Nobody may act on a timer while the test counts, or the counts would depend on the machine.
  const frozen: { atMs?: number } = {};
  const monotonicMs = () => frozen.atMs ?? performance.now();
  const clock = { monotonicMs, wallMs: () => Math.round(performance.timeOrigin + monotonicMs()) };
  const replicas = await Promise.all(
    homes.map((home) => startReplica({ home, app: logApp, logger: silentLogger, clock })),
  );
  const timeouts = { connectMs: 120_000, retransmitMs: 6_000_000, retransmitMaxMs: 6_000_000 };
  const gateway = await connect({ cluster, timeouts, limits: { calls: USERS } });
  onTestFinished(async () => {
    await gateway.close();
    await Promise.all(replicas.map((replica) => replica.stop()));
  });
  await until(() => gateway.status().connected.length === 4);
  const counters = () => replicas.map((replica) => replica.status().counters);
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
  let operations = 0;
  async function round(users: number) {
    const bundles = Array.from({ length: users }, () =>
      gateway.epochs.current.codec.makeBundle({
        key: signingKeyFromSeed(generateSeed()),
        session: 0,
        ridFirst: requestId(1),
        ackLow: 0,
        operations: [{ kind: "apply", payload: encodePayload("hello") }],
      }),
    );
    const outcomes = await Promise.all(bundles.map(({ bytes }) => gateway.forward(bytes, { timeoutMs: Infinity })));
    expect(outcomes.flat().filter(({ status }) => status !== "fulfilled")).toEqual([]);
    operations += users;
    await until(() => counters().every(({ operationsExecuted }) => operationsExecuted === operations));
  }
  // The first bundle goes to everybody, because the gateway has not subscribed to the outcomes yet.
  await round(1);
  await Promise.all([0, 1, 2, 3].map((replica) => gateway.call(replica, "head")));
  frozen.atMs = performance.now();

  const sockets = Socket.prototype as Required<Socket>;
  const writes = [vi.spyOn(sockets, "_write"), vi.spyOn(sockets, "_writev")];
  const counts = () => ({
    messages: sum(counters().flatMap((each) => [...Object.values(each.sent), each.bundlesAdmitted, each.repliesSent])),
    socketWrites: sum(writes.map(({ mock }) => mock.calls.length)),
    verifications: sum(counters().map(({ signaturesVerified }) => signaturesVerified)),
  });
  const before = counts();
  for (let i = 0; i < ROUNDS; i++) await round(USERS);
  const after = counts();

  for (const name of Object.keys(BOUNDS) as (keyof typeof BOUNDS)[]) {
    const perOperation = (after[name] - before[name]) / (ROUNDS * USERS);
    expect.soft(perOperation, name).toBeGreaterThanOrEqual(BOUNDS[name][0]);
    expect.soft(perOperation, name).toBeLessThanOrEqual(BOUNDS[name][1]);
  }
});
