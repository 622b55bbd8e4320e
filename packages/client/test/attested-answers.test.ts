/** One replica proves the results, and the others only attest the block. Each test plays the replicas' part itself. */
import { digest, replicaId, requestId, seqNum, view, type Answers, type Block, type Bundle } from "@narses/core";
import { merklePath } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import type { AppClient } from "../src/app-client.ts";
import { DEFAULT_TIMEOUTS } from "../src/options.ts";
import { HEARD_OUTCOMES_MAX } from "../src/submit/heard-outcomes.ts";
import { PresumedPrimary } from "../src/submit/presumed-primary.ts";
import { checkReply } from "../src/submit/reply.ts";
import { verifyReceipt } from "../src/verify/receipt.ts";
import { keyOf, leaves, type FakeClusterOptions } from "./support/fake-cluster.ts";
import { isSettled, open } from "./support/open.ts";

async function play(options: FakeClusterOptions = { parameters: { fastReads: false } }) {
  const { cluster, timers, client } = await open(options);
  cluster.holding = true;
  cluster.calls = (_, method) => (method === "outcomes" ? { ok: true, value: { view: 0 } } : undefined);
  const bare = (replica: number, { header, results }: Block): Answers => ({
    view: view(cluster.view),
    outcome: cluster.outcome(replica, header),
    attestedLeaves: results.length,
    replies: [],
  });
  const attest = (replica: number, block: Block, change: Partial<Answers> = {}) =>
    cluster.sendAnswers(replica, { ...bare(replica, block), ...change });
  const prove = (replica: number, block: Block, change: Partial<Answers> = {}) => {
    const { header, batch, results } = block;
    const bundles = batch?.bundles ?? [];
    const replies = bundles.map(({ digest: bundleDigest }, leafIndex) => ({
      ...bare(replica, block),
      bundleDigest,
      header,
      leafIndex,
      leafCount: bundles.length,
      path: merklePath(leaves(bundles, results), leafIndex),
      results: results[leafIndex] ?? [],
    }));
    attest(replica, block, { replies, ...change });
  };
  const decide = (...bundles: Bundle[]) => {
    const block = cluster.makeBlock(bundles);
    cluster.blocks.push(block);
    return block;
  };
  const receiversOf = (bundle: Bundle) =>
    cluster.requests().flatMap(({ to, digest: sent }) => (sent === bundle.digest ? [to] : []));
  async function sent<T>(answer: Promise<T>) {
    await isSettled(answer);
    return { answer, bundle: cluster.bundles().at(-1) as Bundle };
  }
  let users = 0;
  const forward = () => {
    const operations = [{ kind: "apply", payload: encodePayload("truth") } as const];
    const ids = { session: 0, ridFirst: requestId(1), ackLow: 0 };
    const { bytes } = cluster.codec.makeBundle({ ...ids, key: keyOf(`user ${users++}`), operations });
    return sent((client as AppClient).forward(bytes));
  };
  const submit = () => sent(client.submit("truth", { timeoutMs: Infinity }));
  return { cluster, timers, client, attest, prove, decide, receiversOf, submit, forward };
}

test.each(["before", "after"])(
  "the outcome of one backup completes the primary's results, if it comes %s them",
  async (when) => {
    const { cluster, attest, prove, decide, submit, receiversOf } = await play();
    const { answer, bundle } = await submit();
    const block = decide(bundle);
    const steps = [() => attest(2, block), () => prove(0, block)];
    const [first, second] = when === "before" ? steps : steps.toReversed();
    first?.();
    expect(await isSettled(answer)).toBe(false);
    second?.();
    const { result, signers } = verifyReceipt((await answer).receipt, cluster.config);
    expect([result, signers, receiversOf(bundle)]).toEqual([{ status: "ok", value: "truth" }, [0, 2], [0]]);
  },
);

test("with fast reads, a quorum must report the block", async () => {
  const { attest, prove, decide, submit } = await play({ parameters: { fastReads: true } });
  const { answer, bundle } = await submit();
  const block = decide(bundle);
  prove(0, block);
  attest(1, block);
  expect(await isSettled(answer)).toBe(false);
  attest(3, block);
  expect((await answer).result).toBe("truth");
});

test("a Byzantine primary cannot name a later block that repeats the results", async () => {
  const { attest, prove, decide, submit } = await play();
  const { answer, bundle } = await submit();
  const [first, repeating] = [decide(bundle), decide(bundle)];
  for (const backup of [1, 2, 3]) attest(backup, first);
  for (const backup of [1, 2, 3]) attest(backup, repeating, { attestedLeaves: undefined });
  prove(0, repeating);
  expect(await isSettled(answer)).toBe(false);
  prove(1, first);
  expect((await answer).seq).toBe(1);
});

test("outcomes do not support a refusal, because another block may have executed the bundle", async () => {
  const { cluster, attest, prove, decide, submit } = await play();
  const { answer, bundle } = await submit();
  const executing = decide(bundle);
  cluster.refusing = () => "ALREADY_EXECUTED";
  const refusing = decide(bundle);
  for (const block of [executing, refusing]) for (const backup of [1, 2, 3]) attest(backup, block);
  prove(0, refusing);
  expect(await isSettled(answer)).toBe(false);
  prove(3, executing);
  expect((await answer).result).toBe("truth");
});

test.each(["slot", "key", "number of leaves"])("an outcome with another %s does not count", async (flaw) => {
  const { cluster, attest, prove, decide, submit } = await play();
  const { answer, bundle } = await submit();
  const block = decide(bundle);
  const { body } = cluster.outcome(1, block.header);
  const lies: Record<string, Partial<Answers>> = {
    slot: { outcome: cluster.sign(1, { ...body, seq: seqNum(9) }) },
    key: { outcome: cluster.sign(1, body, keyOf("stranger")) },
    "number of leaves": { attestedLeaves: 2 },
  };
  attest(1, block, lies[flaw]);
  prove(0, block);
  expect(await isSettled(answer)).toBe(false);
  attest(2, block);
  expect(verifyReceipt((await answer).receipt, cluster.config).signers).toEqual([0, 2]);
});

test("one replica cannot displace the outcomes of another", async () => {
  const { cluster, attest, prove, decide, submit } = await play();
  const { answer, bundle } = await submit();
  const block = decide(bundle);
  attest(1, block);
  const outcome = cluster.outcome(3, block.header);
  for (let i = 0; i < 5 * HEARD_OUTCOMES_MAX; i++) {
    const body = { ...outcome.body, block: digest(i.toString(16).padStart(64, "0")) };
    attest(3, block, { outcome: cluster.codec.seal(body, cluster.codec.unsigned(body), new Uint8Array(64)) });
  }
  prove(0, block);
  expect((await answer).result).toBe("truth");
});

test("a primary that withholds results costs one retransmission in each view that it leads", async () => {
  const { cluster, timers, client, attest, prove, decide, submit, receiversOf } = await play();
  const retransmissions = () => client.status().retransmissions;
  /** Replica 0 never sends results. Replica 1 sends them if it was sent the bundle, and it misses late copies. */
  async function operate() {
    const { answer, bundle } = await submit();
    const block = decide(bundle);
    for (const replica of [0, 1, 2, 3]) attest(replica, block);
    const [isAsked, before] = [receiversOf(bundle).includes(replicaId(1)), retransmissions()];
    while (!isAsked && retransmissions() === before) await timers.advance(100);
    prove(1, block);
    await answer;
    await timers.advance(600_000);
    return isAsked;
  }
  for (const led of [0, 4]) {
    cluster.view = led;
    for (const replica of [1, 2]) attest(replica, decide());
    const asked = [];
    for (let i = 0; i < 4; i++) asked.push(await operate());
    // A bundle that is copied to the backups for another reason may come before the one that waits.
    expect([asked.filter((isAsked) => !isAsked).length, asked.at(-1)]).toEqual([1, true]);
  }
  expect(client.status().retransmissions).toBe(2);
});

test("a primary whose results are only late is trusted again after fifty times the delay", async () => {
  const { timers, attest, prove, decide, submit, receiversOf } = await play();
  async function operate(delayMs: number) {
    const { answer, bundle } = await submit();
    const receivers = receiversOf(bundle);
    const block = decide(bundle);
    for (const backup of [1, 2]) attest(backup, block);
    await timers.advance(delayMs);
    prove(0, block);
    await answer;
    return receivers.length;
  }
  expect([await operate(10), await operate(20), await operate(0)]).toEqual([1, 1, 4]);
  await timers.advance(1_000);
  expect(await operate(0)).toBe(1);
});

test("a gateway sends its users' bundles only to the primary and to replicas that refuse its subscription", async () => {
  const { cluster, attest, prove, decide, forward, receiversOf } = await play();
  cluster.calls = (replica) => ({ ok: replica !== 3, value: { view: 0 } });
  expect(receiversOf((await forward()).bundle)).toEqual([0, 1, 2, 3]);
  const users = [await forward(), await forward()];
  expect(users.map(({ bundle }) => receiversOf(bundle))).toEqual([
    [0, 3],
    [0, 3],
  ]);
  const block = decide(...users.map(({ bundle }) => bundle));
  prove(0, block);
  attest(1, block);
  for (const { answer } of users) expect(await answer).toMatchObject([{ value: { result: "truth" } }]);
});

test("a gateway subscribes again on a new connection", async () => {
  const { cluster, forward, receiversOf } = await play();
  await forward();
  cluster.transport.disconnect(2);
  cluster.transport.connect(2);
  expect(receiversOf((await forward()).bundle)).toEqual([0, 2]);
  expect(receiversOf((await forward()).bundle)).toEqual([0]);
});

test("a gateway asks all replicas at once when the primary shows a refusal", async () => {
  const { cluster, prove, decide, forward, receiversOf } = await play();
  await forward();
  const { answer, bundle } = await forward();
  cluster.refusing = () => "STATE_FULL";
  const block = decide(bundle);
  prove(0, block);
  expect(receiversOf(bundle)).toEqual([0, 0, 1, 2, 3]);
  for (const replica of [0, 2]) prove(replica, block, { attestedLeaves: undefined });
  expect(await answer).toMatchObject([{ reason: { data: { code: "STATE_FULL" } } }]);
});

test("a gateway asks the backups at once when the primary refuses a bundle", async () => {
  const { cluster, forward, receiversOf } = await play();
  await forward();
  const { bundle } = await forward();
  expect(receiversOf(bundle)).toEqual([0]);
  cluster.refuse(0, bundle.digest, "EVICTED", "");
  expect(receiversOf(bundle)).toEqual([0, 1, 2, 3]);
});

test("a gateway sends its waiting bundles to a new primary as soon as it learns of it", async () => {
  const { cluster, attest, decide, forward, receiversOf } = await play();
  await forward();
  const { bundle } = await forward();
  cluster.view = 1;
  const block = decide();
  for (const replica of [1, 2]) attest(replica, block);
  expect(receiversOf(bundle)).toEqual([0, 1]);
});

test.each(["has attested it", "has shown other results", "has misbehaved"])(
  "with fast reads, a replica that reports the bundle as executed does not count again if it %s",
  async (history) => {
    const { cluster, attest, prove, decide, submit } = await play({ parameters: { fastReads: true } });
    const { answer, bundle } = await submit();
    const [block, other] = [decide(bundle), decide(bundle)];
    const reportExecuted = (replica: number) =>
      cluster.transport.receive(
        replicaId(replica),
        cluster.codec.encodeToClient({ type: "executed", bundleDigest: bundle.digest, seq: seqNum(1), leafIndex: 0 }),
      );
    prove(0, block);
    attest(1, block);
    if (history === "has shown other results") prove(2, other);
    if (history === "has misbehaved") prove(2, { ...other, results: [[]] });
    reportExecuted(history === "has attested it" ? 1 : 2);
    expect(await isSettled(answer)).toBe(false);
    reportExecuted(3);
    expect((await answer).seq).toBe(1);
  },
);

test("a reply is checked in full if it differs in anything from one that was checked before", async () => {
  const { cluster, client, decide, submit, forward } = await play();
  const bundles = [(await submit()).bundle, (await forward()).bundle, (await forward()).bundle];
  const { header, results } = decide(...bundles);
  const [bundle] = bundles as [Bundle];
  const path = merklePath(leaves(bundles, results), 0);
  const proof = { leafIndex: 0, leafCount: 3, path, results: results[0] ?? [] };
  const reply = { bundleDigest: bundle.digest, view: view(0), header, outcome: cluster.outcome(0, header), ...proof };
  const context = { bundle, membership: (client as AppClient).epochs.current };
  const first = checkReply(reply, context, []);
  if (!first.ok) return expect.unreachable();
  const changes = [{ leafIndex: 1 }, { leafCount: 2 }, { path: path.toReversed() }, { path: [...path, ...path] }];
  expect([{}, ...changes].map((change) => checkReply({ ...reply, ...change }, context, [first.value]).ok)).toEqual([
    true,
    ...changes.map(() => false),
  ]);
});

test("results that come late from an earlier view do not end the distrust of today's primary", async () => {
  const { client, timers } = await play();
  const primary = new PresumedPrimary((client as AppClient).epochs.current, { timers, timeouts: DEFAULT_TIMEOUTS });
  for (const replica of [1, 2]) primary.report(replicaId(replica), view(1));
  const sentAtMs = timers.now();
  await timers.advance(600);
  for (const sentIn of [1, 0]) primary.judge({ view: view(sentIn), sentAtMs, attempt: 1 }, sentAtMs);
  expect(primary.isTrusted).toBe(false);
});
