/** The replicas of one epoch also answer bundles that an earlier epoch executed under higher limits. */
import { expect, test } from "vitest";
import { codec, codecOf, PARAMETERS, REPLICAS } from "./support/cluster.ts";
import { answersWith, receipt, reply } from "./support/samples.ts";

const lowered = codecOf(REPLICAS, { ...PARAMETERS, bundleOperationsMax: 1, batchOperationsMax: 1 });
const position = { leafIndex: 0, leafCount: 17, path: [] };

test("a reply decodes although its bundle and its block exceed the current limits", () => {
  const frame = answersWith({ ...reply, ...position });
  expect(reply.results.length).toBeGreaterThan(1);
  expect(lowered.decodeToClient(frame)).toMatchObject({ ok: true, value: { answers: { replies: [position] } } });
});

test("a receipt and its bundle decode, although the bundle could no longer be submitted", () => {
  const bytes = codec.encodeReceipt({ ...receipt, ...position });
  expect(lowered.decodeReceipt(bytes)).toMatchObject({ ok: true, value: position });
  expect(lowered.decodeExecutedBundle(receipt.bundle)).toMatchObject({ ok: true, value: { operationCount: 2 } });
  expect(lowered.decodeBundle(receipt.bundle)).toMatchObject({ ok: false });
});
