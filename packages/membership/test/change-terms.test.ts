/** Tests how a reconfiguration gets its expiry. */
import { expect, test } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { changeTo, expiryNoteOf, termsOf, withExpiry } from "../src/index.ts";

const next = clusterOf(4);
const change = changeTo(next);

test.each([-1, 0.5, Number.NaN, 1e15])("an expiry of %d is refused, because no replica could read it", (time) => {
  expect(() => withExpiry(change, time)).toThrow(RangeError);
});

test("the note in a plan gives its expiry to that plan's configuration, and to no other", () => {
  const expiring = withExpiry(change, 5_000);
  const noted = { ...next, genesis: expiryNoteOf(expiring) };
  expect(changeTo(noted)).toEqual(expiring);
  expect(termsOf(changeTo({ ...noted, appVersion: 2 })).expiresAtMs).toBeUndefined();
});

test("a change without an expiry has no note", () => {
  expect(expiryNoteOf(change)).toBeUndefined();
});
