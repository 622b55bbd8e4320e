/** Two users of a gateway never share an idempotency key, and a retry never executes again. */
import { copyFileSync, writeFileSync } from "node:fs";
import { receiptText } from "@narses/gateway";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeJournal } from "../../../test/support/key-journal.ts";
import { withConnection, type Connection } from "../src/connection.ts";
import { ask, LogSite, type Served } from "./gateway-site.ts";

const site = new LogSite();
beforeAll(() => site.createCluster({ replicas: 1 }));
afterAll(() => site.close());

const [A, B, NEW] = ["a".repeat(24), "b".repeat(24), "n".repeat(24)];
const IN_DOUBT = { status: 410, error: { code: "IN_DOUBT" } };
const CONFLICT = { status: 409, error: { code: "IDEMPOTENCY_CONFLICT" } };

/** Starts a gateway with these lines as its tokens. All gateways sign with admin.key. */
function serve(name: string, ...lines: readonly string[]): Promise<Served> {
  writeFileSync(site.path(`${name}.tokens`), lines.join("\n"), { mode: 0o600 });
  return site.serve(`--tokens @${name}.tokens --state @${name}`);
}
const serveBoth = (name: string) => serve(name, `writer ${A} user=alice`, `writer ${B} user=bob`);

const submit = (at: Served, token: string, key: string, value = "same") =>
  ask(at, "/submit", value, { authorization: `Bearer ${token}`, "idempotency-key": key });
const connected = <T>(use: (connection: Connection) => Promise<T>) =>
  withConnection({ dir: site.path("log"), timeout: 120 }, {}, use);
const count = () => connected(async ({ client }) => (await client.query(null)).result as number);
/** Submits as a gateway does that knows no users' names. */
const submitPlain = (idempotencyKey: string) => connected(({ client }) => client.submit("same", { idempotencyKey }));

test("two users' writes with one key both execute, and once, at any gateway and with a new token", async () => {
  const before = await count();
  const key = "k".repeat(255);
  const first = await serveBoth("first");
  const [alice, bob] = await Promise.all([submit(first, A, key), submit(first, B, key)]);
  expect(new Set([alice.result, bob.result])).toEqual(new Set([before + 1, before + 2]));

  const second = await serve("second", `writer ${B} user=bob`, `writer ${NEW} user=alice`);
  expect([await submit(second, NEW, key), await submit(second, B, key)]).toEqual([alice, bob]);
  expect(await submit(second, NEW, key, "other")).toMatchObject(CONFLICT);
  const many = [{ operation: "same", idempotencyKey: key }];
  expect((await ask(second, "/submit-many", many, { authorization: `Bearer ${B}` })).outcomes).toEqual([bob]);
  expect(await count()).toBe(before + 2);
});

test("writers that share a signing key need names, however the key's file is called", async () => {
  copyFileSync(site.path("log/admin.key"), site.path("copy.key"));
  for (const second of [`writer ${B}`, `writer ${B} user=bob`, `writer ${B} copy.key`])
    await expect(serve("unnamed", `writer ${A}`, second)).rejects.toThrow(/TOKENS_INVALID.*lines 1, 2.*user=alice/);
  await serve("one-writer", `writer ${A}`, `reader ${B}`);
});

test("the only writer of a key needs no name, and gets the first result with any token", async () => {
  const { result, seq } = await submitPlain("only");
  for (const token of [A, NEW])
    expect(await submit(await serve(token, `writer ${token}`), token, "only")).toEqual({ status: 200, result, seq });
});

test("a key that was used without a name executes nothing for a named user, and the answer says so", async () => {
  await submitPlain("in the cluster");
  await connected(async ({ client, epochs }) => {
    const receipt = receiptText((await client.submit("same")).receipt, epochs.file);
    await writeJournal(site.path("upgraded"), epochs.clusterId, { "in the journal": { value: "same", receipt } });
  });
  const before = await count();
  const gateway = await serveBoth("upgraded");
  for (const key of ["in the cluster", "in the journal"]) {
    expect([await submit(gateway, A, key), await submit(gateway, B, key)]).toMatchObject([IN_DOUBT, IN_DOUBT]);
    expect(await submit(gateway, A, key, "other")).toMatchObject(CONFLICT);
  }
  expect(await count()).toBe(before);
});

test("a named user's retry executes nothing at a gateway that knows no names", async () => {
  const { result } = await submit(await serveBoth("named"), A, "back");
  await expect(submitPlain("back")).rejects.toMatchObject({ code: "IDEMPOTENCY_CONFLICT" });
  expect(await count()).toBe(result);
});
