/** Production clients and replicas, with a primary that holds bundles back or a disk that holds checkpoints back. */
import { connect, systemTimers, type AppClient } from "@narses/client";
import { defineStateMachine, NarsesError, toHex, type Bundle, type Parameters, type StateMachine } from "@narses/core";
import { afterEach, expect, test, vi } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { apply, clientKey, testCluster } from "../../execution/test/support/cluster.ts";
import { healthOf } from "../src/diagnostics/health.ts";
import { programOf } from "../src/forks/fork.ts";
import { counter, InProcess } from "./support/cluster-in-process.ts";

const DAY_MS = 86_400_000;
const stops: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of stops.splice(0).reverse()) await stop();
});

async function started(parameters: Partial<Parameters> = {}, app = counter as StateMachine) {
  const c = new InProcess(testCluster(4, { parameters }), app);
  const time = { aheadMs: 0, stoppedMs: NaN };
  c.clock = { monotonicMs: () => time.stoppedMs || performance.now(), wallMs: () => Date.now() + time.aheadMs };
  stops.push(() => c.stop());
  await c.startAll();
  /** While `held` is a list, the client's requests go there instead of to the replicas. */
  const open = async (clockOffMs = 0) => {
    const inner = c.network.client();
    const link: { held?: Uint8Array[] | undefined; onRequest?: () => void; timeOut?: () => void } = {};
    const send: typeof inner.send = (to, frame) => {
      const decoded = c.tools.codec.decodeClient(frame);
      if (decoded.ok && decoded.value.type === "request") link.onRequest?.();
      return (
        (decoded.ok && decoded.value.type === "request" && link.held?.push(frame) !== undefined) ||
        inner.send(to, frame)
      );
    };
    const set: typeof systemTimers.set = (ms, callback) => {
      if (ms === DAY_MS) link.timeOut = callback;
      return systemTimers.set(ms, callback);
    };
    const client: AppClient = await connect({
      cluster: c.tools.cluster,
      key: clientKey(),
      transport: { start: (handlers) => inner.start(handlers), stop: () => inner.stop(), send },
      timers: { ...systemTimers, set, now: () => Date.now() + time.aheadMs + clockOffMs },
    });
    stops.push(() => client.close());
    return { client, link };
  };
  /** An engine learns the time from its ticks, so the next block may still bear the old one. */
  const passDays = async (days: number, client: AppClient) => {
    const goalMs = Date.now() + days * DAY_MS;
    time.aheadMs = days * DAY_MS;
    while (c.member(0).core.status().head.timestampMs < goalMs) await client.query(null);
  };
  return { c, time, open, passDays };
}

const PAY = [{ add: 1 }, { idempotencyKey: "payment" }] as const;

test("a crashed caller's attempt that is handed in after its key has expired pays nothing", async () => {
  const { c, open, passDays } = await started();
  const crashed = await open();
  const held: Uint8Array[] = (crashed.link.held = []);
  crashed.client.submit(...PAY).catch(() => undefined);
  await until("the attempt is signed", () => held.length > 0);
  await crashed.client.close();
  const { client } = await open();
  await client.submit(...PAY);
  await passDays(8, client);
  const [outcome] = await client.forward(held[0] as Uint8Array);
  expect(outcome).toMatchObject({ reason: { code: "NOT_EXECUTED" } });
  expect((await client.query(null)).result).toBe(1);
  const holders = [{ publicKey: toHex(clientKey().publicKey), keys: 1 }];
  await until("replica 0 has executed it", () => c.member(0).core.status().head.seq > 0);
  expect(c.member(0).core.status().idempotencyKeys).toEqual(holders);
});

test("a replica whose state cannot be read still has a status, and can still describe its program", async () => {
  const { core, stores } = (await started()).c.member(0);
  const get = vi.spyOn(stores.state, "get").mockImplementation(() => {
    throw new NarsesError("UNAVAILABLE", "another state is being put in place");
  });
  try {
    expect(core.status()).not.toHaveProperty("idempotencyKeys");
    expect(get).toHaveBeenCalled();
    expect(programOf(stores.state)).toMatch(/^rules that cannot be read now, Node /);
  } finally {
    get.mockRestore();
  }
});

test("a caller that still waits when its attempt is too old does not sign it again", async () => {
  const { open, passDays } = await started();
  const [waiting, other] = [await open(), await open()];
  const held: Uint8Array[] = (waiting.link.held = []);
  const first = waiting.client.submit(...PAY).catch((error: unknown) => error);
  await until("the attempt is signed", () => held.length > 0);
  await other.client.submit(...PAY);
  await passDays(8, other.client);
  waiting.link.held = undefined;
  expect(await first).toMatchObject({ code: "NOT_EXECUTED", data: { code: "ATTEMPT_EXPIRED" } });
  expect((await other.client.query(null)).result).toBe(1);
});

test("a client whose clock is years behind can use keys", async () => {
  const { client } = await (await started()).open(-1_000 * DAY_MS);
  const [first, second] = [await client.submit(...PAY), await client.submit(...PAY)];
  expect([first.result, second.result, second.seq]).toEqual([1, 1, first.seq]);
});

test("a timeout says that its operation was deferred", async () => {
  const app = defineStateMachine({ apply: (_operation, { charge }) => charge?.(200_000) ?? null }) as StateMachine;
  const { open } = await started({}, app);
  const { client, link } = await open();
  link.onRequest = () => {
    if (client.status().ackLow > 0) link.held = [];
  };
  const outcomes = client.submitMany([1, 2], { timeoutMs: DAY_MS });
  await until("the second attempt is held", () => (link.held?.length ?? 0) > 0);
  link.timeOut?.();
  const [, second] = await outcomes;
  expect(second).toMatchObject({ reason: { code: "TIMEOUT", data: { deferrals: 1 } } });
  expect(second).toHaveProperty("reason.message", expect.stringMatching(/^the operation was deferred once/));
});

test("a large reply is not repeated while it may be on its way, and its block is read at a bounded rate", async () => {
  const app = defineStateMachine({ apply: (bytes: number) => new Uint8Array(bytes) }) as StateMachine;
  const { c, time } = await started({}, app);
  const transport = c.network.client();
  const replies: string[] = [];
  let connected = 0;
  const onFrame = (_from: number, frame: Uint8Array) => {
    const decoded = c.tools.codec.decodeToClient(frame);
    if (decoded.ok && decoded.value.type === "answers")
      replies.push(...decoded.value.answers.replies.map(({ bundleDigest }) => bundleDigest));
  };
  await transport.start({ onReplica: () => void connected++, onFrame });
  stops.push(() => transport.stop());
  await until("the client is connected", () => connected === 4);
  const bundleOf = (session: number, sizes: number[]) => c.tools.bundle(sizes.map(apply), { session });
  const [large, other, third] = [0, 1, 2].map((session) => bundleOf(session, Array(8).fill(250_000))) as [
    Bundle,
    Bundle,
    Bundle,
  ];
  const small = bundleOf(3, [1]);
  const answers = ({ digest }: Bundle) => replies.filter((one) => one === digest).length;
  /** Sends the bundles to the primary, and waits for one more answer to the last. */
  const ask = async (...bundles: [...Bundle[], Bundle]) => {
    const last = bundles.at(-1) as Bundle;
    const before = answers(last);
    for (const bundle of bundles) transport.send(0 as never, c.tools.codec.encodeClient({ type: "request", bundle }));
    await until("the primary answers", () => answers(last) > before);
  };
  time.stoppedMs = performance.now();
  for (const bundle of [large, other, third, bundleOf(4, Array(8).fill(250_000)), small]) await ask(bundle);
  await ask(large, large, small);
  expect(answers(large)).toBe(1);
  time.stoppedMs += 9_000;
  await ask(large);
  await ask(other, small);
  expect(answers(other)).toBe(1);
  time.stoppedMs += 1_000;
  await ask(other);
});

test("a cluster without version 2 refuses a priority request for good", async () => {
  const { c, open } = await started({ executionVersion: 1 });
  const { client } = await open();
  const [outcome] = await client.forward(c.tools.bundle([apply({ add: 1 })], { claimsTurn: true }).bytes);
  expect(outcome).toMatchObject({ reason: { code: "NOT_EXECUTED", data: { code: "REQUEST_INVALID" } } });
});

test("a replica whose checkpoints lag beyond its window is not ready and no voter, until they catch up", async () => {
  const { c, open } = await started({ checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 });
  const { core, stores } = c.member(3);
  const checkpoint = stores.state.checkpoint.bind(stores.state);
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  stores.state.checkpoint = (...parts) => checkpoint(...parts).finally(() => released);
  stops.push(release);
  const { client } = await open();
  for (let i = 0; i < 10; i++) await client.submit({ add: 1 });
  const isVoter = (id: number) =>
    c
      .member(id)
      .core.status()
      .voters.includes(3 as never);
  const health = () => healthOf(core.status(), c.tools.cluster.parameters);
  await until("nobody lists replica 3 as a voter", () => !isVoter(0) && !isVoter(3));
  expect(health()).toMatchObject({ ready: false, reasons: [expect.stringMatching(/^does not vote/)] });
  release();
  await until("replica 3 votes again", () => isVoter(0) && isVoter(3) && health().ready);
});
