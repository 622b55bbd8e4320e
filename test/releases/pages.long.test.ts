/** Runs the real page clients of releases 0.5 and 0.6 against today's gateway, and today's against theirs. */
import { join } from "node:path";
import { connectGateway, type GatewayEvent } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import { Child } from "../support/processes.ts";
import { eventually } from "../support/wait.ts";
import { WebSite } from "../web/web-site.ts";
import { hasHistory } from "./history.ts";
import { install, pageClientOf } from "./programs.ts";

/** Release 0.5 had neither mirrors in gateways nor live questions. */
async function expectPageWorks(connect: typeof connectGateway, url: string, clusterId: string, isLive: boolean) {
  const client = await connect({ url, clusterId, key: signingKeyFromSeed(generateSeed()) });
  onTestFinished(() => client.close());
  const answers: unknown[] = [];
  const watch = (index: number) => client.live({ key: url, index }, ({ result }) => (answers[index] = result));
  if (isLive) watch(0);
  const { result, seq } = await client.submit({ key: url, amount: 5 });
  const { value: event } = await client.events({ from: seq }).next();
  expect([result, event?.event]).toEqual([5, { key: url, total: 5 }]);
  expect(await client.verify(event as GatewayEvent)).toMatchObject({ seq });
  if (!isLive) return;
  await eventually(() => expect(answers).toEqual([5]));
  watch(1);
  await client.submit({ key: url, amount: 1 });
  await eventually(() => expect(answers).toEqual([6, 6]));
}

describe.runIf(hasHistory()).each(["0.5", "0.6"] as const)("with release %s", (release) => {
  const site = new WebSite();
  let tree: string;
  beforeAll(async () => {
    vi.stubGlobal("WebSocket", WebSocket);
    tree = install(release, site.path("release"), true);
    vi.stubEnv("NARSES_PROFILE", release);
    await site.open().finally(() => vi.unstubAllEnvs());
  });
  afterAll(() => site.close());

  test("its page works with today's gateway", async () => {
    const { url, clusterId } = await site.gateway("new");
    await expectPageWorks(await pageClientOf(tree), url, clusterId, release === "0.6");
  });

  test("today's page works with its gateway", async () => {
    const mirror = release === "0.6" ? "--app @app.mjs --mirror " : "";
    const args = site.argv(`serve --dir @log --port 0 --state @old ${mirror}--json`);
    const gateway = new Child(process.execPath, [join(tree, "packages/narses/bin/narses.js"), ...args]).logOnFailure();
    await gateway.printed(/"ready".*\n/);
    const { url, clusterId } = JSON.parse(gateway.stdout);
    await expectPageWorks(connectGateway, url, clusterId, release === "0.6");
  });
});
