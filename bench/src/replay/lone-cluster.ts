/** Describes a cluster of one replica with fixed keys, and makes the batches that its executor gets. */
import {
  epoch,
  replicaId,
  requestId,
  SIGNATURE_SUITE,
  TODAYS_PARAMETERS,
  type ClusterConfig,
  type Digest,
  type Parameters,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { clusterId as idOf, createCodec, encodePayload, type Codec } from "@narses/wire";
import { hexOfClient, keyOfClient, type Load } from "./loads/load.ts";

const OPENING_PER_SLOT = 250;
/** A client acknowledges the results of a bundle when it has sent this many more. */
const BUNDLES_IN_FLIGHT = 3;
const FIRST_TIME_MS = 1.8e12;
const SLOT_MS = 25;

export interface LoneCluster {
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  readonly codec: Codec;
}

export function loneCluster(load: Load, parameters: Partial<Parameters> = {}): LoneCluster {
  const keys = { publicKey: hexOfClient(-1), networkKey: hexOfClient(-2) };
  const cluster: ClusterConfig = {
    version: 1,
    name: "replay",
    epoch: epoch(0),
    f: 0,
    signatureSuite: SIGNATURE_SUITE,
    replicas: [{ id: replicaId(0), ...keys, addresses: ["/ip4/127.0.0.1/tcp/7100"] }],
    clients: "open",
    clientKeys: [],
    parameters: { ...TODAYS_PARAMETERS, ...load.parameters, ...parameters },
    genesis: load.genesis ?? null,
    ...(load.appVersion !== undefined && { appVersion: load.appVersion }),
  };
  const clusterId = idOf(hasher, cluster);
  const codec = createCodec({ hasher, clusterId, epoch: cluster.epoch, replicas: 1, parameters: cluster.parameters });
  return { cluster, clusterId, codec };
}

/** Returns the encoded batches of the first slots. They begin with the opening, and have one bundle each. */
export function batchesOf(load: Load, perSlot: number, slots: number): readonly Uint8Array[] {
  const { cluster, codec } = loneCluster(load);
  const batches: Uint8Array[] = [];
  const senderOf = (client: number): ((values: readonly unknown[]) => void) => {
    const key = keyOfClient(client);
    let sent = 0;
    return (values) => {
      const operations = values.map((value) => ({ kind: "apply" as const, payload: encodePayload(value) }));
      const ackLow = Math.max(0, sent - BUNDLES_IN_FLIGHT * values.length);
      const bundle = codec.makeBundle({ key, session: 0, ridFirst: requestId(sent + 1), ackLow, operations });
      batches.push(codec.makeBatch(cluster.epoch, FIRST_TIME_MS + SLOT_MS * batches.length, [bundle]).bytes);
      sent += values.length;
    };
  };
  const sendFirst = senderOf(0);
  for (const [client, all] of load.opening.entries()) {
    const send = client === 0 ? sendFirst : senderOf(client);
    for (let at = 0; at < all.length; at += OPENING_PER_SLOT) send(all.slice(at, at + OPENING_PER_SLOT));
  }
  for (let first = 0; batches.length < slots; first += perSlot)
    sendFirst(Array.from({ length: perSlot }, (_, i) => load.operation(first + i)));
  return batches;
}
