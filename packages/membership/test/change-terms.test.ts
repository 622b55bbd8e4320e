/** Tests how a reconfiguration gets its expiry. */
import { expect, test } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { changeTo, withExpiry } from "../src/index.ts";

const next = clusterOf(4);
const change = changeTo(next);

test.each([-1, 0.5, Number.NaN, 1e15])("an expiry of %d is refused, because no replica could read it", (time) => {
  expect(() => withExpiry(change, time)).toThrow(RangeError);
});
