/** Input that is nested far beyond any limit must be refused, and must not overflow the stack. */
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { SOLO } from "./generator/signers.ts";
import { OurVerifier } from "./our-verdict.ts";
import type { Input } from "./vector.ts";

const DEPTH = 100_000;
const DEEP = "[".repeat(DEPTH) + "]".repeat(DEPTH);
const cluster = SOLO.text;

test.each<[code: string, input: Input]>([
  ["CONFIG_INVALID", { form: "cluster", cluster: `${cluster.slice(0, -1)},"genesis":${DEEP}}` }],
  ["RECEIPT_FILE", { form: "receipt-file", cluster, bytes: Buffer.from(`{"receipt":"AAAA","result":${DEEP}}`) }],
  ["REQUEST_INVALID", { form: "value", bytes: Buffer.alloc(DEPTH, 0x91) }],
])("deep nesting is refused with %s", async (code, input) => {
  expect(await new OurVerifier(temporaryDirectory()).verdictOn(input)).toMatchObject({ valid: false, code });
});
