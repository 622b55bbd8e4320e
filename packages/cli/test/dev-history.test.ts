import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { History } from "../src/dev/history.ts";

test("the history of `narses dev` keeps bytes as bytes, and hex text as text", () => {
  const file = join(temporaryDirectory(), "operations.jsonl");
  const entries = [{ data: [Uint8Array.of(0, 255)] }, { data: ["00ff"] }].map((operation, n) => ({ n, operation }));
  const history = new History(file);
  for (const entry of entries) history.add(entry);
  expect(new History(file).entries).toEqual(entries);
  history.replace(entries);
  expect(new History(file).entries).toEqual(entries);
});
