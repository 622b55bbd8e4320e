import { expect, test } from "vitest";
import { TableSet } from "../src/level/table-set.ts";
import { hasher } from "./helpers.ts";

test("a set of tables finds the same tables for a range as a look at each of them", () => {
  const text = (key: number) => String(key).padStart(4, "0");
  const tables = Array.from({ length: 200 }, (_, i) => {
    const [first = 0, width = 0] = hasher.sha256(Uint8Array.of(i));
    return { name: text(i), bytes: 0, first: text(first), last: text(first + (i % 20 === 0 ? width : width % 4)) };
  });
  const set = new TableSet(tables);
  for (const table of tables.splice(0, 50)) set.delete(table);
  expect(set.size).toBe(150);
  for (let key = 0; key < 520; key++) {
    const [lowest, highest] = [text(key), text(key + (key % 3))];
    const expected = tables.filter(({ first, last }) => first <= highest && lowest <= last);
    expect(new Set(set.overlapping(lowest, highest))).toEqual(new Set(expected));
  }
});
