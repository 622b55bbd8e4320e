/** Tests reads that take several turns, and requests that exceed the budget of work. */
import { once } from "node:events";
import { connect } from "node:net";
import { AnswerBuilder } from "@narses/coordination/gateway";
import { expect, onTestFinished, test } from "vitest";
import { indented } from "../../src/http/json-steps.ts";
import { WaitingQueries, type Query } from "../../src/service/waiting-queries.ts";
import { startInProcess } from "../support/in-process.ts";

test("indenting gives the text of JSON.stringify, also across parts", async () => {
  const item = { 'é"\\': ['\\"', "[{,:", [], {}, [[-1.5, null]], { a: { b: true } }], "": "\\" };
  const value = Array<object>(500).fill(item);
  const text = await new AnswerBuilder().run(indented(JSON.stringify(value)));
  expect(text.toString() === `${JSON.stringify(value, undefined, 4)}\n`).toBe(true);
});

test("indenting pauses after each part of 64 KiB", () => {
  const json = JSON.stringify(Array(10).fill("x".repeat(64 << 10)));
  // Only a step that has indented something reports new bytes. The later steps join the parts.
  expect([...indented(json)].filter((bytes) => bytes > 0)).toHaveLength(10);
});

test("a blocking query misses no change that comes during one of its reads", async () => {
  const waiting = new WaitingQueries((read, answer) => answer.run(read(undefined as never)));
  const results = [
    { index: 1, body: "old" },
    { index: 2, body: "old" },
    { index: 3, body: "new" },
  ];
  const query: Query = {
    id: "q",
    topic: "nodes",
    *read() {
      const result = results.shift()!;
      yield 2 << 20;
      if (results.length > 0) waiting.notify(["nodes"]);
      return result;
    },
  };
  const wait = { index: 1, timeoutMs: 20_000, allowsStale: true, onClose: () => undefined };
  expect((await waiting.wait(query, wait))?.index).toBe(3);
});

test("a large prefix is read whole, and a transaction over the budget gets 413 and changes nothing", async () => {
  const api = await startInProcess();
  const value = "x".repeat(500_000);
  for (let i = 0; i < 4; i++) await api.put(`kv/big/${i}`, value);
  const { json } = await api.get("kv/big?recurse&pretty");
  expect(json.map(({ Value }: { Value: string }) => atob(Value) === value)).toEqual([true, true, true, true]);

  const steps = (step: (i: number) => object) => Array.from({ length: 128 }, (_, i) => ({ KV: step(i) }));
  for (const part of "ab")
    await api.put(
      "txn",
      steps((i) => ({ Verb: "set", Key: `k/${part}${i}` })),
    );
  const heavy = steps((i) => (i === 0 ? { Verb: "set", Key: "mark" } : { Verb: "get-tree", Key: "k/" }));
  expect(await api.call("PUT", "txn", heavy)).toMatchObject({
    status: 413,
    text: expect.stringMatching(/workMax.*split/),
  });
  expect((await api.get("kv/mark")).status).toBe(404);
});

test("a node that is too large for one operation can still be removed", async () => {
  const api = await startInProcess();
  const Tags = Array<string>(15_000).fill("");
  for (let i = 0; i < 18; i++)
    await api.put("catalog/register", { Node: "large", Address: "10.0.0.1", Service: { Service: `s${i}`, Tags } });
  await api.put("catalog/deregister", { Node: "large" });
  expect((await api.get("catalog/node/large")).json).toBeNull();
});

test("a small read overtakes a large one that has begun", async () => {
  const api = await startInProcess();
  for (let i = 0; i < 16; i++) await api.put(`kv/big/${i}`, "x".repeat(500_000));
  const [large, small] = [0, 1].map(() => {
    const socket = connect(Number(api.address.split(":")[1]), "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    return async (path: string) => {
      socket.write(`GET /v1/kv/${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
      await once(socket, "data");
      return path;
    };
  });
  for (const ask of [large!, small!]) await ask("none?stale");
  const reading = large!("big?recurse&stale");
  await small!("none?stale");
  expect(await Promise.race([reading, small!("none?stale")])).toBe("none?stale");
  await reading;
});
