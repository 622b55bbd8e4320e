import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freeBytesOf, openStateStore } from "@narses/storage";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { defineStateMachine } from "@narses/core";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica } from "../src/index.ts";

vi.mock("@narses/storage", async (original) => {
  const real = await original<{ openStateStore: typeof openStateStore }>();
  return { ...real, openStateStore: vi.fn(real.openStateStore), freeBytesOf: vi.fn() };
});

test("the state store learns how much room the disk has beyond the reserve, so that it can clean in time", async () => {
  const [port = 0] = await reservePorts(1);
  const { homes } = await createCluster(join(temporaryDirectory(), "cluster"), { replicas: 1, port });
  const [home = ""] = homes;
  const path = join(home, "replica.json");
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), diskReserveBytes: 2 ** 28 }));
  const replica = await startReplica({ home, app: defineStateMachine({ apply: () => null }), logger: silentLogger });
  onTestFinished(() => replica.stop());

  const [options] = vi.mocked(openStateStore).mock.lastCall ?? [];
  vi.mocked(freeBytesOf).mockReturnValue(2 ** 28 + 5_000);
  expect([options?.spareBytes?.(), options?.reserveBytes]).toEqual([5_000, 2 ** 28]);
});
