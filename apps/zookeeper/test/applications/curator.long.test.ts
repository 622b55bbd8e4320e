/** Tests the recipes of Curator 5.9 across two parties with grants. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { run } from "../../../../test/support/processes.ts";
import { startTwoParties } from "../../../../test/support/services/two-parties.ts";
import { LEAN_JAVA, SCRIPT } from "../support/servers.ts";

const RECIPES = fileURLToPath(new URL("Recipes.java", import.meta.url));

test.skipIf(!hasPrograms("kafka-java"))("Curator's lock, counter, barrier, cache and election work", async () => {
  const gateways = await startTwoParties(SCRIPT, ["/apps/recipes", "/tally", "/cached"]);
  const printed = await run("kafka-java", [...LEAN_JAVA, RECIPES, ...gateways]);
  expect(printed.trim().split("\n")).toEqual([
    "lock: tally 30",
    "counter: 30 values up to 30",
    "barrier: passed with [3, 3, 3]",
    "cache: [NODE_CREATED /cached, NODE_CREATED /cached/a, NODE_CHANGED /cached/a, NODE_DELETED /cached/a]",
    "election: first false, then second true",
  ]);
});
