/** A cluster that restricts reading shows data only to connections that have proved a key which may read. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { epoch, replicaId, requestId, type ClientTransport, type StateMachine, type Transport } from "@narses/core";
import { changeTo, clusterIdOf, connect, Epochs, parseClusterFile } from "@narses/client";
import { hasher } from "@narses/crypto";
import { createMemoryNetwork } from "@narses/network";
import { memoryVoteLog } from "@narses/storage";
import { clientIdOf, encodePayload } from "@narses/wire";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { CallError } from "../../runtime/src/base/call-error.ts";
import { serveCalls } from "../../runtime/src/calls/serve-calls.ts";
import { Guests } from "../src/reconfiguration/guests.ts";
import { guardDeterminism } from "@narses/execution";
import { silentLogger, systemScheduler } from "@narses/runtime";
import { createCluster, parseCluster, startReplica } from "../src/index.ts";
import { CALLS_MAX, CALLS_PER_CONNECTION_MAX, PUBLIC_CALLS_MAX } from "../../runtime/src/limits.ts";
import { GUEST_MS } from "../src/limits.ts";
import { newCounters } from "../../runtime/src/telemetry/counters.ts";
import { until } from "../../../test/support/wait.ts";
import { InProcess } from "../../runtime/test/support/cluster-in-process.ts";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { FakeConnection } from "../../runtime/test/support/fakes.ts";
import {
  alice,
  bob,
  eve,
  hex,
  RawClient,
  Restricted,
  SECRET,
  vault,
  type Write,
} from "../../runtime/test/support/restricted.ts";

const LISTED = { clients: "listed", clientKeys: [hex(alice), hex(bob)], reads: "listed" } as const;
const QUICK = { timeouts: { retransmitMs: 50 } };
const PATIENCE = { timeout: 60_000 };

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "narses-access-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

test("an unlisted key gets no data from any control call", async () => {
  const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 1, fastReads: true };
  const options = { replicas: 1, clients: "listed", clientKeys: [hex(alice)], parameters } as const;
  const {
    cluster,
    homes: [home = ""],
  } = await createCluster(temporaryDirectory(), options);
  const network = createMemoryNetwork({ replicas: 1 });
  const transport = (): Transport => network.transport(replicaId(0));
  await using replica = await startReplica({ home, app: vault, logger: silentLogger, trace: true, transport });
  await using reader = await connect({ cluster, key: alice, transport: network.client() });
  for (let i = 0; i < 2; i++) await reader.submit({ keys: ["secret"], value: SECRET });
  await until("a stable checkpoint", () => replica.status().engine.stableSeq > 0);

  // The replica lists its own method table, so a call that is added later is walked too.
  const listing = await reader
    .call(0, "no-such-call")
    .catch((error: { data: { answer: { message: string } } }) => error.data.answer.message);
  const methods = String(listing).split("; the methods are ")[1]?.split(", ") ?? [];
  expect(methods).toEqual(
    expect.arrayContaining(["block", "snapshot", "events", "trace", "evidence", "ready", "rehearse"]),
  );
  const params: Readonly<Record<string, unknown>> = {
    block: { seq: 1 },
    prove: { key: "secret" },
    "app-query": { question: "secret" },
    snapshot: { part: "head" },
    events: { after: 0, full: true, waitMs: 0 },
    session: { client: reader.id },
    trace: { after: 0 },
    epochs: { after: 0 },
  };
  for (const method of ["block", "prove", "prove-range", "app-query", "events"]) {
    const answer = await reader.call(0, method, params[method]);
    const bytes =
      answer instanceof Uint8Array ? answer : (answer as { slots?: { events: Uint8Array }[] }).slots?.[0]?.events;
    expect(bytes === undefined ? JSON.stringify(answer) : Buffer.from(bytes).toString("latin1"), method).toContain(
      SECRET,
    );
  }

  const unproven = await new RawClient(new Epochs(cluster), network.client()).start();
  const unlisted = await new RawClient(new Epochs(cluster), network.client()).start();
  const restricted = methods.filter((name) => !["epochs", "authenticate", "hand-over", "plans"].includes(name));
  for (const method of restricted) {
    const value = {
      code: "PROOF_REQUIRED",
      message: expect.any(String) as string,
      challenge: expect.any(Uint8Array) as Uint8Array,
    };
    expect(await unproven.call(0, method, params[method]), method).toEqual({ ok: false, value });
  }
  expect(await unlisted.prove(eve, 0)).toBe("ok");
  for (const method of restricted) {
    const value = { code: "ACCESS_DENIED", message: expect.stringContaining("is not listed") as string, epoch: 0 };
    expect(await unlisted.call(0, method, params[method]), method).toEqual({ ok: false, value });
  }
  expect(await unproven.call(0, "epochs", params["epochs"])).toEqual({ ok: true, value: [] });
  expect(await unproven.codeOf(0, "hand-over", { parts: [] })).toBe("NOT_ALLOWED");
  expect([unproven.hasSeen(SECRET), unlisted.hasSeen(SECRET)]).toEqual([false, false]);
});

describe("the proof of a key", () => {
  test("holds only on its own connection and at its own replica", async () => {
    await using site = await new Restricted({ config: LISTED }).start();
    const first = await site.raw();
    const second = await site.raw();
    const proof = first.proofOf(alice, 0, await first.challengeOf(0));
    expect(await first.codeOf(0, "authenticate", proof)).toBe("ok");
    expect(await first.codeOf(0, "head")).toBe("ok");
    expect(await first.codeOf(1, "head")).toBe("PROOF_REQUIRED");

    expect(await second.codeOf(0, "authenticate", proof)).toBe("REQUEST_INVALID");
    await second.challengeOf(0);
    expect(await second.codeOf(0, "authenticate", proof)).toBe("SIGNATURE_INVALID");
    // Replica 1 hands Alice the challenge of replica 0, and she signs it for replica 1.
    const relayed = second.proofOf(alice, 1, await second.challengeOf(0));
    expect(await second.codeOf(0, "authenticate", relayed)).toBe("SIGNATURE_INVALID");
    expect(await second.codeOf(0, "head")).toBe("PROOF_REQUIRED");
  });

  test("is bound to the machine that the transport reaches, which may be a replaced one", async () => {
    await using site = await new Restricted({ config: LISTED }).start();
    const inner = site.network.client();
    const transport: ClientTransport = {
      start: (handlers) => inner.start(handlers),
      send: (to, frame) => inner.send(to, frame),
      stop: () => inner.stop(),
      networkKeyOf: (replica) => (replica === 3 ? hex(eve) : undefined),
    };
    const client = await site.client(alice, { transport });
    await expect(client.call(0, "head")).resolves.toMatchObject({ seq: 0 });
    await expect(client.call(3, "head")).rejects.toThrow("PROOF_REQUIRED");
  });

  test("may be made with the key of a current replica", async () => {
    await using site = await new Restricted({ config: LISTED }).start();
    const client = await site.client(site.tools.signingKeys[2] ?? eve, { callsOnly: true });
    await expect(client.call(0, "head")).resolves.toMatchObject({ seq: 0 });
  });

  test("can be made while the disk is full, so that status and why still answer", async () => {
    const disk = { directory: "data", reserveBytes: 1 << 20, freeBytes: () => 0 };
    await using site = await new Restricted({ config: LISTED, parts: { disk } }).start();
    const raw = await site.raw();
    const { value } = await raw.call(0, "why");
    const proof = raw.proofOf(alice, 0, (value as { readonly challenge: Uint8Array }).challenge);
    expect(await raw.codeOf(0, "authenticate", proof)).toBe("ok");
    expect(await raw.call(0, "status")).toMatchObject({ value: { disk: { frozenMs: expect.any(Number) as number } } });
  });

  test("is not made in a cluster that lets anybody read", async () => {
    await using site = await new Restricted({ config: {} }).start();
    const sign = vi.fn((message: Uint8Array) => eve.sign(message));
    const client = await site.client({ publicKey: eve.publicKey, sign });
    await client.call(0, "head");
    expect(sign).not.toHaveBeenCalled();
    expect(site.cores[0]?.status().counters.calls).toBe(2);
  });
});

describe("a connection that may not read", () => {
  test("gets no replies, neither by naming a client nor by replaying its bundle", async () => {
    await using site = await new Restricted({ config: LISTED }).start();
    const { codec } = new Epochs(site.cluster).first;
    const operations = [apply({ keys: [], value: SECRET })];
    const bundle = codec.makeBundle({ key: alice, session: 0, ridFirst: requestId(1), ackLow: 0, operations });
    const stranger = await site.raw();
    const client = clientIdOf(hasher, alice.publicKey);
    expect(await stranger.codeOf(0, "session", { client })).toBe("PROOF_REQUIRED");
    const gateway = await site.client(bob);
    await expect(gateway.call(0, "session", { client })).rejects.toThrow("NOT_ALLOWED");
    expect(await gateway.forward(bundle.bytes)).toMatchObject([{ value: { result: SECRET } }]);

    for (const to of [0, 1, 2, 3]) stranger.send(to, codec.encodeClient({ type: "request", bundle }));
    await until("four refusals", () => stranger.messages.filter(({ type }) => type !== "call-result").length === 4);
    expect(stranger.messages.slice(1)).toMatchObject(Array(4).fill({ type: "refused", code: "PROOF_REQUIRED" }));
    expect(stranger.hasSeen(SECRET)).toBe(false);
  });

  test("is refused a call that the host adds, and takes neither the snapshot slot nor the call budget", async () => {
    const hang = vi.fn(() => new Promise(() => undefined));
    await using site = await new Restricted({ config: LISTED, parts: { calls: { hang } } }).start();
    const reader = await site.client(alice);
    await site.untilCheckpoint(reader);
    const strangers = await Promise.all(Array.from({ length: CALLS_MAX / CALLS_PER_CONNECTION_MAX }, () => site.raw()));
    const calls = strangers.flatMap((raw) =>
      Array.from({ length: CALLS_PER_CONNECTION_MAX }, () => raw.codeOf(0, "hang")),
    );
    expect(new Set(await Promise.all(calls))).toEqual(new Set(["PROOF_REQUIRED"]));
    expect(hang).not.toHaveBeenCalled();
    expect(await strangers[0]?.codeOf(0, "snapshot", { part: "head" })).toBe("PROOF_REQUIRED");
    await expect(reader.call(0, "snapshot", { part: "head" })).resolves.toHaveProperty("head");
  });

  test("cannot use up the readers' budget with public calls", () => {
    const [reader, ...strangers] = Array.from(
      { length: 1 + CALLS_MAX / CALLS_PER_CONNECTION_MAX },
      () => new FakeConnection(),
    );
    const refusal = (connection: unknown): CallError | undefined =>
      connection === reader ? undefined : new CallError("NO", "no");
    const epochs = vi.fn(() => new Promise(() => undefined));
    const head = vi.fn();
    const control = serveCalls(
      new Map([
        ["epochs", epochs],
        ["head", head],
      ]),
      {
        access: { admit: refusal, refusal, onRevoked: () => undefined },
        codec: testCluster(4).codec,
        scheduler: systemScheduler,
        nowMs: () => 0,
        counters: newCounters(),
        logger: silentLogger,
      },
    );
    const params = encodePayload({});
    for (const stranger of strangers) {
      for (let id = 0; id < CALLS_PER_CONNECTION_MAX; id++) control.call(stranger, { id, method: "epochs", params });
    }
    control.call(reader as FakeConnection, { id: 1, method: "head", params });
    expect(epochs).toHaveBeenCalledTimes(PUBLIC_CALLS_MAX);
    expect(head).toHaveBeenCalledOnce();
  });

  test("makes connect fail with a reason", async () => {
    await using site = await new Restricted({ config: { ...LISTED, clients: "open" } }).start();
    const message = expect.stringContaining("cluster plan --admit") as string;
    await expect(site.client(eve, QUICK)).rejects.toMatchObject({ code: "ACCESS_DENIED", message });
  });
});

describe("a reconfiguration", () => {
  test.for([true, false])(
    "ends the polls and the snapshot of an expelled key (the transport can close: %s)",
    async (canClose) => {
      const parts = { calls: { hang: () => new Promise(() => undefined) } };
      await using site = await new Restricted({ config: LISTED, canClose, parts }).start();
      const admin = await site.client(alice);
      await site.untilCheckpoint(admin);
      const expelled = await site.raw();
      await expelled.prove(bob, 0);
      expect(await expelled.codeOf(0, "snapshot", { part: "head" })).toBe("ok");
      const polls = [
        expelled.codeOf(0, "hang"),
        expelled.codeOf(0, "events", { after: 1_000, full: true, waitMs: 20_000 }),
      ];
      const { seq } = (await admin.call(0, "snapshot", { part: "head" })) as { readonly seq: number };
      await admin.call(0, "snapshot", { part: "end", seq });

      await site.reconfigure(admin, { clientKeys: [hex(alice)] });
      expect(await Promise.all(polls)).toEqual(["ACCESS_DENIED", "ACCESS_DENIED"]);
      await expect(admin.call(0, "snapshot", { part: "table", seq, from: 0 })).rejects.toThrow("NOT_FOUND");
      if (canClose) await until("the connection has ended", () => expelled.disconnections === 1);
      expect(await expelled.codeOf(0, "block", { seq: 1 })).toBe(canClose ? "PROOF_REQUIRED" : "ACCESS_DENIED");
    },
  );

  test("ends the access of a joining replica that the next epoch does not include", async () => {
    await using site = await new Restricted({
      config: LISTED,
      parts: { guests: new Set([hex(eve)]) },
      canClose: false,
    }).start();
    const guest = await site.raw();
    await guest.prove(eve, 0);
    expect(await guest.codeOf(0, "head")).toBe("ok");
    await site.reconfigure(await site.client(alice), {});
    expect(await guest.codeOf(0, "head")).toBe("ACCESS_DENIED");
  });

  test("restricts reading for clients that are connected and for those with the first cluster file", async () => {
    await using site = await new Restricted({ config: { ...LISTED, reads: undefined } }).start();
    const admin = await site.client(alice);
    const stranger = await site.raw();
    expect(await stranger.codeOf(0, "head")).toBe("ok");
    await site.reconfigure(admin, { reads: "listed" });
    await until("the stranger's connection has ended", () => stranger.disconnections > 0);
    expect(await stranger.codeOf(0, "head")).toBe("PROOF_REQUIRED");
    await vi.waitFor(() => admin.call(0, "head"), PATIENCE);
    const late = await site.client(bob);
    expect(late.epochs.current.cluster.reads).toBe("listed");
    await expect(late.call(1, "block", { seq: 1 })).resolves.toBeInstanceOf(Uint8Array);
  });

  test.for([
    ["listed", false],
    [undefined, true],
  ] as const)("with reads %s has a link that holds application data: %s", async ([reads, leaks]) => {
    await using site = await new Restricted({ config: { ...LISTED, reads } }).start();
    const admin = await site.client(alice);
    // With so many keys, every page of the application holds some.
    await admin.submit({ keys: Array.from({ length: 200 }, (_, i) => `key ${i}`), value: SECRET });
    await site.reconfigure(admin, {});
    const stranger = await site.raw();
    const { value: links } = await stranger.call(0, "epochs", { after: 0 });
    expect(new Epochs(site.cluster).follow(links as Uint8Array[], 0)).toBe(true);
    expect(stranger.hasSeen(SECRET)).toBe(leaks);
  });

  test.for(["listed", "open"])(
    "that names reads %s and is unsigned has the result that release 0.2 gives it",
    async (reads) => {
      await using site = await new Restricted({ config: {} }).start();
      const { config } = changeTo({ ...site.cluster, epoch: epoch(1), reads: "listed" });
      const change = { config: config.replace(`"reads":"listed"`, `"reads":"${reads}"`), signatures: [] };
      const data = { code: "CHANGE_INVALID", message: "the next configuration is not a valid one" };
      await expect((await site.client(eve)).change(change)).rejects.toMatchObject({ data });
    },
  );
});

describe("an application that decides who may read", () => {
  const setReader = (key: string, value: true | null): Write => ({ keys: [`reader/${key}`], value });

  test("admits a key, and later ends its client and its subscription", async () => {
    await using site = await new Restricted({ config: { reads: "application" }, app: guardDeterminism(vault) }).start();
    const admin = await site.client(alice);
    await expect(site.client(bob, QUICK)).rejects.toMatchObject({ code: "ACCESS_DENIED" });
    await admin.submit(setReader(hex(bob), true));
    const member = await site.client(bob, QUICK);
    const events = await member.subscribe({ from: 1 });
    expect(await events.next()).toMatchObject({ value: { event: true } });
    const raw = await site.raw();
    await raw.prove(bob, 0);
    await vi.waitFor(async () => expect(await raw.codeOf(0, "session", { client: member.id })).toBe("ok"), PATIENCE);
    const poll = raw.codeOf(0, "events", { after: 1, full: true, waitMs: 20_000 });

    await admin.submitMany([setReader(hex(bob), null), { keys: ["secret"], value: SECRET }]);
    expect(await poll).toBe("ACCESS_DENIED");
    expect(raw.hasSeen(SECRET)).toBe(false);
    await expect(events.next()).rejects.toMatchObject({ code: "ACCESS_DENIED" });
    await expect(member.query("secret")).rejects.toMatchObject({ code: "ACCESS_DENIED" });
  });

  test("answers the operation with which a key removes itself", async () => {
    await using site = await new Restricted({ config: { reads: "application" } }).start();
    const admin = await site.client(alice, { replicasNeeded: 4 });
    await expect(admin.submit(setReader(hex(alice), null))).resolves.toMatchObject({ seq: 1 });
  });

  test("shows a removed key no later block while a restarted replica still has the older state", async () => {
    const tools = testCluster(4);
    const cluster = { ...tools.cluster, reads: "application" } as const;
    const epochs = new Epochs(cluster);
    const site = new InProcess({ ...tools, ...epochs.first }, vault as StateMachine);
    onTestFinished(() => site.stop());
    await site.startAll();
    await using admin = await connect({ cluster, key: alice, transport: site.network.client() });
    await admin.submitMany([
      setReader(hex(bob), true),
      setReader(hex(alice), null),
      { keys: ["secret"], value: SECRET },
    ]);
    await until("replica 0 has the block", () => site.member(0).core.status().head.seq === 1);
    await site.member(0).stores.blocks.sync();
    const stores = await site.crash(0, "kill");
    await site.stop();
    // Without its votes and its peers, the replica cannot execute block 1 again.
    await site.start(0, { stores: { ...stores, log: memoryVoteLog() } });
    const removed = await new RawClient(epochs, site.network.client()).start(1);
    const added = await new RawClient(epochs, site.network.client()).start(1);
    await Promise.all([removed.prove(alice, 0), added.prove(bob, 0)]);
    expect(await removed.call(0, "status")).toMatchObject({ value: { head: { seq: 0 }, lastBlock: 1 } });
    expect(await removed.codeOf(0, "block", { seq: 1 })).toBe("NOT_FOUND");
    expect(await added.codeOf(0, "head")).toBe("UNAVAILABLE");
  });

  test("cannot admit a key that a list of clients leaves out", async () => {
    await using site = await new Restricted({
      config: { clients: "listed", clientKeys: [hex(bob)], reads: "application" },
    }).start();
    for (const key of [alice, bob]) {
      const raw = await site.raw();
      await raw.prove(key, 0);
      expect(await raw.codeOf(0, "head")).toBe("ACCESS_DENIED");
    }
  });

  const fail = (): boolean => {
    throw new TypeError(SECRET);
  };
  const { mayRead: _, ...withoutHook } = vault;
  test.for([
    ["throws", { ...vault, mayRead: fail }, "UNAVAILABLE"],
    ["is missing", withoutHook, "UNAVAILABLE"],
    ["returns a promise", { ...vault, mayRead: () => Promise.resolve(true) as unknown as boolean }, "UNAVAILABLE"],
    ["returns another value than true", { ...vault, mayRead: () => 1 as unknown as boolean }, "ACCESS_DENIED"],
  ] as const)("admits no client if mayRead %s", async ([, app, code]) => {
    await using site = await new Restricted({ config: { reads: "application" }, app }).start();
    const raw = await site.raw();
    await raw.prove(alice, 0);
    expect(await raw.codeOf(0, "head")).toBe(code);
    expect(raw.hasSeen(SECRET)).toBe(false);
  });
});

test("a preflight check lets its replicas read until the next check, or until it expires", () => {
  let nowMs = 0;
  const guests = new Guests({ monotonicMs: () => nowMs });
  const { replicas } = testCluster(4).cluster;
  const guestsOf = (): readonly boolean[] => replicas.slice(0, 2).map(({ publicKey }) => guests.has(publicKey));
  expect(guestsOf()).toEqual([false, false]);
  guests.invite({ replicas: replicas.slice(0, 1) });
  expect(guestsOf()).toEqual([true, false]);
  guests.invite({ replicas: replicas.slice(1) });
  expect(guestsOf()).toEqual([false, true]);
  nowMs = GUEST_MS;
  expect(guestsOf()).toEqual([false, false]);
});

describe("the setting", () => {
  test("is absent when it is off, so the id of a cluster stays", () => {
    const { cluster, clusterId } = testCluster(4);
    for (const parse of [parseCluster, (json: unknown) => parseClusterFile(JSON.stringify(json))]) {
      expect(clusterIdOf(parse({ ...cluster, reads: "open" }))).toBe(clusterId);
      expect(clusterIdOf(parse({ ...cluster, reads: "listed" }))).toBe(clusterIdOf({ ...cluster, reads: "listed" }));
      expect(clusterIdOf(parse({ ...cluster, reads: "listed" }))).not.toBe(clusterId);
      expect(() => parse({ ...cluster, reads: "members" })).toThrow("reads");
    }
  });

  test("follows the clients in a new cluster, and createCluster still finds a cluster that was made without it", async () => {
    expect((await createCluster(temporaryDirectory(), { clients: "listed" })).cluster.reads).toBe("listed");
    expect((await createCluster(temporaryDirectory())).cluster).not.toHaveProperty("reads");
    const old = temporaryDirectory();
    await createCluster(old, { clients: "listed", reads: "open" });
    expect(await createCluster(old, { clients: "listed" })).toMatchObject({ created: false });
    await expect(createCluster(old, { clients: "listed", reads: "listed" })).rejects.toThrow(`reads is "open"`);
  });
});
