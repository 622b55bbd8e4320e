/** Among parties, a key that `mayRead` refuses submits and asks, and gets nothing from a replica but its own results. */
import { connect, Epochs, type AppClient } from "@narses/client";
import { replicaId, requestId, toHex, type Application, type QuestionContext, type SigningKey } from "@narses/core";
import { createMemoryNetwork } from "@narses/network";
import { silentLogger } from "@narses/runtime";
import { encodePayload } from "@narses/wire";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { createOldCluster } from "../../../test/support/old-cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { apply, clientKey } from "../../execution/test/support/cluster.ts";
import { alice, bob, hex, RawClient, SECRET, vault, type Write } from "../../runtime/test/support/restricted.ts";
import { openMirror } from "../../mirror/src/follow/open-mirror.ts";
import { startReplica } from "../src/index.ts";

const server = clientKey("server");
const DENIED = { code: "READ_DENIED", message: expect.stringMatching(/Ask a question instead/) as string };
const NOTHING: Write = { keys: [], value: "nothing" };
const MARKED: Write = { keys: [`row/${hex(alice)}`], value: SECRET };

const everyMemberReads: Application<Write> = {
  apply: vault.apply,
  genesis: (_data, store) => store.put(`reader/${hex(server)}`, true),
  query: (question, context) => (question === "mine" ? context.store.get(`row/${callerOf(context)}`) : "public"),
  partyOf: () => "acme",
};
const app: Application<Write> = {
  ...everyMemberReads,
  mayRead(publicKey, { store }) {
    const reader = store.get(`reader/${toHex(publicKey)}`);
    if (reader === "throws") throw new TypeError("broken");
    return reader === true;
  },
};

const callerOf = (context: object): string => toHex((context as QuestionContext).caller().publicKey);

async function open(rules = app, executionVersion = 3) {
  const windows = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2, requestTimeoutTicks: 6_000 };
  const parameters = { ...windows, fastReads: true, executionVersion };
  const { cluster, homes } = await createOldCluster(temporaryDirectory(), { clients: "application", parameters });
  const network = createMemoryNetwork({ replicas: 4 });
  const replicas = await Promise.all(
    homes.map((home, id) => {
      const transport = () => network.transport(replicaId(id));
      return startReplica({ home, app: rules, logger: silentLogger, trace: true, transport });
    }),
  );
  const clients: AppClient[] = [];
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all(replicas.map((replica) => replica.stop()));
  });
  const epochs = new Epochs(cluster);
  return {
    epochs,
    executed: (seq: number) => until(() => replicas.every((replica) => replica.status().head.seq >= seq)),
    stable: (seq: number) => until(() => replicas.every((replica) => replica.status().engine.stableSeq >= seq)),
    async client(key: SigningKey) {
      const client = await connect({ cluster, key, transport: network.client() });
      clients.push(client);
      return client;
    },
    async raw(key: SigningKey) {
      const client = await new RawClient(epochs, network.client()).start();
      for (const replica of epochs.first.replicas) expect(await client.prove(key, replica)).toBe("ok");
      return client;
    },
  };
}

test("no control call shows a user's operation, result, event or row to another user", async () => {
  const { client, raw, stable } = await open();
  const [owner, reader] = [await client(alice), await client(server)];
  const { seq } = await owner.submit(MARKED);
  for (let i = 0; i < 4; i++) await reader.submit(NOTHING);
  await stable(seq);

  // The replica lists its own table, so a call that is added later is tried too.
  const listing = await reader
    .call(0, "no-such-call")
    .catch((error: Error & { data: { answer: Error } }) => error.data.answer.message);
  const methods = String(listing).split("; the methods are ")[1]?.split(", ") ?? [];
  const following = { after: 0, full: true, waitMs: 0 };
  const revealing: readonly (readonly [string, object])[] = [
    ["block", { seq }],
    ["follow", following],
    ["events", following],
    ["prove", { key: MARKED.keys[0] }],
    ["prove-range", { prefix: "row/" }],
    ["attest", { seq, of: "operation", index: 0 }],
    ["attest", { seq, of: "event", index: 0 }],
  ];
  for (const [method, params] of revealing) {
    const admitted = await raw(server);
    await admitted.call(0, method, params);
    expect(admitted.hasSeen(SECRET), `${method} shows a reader the mark`).toBe(true);
  }

  const user = await raw(bob);
  const beyond = ["attest", { seq, of: "event", index: 1 }] as const;
  for (const [method, params] of [...revealing, beyond, ["snapshot", { part: "head" }] as const])
    expect(await user.codeOf(0, method, params), method).toBe("READ_DENIED");
  const answered: string[] = [];
  for (const method of methods) if ((await user.codeOf(0, method)) !== "READ_DENIED") answered.push(method);
  const PUBLIC = ["authenticate", "epochs", "hand-over", "plans"];
  expect(answered.toSorted()).toEqual([...PUBLIC, "session", "read", "app-query", "attest"].toSorted());
  expect(await user.codeOf(0, "session", { client: owner.id })).toBe("NOT_ALLOWED");
  expect(await user.codeOf(0, "read", { question: encodePayload("mine"), full: true })).toBe("NOT_ALLOWED");
  expect(await user.codeOf(0, "app-query", { question: "mine" })).toBe("CALLER_UNKNOWN");
  expect(user.hasSeen(SECRET)).toBe(false);
});

test("a user who sends the bundle of another gets no reply, before or after it has executed", async () => {
  const { epochs, raw, executed } = await open();
  const ids = { session: 0, ridFirst: requestId(1), ackLow: 0 };
  const { bytes } = epochs.first.codec.makeBundle({ ...ids, key: alice, operations: [apply(MARKED)] });
  const answerTo = async (sender: RawClient) => {
    const seen = sender.messages.length;
    sender.send(0, bytes);
    await until("an answer", () => sender.messages.length > seen);
    const answer = sender.messages[seen];
    return answer?.type === "refused" ? answer.code : answer?.type;
  };
  const user = await raw(bob);
  expect(await answerTo(user)).toBe("READ_DENIED");
  expect(await answerTo(await raw(server))).toBe("answers");
  await executed(1);
  expect(await answerTo(user)).toBe("READ_DENIED");
  expect(user.hasSeen(SECRET)).toBe(false);
  expect(await answerTo(await raw(alice))).toBe("answers");
});

test("a user gets its own results, answers and receipts, also when it asks again", async () => {
  const { client } = await open();
  const [owner, other] = [await client(alice), await client(bob)];
  const idempotencyKey = "shared";
  const { seq } = await owner.submit(MARKED, { idempotencyKey });
  expect(await (await client(alice)).submit(MARKED, { idempotencyKey })).toMatchObject({ seq, result: SECRET });
  expect((await owner.verify(await owner.receipt({ seq, index: 0 }))).result).toMatchObject({ value: SECRET });
  expect(await owner.query("mine", { consistency: "fast" })).toMatchObject({ result: SECRET, consistency: "ordered" });
  expect(await other.query(null, { consistency: "fast" })).toMatchObject({ result: "public", consistency: "fast" });
  expect((await other.query("mine")).result).toBeNull();
  // An idempotency key belongs to its signer, so it neither conflicts with another's nor returns that result.
  expect((await other.submit(NOTHING, { idempotencyKey })).result).toBe("nothing");
});

test("every refused read says what to do, and leaves the client open", async () => {
  const { client } = await open();
  const { seq } = await (await client(alice)).submit(MARKED);
  const user = await client(bob);
  await expect(user.read("row")).rejects.toMatchObject(DENIED);
  await expect(user.readRange({ prefix: "row/" })).rejects.toMatchObject(DENIED);
  await expect(user.receipt({ seq, operation: 0 })).rejects.toMatchObject(DENIED);
  await expect(user.blocks({ from: 1 }).next()).rejects.toMatchObject(DENIED);
  await expect(user.blocks().next()).rejects.toMatchObject(DENIED);
  await expect(user.subscribe()).rejects.toMatchObject(DENIED);
  await expect(user.subscribe({ after: { seq, index: 0 } })).rejects.toMatchObject(DENIED);
  await expect(user.subscribe({ from: 1 }).then((events) => events.next())).rejects.toMatchObject(DENIED);
  await expect(user.call(0, "status")).rejects.toMatchObject(DENIED);
  expect((await user.submit(NOTHING)).result).toBe("nothing");
});

test("a mirror opens only with a reader's key, and its questions know that key's party", async () => {
  const { client } = await open();
  await expect(openMirror(await client(bob), app, {})).rejects.toMatchObject(DENIED);
  const naming: Application<Write> = { ...app, query: (_, context) => (context as QuestionContext).caller().party };
  const mirror = await openMirror(await client(server), naming, {});
  onTestFinished(() => mirror.close());
  expect((await mirror.query(null)).result).toBe("acme");
});

test("a key that loses only reading sees no later event, and still submits", async () => {
  const { client } = await open();
  const [owner, reader] = [await client(alice), await client(server)];
  const events = await reader.subscribe();
  await owner.submit({ keys: [`reader/${hex(server)}`], value: SECRET });
  await expect(events.next()).rejects.toMatchObject(DENIED);
  expect((await reader.submit(NOTHING)).result).toBe("nothing");
});

test("a mayRead that throws shows nothing, and keeps nobody from submitting", async () => {
  const { client, raw, executed } = await open();
  const user = await client(bob);
  await executed((await user.submit({ keys: [`reader/${hex(bob)}`], value: "throws" })).seq);
  expect(await (await raw(bob)).codeOf(0, "block", { seq: 1 })).toBe("UNAVAILABLE");
  expect((await user.submit(NOTHING)).result).toBe("nothing");
});

test.each([
  ["rules without mayRead", everyMemberReads, 3],
  ["an epoch of executionVersion 2", app, 2],
])("with %s, every key with a party reads", async (_, rules, executionVersion) => {
  const { client } = await open(rules, executionVersion);
  await (await client(alice)).submit(MARKED);
  const events = await (await client(bob)).subscribe({ from: 1 });
  expect((await events.next()).value).toMatchObject({ event: SECRET });
});
