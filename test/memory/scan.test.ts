import { execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";

const PROGRAM = fileURLToPath(new URL("scan-program.ts", import.meta.url));
/** V8 allocates in the old generation only from optimised code, and only once the young generation has its full size. */
const V8_FLAGS = [
  "--expose-gc",
  "--no-concurrent-recompilation",
  "--min-semi-space-size=16",
  "--max-semi-space-size=16",
];

test("a long scan of a database leaves its entries out of the heap's old generation", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    ...V8_FLAGS,
    "--conditions=@narses/source",
    PROGRAM,
    join(temporaryDirectory(), "state"),
  ]);
  const { pages, bytesPerPage } = JSON.parse(stdout) as { pages: number; bytesPerPage: number };
  expect(pages).toBe(50_000);
  // An entry takes about 400 bytes.
  expect(bytesPerPage).toBeLessThan(64);
});
