/** A reader adds nothing to the chain, and one faulty replica can neither deceive it nor hold it up. */
import { expect, test } from "vitest";
import { openReader } from "../src/client/reader.ts";
import { prepareFile } from "../src/import/file.ts";
import { applied, openNewBench } from "./bench-ledger.ts";
import { answerCall, fakeConnection, type FakeOptions } from "./fake-client.ts";

const { signal } = new AbortController();
const NEVER = new Promise(() => undefined);

async function lookUp(onCall: NonNullable<FakeOptions["onCall"]>, bench = openNewBench()) {
  let ordered = 0;
  const reader = await openReader(fakeConnection(bench, "bank", { onCall, onQuestion: () => ordered++ }), signal);
  const balances: Record<string, string | undefined> = {};
  await reader.lookUp(
    ["a", "nobody"],
    (id) => ({ type: "account", id }),
    (id, { holdings }) => (balances[id] = holdings[0]?.balance),
  );
  return { balances, ordered };
}
const RIGHT = { a: "100.00" };
const forged = { holdings: [{ balance: "7.00" }] };

test.each<[string, unknown]>([
  ["lies", { value: [forged, forged], seq: 99 }],
  ["hides an account", { value: [null, null], seq: 99 }],
  ["answers nonsense", { value: [1n, 2n], seq: 99 }],
  ["answers too much", { value: [forged, forged, forged], seq: 99 }],
  ["is silent", NEVER],
])("a replica that %s changes nothing", async (_, answer) => {
  const onCall = (replica: number, method: string) => (replica === 0 && method === "app-query" ? answer : undefined);
  expect(await lookUp(onCall)).toEqual({ balances: RIGHT, ordered: 0 });
});

test("a liar cannot bring back an old state with the help of a replica that lags", async () => {
  const [old, bench] = [openNewBench(), openNewBench()];
  applied(
    bench.apply("alice", { type: "transfer", from: "a", to: "b", asset: "EUR", amount: "1", idempotencyKey: "k" }),
  );
  const onCall = (replica: number, method: string, params: unknown) => {
    if (replica > 1 || method !== "app-query") return undefined;
    return { ...(answerCall(old, method, params) as object), ...(replica === 0 && { seq: bench.seq }) };
  };
  expect((await lookUp(onCall, bench)).balances).toEqual({ a: "99.00" });
});

test.each<[string, NonNullable<FakeOptions["onCall"]>]>([
  ["refuse local questions", (_, method) => (method === "app-query" ? Promise.reject(new Error("no")) : undefined)],
  ["name a block that never comes", (_, method) => (method === "mark" ? { epoch: 0, mark: 1e9 } : undefined)],
])("the questions are ordered if the replicas %s", async (_, onCall) => {
  expect(await lookUp(onCall)).toEqual({ balances: RIGHT, ordered: 2 });
});

test("a dry run orders nothing, and no call exceeds what a replica takes", async () => {
  const rows = Array.from({ length: 500 }, (_, i) => `${i},a,new${i},0.01,EUR,${"給".repeat(140)}`);
  const sizes: number[] = [];
  const connection = fakeConnection(openNewBench(), "alice", {
    onQuestion: () => expect.unreachable(),
    onSubmit: () => expect.unreachable(),
    onCall: (_replica, _method, params) => void sizes.push(Buffer.byteLength(JSON.stringify(params))),
  });
  const file = Buffer.from(["id,from,to,amount,asset,reference", ...rows].join("\n"));
  const options = { name: "file", batchId: "run", newAccounts: "any", dryRun: true, signal } as const;
  expect((await prepareFile(connection, file, options)).plan.accounts).toHaveLength(500);
  expect(Math.max(...sizes)).toBeLessThan(64 << 10);
});
