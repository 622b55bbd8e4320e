/** The frames and records of the compact view change. */
import { expect, test } from "vitest";
import { TAG } from "../../src/index.ts";
import { codec, sign } from "../support/cluster.ts";
import { compactMessages, compactRecords, patch, report, stored, viewChangeBody } from "../support/samples.ts";

const { bytes } = report(1);
const [VIEW, DONE, COUNT, CLAIM] = [8, 16, 24, 28];
const ZERO = Array.from({ length: 8 }, () => 0);
const record = (name: string) => stored.find((sample) => sample.name === `record ${name}`)?.bytes ?? new Uint8Array();

test("the compact frames and records decode to what was encoded", () => {
  for (const value of Object.values(compactMessages))
    expect(codec.decodePeer(codec.encodePeer(value))).toEqual({ ok: true, value });
  for (const value of Object.values(compactRecords))
    expect(codec.decodeRecord(codec.encodeRecord(value))).toEqual(value);
  expect(bytes).toHaveLength(92 + 2 * 16);
});

test.each([
  ["view 0", patch(bytes, VIEW, ...ZERO)],
  ["a view above 2^53", patch(bytes, VIEW, 1)],
  ["a done above 2^53", patch(bytes, DONE, 1)],
  ["more claims than the window", patch(bytes, COUNT, 1)],
  ["more claims than bytes", patch(bytes, COUNT + 3, 16)],
  ["a claim for slot 0", patch(bytes, CLAIM, ...ZERO)],
  ["a claim above 2^53", patch(bytes, CLAIM, 1)],
  [
    "certificates both inside and attached",
    codec.encodePeer({ type: "view-change", signed: sign(viewChangeBody(1)), certificates: [] }),
  ],
])("a report with %s is refused", (_what, frame) => {
  expect(codec.decodePeer(frame).ok).toBe(false);
});

test.each([
  ["a done above 2^53", patch(record("compact view-left"), record("compact view-left").length - 8, 1)],
  ["a base above 2^53", patch(record("rejoined"), record("rejoined").length - 8, 1)],
  ["a NEW-VIEW of the other form", patch(record("new-view"), 1, TAG.RECORD_COMPACT_NEW_VIEW)],
])("a record with %s is corrupt", (_what, damaged) => {
  expect(() => codec.decodeRecord(damaged)).toThrow(expect.objectContaining({ code: "DATA_CORRUPT" }));
});
