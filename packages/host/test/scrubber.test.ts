import { expect, test } from "vitest";
import { restAfter } from "../src/repair/scrubber.ts";

test("the scrub rests twenty times as long as a pass took, between a minute and a day", () => {
  const restMinutes = [0, 1, 30, 10_000].map((minutes) => restAfter(minutes * 60_000) / 60_000);
  expect(restMinutes).toEqual([1, 20, 600, 24 * 60]);
});
