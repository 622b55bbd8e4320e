/** What an application that already has a database and keys needs: idempotency keys, signers and stored positions. */
import { webcrypto } from "node:crypto";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { restoreCluster, restoreHome } from "@narses/host";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { until } from "../../../test/support/wait.ts";
import { applyPlan, planChange, saveSnapshot, signPlan } from "../src/admin.ts";
import {
  AppRejection,
  connect,
  copyState,
  cursorText,
  defineStateMachine,
  defineTable,
  parseCursor,
  silentLogger,
  startReplica,
  syncDatabase,
  toHex,
  type AsyncSigningKey,
  type CreateClusterOptions,
  type CreatedCluster,
  type EventCursor,
  type RunningReplica,
} from "../src/index.ts";
import { createOldCluster } from "../../../test/support/old-cluster.ts";

const app = defineStateMachine({
  apply(value: unknown, { store, emit }) {
    if (value === "refuse") throw new AppRejection("REFUSED", "the operation asked for it");
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    emit(count);
    return count;
  },
});

const directory = suiteDirectory();
const running: RunningReplica[] = [];
async function start({ homes, clusterPath, adminKeyPath }: CreatedCluster) {
  running.push(...(await Promise.all(homes.map((home) => startReplica({ home, app, logger: silentLogger })))));
  return { cluster: clusterPath, key: adminKeyPath, app };
}
async function found(name: string, options: CreateClusterOptions = {}) {
  const parameters = { checkpointInterval: 4, logWindow: 16, pipelineDepth: 2, ...options.parameters };
  return start(
    await createOldCluster(join(directory, name), { replicas: 1, port: await freePorts(4), ...options, parameters }),
  );
}

async function webCryptoKey(): Promise<AsyncSigningKey> {
  const { subtle } = webcrypto;
  const { privateKey, publicKey } = (await subtle.generateKey("Ed25519", false, ["sign"])) as webcrypto.CryptoKeyPair;
  return {
    publicKey: new Uint8Array(await subtle.exportKey("raw", publicKey)),
    sign: (message) => subtle.sign("Ed25519", privateKey, message.slice()),
  };
}

let files: Awaited<ReturnType<typeof start>>;
beforeAll(async () => void (files = await found("four", { replicas: 4 })));
afterAll(() => Promise.all(running.map((replica) => replica.stop())));

describe("an idempotency key", () => {
  test("executes once for all clients that share the signing key, and each gets the first receipt", async () => {
    await using one = await connect(files);
    await using two = await connect(files);
    const options = { idempotencyKey: "order-17" };
    const [first, second] = await Promise.all([
      one.submit({ a: 1, b: 2 }, options),
      two.submit({ b: 2, a: 1 }, options),
    ]);
    const third = await one.submit({ a: 1, b: 2 }, options);
    const { result, seq, block } = first;
    expect([second, third]).toMatchObject([
      { result, seq, block },
      { result, seq, block },
    ]);
    expect(await two.verify(third.receipt)).toMatchObject({ operation: { a: 1, b: 2 }, result: { value: result } });
    await expect(two.submit({ a: 2 }, options)).rejects.toMatchObject({ code: "IDEMPOTENCY_CONFLICT", data: { seq } });
    await using stranger = await connect({ cluster: files.cluster, key: await webCryptoKey() });
    expect((await stranger.submit({ a: 2 }, options)).result).toBe(result + 1);
  });

  test("is refused by a client that has generated its signing key, and nothing executes", async () => {
    await using client = await connect({ cluster: files.cluster });
    const { result } = await client.submit(1);
    const refusal = { code: "CONFIG_INVALID", data: { field: "key" } };
    await expect(client.submit(1, { idempotencyKey: "order-18" })).rejects.toMatchObject(refusal);
    await expect(client.submitMany([1, 2], { idempotencyKey: "order-18" })).rejects.toMatchObject(refusal);
    expect((await client.submit(1)).result).toBe(Number(result) + 1);
  });

  test("lets a list that was cut short go on, and repeats its refusals", async () => {
    await using client = await connect(files);
    const list = Array.from({ length: 600 }, (_, index) => (index === 1 ? "refuse" : "same"));
    const submit = async (length: number) =>
      (await client.submitMany(list.slice(0, length), { idempotencyKey: "list" })).map((outcome) =>
        outcome.status === "fulfilled" ? outcome.value.result : client.refusalOf(outcome.reason)?.code,
      );
    const part = await submit(300);
    const whole = await submit(600);
    expect(whole.slice(0, 300)).toEqual(part);
    expect([whole[1], whole.at(-1)]).toEqual(["REFUSED", Number(part[0]) + 598]);
  });

  test.each(["", "x".repeat(256), 17])("is refused if it is no short text (%#)", async (key) => {
    await using client = await connect(files);
    await expect(client.submit(1, { idempotencyKey: key as string })).rejects.toThrow(RangeError);
  });
});

describe("an asynchronous signer", () => {
  test("keeps the order of operations that arrive while it signs", async () => {
    await using client = await connect({ ...files, key: await webCryptoKey(), order: "fifo" });
    const submitted = [];
    for (let i = 0; i < 100; i++) {
      submitted.push(client.submit(i));
      await new Promise(setImmediate);
    }
    const results = (await Promise.all(submitted)).map(({ result }) => result);
    expect(results).toEqual(results.map((_, i) => Number(results[0]) + i));
  });

  test.each([
    ["fails", () => Promise.reject(new RangeError("the key service is down"))],
    ["hangs", () => new Promise<never>(() => undefined)],
    ["gives a wrong signature", async () => new Uint8Array(64)],
    ["gives a text", async () => "c2lnbmF0dXJl" as never],
  ])("that %s gives an error, and later operations still work", async (_, fault) => {
    const key = await webCryptoKey();
    await using client = await connect({ ...files, key, order: "fifo", timeouts: { signMs: 3_000 } });
    const { result } = await client.submit(1);
    vi.spyOn(key, "sign").mockImplementationOnce(fault);
    await expect(client.submit(2)).rejects.toHaveProperty("code", "SIGNER_FAILED");
    expect((await client.submit(3)).result).toBe(result + 1);
  });

  test("never gets a longer message than it accepts", async () => {
    const inner = await webCryptoKey();
    const sign = vi.spyOn(inner, "sign");
    await using client = await connect({
      ...files,
      key: { publicKey: inner.publicKey, messageBytesMax: 4_096, sign: (message) => inner.sign(message) },
    });
    const texts = Array.from({ length: 200 }, () => "x".repeat(50));
    await Promise.all([client.submitMany(texts), ...texts.map((text) => client.submit(text))]);
    const refusal = await client.submit(new Uint8Array(5_000)).catch((error: unknown) => error);
    expect(refusal).toHaveProperty("code", "REQUEST_TOO_LARGE");
    await client.submit(new Uint8Array((refusal as { data: { bytesMax: number } }).data.bytesMax - 3));
    expect(Math.max(...sign.mock.calls.map(([message]) => message.length))).toBeLessThanOrEqual(4_096);
  });

  test("is not awaited after its caller has given up, or after the client is closed", async () => {
    const key = await webCryptoKey();
    await using client = await connect({ ...files, key, timeouts: { signMs: Infinity, sessionIdleMs: Infinity } });
    const hang = () => new Promise<never>(() => undefined);
    const sign = vi.spyOn(key, "sign").mockImplementationOnce(hang);
    await expect(client.submit(1, { timeoutMs: 1 })).rejects.toMatchObject({ code: "TIMEOUT", data: { sent: false } });
    await client.submit(2);
    sign.mockImplementationOnce(hang);
    const waiting = client.submit(3).catch((error: unknown) => error);
    await until(() => sign.mock.calls.length === 3);
    await client.close();
    expect(await waiting).toHaveProperty("code", "CLOSED");
  });

  test("reads and administers a restricted cluster, and switches idempotency keys on by an epoch", async () => {
    const key = await webCryptoKey();
    const keys = [toHex(key.publicKey)];
    const settings = { clientKeys: keys, admins: { keys, threshold: 1 }, parameters: { idempotencyMs: 0 } };
    await using client = await connect({ ...(await found("listed", { clients: "listed", ...settings })), key });
    const submit = () => client.submit(1, { idempotencyKey: "one" });
    await expect(submit()).rejects.toMatchObject({
      code: "RULES_OLD",
      data: { field: "parameters.idempotencyMs" },
    });
    const { plan } = await planChange(client, { parameters: { idempotencyMs: 600_000 } });
    await applyPlan(client, await signPlan(client.epochs.file, plan, { key }));
    expect([await submit(), await submit()]).toMatchObject([{ result: 1 }, { result: 1 }]);
  });
});

describe("syncDatabase", () => {
  test("awaits its handler, stops when that throws, and delivers the same block after a restart", async () => {
    await using client = await connect(files);
    const written = [await client.submit(1), await client.submit(2), await client.submit(3)] as const;
    const database = { rows: [] as unknown[], position: undefined as string | undefined };
    const full = new RangeError("the disk is full");
    const open = (failsAt?: number) =>
      syncDatabase(client, {
        after: database.position,
        async onBlock({ seq, events }, position) {
          if (seq % 2 === 1) await client.call(0, "head");
          if (seq === failsAt) throw full;
          Object.assign(database, { rows: [...database.rows, ...events], position });
        },
      });
    const failing = await open(written[1].seq);
    const outcomes = await Promise.allSettled([failing.done, failing.reached(written[2].seq)]);
    expect(outcomes).toMatchObject([{ reason: full }, { reason: full }]);
    expect(database.rows.at(-1)).toBe(written[0].result);

    const sync = await open();
    await sync.reached(written[2].seq);
    expect(database.rows).toEqual(Array.from({ length: written[2].result }, (_, i) => i + 1));
    await expect(sync.reached(1e9, { timeoutMs: 1 })).rejects.toHaveProperty("code", "TIMEOUT");
    await client.close();
    await sync.done;
    await expect(sync.reached(1e9)).rejects.toHaveProperty("code", "CLOSED");
  });

  test.each([
    ["1000000", "head"],
    ["1@0123456789abcdef", "history"],
    ["1:0", "form"],
    [1, "form"],
  ])("refuses the position %j", async (after, reason) => {
    await using client = await connect(files);
    const starting = syncDatabase(client, { after: after as string, onBlock() {} });
    await expect(starting).rejects.toMatchObject({ code: "POSITION_INVALID", data: { reason } });
  });

  test("refuses a misspelt option, which would apply every block again", async () => {
    await using client = await connect(files);
    await expect(syncDatabase(client, { position: "1", onBlock() {} } as never)).rejects.toThrow(TypeError);
  });
});

test.each(["pbft", "raft"] as const)(
  "a restored %s cluster refuses old positions, and remembers old keys",
  async (engine) => {
    const firstEvent = async (client: typeof old, after?: EventCursor) => {
      const events = await client.subscribe(after === undefined ? { from: 1 } : { after });
      onTestFinished(async () => void (await events.return()));
      return (await events.next()).value as EventCursor;
    };
    const lost = await found(engine, { engine });
    await using old = await connect(lost);
    await old.submit(1, { idempotencyKey: "one" });
    const event = await firstEvent(old);
    expect(cursorText(event)).toBe(`${event.seq}:0`);
    const file = join(directory, `${engine}.snapshot`);
    await saveSnapshot(old, file);
    const layout = { cluster: old.epochs.file, reason: "a drill", port: await freePorts(1) };
    const made = await restoreCluster(join(directory, `${engine}-restored`), file, layout);
    for (const home of made.homes) await restoreHome(home, file);
    await using client = await connect({ ...(await start(made)), key: lost.key });
    await expect(client.submit(1, { idempotencyKey: "one" })).rejects.toHaveProperty("data.code", "ALREADY_EXECUTED");
    await client.submitMany([2, 3]);

    const stored = (one: EventCursor) =>
      [one, parseCursor(cursorText(one)), JSON.parse(JSON.stringify(one))] as EventCursor[];
    for (const after of stored(event))
      await expect(firstEvent(client, after)).rejects.toHaveProperty("data.reason", "history");
    await expect(syncDatabase(client, { onBlock() {} })).rejects.toHaveProperty("data.reason", "restored");
    await (await syncDatabase(client, { from: 1, onBlock() {} })).reached(1);
    await expect(client.receipt(event)).rejects.toHaveProperty("code", "POSITION_INVALID");
    await expect(firstEvent(client, { seq: 1_000, index: 0 })).rejects.toHaveProperty("data.reason", "head");
    const own = await firstEvent(client);
    for (const after of [...stored(own), { seq: own.seq, index: own.index }])
      expect(await firstEvent(client, after)).toHaveProperty("event", 3);
    await expect(firstEvent(old, own)).rejects.toHaveProperty("data.reason", "history");
  },
);

test("`copyState` shows one block while the cluster goes on, and `syncDatabase` continues right after it", async () => {
  await using client = await connect(files);
  const { result: count } = await client.submit(1);
  const apply = vi.fn(app.apply);
  const copied = await copyState({ ...files, app: { ...app, apply } }, async ({ pages, position }) => {
    apply.mockClear();
    for (let i = 0; i < 10; i++) await client.submit(1);
    // The mirror waits, so that no amount of writing can exhaust its held state.
    expect(apply.mock.calls.length).toBeLessThanOrEqual(1);
    return { position, rows: (await Array.fromAsync(pages(defineTable("c")))).flat() };
  });
  expect(copied.rows).toEqual([{ id: "ount", value: count }]);
  const events: unknown[] = [];
  const sync = await syncDatabase(client, { after: copied.position, onBlock: (block) => events.push(...block.events) });
  await sync.reached((await client.submit(1)).seq);
  expect(events).toEqual(Array.from({ length: 11 }, (_, i) => count + i + 1));
  await expect(copyState(files, () => Promise.reject(new RangeError("the disk is full")))).rejects.toThrow("is full");
});
