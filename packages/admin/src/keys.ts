/** Loads the signing key of a client or a replica. */
import type { SigningKey } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";

export interface LoadedKey {
  readonly key: SigningKey;
  /** A replica's key may read and approve, but it is not a listed client. */
  readonly isReplica: boolean;
}

export function loadKey(path: string, passphrase?: string): LoadedKey {
  const { kind, seed } = loadKeyFile(path, passphrase === undefined ? {} : { passphrase });
  const isReplica = kind === "replica";
  return { key: signingKeyFromSeed(isReplica ? deriveReplicaSeeds(seed).signing : seed), isReplica };
}
