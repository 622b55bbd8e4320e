/** The clusters and the throw-away keys that sign the vectors. */
import { DEFAULT_PARAMETERS, type SigningKey } from "@narses/core";
import { signingKeyFromSeed } from "@narses/crypto";
import { canonicalJson } from "@narses/wire";
import { H, hex } from "./bytes.ts";

export const keyOf = (name: string): SigningKey => signingKeyFromSeed(H("test vector key: ", name));
export const publicKeyOf = (name: string): string => hex(keyOf(name).publicKey);

type Fields = Readonly<Record<string, unknown>>;

/** One epoch of a cluster. */
export interface Signers {
  /** The fields of this epoch, without the defaults. */
  readonly fields: Fields;
  /** The cluster file that a verifier gets. */
  readonly text: string;
  readonly id: Buffer;
  readonly epoch: number;
  /** The key of replica i has the name `${keys}-${i}`. */
  readonly keys: string;
  readonly n: number;
  readonly f: number;
}

export const replicasOf = (keys: string, n: number): readonly Fields[] =>
  Array.from({ length: n }, (_, id) => ({
    id,
    publicKey: publicKeyOf(`${keys}-${id}`),
    networkKey: publicKeyOf(`network-${id}`),
    addresses: ["/dns4/r/tcp/1"],
  }));

/** Fills in the defaults of a small cluster, apart from `genesis`. */
export const configurationOf = (fields: Fields): Fields => ({
  epoch: 0,
  signatureSuite: "ed25519-strict",
  clients: "open",
  clientKeys: [],
  ...fields,
  parameters: {
    ...DEFAULT_PARAMETERS,
    ...("engine" in fields && { largeBundleBytes: 262_144 }),
    ...(fields["parameters"] as Fields),
  },
});

export const idOf = (fields: Fields): Buffer =>
  H("narses/cluster\0", canonicalJson({ genesis: null, ...configurationOf(fields) }));

export function clusterOf(name: string, n: number, f: number, more: Fields = {}): Signers {
  const fields = { version: 1, name, f, replicas: replicasOf(name, n), ...more };
  return { fields, text: JSON.stringify(fields), id: idOf(fields), epoch: 0, keys: name, n, f };
}

/** Returns the next epoch, in which all replicas have new keys. */
export function successorOf(before: Signers): Signers {
  const epoch = before.epoch + 1;
  const keys = `${before.keys}+`;
  return { ...before, epoch, keys, fields: { ...before.fields, epoch, replicas: replicasOf(keys, before.n) } };
}

export const withLinks = ({ fields }: Signers, ...links: readonly Buffer[]): string =>
  JSON.stringify({ ...fields, links: links.map((link) => link.toString("base64")) });

export const PBFT: Signers = clusterOf("pbft", 4, 1, { parameters: { orderedKeys: true } });
export const RAFT: Signers = clusterOf("raft", 3, 0, { engine: "raft" });
export const PAXOS: Signers = clusterOf("paxos", 3, 0, { engine: "paxos" });
export const SOLO: Signers = clusterOf("solo", 1, 0);
/** Has small limits, and admits only the client "alice". */
export const STRICT: Signers = clusterOf("strict", 1, 0, {
  clients: "listed",
  clientKeys: [publicKeyOf("alice")],
  parameters: { bundleBytesMax: 256, batchBytesMax: 512, bundleOperationsMax: 2, batchOperationsMax: 4 },
});
