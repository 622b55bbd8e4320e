/** Follows the README's three uses with the package managers other than npm. */
import { test } from "vitest";
import { newProject } from "./installed.ts";
import { packedTarball } from "./tarball.ts";
import { expectThreeUses } from "./tools.ts";

test.each([
  ["pnpm@12.31.0", "pnpm", ["--allow-build=classic-level", "--allow-build=esbuild"]],
  ["pnpm@10.34.8", "pnpm", []],
  ["yarn@1.22.22", "yarn", []],
  ["@yarnpkg/cli-dist@4.19.0", "yarn", []],
])("the README's three uses work with %s", async (release, manager, flags) => {
  expectThreeUses(newProject(), manager, release, await packedTarball(), flags);
});
