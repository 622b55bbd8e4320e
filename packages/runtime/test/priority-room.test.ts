/** Priority requests drain slowly, so each client, connection and replica has its own bound for them. */
import { replicaId, type Bundle } from "@narses/core";
import { expect, test } from "vitest";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { priorityRefusal } from "../src/intake/priority-room.ts";
import { PendingBundles, type BundleSource } from "../src/intake/pending.ts";
import { FakeConnection } from "./support/fakes.ts";

const { parameters } = testCluster().cluster;

function table(bytes = new Uint8Array(100)) {
  const pending = new PendingBundles(parameters, () => 0);
  let count = 0;
  /** Returns how many priority requests are admitted before the first refusal. */
  const fill = (clientOf: (i: number) => string, sourceOf: () => BundleSource) => {
    for (let i = 0; ; i++) {
      const bundle = {
        digest: `request ${count++}`,
        client: clientOf(i),
        claimsTurn: true,
        bytes,
      } as unknown as Bundle;
      const source = sourceOf();
      if (priorityRefusal([...pending.priorityRequests.values()], bundle, source, parameters) !== undefined) return i;
      pending.add(bundle, source);
    }
  };
  return { pending, fill };
}
const fresh = () => new FakeConnection();

test("a key has eight priority requests, a connection half of the line, and all clients a quarter of the table", () => {
  const { pending, fill } = table();
  const one = fresh();
  expect([fill(() => "a", fresh), fill(String, () => one), fill(String, fresh)]).toEqual([8, 508, 508]);
  expect([pending.size, pending.oldestMs]).toEqual([1_024, undefined]);
});

test("large priority requests take a quarter of the table's bytes", () => {
  expect(table(new Uint8Array(256 << 10)).fill(String, fresh)).toBe(256);
});

test("a backup can relay a pipeline of priority requests and one more, even into a full line", () => {
  const { fill } = table();
  fill(String, fresh);
  expect([1, 2].map((id) => fill(String, () => replicaId(id)))).toEqual([9, 9]);
});
