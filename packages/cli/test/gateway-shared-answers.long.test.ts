/** Pages that ask the same live question share its run, unless the handler has looked at the caller or its party. */
import { writeFileSync } from "node:fs";
import { connectGateway, type LiveAnswer } from "@narses/client";
import { toHex } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { loadRules } from "@narses/rules";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../../../test/support/wait.ts";
import { Answerer } from "../../mirror/src/live/answerer.ts";
import { LogSite, type Served } from "./gateway-site.ts";

const RULES = `const hex = (key) => Buffer.from(key).toString("hex");
export const app = {
  partyOf: (key, { store }) => (store.get(hex(key)) === "gone" ? undefined : (store.get(hex(key)) ?? "acme")),
  apply([key, value], { store }) { store.put(key, value); },
  query(asked, { store, caller }) {
    const news = store.get("news") ?? "none";
    if (asked === "party") return caller().party + " " + news;
    return asked === "secret" && news === "private" ? hex(caller().publicKey) : news;
  },
};`;

const site = new LogSite();
let gateway: Served;

beforeAll(async () => {
  writeFileSync(site.path("app.ts"), RULES);
  await site.ok("build @app.ts --out @rules");
  await site.ok("key new @gateway.key");
  await site.ok(`init @log --replicas 1 --app @rules --clients application --port ${await site.port()}`);
  site.app = await loadRules(site.path("rules"));
  await site.restart();
  gateway = await site.serve("--key @gateway.key --state @state --app @rules --mirror --forward-only");
});
afterAll(() => site.close());

async function openPage(party: string, question: string) {
  const key = signingKeyFromSeed(generateSeed());
  const client = await connectGateway({ url: gateway.url, clusterId: gateway.clusterId, key });
  onTestFinished(() => client.close());
  const hex = toHex(key.publicKey);
  await client.submit([hex, party]);
  const seen: LiveAnswer[] = [];
  client.live(question, (answer) => seen.push(answer));
  const shows = (result: string) => eventually(() => expect(seen.at(-1)?.result).toBe(result));
  return { client, hex, seen, shows };
}

const openPages = (question: string) =>
  Promise.all([openPage("acme", question), openPage("birch", question), openPage("birch", question)]);

test("a write runs an equal question once for the pages of two parties, and an expelled page gets no more", async () => {
  const pages = await openPages("news");
  const [writer, expelled, staying] = pages;
  await writer.client.submit(["news", "first"]);
  for (const page of pages) await page.shows("first");
  const runs = vi.spyOn(Answerer.prototype, "answer");
  onTestFinished(() => runs.mockRestore());
  await writer.client.submit(["news", "second"]);
  for (const page of pages) await page.shows("second");
  expect(runs).toHaveBeenCalledTimes(1);

  await Promise.all([writer.client.submit([expelled.hex, "gone"]), writer.client.submit(["news", "third"])]);
  await staying.shows("third");
  await eventually(() => expect(expelled.seen.at(-1)?.error).toMatchObject({ code: "ACCESS_DENIED" }));
  expect(expelled.seen.map(({ result }) => result)).not.toContain("third");
});

test("a question that looks at the party is answered for each party", async () => {
  const [acme, birch] = await openPages("party");
  await acme.client.submit(["news", "fourth"]);
  await acme.shows("acme fourth");
  await birch.shows("birch fourth");
  expect(birch.seen.filter(({ result }) => String(result).startsWith("acme"))).toEqual([]);
});

test("a question that begins to look at its caller is no longer shared", async () => {
  const pages = await openPages("secret");
  await pages[0].client.submit(["news", "public"]);
  for (const page of pages) await page.shows("public");
  await pages[0].client.submit(["news", "private"]);
  for (const page of pages) await page.shows(page.hex);
});
