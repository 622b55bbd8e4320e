/** A reader of the manual finds a wrong payout among 50,000 rows, repeats it on the bench, and sees the fix work. */
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { claims, ClaimsSite, RIGHT, WRONG } from "../support/claims.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeFiles } from "../support/rules-project.ts";
import { Follower } from "./follower.ts";
import { root } from "./pages.ts";

const PAGE = join(root, "apps/docs/build/inspecting.md");

test("five commands lead from a wrong payout to a tested fix", async () => {
  const site = new ClaimsSite();
  onTestFinished(() => site.close());
  await site.open();
  const settleFrom = (first: number) =>
    site.bob.submitMany(Array.from({ length: 20 }, (_, i) => ({ type: "settle", id: `c-${first + i}` })));
  for (let from = 0; from < 50_000; from += 250) await site.alice.submit({ type: "import", from, count: 250 });
  await site.bob.submit({ type: "file", id: "c-31337", amount: 9_500 });
  for (let first = 30_000; first < 32_000; first += 20) await settleFrom(first);
  const head = await site.head();

  const directory = temporaryDirectory();
  writeFiles(directory, { "package.json": '{"type": "module"}', "node_modules/.keep": "" });
  symlinkSync(join(root, "packages/narses"), join(directory, "node_modules/narses"));
  symlinkSync(site.path("log"), join(directory, "cluster"));
  symlinkSync(site.path("rules"), join(directory, "rules"));
  writeFileSync(join(directory, "app.ts"), claims(WRONG));
  writeFileSync(join(directory, "repeat.test.ts"), /```ts\n([^]*?)```/.exec(readFileSync(PAGE, "utf8"))?.[1] ?? "");
  const reader = new Follower([PAGE], directory);
  reader.prelude = `export NODE_OPTIONS=--conditions=@narses/source
    npx() { shift; NODE_OPTIONS= node node_modules/narses/bin/narses.js "$@"; }`;
  onTestFinished(() => reader.stopAll());

  await reader.follow("read payout/").ends(/payout\/c-31337 {2}\{"amount":9500,"paid":9000\}/);
  const [, seq = ""] = /^block (\d+) .*"settle"/m.exec(await reader.follow("block 1 latest").ends()) ?? [];
  await reader.follow("--save", ["812", seq]).ends(/party birch {2}\{"type":"settle","id":"c-31337"\}/);
  await reader.follow("node --test").ends(/\+ +paid: 9000/, 1);
  writeFileSync(join(directory, "app.ts"), claims(RIGHT, 2));
  await reader.follow("node --test").ends(/pass 1/);
  expect([reader.notRun, await site.head()]).toEqual([[], head]);
});
