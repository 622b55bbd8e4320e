/** A receipt shows one operation, on every way on which a caller gets one. */
import { writeFileSync } from "node:fs";
import { serialize } from "node:v8";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "../../cli/test/site.ts";
import { connect, encodeReceipt, verifyReceiptBytes, type Receipt } from "../src/index.ts";

const site = new Site();
writeFileSync(site.path("app.mjs"), "export const app = { apply: () => null, query: () => 7 };");
beforeAll(() => site.createCluster({ replicas: 1 }));
afterAll(() => site.close());

const open = () => connect({ cluster: site.path("old/cluster.json"), key: site.path("old/admin.key") });
const OPERATIONS = Array.from({ length: 70 }, (_, i) => ({ type: "add", amount: 1, memo: `customer-${i}.` }));
const memosIn = (bytes: Uint8Array) =>
  Buffer.from(bytes)
    .toString("latin1")
    .match(/customer-\d+\./g);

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
    expect([memosIn(bytes), memosIn(serialize(receipt))]).toEqual([[`customer-${index}.`], [`customer-${index}.`]]);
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
