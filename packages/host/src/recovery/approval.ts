/**
 * Manages `recovery.json`, which lies beside the file of a cluster that replaces a lost one and records who approves
 * the replacement. Approvers sign the new cluster id. That id covers the new members and rules, the old cluster, its
 * last block and the reason. Through the number of the first epoch, it also fixes the old cluster's last epoch.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { approversOf, clusterIdOf, Epochs } from "@narses/client";
import {
  fromHex,
  NarsesError,
  originOf,
  requireKnownParameters,
  toHex,
  type ClusterConfig,
  type Digest,
  type Origin,
  type SigningKey,
} from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { replaceFile } from "@narses/storage";
import { DOMAIN } from "@narses/wire";
import * as z from "zod";
import { CLUSTER_FILE_BYTES_MAX, linkList, loadCluster, readJson, shapeError } from "../home/cluster-file.ts";
import { json } from "../home/create-cluster.ts";
import { followFile } from "../home/epochs-file.ts";

const hex32 = z.string().regex(/^[0-9a-f]{64}$/);
const schema = z.strictObject({
  version: z.literal(1),
  clusterId: hex32,
  /** The old cluster's epoch links: the signed proofs that lead from its first epoch to its last. */
  links: linkList,
  /** The signatures, by public key. */
  signatures: z.record(hex32, z.string().regex(/^[0-9a-f]{128}$/)),
});
type ApprovalFile = z.infer<typeof schema>;

export interface RecoveryApproval {
  /** The new cluster. */
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  readonly origin: Origin;
  /** The old cluster in its last epoch. */
  readonly old: ClusterConfig;
  /** The old cluster's approvers whose signatures are valid. `missing` lists its other approvers. */
  readonly signed: readonly string[];
  readonly missing: readonly string[];
  readonly needed: number;
}

const pathIn = (directory: string): string => join(directory, "recovery.json");
const signingInput = (clusterId: Digest): Uint8Array => Buffer.concat([DOMAIN.recovery, fromHex(clusterId)]);
const readApproval = async (path: string): Promise<ApprovalFile> => {
  const parsed = schema.safeParse(await readJson(path, CLUSTER_FILE_BYTES_MAX));
  if (!parsed.success) throw shapeError(path, parsed.error);
  return parsed.data;
};

/** Creates `recovery.json` without signatures, unless the file already exists. */
export function beginApproval(directory: string, cluster: ClusterConfig, old: Epochs): void {
  const file: ApprovalFile = {
    version: 1,
    clusterId: clusterIdOf(cluster),
    links: [...(old.file.links ?? [])],
    signatures: {},
  };
  if (!existsSync(pathIn(directory))) replaceFile(pathIn(directory), json(file));
}

/**
 * Returns who has signed for the cluster in `directory`. `lost` is a cluster file of the old cluster that the caller
 * trusts. The caller must check whether there are enough signatures.
 * @throws NarsesError RECEIPT_INVALID if the new cluster does not continue from the old cluster's last epoch, or
 * CONFIG_INVALID if a file cannot be read.
 */
export async function recoveryApproval(directory: string, lost: ClusterConfig): Promise<RecoveryApproval> {
  const invalid = (check: string, problem: string): NarsesError =>
    new NarsesError("RECEIPT_INVALID", `the cluster in ${directory} ${problem}`, { check, directory });
  const file = await readApproval(pathIn(directory));
  const cluster = await loadCluster(join(directory, "cluster.json"));
  const clusterId = clusterIdOf(cluster);
  const origin = originOf(cluster);
  const epochs = new Epochs(lost);
  if (origin?.cluster !== epochs.clusterId)
    throw invalid(
      "origin",
      `does not continue cluster ${epochs.clusterId}; pass the file of the lost cluster (--cluster)`,
    );
  if (file.clusterId !== clusterId)
    throw invalid(
      "identity",
      `has id ${clusterId}, but its recovery.json is for ${file.clusterId}: ` +
        "one of the two files was changed; get both again",
    );
  followFile(epochs, { ...lost, links: file.links }, pathIn(directory));
  const old = epochs.current.cluster;
  if (cluster.epoch !== old.epoch + 1) {
    throw invalid(
      "epoch",
      `continues from epoch ${cluster.epoch - 1}, but the last known epoch is ` +
        `${old.epoch}; do not rely on it, and recover with the newest cluster file`,
    );
  }
  const { keys, needed } = approversOf(old);
  const signed = keys.filter((key) => {
    const signature = file.signatures[key];
    return signature !== undefined && verifyingKey(fromHex(key)).verify(signingInput(clusterId), fromHex(signature));
  });
  return { cluster, clusterId, origin, old, signed, missing: keys.filter((key) => !signed.includes(key)), needed };
}

/**
 * Adds the signature of `key`.
 * @throws NarsesError KEY_INVALID if the key is not an approver of the old cluster, and the errors of {@link
 * recoveryApproval}.
 */
export async function signRecovery(directory: string, lost: ClusterConfig, key: SigningKey): Promise<RecoveryApproval> {
  const { cluster, clusterId, old, missing, signed } = await recoveryApproval(directory, lost);
  requireKnownParameters(cluster, join(directory, "cluster.json"));
  const signer = toHex(key.publicKey);
  if (![...missing, ...signed].includes(signer)) {
    const who = `${old.admins === undefined ? "a replica" : "an administrator"} in epoch ${old.epoch} of the old cluster`;
    throw new NarsesError(
      "KEY_INVALID",
      `key ${signer} does not belong to ${who}, so its signature would not ` +
        "count; `recover verify` lists the keys that count",
      { key: signer },
    );
  }
  const file = await readApproval(pathIn(directory));
  replaceFile(
    pathIn(directory),
    json({ ...file, signatures: { ...file.signatures, [signer]: toHex(key.sign(signingInput(clusterId))) } }),
  );
  return recoveryApproval(directory, lost);
}

/**
 * Adds the valid signatures from copies of `recovery.json` that other approvers have signed in parallel.
 * @throws NarsesError RECEIPT_INVALID if a copy is for another cluster, and the errors of {@link recoveryApproval}.
 */
export async function mergeRecovery(
  directory: string,
  lost: ClusterConfig,
  copies: readonly string[],
): Promise<RecoveryApproval> {
  const { clusterId, missing } = await recoveryApproval(directory, lost);
  const file = await readApproval(pathIn(directory));
  for (const path of copies) {
    const copy = await readApproval(path);
    if (copy.clusterId !== clusterId) {
      const problem = `${path} approves the cluster ${copy.clusterId}, but ${directory} holds ${clusterId}; nothing was merged`;
      throw new NarsesError("RECEIPT_INVALID", problem, { check: "identity", directory });
    }
    for (const [key, signature] of Object.entries(copy.signatures)) {
      if (missing.includes(key) && verifyingKey(fromHex(key)).verify(signingInput(clusterId), fromHex(signature)))
        file.signatures[key] = signature;
    }
  }
  replaceFile(pathIn(directory), json(file));
  return recoveryApproval(directory, lost);
}
