import { readdirSync } from "node:fs";
import { join } from "node:path";
import { defineStateMachine } from "@narses/core";
import { expect, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";

vi.mock("classic-level", () => {
  throw new TypeError("No native build was found for platform=freebsd arch=arm64");
});

test("without a LevelDB binary, a start fails with the list of supported platforms and writes nothing", async () => {
  const { silentLogger } = await import("@narses/runtime");
  const { createCluster, startReplica } = await import("../src/index.ts");
  const directory = temporaryDirectory();
  const {
    homes: [home = ""],
  } = await createCluster(join(directory, "cluster"), { replicas: 1 });
  const before = readdirSync(home);
  await expect(
    startReplica({ home, app: defineStateMachine({ apply: () => null }), logger: silentLogger }),
  ).rejects.toMatchObject({
    code: "PLATFORM_UNSUPPORTED",
    message: expect.stringMatching(/LevelDB.* cannot be loaded on \w+ \w+: run replicas on Linux/) as string,
  });
  expect(readdirSync(home)).toEqual(before);
});
