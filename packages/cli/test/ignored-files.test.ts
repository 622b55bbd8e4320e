/** Asks git what the generated `.gitignore` files keep out of a commit. */
import { execFileSync } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";
import { Site } from "./site.ts";

const PRIVATE = [
  ...["alice.key", "tokens", "gateway.tokens", "pass.txt", "replica-0/data/blocks/0", "gateway/000003.log"],
  ...["any/000005.ldb", "any/CURRENT", "monday.snapshot", "history/1-9.blocks", "app.sqlite", "app.db-wal"],
];
const PUBLIC = ["cluster.json", "replica-0/replica.json", "src/tokens/index.ts", "app.ts"];

test.each(["new @made", "init @made"])("`%s` keeps keys and data out of commits", async (line) => {
  const site = new Site();
  onTestFinished(() => site.close());
  await site.ok(line);
  const git = (...words: string[]) => execFileSync("git", words, { cwd: site.path("made"), encoding: "utf8" });
  git("init", "--quiet");
  expect(
    git("check-ignore", ...PRIVATE, ...PUBLIC)
      .trim()
      .split("\n"),
  ).toEqual(PRIVATE);
});
