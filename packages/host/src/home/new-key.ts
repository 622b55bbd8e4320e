/** Prepares a key file, so that a caller can finish all its checks before it writes anything. */
import { existsSync } from "node:fs";
import { toHex } from "@narses/core";
import {
  createKeyFile,
  deriveReplicaSeeds,
  generateSeed,
  loadKeyFile,
  signingKeyFromSeed,
  type KeyKind,
} from "@narses/crypto";

interface Key {
  readonly publicKey: string;
  /** It is meaningful only for a replica's key. */
  readonly networkKey: string;
  sign(message: Uint8Array): Uint8Array;
  /** Writes the key file if the key is new. */
  save(): void;
}

/** Loads the key that an earlier call left at `path`, or generates a new key without writing it yet. */
export function keyAt(path: string, kind: KeyKind, passphrase: string | undefined): Key {
  const secret = passphrase === undefined ? {} : { passphrase };
  const stored = existsSync(path) ? loadKeyFile(path, secret) : undefined;
  const seed = stored?.seed ?? generateSeed();
  const isReplica = (stored?.kind ?? kind) === "replica";
  const { signing, network } = isReplica ? deriveReplicaSeeds(seed) : { signing: seed, network: seed };
  const key = signingKeyFromSeed(signing);
  return {
    publicKey: toHex(key.publicKey),
    networkKey: toHex(signingKeyFromSeed(network).publicKey),
    sign: (message) => key.sign(message),
    save() {
      if (stored === undefined) createKeyFile(path, { kind, seed, ...secret });
    },
  };
}
