/** One gateway keeps 5,000 pages current, within the memory that the manual states. */
import { join } from "node:path";
import { connectGateway } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { root } from "../docs/pages.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { until } from "../support/wait.ts";
import { WebSite } from "./web-site.ts";

const PAGES = 5_000;
const MEMORY_MB_MAX = 800;
const site = new WebSite();

beforeAll(() => site.open());
afterAll(() => site.close());

test.runIf(process.platform === "linux")("each page submits, and sees its own row and a shared one", async () => {
  const [port] = await reservePorts(1);
  const line = `serve --dir @log --app @app.mjs --mirror --state @state --port ${port}`;
  const gateway = new Child(process.execPath, [join(root, "packages/narses/bin/narses.js"), ...site.argv(line)]);
  await gateway.logOnFailure().printed(/^ready/);
  const url = `http://127.0.0.1:${port}`;
  const { clusterId } = (await (await fetch(`${url}/status`)).json()) as { clusterId: string };

  const open = async (key: string) => {
    const client = await connectGateway({ url, clusterId, key: signingKeyFromSeed(generateSeed()) });
    onTestFinished(() => client.close());
    const seen: { own?: unknown; shared?: unknown } = {};
    client.live({ key }, ({ result }) => (seen.own = result));
    client.live({ key: "shared" }, ({ result }) => (seen.shared = result));
    await client.submit({ key, amount: 1 }, { timeoutMs: 120_000 });
    return { client, seen };
  };
  const pages: Awaited<ReturnType<typeof open>>[] = [];
  while (pages.length < PAGES)
    pages.push(...(await Promise.all(Array.from({ length: 100 }, (_, i) => open(`page ${pages.length + i}`)))));
  await pages[0]?.client.submit({ key: "shared", amount: 7 }, { timeoutMs: 120_000 });
  await until(() => pages.every(({ seen }) => seen.own === 1 && seen.shared === 7));

  expect(gateway.peakMegabytes()).toBeLessThan(MEMORY_MB_MAX);
});
