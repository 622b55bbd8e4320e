/**
 * The instances of a replica share their connections. An instance whose epoch has ended must not send into the next
 * one.
 */
import { epoch, replicaId } from "@narses/core";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { CLUSTER_ID, clusterOf, seedOf } from "../../network/test/cluster.ts";
import { Probe } from "../../network/test/probe.ts";
import { Network } from "../src/start/shared-transport.ts";
import type { ReplicaTransport } from "../../runtime/src/base/port.ts";

test.each([
  ["a frame from a stopped instance does not reach the next epoch", true, [1]],
  ["control: a frame from an instance that keeps running does", false, [0, 1]],
])("%s", async (_, stops, received) => {
  const cluster = await clusterOf(await reservePorts(2));
  const networks = [new Network(), new Network()];
  onTestFinished(async () => void (await Promise.all(networks.map((network) => network.close()))));
  const begin = (number: number): Promise<{ readonly transport: ReplicaTransport; readonly probe: Probe }[]> =>
    Promise.all(
      networks.map(async (network, i) => {
        const listen = cluster.replicas[i]?.addresses ?? [];
        const transport = network.transport({
          cluster: { ...cluster, epoch: epoch(number) },
          clusterId: CLUSTER_ID,
          self: replicaId(i),
          networkSeed: seedOf(i),
          listen,
        });
        const probe = new Probe();
        await transport.start(probe);
        await probe.untilConnected(replicaId(1 - i));
        return { transport, probe };
      }),
    );
  const [old, other] = await begin(0);
  await other?.transport.stop();
  if (stops) await old?.transport.stop();
  const [next, receiver] = await begin(1);
  old?.transport.send(replicaId(1), Uint8Array.of(0));
  next?.transport.send(replicaId(1), Uint8Array.of(1));
  await receiver?.probe.until("the frame of the new instance", () => receiver.probe.frames.at(-1)?.frame[0] === 1);
  expect(receiver?.probe.frames.map(({ frame }) => frame[0])).toEqual(received);
});
