/** Uses `narses serve` on a cluster that remembers no idempotency keys, with a journal that holds some. */
import type { AppClient } from "@narses/client";
import { requestId, seqNum, sessionNumber } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { receiptText } from "@narses/gateway";
import { encodePayload } from "@narses/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeJournal } from "../../../test/support/key-journal.ts";
import { withConnection, type Connection } from "../src/connection.ts";
import { ask, LogSite, type Served } from "./gateway-site.ts";

const site = new LogSite();
beforeAll(() => site.createCluster({ replicas: 1, parameters: { idempotencyMs: 0 } }));
afterAll(() => site.close());

const connected = <T>(use: (connection: Connection) => Promise<T>) =>
  withConnection({ dir: site.path("log"), timeout: 120 }, {}, use);
const submit = (at: Served, value: unknown, key: string) => ask(at, "/submit", value, { "idempotency-key": key });
const count = () => connected(async ({ client }) => (await client.query(null)).result as number);

test.each([
  ["was never sent", false, "nothing"],
  ["was executed", true, "nothing"],
  ["was executed and acknowledged", true, "acknowledged"],
  ["was acknowledged without being executed", false, "acknowledged"],
  ["was executed before its session was evicted", true, "evicted"],
  ["was not sent before its session was evicted", false, "evicted"],
])("an operation executes at most once if its stored bundle %s", async (name, isSent, then) => {
  const state = name.replaceAll(" ", "-");
  const before = await count();
  await connected(async ({ client, epochs }) => {
    const { seq } = await client.query(null);
    const sign = (session: number, rid: number, kind: "apply" | "query") =>
      epochs.current.codec.makeBundle({
        key: namedTestKey(name),
        session: sessionNumber(seqNum(seq), session),
        ridFirst: requestId(rid),
        ackLow: rid - 1,
        operations: [{ kind, payload: encodePayload(name) }],
      }).bytes;
    const forward = (bytes: Uint8Array) => (client as AppClient).forward(bytes);
    await forward(sign(0, 1, "query"));
    const bundle = sign(0, 2, "apply");
    if (isSent) await forward(bundle);
    if (then === "acknowledged") await forward(sign(0, 3, "query"));
    if (then === "evicted") for (let session = 1; session <= 8; session++) await forward(sign(session, 1, "query"));
    await writeJournal(site.path(state), epochs.clusterId, { k: { value: name, bundle: bundle.toBase64() } });
  });
  const gateway = await site.serve(`--state @${state}`);
  const isSettled = then === "nothing";
  const answer = isSettled ? { status: 200, result: before + 1 } : { status: 410, error: { code: "IN_DOUBT" } };
  expect(await Promise.all([submit(gateway, name, "k"), submit(gateway, name, "k")])).toMatchObject([answer, answer]);
  expect(await count()).toBe(isSettled || isSent ? before + 1 : before);
  await gateway.stop();
});

test("a new key needs the plan, and a stored one keeps its answer before and after it", async () => {
  const first = await connected(async ({ client, epochs }) => {
    const { result, seq, receipt } = await client.submit("old");
    const entry = { value: "old", receipt: receiptText(receipt, epochs.file) };
    await writeJournal(site.path("state"), epochs.clusterId, { old: entry });
    return { status: 200, result: result as number, seq };
  });
  const gateway = await site.serve("--state @state");
  expect(await submit(gateway, "old", "old")).toEqual(first);
  expect(await submit(gateway, "other", "old")).toMatchObject({ error: { code: "IDEMPOTENCY_CONFLICT" } });
  const message: unknown = expect.stringMatching(/cluster plan .*--upgrade/);
  expect(await submit(gateway, "new", "new")).toMatchObject({ status: 409, error: { code: "RULES_OLD", message } });

  await site.change("log", "--upgrade", ["log/replica-0/replica.key"]);
  expect(await submit(gateway, "old", "old")).toEqual(first);
  for (let attempt = 0; attempt < 2; attempt++)
    expect(await submit(gateway, "new", "new")).toMatchObject({ status: 200, result: first.result + 1 });
});
