/** A receipt shows one operation, on every way on which a caller gets one. */
import { existsSync, writeFileSync } from "node:fs";
import { requestId } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Site } from "../../cli/test/site.ts";
import {
  connect,
  encodeReceipt,
  generateSeed,
  signingKeyFromSeed,
  verifyReceiptBytes,
  type Receipt,
} from "../src/index.ts";

const site = new Site();
writeFileSync(site.path("app.mjs"), "export const app = { apply: (op) => op, query: () => 7 };");
beforeAll(() => site.createCluster({ replicas: 1 }));
afterAll(() => site.close());

const open = () => connect({ cluster: site.path("old/cluster.json"), key: site.path("old/admin.key") });
const OPERATIONS = Array.from({ length: 70 }, (_, i) => ({ type: "add", amount: 1, memo: `customer-${i}.` }));
const memosIn = (bytes: Uint8Array) =>
  Buffer.from(bytes)
    .toString("latin1")
    .match(/customer-\d+\./g);

/** Returns the whole memory behind a value's bytes, which `structuredClone` would copy. */
function buffersIn(value: unknown): ReadonlySet<ArrayBufferLike> {
  if (value instanceof Uint8Array) return new Set([value.buffer]);
  return new Set(typeof value === "object" ? Object.values(value ?? {}).flatMap((part) => [...buffersIn(part)]) : []);
}

test("a receipt holds no other operation of its bundle, also if it is fetched or repeated", async () => {
  await using client = await open();
  const submit = async () => {
    const outcomes = await client.submitMany(OPERATIONS, { idempotencyKey: "salaries" });
    return outcomes.map((outcome) => (outcome.status === "fulfilled" ? outcome.value.receipt : expect.unreachable()));
  };
  const expectOnly = (receipt: Receipt, index: number): void => {
    const bytes = encodeReceipt(receipt, client.epochs.file);
    expect(verifyReceiptBytes(bytes, client.epochs.file)).toMatchObject({
      operation: OPERATIONS[index],
      isExcerpt: true,
    });
    const own = [`customer-${index}.`, `customer-${index}.`];
    expect([
      memosIn(bytes),
      memosIn(Buffer.concat([...buffersIn(receipt)].map((buffer) => new Uint8Array(buffer)))),
    ]).toEqual([own, own]);
  };
  const first = await submit();
  expect(first).toHaveLength(70);
  first.forEach(expectOnly);
  (await submit()).forEach(expectOnly);
  expectOnly(await client.receipt({ seq: first[0]?.header.seq ?? 0, operation: 69 }), 69);
});

test("equal operations with equal results have different hashes", async () => {
  await using client = await open();
  const [{ receipt }] = await Promise.all([client.query(null), client.query(null), client.query(null)]);
  const [group = new Uint8Array()] = "excerpt" in receipt ? receipt.excerpt.groups : [];
  expect(new Set(group.toHex().match(/.{64}/g)).size).toBe(3);
});

test("an operation that was sent alone keeps its client's signature", async () => {
  await using client = await open();
  const { receipt } = await client.submit(OPERATIONS[0]);
  expect(await client.verify(receipt)).not.toHaveProperty("isExcerpt");
});

test("`query --receipt` saves a proof of the answer", async () => {
  await site.ok("query null --dir @old --receipt @answer.receipt");
  expect(await site.ok("verify receipt @answer.receipt --dir @old")).toMatchObject({ valid: true, kind: "query" });
});

test("a bundle that executed before the upgrade to excerpts is still answered after it", async () => {
  const old = new Site();
  onTestFinished(() => old.close());
  await old.createCluster({ replicas: 1, parameters: { executionVersion: 2 } });
  await using client = await connect({ cluster: old.path("old/cluster.json") });
  const operations = [0, 0].map((value) => ({ kind: "apply", payload: encodePayload(value) }) as const);
  const parts = { key: signingKeyFromSeed(generateSeed()), session: 0, ridFirst: requestId(1), ackLow: 0, operations };
  const { bytes } = client.epochs.current.codec.makeBundle(parts);
  const answers = [1, 2].map((result) => ({ status: "fulfilled", value: { result } }));
  expect(await client.forward(bytes)).toMatchObject(answers);

  await old.ok("cluster plan @plan.json --upgrade --dir @old");
  await old.ok("cluster sign @plan.json --home @old/replica-0");
  await old.ok("cluster apply @plan.json --dir @old");
  await client.submit(0);
  expect(client.epochs.current.cluster.parameters.executionVersion).toBe(3);
  expect(await client.forward(bytes, { timeoutMs: 60_000 })).toMatchObject(answers);
});

test("`read --prove` saves no proof that shows other keys, unless it is told to", async () => {
  const full = new Site();
  onTestFinished(() => full.close());
  const fill = "for (let i = 0; i < 20_000; i++) store.put(`row/${i}`, i)";
  writeFileSync(full.path("app.mjs"), `export const app = { apply(_, { store }) { ${fill}; } };`);
  await full.createCluster({ replicas: 1, parameters: { stateBits: 12, workMax: 0 } });
  await full.ok("submit null --dir @old");
  const read = "read row/7 --dir @old --prove @row.proof";
  await expect(full.ok(read)).rejects.toThrow("PROOF_SHOWS_OTHER_KEYS");
  expect(existsSync(full.path("row.proof"))).toBe(false);
  await full.ok(`${read} --with-other-keys`);
  expect(await full.ok("verify state @row.proof --dir @old")).toMatchObject({ valid: true, value: 7 });
});
