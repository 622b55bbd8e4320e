/**
 * Pages reach two gateways through proxies that fall silent, invent any status, and cut answers anywhere. A silent
 * gateway looks the same to a page. `NARSES_E2E_SEED` chooses other faults.
 */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import { Random } from "../../packages/simulator/src/base/random.ts";
import { FULL } from "../support/size.ts";
import { eventually, until } from "../support/wait.ts";
import { Proxy, type Fault } from "./proxy.ts";
import { openPage, post, WebSite } from "./web-site.ts";

const SEED = process.env["NARSES_E2E_SEED"] ?? "1";
const PAGES = FULL ? 24 : 12;
/** The test counts time in ticks of its own timer. A busy machine delays them together with the pages' timers. */
const TICK_MS = 500;
const TICKS = FULL ? 200 : 90;
const PROMISED_TICKS = 15_000 / TICK_MS;
const BODIES = ["<h1>Sorry</h1>", "", "{}", "null", '{"error":"denied"}', '{"error":{"code":403,"message":"denied"}}'];

const site = new WebSite();
beforeAll(() => {
  vi.stubGlobal("WebSocket", WebSocket);
  return site.open();
});
afterAll(() => site.close());

function faultOf(random: Random): Fault {
  const then = random.pick(["reset", "end", "silence"] as const);
  const status = random.pick([200, 204, 304, 400, 401, 403, 404, 408, 413, 429, 500, 502, random.int(400, 599)]);
  return random.pick<Fault>([
    {},
    { invent: { status, body: random.pick(BODIES), isForwarded: random.chance(0.5) } },
    { afterBytes: random.pick([0, random.int(1, 300), random.int(300, 3_000)]), then },
    { afterMs: random.int(500, 8_000), then },
    { afterMs: random.int(500, 8_000), then: "silence" },
  ]);
}

async function startPage(name: string, targets: readonly string[], clusterId: string, hasUpgrades: boolean) {
  const proxies = await Promise.all(targets.map((target) => Proxy.before(target, { hasUpgrades })));
  const { client, watch } = await openPage(
    proxies.map(({ url }) => url),
    clusterId,
  );
  const random = new Random(`${SEED}/${name}`);
  const clock = watch({ key: "clock" });
  await clock.shows({ isStale: false });
  for (const proxy of proxies) proxy.faultOf = () => faultOf(random);
  proxies[0]?.cutAll();

  const events: number[] = [];
  const following = (async () => {
    for await (const { event } of client.events({ from: 1 })) {
      const { key, total } = event as { key: string; total: number };
      if (key === "clock") events.push(total);
    }
  })();
  const writes = new Map<string, unknown>();
  let isWriting = true;
  const writing = (async () => {
    while (isWriting) {
      const key = `${name}/${writes.size}`;
      const outcome = client.submit({ key, amount: 1 }).then(({ result }) => result);
      writes.set(key, await outcome.catch((error: { code: string }) => error.code ?? error));
      const { length } = ticks;
      await until(() => ticks.length > length + 1 || !isWriting);
    }
  })();
  let stopChanging = (): void => undefined;
  return {
    name,
    proxies,
    clock,
    events,
    writes,
    /** A dashboard replaces one of its questions all the time. */
    change(tick: number) {
      stopChanging();
      stopChanging = watch({ key: `changing/${tick}` }).stop;
    },
    async heal() {
      for (const proxy of proxies) proxy.faultOf = () => ({});
      isWriting = false;
      await Promise.race([writing, following]);
    },
  };
}

/** The value of the key "clock" that had been acknowledged at each tick. */
const ticks: number[] = [];

test(`a page is current or says that it is stale, and no write executes twice, with seed ${SEED}`, async () => {
  const gateways = [await site.gateway("first"), await site.gateway("second")] as const;
  const [{ clusterId }] = gateways;
  const targets = gateways.map(({ url }) => url);
  const starts = Array.from({ length: PAGES }, (_, i) => startPage(`page ${i}`, targets, clusterId, i % 2 === 0));
  const pages = await Promise.all(starts);

  let acknowledged = 0;
  let advancing = Promise.resolve();
  const lies: string[] = [];
  const timer = setInterval(() => {
    const required = ticks.at(-PROMISED_TICKS) ?? 0;
    for (const { name, clock } of pages) {
      const { result, isStale, error } = clock.seen.at(-1) ?? {};
      if (error !== undefined || (!isStale && Number(result) < required))
        lies.push(`${name} showed ${String(error ?? result)} at tick ${ticks.length}, instead of ${required}`);
    }
    if (ticks.push(acknowledged) % 4 === 0) for (const page of pages) page.change(ticks.length);
    const advance = async () => void (acknowledged = await post(gateways[0], "/submit", { key: "clock", amount: 1 }));
    if (ticks.length <= TICKS) advancing = advancing.then(advance);
  }, TICK_MS);
  onTestFinished(() => clearInterval(timer));
  await until(() => ticks.length >= TICKS, { patienceMs: 600_000 });
  await Promise.all([advancing, ...pages.map((page) => page.heal())]);
  // A stream that was opened before may still fall silent, or already has.
  for (const { clock, events } of pages) {
    await clock.shows({ result: TICKS, isStale: false });
    await eventually(() => expect(events).toEqual(Array.from({ length: TICKS }, (_, i) => i + 1)));
  }
  expect(lies).toEqual([]);

  const writes = pages.flatMap((page) => [...page.writes]);
  for (const [key, outcome] of writes) {
    expect([1, "TIMEOUT"], key).toContain(outcome);
    expect(outcome === 1 ? [1] : [0, 1], key).toContain(await post(gateways[1], "/query", { key }));
  }
  expect(writes.filter(([, outcome]) => outcome === 1).length).toBeGreaterThan(PAGES);
  const faults = pages.flatMap(({ proxies }) => proxies.flatMap((proxy) => proxy.faults));
  expect(new Set(faults)).toEqual(new Set(["status", "reset", "end", "silence"]));
  process.stdout.write(`${PAGES} pages met ${faults.length} faults, and made ${writes.length} writes\n`);
});
