/** Tests the recipes of the example on the test bench, and its documents against a server that lies. */
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import * as fc from "fast-check";
import { createTestBench, testKey } from "narses/testing";
import { expect, test } from "vitest";
import { app, parcels } from "../../apps/docs/examples/parcels/app.ts";
import { fetchDocument, keepDocument } from "../../apps/docs/examples/parcels/documents.ts";
import { temporaryDirectory } from "../support/directories.ts";

const NAMES = ["alice", "bob", "carol"];
const genesis = Object.fromEntries(NAMES.map((name) => [name, testKey(name)]));
const openBench = () => createTestBench(app, { genesis, guard: false });
const register = (label: string, grams = 0) => ({ type: "register", label, contents: "", grams }) as const;

test("the totals equal a count over the rows after any writes", async () => {
  const name = fc.constantFrom(...NAMES);
  const writes = fc.array(fc.record({ label: fc.constantFrom("a", "b", "c"), grams: fc.nat(1e6), to: name }));
  const property = fc.asyncProperty(writes, async (all) => {
    const bench = await openBench();
    for (const { label, grams, to } of all) {
      const parcel = parcels.get(bench.store, `alice.${label}`);
      if (parcel === undefined) bench.apply(register(label, grams));
      else bench.apply({ type: "handOver", id: parcel.id, to }, { as: parcel.holder });
    }
    for (const holder of NAMES) {
      const rows = parcels.all(bench.store).filter(({ value }) => value.holder === holder);
      const sum = rows.reduce((total, { value }) => total + (value.grams ?? 0), 0);
      expect(bench.query({ type: "totals", holder })).toEqual({ count: rows.length, sum });
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

test("the history of a row has its own revisions in pages, with their signers and times", async () => {
  const bench = await openBench();
  for (const label of ["P1", "P10"]) bench.apply(register(label));
  for (let i = 0; i < 100; i++) bench.apply({ type: "handOver", id: "alice.P1", to: i < 99 ? "alice" : "bob" });
  bench.advance(5);
  bench.apply({ type: "handOver", id: "alice.P1", to: "carol" }, { as: "bob" });
  const newest = bench.query({ type: "history", id: "alice.P1" });
  const oldest = bench.query({ type: "history", id: "alice.P1", before: newest.at(-1)?.number });
  expect([...newest, ...oldest].map(({ number }) => number)).toEqual(Array.from({ length: 102 }, (_, i) => 102 - i));
  expect(newest[0]).toMatchObject({ time: bench.time, signer: testKey("bob"), row: { holder: "carol" } });
  expect(bench.query({ type: "history", id: "alice.P10" })).toHaveLength(1);
});

test("a job is added once, only its party settles it, and the first outcome stays", async () => {
  const bench = await openBench();
  const id = "alice.P1";
  const insure = () => bench.apply({ type: "insure", id, cents: 5 });
  const open = (party: string) => bench.query({ type: "openJobs", party, after: null }).map((job) => job.id);
  const settle = (answer: string, as: string) =>
    bench.apply({ type: "settle", key: `insure/${id}`, outcome: { status: 200, answer } }, { as });
  bench.apply(register("P1"));
  insure();
  expect([open("alice"), open("bob")]).toEqual([[`insure/${id}`], []]);
  expect(() => settle("forged", "bob")).toThrow(expect.objectContaining({ code: "NOT_YOUR_JOB" }));
  for (const answer of ["first", "second"]) settle(answer, "alice");
  expect([open("alice"), bench.query({ type: "policy", id })?.answer]).toEqual([[], "first"]);
  expect(insure).toThrow(expect.objectContaining({ code: "DONE_BEFORE" }));
});

test("only the holder attaches a waybill, and nobody replaces it", async () => {
  const bench = await openBench();
  const attach = (digit: string, as: string) =>
    bench.apply({ type: "attach", id: "alice.P1", sha256: digit.repeat(64), size: 1 }, { as });
  bench.apply(register("P1"));
  expect(() => attach("a", "bob")).toThrow(expect.objectContaining({ code: "NOT_HOLDER" }));
  attach("b", "alice");
  expect(() => attach("c", "alice")).toThrow(expect.objectContaining({ code: "DONE_BEFORE" }));
  expect(bench.query({ type: "waybill", id: "alice.P1" })).toEqual({ party: "alice", sha256: "b".repeat(64), size: 1 });
});

test.each<[string, (response: ServerResponse) => unknown, RegExp]>([
  ["changes a byte", (response) => response.end("waybilL"), /another document/],
  ["cuts it short", (response) => response.end("way"), /another document/],
  ["sends more, and never ends", (response) => response.write("waybill and more"), /more than the 7 bytes/],
  ["has lost it", (response) => response.writeHead(404).end(), /status 404/],
])("a document is refused if its party %s", async (_name, answer, problem) => {
  const folder = temporaryDirectory();
  const fingerprint = await keepDocument(folder, Buffer.from("waybill"));
  expect([readdirSync(folder), readFileSync(join(folder, fingerprint.sha256), "utf8")]).toEqual([
    [fingerprint.sha256],
    "waybill",
  ]);
  await using server = createServer((_request, response) => void answer(response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  await expect(
    fetchDocument(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, fingerprint),
  ).rejects.toThrow(problem);
  server.closeAllConnections();
});
