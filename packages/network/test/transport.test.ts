/** The compliance suite over real sockets on loopback. */
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { createClientTransport, createTransport } from "../src/index.ts";
import { identityFromSeed } from "../src/libp2p/identity.ts";
import { DEFAULT_LIMITS } from "../src/limits.ts";
import { addressUpdateOf, createNode } from "../src/libp2p/node.ts";
import { clusterOf, CLUSTER_ID, seedOf } from "./cluster.ts";
import { complies } from "./compliance.ts";
import { id } from "./frames.ts";
import { reservePorts } from "../../../test/support/ports.ts";

complies("libp2p", async () => {
  const cluster: ClusterConfig = await clusterOf(await reservePorts(4));
  return {
    transport: (i) =>
      createTransport({
        cluster,
        clusterId: CLUSTER_ID,
        self: id(i),
        networkSeed: seedOf(i),
        listen: cluster.replicas[i]?.addresses ?? [],
      }),
    client: () => createClientTransport({ cluster, clusterId: CLUSTER_ID }),
  };
});

test("libp2p still has the private timer that stop cancels, which would keep the process alive for a second", async () => {
  const node = await createNode({
    privateKey: await identityFromSeed(seedOf(0)),
    listen: [],
    limits: DEFAULT_LIMITS,
    addressesMax: 1,
    connectionsMax: 1,
    onMisbehaviour: () => undefined,
  });
  expect(addressUpdateOf(node)).toBeDefined();
  await node.stop();
});
