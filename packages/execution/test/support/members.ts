/** Builds cluster configurations for reconfiguration tests. Each replica's keys are derived from a name. */
import {
  epoch,
  faultsTolerated,
  replicaId,
  toHex,
  type ClusterConfig,
  type ReplicaInfo,
  type SigningKey,
} from "@narses/core";
import { sha256, signingKeyFromSeed } from "@narses/crypto";
import { parametersOf, type ReleaseName } from "../../../../test/support/old-parameters.ts";

export const keyOf = (name: string): SigningKey => signingKeyFromSeed(sha256(new TextEncoder().encode(name)));
export const member = (index: number, name = `replica ${index}`): ReplicaInfo => ({
  id: replicaId(index),
  publicKey: toHex(keyOf(name).publicKey),
  networkKey: toHex(keyOf(`${name}, network`).publicKey),
  addresses: [`/ip4/192.0.2.${index + 1}/tcp/7100`],
});
export const members = (n: number): readonly ReplicaInfo[] => Array.from({ length: n }, (_, index) => member(index));
export const names = (n: number): readonly string[] => Array.from({ length: n }, (_, index) => `replica ${index}`);

/** Builds a cluster with a checkpoint interval of 8 and a log window of 16. */
export const clusterOf = (n: number, release: ReleaseName = "current"): ClusterConfig => ({
  version: 1,
  name: "changes",
  epoch: epoch(0),
  f: faultsTolerated(n),
  signatureSuite: "ed25519-strict",
  clients: "open",
  clientKeys: [],
  genesis: null,
  parameters: { ...parametersOf(release), checkpointInterval: 8, logWindow: 16, pipelineDepth: 4 },
  replicas: members(n),
});
