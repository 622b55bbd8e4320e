/** Runs every reader, command and route of Narses against a founder that lies as a replica and as a gateway. */
import { readFileSync, writeFileSync } from "node:fs";
import { runCommandLine } from "@narses/cli";
import {
  connectGateway,
  createCluster,
  encodeReceipt,
  generateSeed,
  signingKeyFromSeed,
  type Application,
} from "narses";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { root } from "../docs/pages.ts";
import { commandFlags } from "../package/command-flags.ts";
import { helpInProcess } from "../package/help-in-process.ts";
import { routes } from "../package/routes.ts";
import { LIES, TRUE, type Lie } from "./forgeries.ts";
import { EPOCH, GrownCluster, PARAMETERS } from "./grown-cluster.ts";
import { LEDGER_READERS } from "./ledger-readers.ts";
import { LyingGateway } from "./lying-gateway.ts";
import { get, READERS, type Scene } from "./readers.ts";

/** The commands load the same module as the replicas. */
const APP = `export const app = {
  version: 2,
  oldestVersion: 1,
  upgrade: () => undefined,
  apply(value, { store, emit }) {
    store.put("value", value);
    emit(value);
    return value;
  },
  query: (key, { store }) => store.get(key) ?? null,
};`;

const site = new GrownCluster();
let scene: Scene;
beforeAll(async () => {
  const parameters = { ...PARAMETERS, orderedKeys: true };
  await createCluster(site.path("old"), { replicas: 1, port: await site.port(), appVersion: 1, parameters });
  writeFileSync(site.path("liar.mjs"), APP);
  const { app } = (await import(site.path("liar.mjs"))) as { app: Application };
  await site.grow(app, async (client, amount) => {
    for (let i = 0; i < 5; i++) await client.submit(amount);
  });
  for (let i = 0; i < 5; i++) await site.client.submit(TRUE);
  scene = { site, app, url: await site.serve(runCommandLine) };
});
afterAll(() => site.close());

describe.each(Object.entries(READERS))("%s", (_name, [calls, check]) => {
  test.each(LIES)("is not deceived by %s", (lie) => site.deceive(lie, calls.split(" "), () => check(scene)));
});

/** These names have no case, each for its reason. */
const WITHOUT_A_CASE = {
  "it returns one replica's word by contract": ["app-query", "client.call"],
  "its answer only chooses where a bundle goes first": ["outcomes"],
  "it asks no replica": [
    "client.constructor",
    "client.status",
    "client.close",
    "client.refusalOf",
    "narses stop",
    "POST /events/ticket",
  ],
  "the case `connect` runs it": ["client.open"],
  "it passes on the live answers of a mirror, which has its own case": ["POST /query/live"],
  "it passes on the lists of a mirror, which has its own case": ["GET /inspect/:list"],
  "it serves a fixed page": ["GET /openapi.json", "GET /inspect"],
  "it starts its own replicas, or only measures": [
    "narses drill restore",
    "narses bench throughput",
    "narses bench latency",
  ],
  "the tests of the handover and the simulator play its liar": ["hand-over"],
  "the tests of the mailboxes play its liar": ["plans", "narses cluster approve"],
  "the tests of abandonment play its liar": ["narses cluster abandon sign", "narses cluster abandon apply"],
  "it needs a manager, so `ledger.long.test.ts` has another cluster for it": ["narses-ledger key change"],
};

test("every call, client method, command and route has a case against the liar", async () => {
  const refusal = await site.client.call(0, "?").catch((error: { data: { answer: object } }) => error.data.answer);
  const calls = (refusal as { message: string }).message.split("the methods are ")[1]?.split(", ") ?? [];
  expect(calls).toContain("attest");
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(site.client)).map((name) => `client.${name}`);
  // The ledger shares the generic commands, and only a command that connects has the flag --timeout.
  const surface = await commandFlags(root, helpInProcess);
  const commands = Object.entries(surface)
    .filter(([name, flags]) => /^narses(-ledger)? /.test(name) && flags.includes("--timeout"))
    .map(([name]) => (name.replace("-ledger", "") in surface ? name.replace("-ledger", "") : name));
  const { gateway = [], ledger = [] } = routes();
  const covered = Object.entries({ ...READERS, ...LEDGER_READERS })
    .flatMap(([names, [lied]]) => [...names.split(", "), ...lied.split(" ")])
    .concat(...Object.values(WITHOUT_A_CASE));
  expect([...calls, ...methods, ...commands, ...gateway, ...ledger].filter((name) => !covered.includes(name))).toEqual(
    [],
  );
});

test("a command names the replica whose answer it has dropped", async () => {
  let said = "";
  await site.deceive("changed fields", ["prove"], async () => (said = (await site.run("read value --dir @old")).text));
  expect(said).toMatch(/warning: replica 0 /);
});

test("an offline check refuses a receipt that the founder alone has signed, and the chain exposes the forgery", async () => {
  const document = (await get(`${scene.url}/receipts/2:0`)) as { receipt: string };
  const forged = site.forger.receipt(new Uint8Array(Buffer.from(document.receipt, "base64")), site.client.epochs.first);
  writeFileSync(site.path("true"), JSON.stringify(document));
  writeFileSync(site.path("forged"), JSON.stringify({ ...document, receipt: Buffer.from(forged).toString("base64") }));
  expect(await site.ok("verify receipt @true --dir @old")).not.toHaveProperty("endedEpoch");
  await site.expectOutput("verify receipt @forged --dir @old", 6, /epoch 0 has ended, and 1 of its keys/);
  const refusal = { code: "RECEIPT_INVALID", data: { check: "retired-keys", epoch: 0, keysToForge: 1 } };
  await expect(site.client.verify(forged)).rejects.toMatchObject(refusal);
  expect((await site.run("verify chain --receipt @forged --dir @old")).text).toMatch(/different histories/);
});

test("an archive's block from the founder's epoch counts only if its chain reaches the next epoch", async () => {
  await site.ok("archive @history --dir @old");
  await site.expectOutput("block 2 --archive @history --dir @old", 0, new RegExp(TRUE));
  const { listen } = JSON.parse(readFileSync(site.path("twin/replica-0/replica.json"), "utf8")) as { listen: string[] };
  writeFileSync(site.path("twin.json"), JSON.stringify({ ...site.client.epochs.first.cluster, moved: { 0: listen } }));
  await site.ok("archive @forged-history --cluster @twin.json");
  await site.expectOutput("block 2 --archive @forged-history --dir @old", 6, /^error: .*epoch 0/);
});

describe("a client of the founder's gateway", () => {
  const key = signingKeyFromSeed(generateSeed());
  async function gatewayThatTells(lie: Lie): Promise<LyingGateway> {
    const { receipt } = await site.client.submit(TRUE);
    return new LyingGateway(lie, site.forger, encodeReceipt(receipt, site.client.epochs.file));
  }

  test.each(LIES)("accepts no result and no event with %s", async (lie) => {
    using gateway = await gatewayThatTells(lie);
    const client = await connectGateway({
      url: await gateway.listen(scene.url),
      cluster: site.client.epochs.file,
      key,
    });
    await expect(client.submit(TRUE)).rejects.toHaveProperty("code", "RECEIPT_INVALID");
    await expect(client.query("value")).rejects.toHaveProperty("code", "RECEIPT_INVALID");
    const { value: event } = await client.events({ from: 2 }).next();
    await expect(client.verify(event as never)).rejects.toHaveProperty("code", "RECEIPT_INVALID");
    client.close();
    expect(client.epochs.current.cluster.epoch).toBe(EPOCH);
    expect([...gateway.told].sort()).toEqual(["/cluster", "/events", "/forward", "/receipts", "/status", "/streams"]);
  });

  test("is not told that an operation failed which the gateway can still execute", async () => {
    using gateway = await gatewayThatTells("changed fields");
    gateway.isAhead = true;
    const { clusterId } = site.client.epochs;
    const client = await connectGateway({ url: await gateway.listen(scene.url), clusterId, key });
    await expect(client.submit(TRUE)).rejects.toMatchObject({ code: "IN_DOUBT", data: { code: "SESSION_UNKNOWN" } });
  });

  test("repeats an idempotency key with an asynchronous signer, and gets the first receipt", async () => {
    const later = { publicKey: key.publicKey, sign: async (message: Uint8Array) => key.sign(message) };
    const client = await connectGateway({ url: scene.url, cluster: site.client.epochs.file, key: later });
    const submit = (value: string) => client.submit(value, { idempotencyKey: "one" });
    const { block } = await submit(TRUE);
    expect(await submit(TRUE)).toMatchObject({ block, result: TRUE });
    await expect(submit("other")).rejects.toHaveProperty("code", "IDEMPOTENCY_CONFLICT");
  });

  test("learns later epochs from a correct gateway, and refuses an id that differs from its file", async () => {
    const options = { url: scene.url, cluster: site.client.epochs.first.cluster, key };
    const client = await connectGateway(options);
    expect([(await client.submit(TRUE)).result, client.epochs.count]).toEqual([TRUE, EPOCH + 1]);
    await expect(connectGateway({ ...options, clusterId: "ab" })).rejects.toHaveProperty("code", "CONFIG_INVALID");
  });
});
