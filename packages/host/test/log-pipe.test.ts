import { execFileSync } from "node:child_process";
import { backends } from "@narses/crypto";
import { expect, test } from "vitest";

test("a process that logs into a pipe still loads the fastest signature backend", () => {
  const program = `
    import { backends } from "@narses/crypto";
    import { createPinoLogger } from "../src/telemetry/pino-logger.ts";
    createPinoLogger();
    console.log(backends()[0].name);`;
  const args = ["--conditions=@narses/source", "--input-type=module", "--eval", program];
  expect(
    execFileSync(process.execPath, args, {
      cwd: new URL(".", import.meta.url),
      env: { ...process.env, NODE_PATH: "" },
      encoding: "utf8",
    }).trim(),
  ).toBe(backends()[0]?.name);
}, 60_000);
