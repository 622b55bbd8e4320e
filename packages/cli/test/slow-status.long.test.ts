/** Tests that `--timeout` holds for the commands that otherwise give up within seconds. */
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { connect, createServer, type AddressInfo } from "node:net";
import { pipeline } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { openConnection } from "../src/connection.ts";
import { Site } from "./site.ts";

/** Returns the address of a link whose connections begin to carry bytes only after a while. */
async function slowLink(address: string, delayMs: number) {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    setTimeout(
      () => pipeline(socket, connect(Number(address.split("/")[4]), "127.0.0.1"), socket, () => undefined),
      delayMs,
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `/ip4/127.0.0.1/tcp/${(server.address() as AddressInfo).port}`;
}

test("status and why wait for slow connections for as long as --timeout says", async () => {
  const site = new Site();
  onTestFinished(() => site.close());
  await site.createCluster();
  await site.submit("old", 1);
  const cluster = JSON.parse(readFileSync(site.path("first.json"), "utf8"));
  const moved: Record<number, string[]> = {};
  for (const { id, addresses } of cluster.replicas)
    moved[id] = [await slowLink(addresses[0], id === 3 ? 6_500 : 4_000)];
  writeFileSync(site.path("slow.json"), JSON.stringify({ ...cluster, moved }));
  const [hasty, patient, why] = await Promise.all([
    site.run("status --cluster @slow.json"),
    site.ok("status --cluster @slow.json --timeout 60"),
    site.run("why --replica 3 --cluster @slow.json --timeout 60"),
  ]);
  expect(hasty.exit).not.toBe(0);
  expect(patient["replicas"]).toMatchObject(cluster.replicas.map(() => ({ reachable: true })));
  expect(why.exit, why.text).toBe(0);
});

test("a command that needs only one replica does not wait for a silent one", async () => {
  const site = new Site();
  onTestFinished(() => site.close());
  await site.createCluster();
  const silent = createServer((socket) => socket.on("error", () => undefined).resume());
  await once(silent.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void silent.close());
  const moved = { 3: [`/ip4/127.0.0.1/tcp/${(silent.address() as AddressInfo).port}`] };
  const cluster = JSON.parse(readFileSync(site.path("first.json"), "utf8"));
  writeFileSync(site.path("silent.json"), JSON.stringify({ ...cluster, moved }));
  const flags = { cluster: site.path("silent.json"), timeout: 60, isTimeoutGiven: true };
  const connection = await openConnection(flags, { anonymous: true, replicasNeeded: 1 });
  onTestFinished(() => connection.close());
  // The first attempt to reach the silent replica has not failed yet.
  expect(connection.transport.peers()[3]?.problem).toBeUndefined();
});
