/**
 * The entry of `@narses/crypto`: keys, Ed25519 with one fixed acceptance rule, SHA-256 and Merkle trees. It loads in
 * Node and in a browser. The platform-specific code is behind the `#native` and `#key-file` imports of package.json.
 */
export {
  backends,
  signingKeyFromSeed,
  VERIFYING_KEYS_CACHED_MAX,
  verifyingKey,
  type Backend,
  type BackendName,
} from "./ed25519.ts";
export { hasher, sha256 } from "./sha256.ts";
export { deriveReplicaSeeds, generateSeed, SEED_BYTES, type ReplicaSeeds } from "./seeds.ts";
export { merklePath, merkleRoot, merkleTree, merkleVerify, type MerkleTree } from "./merkle.ts";
export { verifyStateProof, type ProofVerdict } from "./state-proof.ts";
export { createKeyFile, loadKeyFile } from "#key-file";
export {
  KEY_FILE_BYTES_MAX,
  type CreateKeyOptions,
  type KeyFile,
  type KeyKind,
  type LoadKeyOptions,
} from "./key-file-format.ts";
export { namedTestKey } from "./test-keys.ts";
export { keysShownBy } from "./state-pages.ts";
