/** Connections between replicas survive an epoch change, and no frame crosses from one epoch into another. */
import { epoch, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import type { LastingTransport } from "../src/index.ts";
import { clusterOf, seedOf } from "./cluster.ts";
import { id } from "./frames.ts";
import { Probe } from "./probe.ts";
import { fixture, type Running } from "./real.ts";

const net = fixture();

function enter({ transport }: Running<LastingTransport>, cluster: ClusterConfig, self: number): Probe {
  const probe = new Probe();
  transport.leave();
  expect(transport.enter({ cluster, listen: cluster.replicas[self]?.addresses ?? [] }, probe)).toBe(true);
  return probe;
}

test("a replica that enters an epoch first drops old frames and notifies its peer, and only clients need a new connection", async () => {
  const cluster = await clusterOf(await reservePorts(2));
  const next = { ...cluster, epoch: epoch(1) };
  let notified = false;
  const [a, b, client] = await Promise.all([
    net.replica(cluster, 0),
    net.replica(cluster, 1, { onAhead: () => void (notified = true) }),
    net.client(cluster),
  ]);
  await Promise.all([a.probe.untilConnected(id(1)), b.probe.untilConnected(id(0)), client.probe.untilConnected(id(0))]);
  const early = enter(a, next, 0);
  expect([a.transport.send(id(1), Uint8Array.of(1)), b.transport.send(id(0), Uint8Array.of(0))]).toEqual([false, true]);
  await b.probe.until("the other to be gone", () => b.probe.connected.size === 0);
  expect(notified).toBe(true);
  const late = enter(b, next, 1);
  expect([late.transitions, b.transport.send(id(0), Uint8Array.of(1))]).toEqual([["+0"], true]);
  await early.until("a frame", () => early.frames.length > 0);
  expect([early.frames.map(({ frame }) => frame[0]), early.transitions, a.probe.frames]).toEqual([[1], ["+1"], []]);
  await client.probe.until(
    "a second connection",
    () => client.probe.transitions.filter((change) => change === "+0").length === 2,
  );
});

test("control: a newly created transport starts its epoch without connections", async () => {
  const cluster = await clusterOf(await reservePorts(2));
  const next = { ...cluster, epoch: epoch(1) };
  const [a, b] = await Promise.all([net.replica(cluster, 0), net.replica(cluster, 1)]);
  await b.probe.untilConnected(id(0));
  enter(a, next, 0);
  await b.transport.stop();
  const anew = await net.replica(next, 1);
  expect([anew.probe.transitions, anew.transport.send(id(0), Uint8Array.of(1))]).toEqual([[], false]);
  await anew.probe.untilConnected(id(0));
});

test("a removed key cannot send as its replacement, even if it claims the new epoch", async () => {
  const three = await clusterOf(await reservePorts(3));
  const cluster = { ...three, replicas: three.replicas.slice(0, 2) };
  const next = {
    ...three,
    epoch: epoch(1),
    replicas: three.replicas.filter((_, i) => i !== 1).map((replica, i) => ({ ...replica, id: id(i) })),
  };
  const [a, leaver] = await Promise.all([net.replica(cluster, 0), net.replica(cluster, 1)]);
  await Promise.all([a.probe.untilConnected(id(1)), leaver.probe.untilConnected(id(0))]);
  enter(leaver, { ...cluster, epoch: epoch(1) }, 1);
  const probe = enter(a, next, 0);
  await a.log.untilLine(/its key is not in the cluster file/);
  expect(probe.transitions).toEqual([]);
  await net.replica(next, 1, { networkSeed: seedOf(2) });
  await probe.untilConnected(id(1));
  expect(a.transport.enter({ cluster: next, listen: [] }, probe)).toBe(false);
});

test("a client is notified that it lost a replaced replica, and then that it reaches the successor", async () => {
  const three = await clusterOf(await reservePorts(3));
  const cluster = { ...three, replicas: three.replicas.slice(0, 2) };
  const replicas = three.replicas.filter((_, i) => i !== 1).map((replica, i) => ({ ...replica, id: id(i) }));
  const next = { ...three, epoch: epoch(1), replicas };
  await Promise.all([net.replica(cluster, 1), net.replica(next, 1, { networkSeed: seedOf(2), clientEpoch: 0 })]);
  const client = await net.client(cluster);
  await client.probe.untilConnected(id(1));
  client.transport.follow?.(next);
  await client.probe.until("a second connection", () => client.probe.transitions.lastIndexOf("+1") > 0);
  expect(client.probe.transitions).toEqual(["+1", "-1", "+1"]);
});

test("a vote overtakes a bulk frame, but the mark of the next epoch does not", async () => {
  const cluster = await clusterOf(await reservePorts(2));
  const [a, b] = await Promise.all([net.replica(cluster, 0), net.replica(cluster, 1)]);
  await Promise.all([a.probe.untilConnected(id(1)), b.probe.untilConnected(id(0))]);
  a.transport.send(id(1), new Uint8Array(100_000), true);
  a.transport.send(id(1), Uint8Array.of(1));
  enter(a, { ...cluster, epoch: epoch(1) }, 0);
  await b.probe.until("the mark", () => b.probe.connected.size === 0);
  expect(b.probe.frames.map(({ frame }) => frame.length)).toEqual([1, 100_000]);
});
