/** A replica of a cluster that admits by party serves only the keys that have one, whatever `partyOf` does. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, Epochs } from "@narses/client";
import { replicaId, requestId, toHex, type Application, type SigningKey } from "@narses/core";
import { createMemoryNetwork } from "@narses/network";
import { expect, onTestFinished, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { apply, clientKey } from "../../execution/test/support/cluster.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica } from "../src/index.ts";
import { alice, bob, eve, hex, RawClient, SECRET, vault, type Write } from "../../runtime/test/support/restricted.ts";

const app: Application<Write> = {
  ...vault,
  genesis: (_data, store) => store.put(hex(alice), "acme"),
  mayRead: () => true,
  partyOf(publicKey, { store }) {
    const party = store.get(toHex(publicKey)) as string | undefined;
    if (party === "throws") throw new TypeError("broken");
    if (party === "spins") for (;;);
    return party;
  },
};

async function open(parameters = {}) {
  const directory = mkdtempSync(join(tmpdir(), "narses-parties-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const { cluster, homes } = await createCluster(directory, { replicas: 1, clients: "application", parameters });
  const network = createMemoryNetwork({ replicas: 1 });
  const transport = () => network.transport(replicaId(0));
  const replica = await startReplica({ home: homes[0] ?? "", app, logger: silentLogger, trace: true, transport });
  const member = await connect({ cluster, key: alice, transport: network.client() });
  onTestFinished(() => member.close().then(() => replica.stop()));
  const epochs = new Epochs(cluster);
  const raw = async (key?: SigningKey) => {
    const client = await new RawClient(epochs, network.client()).start();
    if (key !== undefined) expect(await client.prove(key, 0)).toBe("ok");
    return client;
  };
  const enrol = (key: SigningKey, party: string | null) => member.submit({ keys: [hex(key)], value: party });
  const bundleOf = (key: SigningKey, rid = 1) =>
    epochs.first.codec.makeBundle({
      key,
      session: 0,
      ridFirst: requestId(rid),
      ackLow: 0,
      operations: [apply({ keys: [], value: rid })],
    });
  /** Sends a bundle as a gateway does, and returns "answers" or the code of the refusal. */
  const forward = async (gateway: RawClient, key: SigningKey, rid = 1) => {
    const seen = gateway.messages.length;
    gateway.send(0, bundleOf(key, rid).bytes);
    await until("an answer", () => gateway.messages.length > seen);
    const answer = gateway.messages[seen];
    return answer?.type === "refused" ? answer.code : answer?.type;
  };
  return { replica, member, raw, enrol, forward, bundleOf };
}

test("no control call gives data to a removed key, a stranger or a connection without a key", async () => {
  const { member, raw, enrol } = await open({ fastReads: true });
  await member.submit({ keys: ["secret"], value: SECRET });
  await enrol(bob, "acme");
  const removed = await raw(bob);
  expect(await removed.codeOf(0, "head")).toBe("ok");
  await enrol(bob, null);
  await until("the replica ends the removed key's connection", () => removed.disconnections > 0);

  // The replica lists its own table, so a call that is added later is tried too.
  const listing = await member
    .call(0, "no-such-call")
    .catch((error: { data: { answer: { message: string } } }) => error.data.answer.message);
  const methods = String(listing).split("; the methods are ")[1]?.split(", ") ?? [];
  expect(methods).toEqual(expect.arrayContaining(["block", "snapshot", "events", "read", "trace", "rehearse"]));
  const PUBLIC = ["authenticate", "epochs", "hand-over", "plans"];
  for (const [key, code] of [
    [bob, "ACCESS_DENIED"],
    [eve, "ACCESS_DENIED"],
    [undefined, "PROOF_REQUIRED"],
  ] as const) {
    const client = await raw(key);
    for (const method of methods.filter((name) => !PUBLIC.includes(name)))
      expect(await client.codeOf(0, method), method).toBe(code);
    expect(client.hasSeen(SECRET)).toBe(false);
  }
});

test("a member cannot forward the bundle of a key without a party, so that makes no block", async () => {
  const { replica, raw, enrol, forward } = await open();
  const gateway = await raw(alice);
  expect(await forward(gateway, bob)).toBe("ACCESS_DENIED");
  expect(replica.status().engine.executedSeq).toBe(0);
  await enrol(bob, "other");
  expect(await forward(gateway, bob)).toBe("answers");
  await enrol(bob, null);
  expect(await forward(gateway, bob, 2)).toBe("ACCESS_DENIED");
});

test.each(["throws", "spins"])("a partyOf that %s for one key leaves the members served", async (party) => {
  const { member, raw, enrol, forward } = await open();
  await enrol(bob, party);
  expect(await forward(await raw(alice), bob)).toBe("UNAVAILABLE");
  expect(await (await raw(bob)).codeOf(0, "head")).toBe("UNAVAILABLE");
  expect((await member.submit({ keys: [], value: 1 })).result).toBe(1);
});

test("a party's keys and connections together hold at most half of the pending bundles", async () => {
  const { member, raw, bundleOf } = await open({ pendingBundlesMax: 16 });
  const keys = Array.from({ length: 16 }, (_, i) => clientKey(`user ${i}`));
  await member.submit({ keys: keys.map(hex), value: "big" });
  const connections = await Promise.all(keys.map(raw));
  for (const [i, key] of keys.entries()) connections[i]?.send(0, bundleOf(key).bytes);
  const answers = () => connections.flatMap(({ messages }) => messages.filter(({ type }) => type !== "call-result"));
  await until("all answers", () => answers().length === keys.length);
  const details = answers().flatMap((answer) => (answer.type === "refused" ? [answer.detail] : []));
  expect(details).toEqual(Array.from({ length: 8 }, () => expect.stringContaining("this party has 8") as string));
});
