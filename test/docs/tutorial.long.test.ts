/** Follows the tutorial's pages with the packed tarball. */
import { test } from "vitest";
import { newProject } from "../package/installed.ts";
import { packedTarball } from "../package/tarball.ts";
import { followTutorial } from "./follow-tutorial.ts";

test("the commands of the tutorial hold two auctions", async () => {
  await followTutorial(newProject().directory, await packedTarball());
});
