import { expect, test } from "vitest";
import { simulate } from "../src/index.ts";

test("a mirror starts even if the epoch changes before any replica has answered it", async () => {
  const { outcome, detail, reads } = await simulate({ seed: 2905121, n: 4, chaosMs: 1_000, mirrors: 1 });
  expect(outcome, detail).toBe("ok");
  expect(reads).toBeGreaterThan(0);
});

test("replicas and mirrors keep the cluster's stateBits across reconfigurations", async () => {
  const options = { seed: 2905121, n: 4, chaosMs: 1_000, mirrors: 1, changes: 1, parameters: { stateBits: 12 } };
  const { outcome, detail } = await simulate(options);
  expect(outcome, detail).toBe("ok");
});
