/** Supplies the names that fragments use without declaring them. */

/** Every fragment may use these names. They belong to the counter of its release's `narses new`. */
export const PRELUDE = `import * as narses from "narses";
import { app } from "./new/app.ts";

export const given = {
  app,
  cluster: await narses.loadCluster("cluster.json"),
  client: await narses.connect({ cluster: "cluster.json", app }),
  mirror: await narses.follow({ cluster: "cluster.json", app }),
};
Object.assign(globalThis, given);

declare global {
  const app: typeof given.app;
  const cluster: typeof given.cluster;
  const client: typeof given.client;
  const mirror: typeof given.mirror;
  const context: narses.OperationContext;
  const signatures: readonly Uint8Array[];
}`;

export const importing = (names: string, from = "narses"): string => `import { ${names} } from "${from}";`;

export const CRYPTO = 'const passphrase = "an example", message = new Uint8Array(8);';

export const CLIENT = `${importing("clusterIdOf, createClientTransport, generateSeed, signingKeyFromSeed", "narses/client")}
const key = signingKeyFromSeed(generateSeed()), { signal } = new AbortController();
const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });`;

export const RECEIPT = `${importing("readFileSync", "node:fs")} ${importing("encodeReceipt")}
const bytes = encodeReceipt((await client.query("total")).receipt, cluster);
const clusterFileText = readFileSync("cluster.json", "utf8");`;

export const NETWORK = `${importing("createClientTransport, createMemoryNetwork, createTransport", "@narses/network")}
${importing("replicaId, type Digest, type Logger, type ReplicaId", "@narses/core")}
declare const clusterId: Digest, self: ReplicaId, networkSeed: Uint8Array, frame: Uint8Array, logger: Logger;
declare const onPeerFrame: () => void, onPeer: () => void, onClientFrame: () => void, onClientGone: () => void;
declare const onFrame: () => void, onReplica: () => void;`;

export const STORAGE = `${importing("hasher", "@narses/crypto")} ${importing("type Codec", "@narses/wire")}
${importing("type Block, type Digest, type ReplicaId, type SeqNum", "@narses/core")}
declare const clusterId: Digest, replica: ReplicaId, codec: Codec, seq: SeqNum, n: SeqNum, block: Block;
declare const record: Uint8Array, stableRecord: Uint8Array, otherPinnedRecords: Uint8Array[];`;
