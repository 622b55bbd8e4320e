/** `cluster apply` checks a fully signed plan, submits its steps, and waits for each new epoch. */
import { dirname } from "node:path";
import { toHex, type ClusterConfig, type SigningKey } from "@narses/core";
import { Epochs, withReaderKey, type AppClient } from "@narses/client";
import { writeClusterFile } from "@narses/host";
import { applyPlan, isResumable, readMerged, type Plan } from "@narses/admin";
import { peekAtHome, publicKeyIn, readCluster } from "../locations.ts";
import { replicaKeyIn } from "../read-access.ts";
import { clusterPath, type ClientFlags } from "../options.ts";
import type { CommandContext } from "../context.ts";
import { currentEpochs } from "./current-epochs.ts";
import { adminOptions } from "../administration.ts";
import { loadClientKey, openWithKey } from "../connection.ts";
import { noteLinkFiles } from "./save-cluster-file.ts";
import { keyOf } from "./signer-key.ts";

/**
 * Adds the new epoch link to the cluster file. A client with the old file might dial only replicas that have left. The
 * cluster id stays the same, because it does not cover the epoch links. Returns false if the write failed.
 */
function updateClusterFile(path: string, { file, current }: Epochs, output: CommandContext["output"]): boolean {
  let linkFiles: readonly string[];
  try {
    linkFiles = writeClusterFile(path, file);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    output.note(
      `${path} could not be updated with the new epoch (${why}); to write an up-to-date cluster file, run: ` +
        "cluster show --save FILE",
    );
    return false;
  }
  output.note(`${path} now includes epoch ${current.cluster.epoch}; give this file to clients that start from now on`);
  noteLinkFiles(path, linkFiles, output);
  return true;
}

/** Returns true if the file lies in the home of a replica that the plan has removed. With the link, that could not start. */
function isOfLeaver(path: string, [{ next }]: Plan, epochs: Epochs): boolean {
  const keyIn = (cluster: ClusterConfig | undefined, id: number): string | undefined =>
    cluster?.replicas[id]?.publicKey;
  const { replica, key } = peekAtHome(dirname(path));
  if (replica === null) return false;
  const planned = keyIn(epochs.of(next.epoch - 1)?.cluster, replica);
  return planned !== undefined && planned !== keyIn(epochs.current.cluster, replica) && planned === publicKeyIn(key);
}

/** The admin.key in a party's home need not have a party, so the home's replica reads if it stays. */
async function ownReaderFor(plan: Plan, flags: ClientFlags): Promise<SigningKey | undefined> {
  const { next } = plan.at(-1) ?? plan[0];
  const known = await readCluster(flags).then((file) => new Epochs(file).current.cluster);
  if (![known, next].some(({ parameters }) => parameters.admitsByParty === true)) return undefined;
  const key = (await replicaKeyIn(flags))?.key;
  return key && next.replicas.some(({ publicKey }) => publicKey === toHex(key.publicKey)) ? key : undefined;
}

export interface ApplyFlags extends ClientFlags {
  readonly wait: boolean;
  readonly home?: string;
  readonly dryRun?: boolean;
  readonly without?: readonly string[];
}

export async function apply(
  context: CommandContext,
  [file, copies]: readonly [string, readonly string[]],
  flags: ApplyFlags,
): Promise<undefined> {
  const { output, signal } = context;
  const plan = await readMerged(file, copies);
  const known = isResumable(plan) && { cluster: (await currentEpochs(flags, signal)).file };
  const { key: _clientKey, ...ofHome } = flags;
  const reader = flags.home === undefined ? await ownReaderFor(plan, flags) : await keyOf(ofHome);
  const key = reader && withReaderKey(await loadClientKey(flags), reader);
  const connection = await openWithKey(flags, { signal, note: output.note, ...known }, key);
  const client = connection.client as AppClient;
  try {
    let clusterFileUpdated = false;
    const update = (): void => {
      const path = clusterPath(flags);
      if (!isOfLeaver(path, plan, client.epochs)) clusterFileUpdated = updateClusterFile(path, client.epochs, output);
      else output.note(`${path} stays as it is, because its replica needs it to hand its blocks over`);
    };
    const options = adminOptions(context, flags);
    const { outcome, message, ...value } = await applyPlan(client, plan, {
      ...options,
      wait: flags.wait,
      dryRun: flags.dryRun === true,
      onProgress: (progress) => (progress.kind === "epoch" ? update() : options.onProgress(progress)),
    });
    if (outcome === "already-applied" && flags.dryRun !== true) update();
    if (outcome === "ready") output.result({ ready: true, ...value }, message);
    else output.result(outcome === "decided" ? value : { ...value, clusterFileUpdated }, message);
  } finally {
    await connection.close();
  }
  return undefined;
}
