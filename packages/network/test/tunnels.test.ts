/** A transport with `tunnels` dials the tunnel in place of the listed address, and never a learned address. */
import { createServer } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { createClientTransport } from "../src/index.ts";
import { CLUSTER_ID, clusterOf } from "./cluster.ts";
import { id } from "./frames.ts";
import { fixture } from "./real.ts";

const net = fixture();
const at = (port = 0): string => `/ip4/127.0.0.1/tcp/${port}`;

/** Listens like a tunnel whose far end is down. The returned function waits for `count` further dials. */
async function brokenTunnel(port = 0): Promise<(count: number) => Promise<void>> {
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return async (count) => {
    for (let i = 0; i < count; i++) await new Promise((resolve) => server.once("connection", resolve));
  };
}

describe("tunnels", () => {
  it("lead replicas and clients to a replica that is not at its listed address", async () => {
    const ports = await reservePorts(4);
    const cluster = await clusterOf(ports.slice(0, 2));
    const tunnels = { [at(ports[0])]: at(ports[2]), [at(ports[1])]: at(ports[3]) };
    const first = await net.replica(cluster, 0, { tunnels, listen: [at(ports[2])] });
    await net.replica(cluster, 1, { tunnels, listen: [at(ports[3])] });
    const client = await net.client(cluster, { tunnels });
    await first.probe.untilConnected(id(1));
    await client.probe.untilConnected(id(0));
    await client.probe.untilConnected(id(1));
    expect(client.transport.peers().map(({ place }) => place)).toEqual([undefined, undefined]);
  });

  it("are not bypassed when they are down and the others know another address", async () => {
    const ports = await reservePorts(7);
    const cluster = await clusterOf(ports.slice(0, 4));
    const limits = { pingMs: 100, silenceMs: 60_000, redialMsMax: 100 };
    const replicaDials = await brokenTunnel(ports[5]);
    const clientDials = await brokenTunnel(ports[6]);
    const pinned = await net.replica(cluster, 0, { limits, tunnels: { [at(ports[3])]: at(ports[5]) } });
    const pinnedClient = await net.client(cluster, { limits, tunnels: { [at(ports[3])]: at(ports[6]) } });
    const freeClient = await net.client(cluster, { limits });
    await net.replica(cluster, 1, { limits });
    await net.replica(cluster, 3, { limits, listen: [at(ports[4])] });
    await freeClient.probe.untilConnected(id(3));

    // Without the pin, every second dial goes to the learned address, succeeds, and ends the dialling.
    const bypassed = Promise.race([pinned.probe.untilConnected(id(3)), pinnedClient.probe.untilConnected(id(3))]);
    await Promise.race([Promise.all([replicaDials(8), clientDials(8)]), bypassed]);
    expect([pinned.probe.connected.has(id(3)), pinnedClient.probe.connected.has(id(3))]).toEqual([false, false]);
  });

  it("are checked at once, also those for replicas that join later", async () => {
    const cluster = await clusterOf([7_100]);
    const options = { cluster, clusterId: CLUSTER_ID };
    expect(() => createClientTransport({ ...options, tunnels: { [at(7_101)]: "localhost:7201" } })).toThrow(
      'tunnels["/ip4/127.0.0.1/tcp/7101"] is not a multiaddr',
    );
    expect(() => createClientTransport({ ...options, tunnels: { "c2.example:7100": at(7_201) } })).toThrow(
      "a key of tunnels is not a multiaddr",
    );
  });
});
