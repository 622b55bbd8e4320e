/** Tests the recipes of Curator 5.9 against `narses-zookeeper dev`. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { run } from "../../../../test/support/processes.ts";
import { LEAN_JAVA, startDev } from "../support/servers.ts";

const RECIPES = fileURLToPath(new URL("Recipes.java", import.meta.url));

test.skipIf(!hasPrograms("kafka-java"))("Curator's lock, counter, barrier, cache and election work", async () => {
  const printed = await run("kafka-java", [...LEAN_JAVA, RECIPES, `127.0.0.1:${await startDev()}`]);
  expect(printed.trim().split("\n")).toEqual([
    "lock: tally 30",
    "counter: 30 values up to 30",
    "barrier: passed with [3, 3, 3]",
    "cache: [NODE_CREATED /cached, NODE_CREATED /cached/a, NODE_CHANGED /cached/a, NODE_DELETED /cached/a]",
    "election: first false, then second true",
  ]);
});
