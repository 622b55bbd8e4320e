/** Describes the error of a verifier, for `toThrow`. */
import { expect } from "vitest";
import type { FailedCheck } from "../../src/verify/invalid.ts";

export const failing = (check: FailedCheck, code = "RECEIPT_INVALID"): Error =>
  expect.objectContaining({ code, data: expect.objectContaining({ check }) as unknown }) as Error;
