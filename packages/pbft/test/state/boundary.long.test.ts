/**
 * Extends `boundary.test.ts` with a disk that may be lost at any time. The replica then has amnesia, stays silent, and
 * votes again in a view that begins without it.
 */
import { expect, test } from "vitest";
import { explore } from "../support/boundary.ts";

test.each([
  ["a backup", 1, "current"],
  ["the primary", 0, "current"],
  ["under release 0.3, a backup", 1, "0.3"],
] as const)(
  "%s with amnesia signs nothing for a slot above the last one",
  (_who, self, release) => {
    const { restored, violation } = explore({ release, self, logWindow: 1, last: 2, forgets: true });
    expect(violation).toBeUndefined();
    expect(restored).toBeGreaterThan(100);
  },
  600_000,
);
