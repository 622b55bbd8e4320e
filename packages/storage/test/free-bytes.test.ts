/** Gives `freeBytesOf` the numbers that Docker Desktop's mounts report. */
import { statfsSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { freeBytesOf } from "../src/files/free-bytes.ts";

vi.mock("node:fs", { spy: true });
const VIRTIOFS = { type: 0x65735546, bsize: 1 << 20, blocks: 9_000, bavail: 1_000 };
const reporting = (numbers: object) => vi.mocked(statfsSync).mockReturnValueOnce(numbers as never);

test("blocks are counted in frsize where Node reports it", () => {
  reporting({ ...VIRTIOFS, frsize: 4_096 });
  expect(freeBytesOf(".")).toBe(4_096_000);
});

test.runIf(process.platform === "linux")("without frsize, the unit of a FUSE mount comes from stat", () => {
  const { bsize } = statfsSync(".");
  reporting(VIRTIOFS);
  expect(freeBytesOf(".")).toBe(1_000 * bsize);
  reporting(VIRTIOFS);
  expect(freeBytesOf("no such directory")).toBeUndefined();
});
