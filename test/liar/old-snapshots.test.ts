/** A replica answers from an old copy of itself, so its snapshots are properly signed but lack the later blocks. */
import { cpSync, readdirSync } from "node:fs";
import { basename } from "node:path";
import type { TransportHandlers } from "@narses/core";
import { codecOf, loadCluster } from "narses";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { intercepted } from "./lying-replica.ts";

const site = new Site();
const complete: string[] = [];
let twin: TransportHandlers | undefined;
let isLying: (replica: number, method: string) => boolean = () => false;
const save = () => site.ok("snapshot save @series --dir @old --keep 2");
/** Returns what the error of an incomplete snapshot says about the file that was kept. */
async function saveIncomplete(flags = ""): Promise<Record<string, unknown>> {
  const { exit, text } = await site.run(`snapshot save @series --dir @old --keep 2 --json ${flags}`.trim());
  expect(exit, text).toBe(5);
  return (JSON.parse(text) as { error: { data: Record<string, unknown> } }).error.data;
}
const nameOf = ({ file }: Record<string, unknown>): string => basename(String(file));

beforeAll(async () => {
  await site.createCluster();
  await site.submit("old", 8);
  await site.stable(8);
  await site.stop();
  cpSync(site.path("old/replica-0"), site.path("twin"), { recursive: true });
  const start = async (handlers: TransportHandlers): Promise<void> => {
    twin = handlers;
  };
  await site.start("twin", {
    transport: () => ({ start, send: () => true, peers: () => [], stop: async () => undefined }),
  });
  // The site waits for each of its replicas to execute an operation, which the twin never does.
  const aside = site.replicas.splice(0);
  const codec = codecOf(await loadCluster(site.path("old/cluster.json")));
  const diverting =
    (id: number) =>
    (own: TransportHandlers): Partial<TransportHandlers> => ({
      onClientFrame(client, frame) {
        const call = codec.decodeClient(frame);
        const lies = call.ok && call.value.type === "call" && isLying(id, call.value.method);
        (lies ? twin : own)?.onClientFrame(client, frame);
      },
    });
  for (const id of [0, 1, 2, 3])
    await site.start(`old/replica-${id}`, { transport: (context) => intercepted(context, diverting(id)) });
  for (let day = 0; day < 2; day++) {
    await site.submit("old", 1);
    complete.push(nameOf(await save()));
  }
  site.replicas.unshift(...aside);
});
afterAll(() => site.close());

test("a snapshot comes from another replica if the first one offers an old state", async () => {
  let liar: number | undefined;
  isLying = (replica, method) => method === "snapshot" && replica === (liar ??= replica);
  await site.expectOutput("snapshot save @single --dir @old --json", 0, /"lacking": ?0/);
  expect(liar).toBeDefined();
});

test("old states neither fill the directory of --keep nor push out a complete snapshot", async () => {
  isLying = (replica, method) => replica === 0 && method === "snapshot";
  for (let day = 0; day < 3; day++) {
    const saved = await saveIncomplete("--from-replica 0");
    expect(saved["lacking"]).toBeGreaterThan(0);
    expect(readdirSync(site.path("series")).sort()).toEqual([...complete, nameOf(saved)]);
  }
});

test("a liar that answers alone, and denies the later blocks, pushes out no complete snapshot", async () => {
  await Promise.all(site.replicas.splice(-3).map((replica) => replica.stop()));
  isLying = () => true;
  const saved = await saveIncomplete("--timeout 5");
  expect(saved["lacking"]).toBe(0);
  expect(readdirSync(site.path("series")).sort()).toEqual([...complete, nameOf(saved)]);
});
