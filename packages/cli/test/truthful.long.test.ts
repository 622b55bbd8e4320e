/** No command reports success when the user's goal was not reached. These cases need a running cluster. */
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { NarsesError, type ClusterConfig, type Receipt } from "@narses/core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { withConnection } from "../src/connection.ts";
import { saveReceipt } from "../src/receipts/receipt-file.ts";
import { Site } from "./site.ts";

const site = new Site();
let guest: string;
const read = (name: string): string => readFileSync(site.path(name), "utf8");

beforeAll(async () => {
  const app = `export const app = {
    apply(op) { if (op === "refuse") throw new Error("no"); return op; },
    query: () => 7,
  };`;
  writeFileSync(site.path("app.mjs"), app);
  guest = String((await site.ok("key new @guest.key"))["publicKey"]);
  await site.createCluster({ clientKeys: [guest] });
});
afterAll(() => site.close());

test.each([
  ["10.0.0.7:7100", /is not a multiaddr/],
  ["/ip4/10.0.0.256/tcp/7100", /is not a multiaddr/],
  ["/ip4/10.0.0.7/udp/7100", /must be .*tcp/],
  ["/ip4/10.0.0.7/tcp/0", /has port 0/],
])("plan refuses the address %s", async (address, problem) => {
  await site.expectOutput(`cluster plan @bad.plan --dir @old --address 3=${address}`, 3, problem);
  expect(existsSync(site.path("bad.plan"))).toBe(false);
});

test("sign refuses a plan with a malformed or shared address", async () => {
  await site.ok("cluster plan @edited.plan --dir @old");
  const plan = read("edited.plan");
  const { next } = JSON.parse(plan) as { readonly next: ClusterConfig };
  const [first = "", second = ""] = next.replicas.flatMap(({ addresses }) => addresses);
  const sign = "cluster sign @edited.plan --home @old/replica-0";
  writeFileSync(site.path("edited.plan"), plan.replace(second, "b.example:7100"));
  await site.expectOutput(sign, 3, /replicas\[1\].addresses\[0\] is not a multiaddr/);
  writeFileSync(site.path("edited.plan"), plan.replace(second, first));
  await site.expectOutput(sign, 3, /of replica 1 is also that of replica 0/);
});

test("plan refuses to expel a key from a cluster that stays open unasked", async () => {
  const plan = `cluster plan @expel.plan --dir @old --expel ${guest}`;
  await site.expectOutput(plan, 2, /an expelled key could still submit/);
  await site.ok(`${plan} --clients listed --admit ${String((await site.ok("key new @own.key"))["publicKey"])}`);
});

test("sign finds the key where replica.json names it", async () => {
  renameSync(site.path("old/replica-1/replica.key"), site.path("vault.key"));
  site.configure("old/replica-1", { key: "../../vault.key" });
  await site.ok("cluster plan @good.plan --dir @old --set requestTimeoutTicks=7000");
  expect(await site.ok("cluster sign @good.plan --home @old/replica-1")).toMatchObject({ signed: { length: 1 } });
});

test("member suggests a complete command, and refuses a mistyped IP address", async () => {
  const member = "cluster member @new-4 --as 4 --dir @old --host";
  await site.expectOutput(`${member} 10.0.0.256`, 3, /neither an IP address nor a host name/);
  await site.expectOutput(`${member} 4.example`, 0, /start --home \S+new-4 --app rules$/m);
});

test("verify receipt tells queries and refusals from applied operations", async () => {
  await withConnection({ dir: site.path("old"), timeout: 120 }, {}, async ({ client, cluster }) => {
    const asked = await client.query("total", { consistency: "ordered" });
    const refusal: unknown = await client.submit("refuse").catch((error: unknown) => error);
    if (!(refusal instanceof NarsesError)) throw new TypeError("the operation was not refused");
    saveReceipt(site.path("query"), asked.receipt, cluster);
    saveReceipt(site.path("refused"), refusal.data["receipt"] as Receipt, cluster);
    saveReceipt(site.path("applied"), (await client.submit(1)).receipt, cluster);
  });
  await site.expectOutput("verify receipt @query --dir @old", 0, /^query +"total" .*\nresult +answered: 7$/m);
  writeFileSync(site.path("all"), read("applied") + read("query") + read("refused"));
  await site.expectOutput(
    "verify receipt @all --dir @old",
    4,
    /REFUSED: 1 operation not applied, among 2 operations .*\n.*1 query/,
  );
});

test("verify chain checks every receipt of a file", async () => {
  await site.ok("submit 2 --dir @old --receipt @second");
  const { seq } = await site.submit("old", 1);
  const stored = JSON.parse(read("second")) as { readonly receipt: string };
  const cut = JSON.stringify({ ...stored, receipt: stored.receipt.slice(0, -8) });
  writeFileSync(site.path("twice"), read("second") + read("second"));
  writeFileSync(site.path("damaged"), read("second") + cut);
  expect(await site.ok("verify chain --dir @old --receipt @twice")).toMatchObject({ head: { seq } });
  await site.expectOutput("verify chain --dir @old --receipt @damaged", 6, /RECEIPT_INVALID/);
});

test("a client is told to start replicas only if none listens", async () => {
  const port = await site.port();
  await site.ok(`init @quiet --port ${port}`);
  const submit = "submit 1 --dir @quiet --timeout 2";
  await site.expectOutput(submit, 5, /check that they run/);

  const sockets: Socket[] = [];
  const slow = createServer((socket) => sockets.push(socket.on("error", () => undefined))).listen(port, "127.0.0.1");
  await once(slow, "listening");
  const { text } = await site.run(submit);
  for (const socket of sockets) socket.destroy();
  slow.close();
  expect(text).toMatch(/^waiting up to 2 s/);
  expect(text).not.toMatch(/^waiting.*start/);
});
