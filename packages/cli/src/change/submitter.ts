/** Finds the client key with which an approver can order a plan. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { toHex, type ClusterConfig, type SigningKey } from "@narses/core";
import { withReaderKey } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { loadClientKey } from "../connection.ts";
import type { ClientFlags } from "../options.ts";

export interface SubmitterFlags extends ClientFlags {
  readonly home?: string;
  readonly clientKey?: string;
}

async function ownClientKey(flags: SubmitterFlags): Promise<SigningKey | undefined> {
  const usual = [flags.dir, flags.home].flatMap((directory) => (directory ? [join(directory, "admin.key")] : []));
  const key = flags.clientKey ?? usual.find((path) => existsSync(path));
  return key === undefined ? undefined : loadClientKey({ ...flags, key });
}

/**
 * Returns a key that may submit and read before and after the plan, or undefined if the approver has none.
 * `configurations` are the current one, and those of the plan's steps.
 */
export async function submitterOf(
  flags: SubmitterFlags,
  signer: SigningKey,
  configurations: readonly ClusterConfig[],
): Promise<SigningKey | undefined> {
  const isAlways = (key: SigningKey, holds: (cluster: ClusterConfig, hex: string) => boolean): boolean =>
    configurations.every((cluster) => holds(cluster, toHex(key.publicKey)));
  const isAdmitted = (key: SigningKey): boolean =>
    isAlways(
      key,
      ({ clients, reads, clientKeys }, hex) => (clients === "open" && reads !== "listed") || clientKeys.includes(hex),
    );
  const isReplica = configurations.some(({ replicas }) =>
    replicas.some((one) => one.publicKey === toHex(signer.publicKey)),
  );
  // No rules can lock out the key of a replica, but it stops reading when that replica leaves.
  const stays = isAlways(signer, ({ replicas }, hex) => replicas.some(({ publicKey }) => publicKey === hex));
  const asksApplication = configurations.some(({ reads }) => reads === "application");
  const throwaway = stays || !asksApplication ? signingKeyFromSeed(generateSeed()) : undefined;
  // An administrator's key passes every application, which admin.key may not.
  const candidates = [
    asksApplication && !isReplica ? signer : undefined,
    await ownClientKey(flags),
    isReplica ? undefined : signer,
    throwaway,
  ];
  const key = candidates.find((candidate) => candidate !== undefined && isAdmitted(candidate));
  return key !== undefined && stays && asksApplication ? withReaderKey(key, signer) : key;
}
