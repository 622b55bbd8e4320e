import { changeTo, configDigestOf, judgeChange, signersOf, termsOf, withPredecessor } from "@narses/client";
import { NULL_DIGEST, type ClusterConfig } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { parseCluster } from "@narses/host";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readPlan } from "../../admin/src/change/plan-file.ts";
import { routeTo } from "../../admin/src/change/route.ts";

const keyOf = (name: string) => Buffer.from(namedTestKey(name).publicKey).toString("hex");

/** Each letter stands for one replica. */
const clusterOf = (letters: string): ClusterConfig =>
  parseCluster({
    version: 1,
    name: "route",
    f: Math.floor((letters.length - 1) / 3),
    replicas: [...letters].map((letter, id) => ({
      id,
      publicKey: keyOf(letter),
      networkKey: keyOf(`${letter}!`),
      addresses: [letter],
    })),
  });

test.each([
  ["a", "abcd", [], ["ab", "abc", "abcd"]],
  ["abcd", "abcdefg", [], ["abcdef", "abcdefg"]],
  ["abcd", "xyzd", [2], ["abzd", "xbzd", "xyzd"]],
  ["abcdefg", "abcd", [], ["abcd"]],
])("the way from %s to %s, with %j down, is %j, and the replicas accept each step", (from, to, down, expected) => {
  let current = clusterOf(from);
  const route = routeTo(current, clusterOf(to), down);
  expect(route.map(({ replicas }) => replicas.flatMap(({ addresses }) => addresses).join(""))).toEqual(expected);
  for (const next of route) {
    const change = withPredecessor(changeTo(next), configDigestOf(current));
    expect(judgeChange({ clusterId: NULL_DIGEST, current, isRetired: () => false }, change)).toMatchObject({
      code: "CHANGE_UNSIGNED",
    });
    current = next;
  }
});

test("a stored plan in steps keeps its valid signatures, and its second step names the first", async () => {
  const steps = await readPlan(fileURLToPath(new URL("stored/plan-3.json", import.meta.url)));
  expect(steps.map(({ clusterId, change }) => signersOf(clusterId, change).length)).toEqual([1, 1]);
  expect(steps.map(({ change }) => termsOf(change).after).at(-1)).toBe(configDigestOf(steps[0].next));
});
