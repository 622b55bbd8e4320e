/** Tests replicas that have moved away from their addresses in the cluster file. */
import { multiaddr } from "@multiformats/multiaddr";
import { describe, expect, it } from "vitest";
import { membersOf } from "../src/connections/members.ts";
import {
  MovedAddresses,
  decodeAddresses,
  encodeAddresses,
  ADDRESS_BYTES_MAX,
} from "../src/connections/moved-addresses.ts";
import { clusterOf } from "./cluster.ts";
import { id } from "./frames.ts";
import { fixture } from "./real.ts";
import { reservePorts } from "../../../test/support/ports.ts";

const net = fixture();
const at = (port = 0): string => `/ip4/127.0.0.1/tcp/${port}`;

describe("a replica that moved", () => {
  it("to another port is found by replicas and clients with the old cluster file, even if two have moved", async () => {
    const ports = await reservePorts(6);
    const cluster = await clusterOf(ports.slice(0, 4));
    const limits = { pingMs: 250, silenceMs: 10_000 };
    const stay = await Promise.all([0, 1].map((i) => net.replica(cluster, i, { limits })));
    const moved = await Promise.all([2, 3].map((i) => net.replica(cluster, i, { limits, listen: [at(ports[i + 2])] })));
    const client = await net.client(cluster, { limits });
    for (const one of [...stay, ...moved])
      for (const { replica } of one.transport.peers()) await one.probe.untilConnected(replica);
    for (const { transport } of stay)
      expect(transport.peers().map(({ place }) => place)).toEqual([undefined, at(ports[4]), at(ports[5])]);
    await stay[0]?.log.untilLine(new RegExp(`info: replica 2 has moved: it is reached at ${at(ports[4])}`));
    for (const i of [0, 1, 2, 3]) await client.probe.untilConnected(id(i));
    expect(client.transport.peers().map(({ place }) => place)).toEqual([
      undefined,
      undefined,
      at(ports[4]),
      at(ports[5]),
    ]);
  });

  it("is found from its stored address after a restart, when no other replica can report it", async () => {
    const ports = await reservePorts(6);
    const cluster = await clusterOf(ports.slice(0, 4));
    const kept: Uint8Array[] = [new Uint8Array(0), new Uint8Array(0)];
    const start = (): Promise<readonly Awaited<ReturnType<typeof net.replica>>[]> =>
      Promise.all(
        [0, 1].map((i) =>
          net.replica(cluster, i, {
            listen: [at(ports[i + 4])],
            places: { read: () => kept[i] ?? new Uint8Array(0), keep: (bytes) => void (kept[i] = bytes) },
          }),
        ),
      );
    const third = await net.replica(cluster, 2);
    const first = await start();
    for (const other of [1, 2]) await first[0]?.probe.untilConnected(id(other));
    await Promise.all([third, ...first].map(({ transport }) => transport.stop()));
    const again = await start();
    await again[0]?.probe.untilConnected(id(1));
  });

  it("is found by a client that is never idle", async () => {
    const ports = await reservePorts(5);
    const cluster = await clusterOf(ports.slice(0, 4));
    const limits = { pingMs: 60_000, silenceMs: 120_000 }; // nobody is idle for so long
    const replicas = await Promise.all([0, 1, 2, 3].map((i) => net.replica(cluster, i, { limits })));
    const client = await net.client(cluster, { limits });
    for (const i of [0, 1, 2, 3]) await client.probe.untilConnected(id(i));
    await replicas[3]?.transport.stop();
    await client.probe.until("the loss", () => !client.probe.connected.has(id(3)));
    await net.replica(cluster, 3, { limits, listen: [at(ports[4])] });
    await client.probe.untilConnected(id(3));
  });
});

describe("replicas that all moved at once", () => {
  it("are found by each other and by clients at the `moved` addresses of the cluster file", async () => {
    const ports = await reservePorts(4);
    const old = await clusterOf(ports.slice(0, 2));
    const cluster = { ...old, moved: { 0: [at(ports[2])], 1: [at(ports[3])] } };
    const replicas = await Promise.all([0, 1].map((i) => net.replica(cluster, i, { listen: [at(ports[i + 2])] })));
    const client = await net.client(cluster);
    await replicas[0]?.probe.untilConnected(id(1));
    for (const i of [0, 1]) await client.probe.untilConnected(id(i));
  });
});

describe("learned addresses", () => {
  it("are accepted from a replica for the host it connected from, or when f + 1 others agree", async () => {
    const cluster = await clusterOf([7_100, 7_101, 7_102, 7_103]);
    const tracker = new MovedAddresses(membersOf(cluster), 1);
    const of = (replica: number): readonly string[] =>
      tracker.of(id(replica)).map((address) => address.toString().replace(/\/p2p\/.*/, ""));
    tracker.recordInbound(id(1), multiaddr("/ip4/10.0.0.7/tcp/54321"), [
      "/ip4/0.0.0.0/tcp/7100",
      "/ip4/203.0.113.5/tcp/7100",
      "/ip4/0.0.0.0/tcp/7200/ws",
      "/unix/tmp",
    ]);
    expect(of(1)).toEqual(["/ip4/10.0.0.7/tcp/7100", "/ip4/10.0.0.7/tcp/7200/ws"]);
    tracker.recordInbound(id(1), multiaddr(at(54_321)), [at(7_101)]);
    expect(of(1)).toEqual([]); // as in the file
    const recordReport = (reporter: number, address: string): void =>
      tracker.recordReport(id(reporter), new Map([[3, [address, address]]]));
    recordReport(0, "/ip4/10.0.0.9/tcp/7103");
    recordReport(3, "/ip4/10.0.0.9/tcp/7103");
    expect(of(3)).toEqual([]);
    recordReport(1, "/ip4/10.0.0.9/tcp/7103");
    expect(of(3)).toEqual(["/ip4/10.0.0.9/tcp/7103"]);
    recordReport(1, "/ip4/10.0.0.10/tcp/7103");
    expect(of(3)).toEqual([]);
  });

  it("need only one report if the cluster file names the host, and none if the replica was found there before", async () => {
    const cluster = await clusterOf([7_100, 7_101, 7_102, 7_103]);
    const tracker = new MovedAddresses(membersOf(cluster), 1, new Map([[2, ["/ip4/10.0.0.9/tcp/7102"]]]));
    const of = (replica: number): readonly string[] =>
      tracker.of(id(replica)).map((address) => address.toString().replace(/\/p2p\/.*/, ""));
    tracker.recordReport(id(0), new Map([[3, [at(7_203), "/ip4/10.0.0.9/tcp/7103"]]]));
    expect([of(2), of(3)]).toEqual([["/ip4/10.0.0.9/tcp/7102"], [at(7_203)]]);
  });

  it("are cut to the size limit, and malformed ones are skipped", () => {
    const many = new Map(Array.from({ length: 256 }, (_, i) => [i, [`/dns4/${"a".repeat(60)}/tcp/7100`]]));
    const bytes = encodeAddresses(many);
    expect(bytes.length).toBeLessThanOrEqual(ADDRESS_BYTES_MAX);
    expect(decodeAddresses(bytes).size).toBeGreaterThan(40);
    expect(
      decodeAddresses(
        new TextEncoder().encode(
          '[[2,["/ip4/127.0.0.1/tcp/1","/unix/tmp",7]],[2.5,["/ip4/127.0.0.1/tcp/1"]],[3,7],null]',
        ),
      ),
    ).toEqual(new Map([[2, [at(1)]]]));
  });
});
