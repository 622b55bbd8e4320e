/** The forgeries that a founder can make with its one key, which was a whole quorum in epoch 0. */
import type { Epochs, Membership } from "@narses/client";
import { digest, replicaId, seqNum, toHex, type BlockHeader, type Digest, type SigningKey } from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { blockHash, resultLeaf, resultLeaves } from "@narses/wire";

/** The true history holds the first text, and every lie replaces it with the second. */
export const TRUE = "95.00";
export const FALSE = "15.00";

export const LIES = ["changed fields", "the answer to another question", "the keys of an ended epoch"] as const;
export type Lie = (typeof LIES)[number];

export const falsified = (bytes: Uint8Array): Uint8Array =>
  new Uint8Array(Buffer.from(Buffer.from(bytes).toString("latin1").replaceAll(TRUE, FALSE), "latin1"));

/** Changes the slots, hashes and bytes anywhere in an answer, and keeps its shape. */
export function changed(value: unknown, name = ""): unknown {
  if (value instanceof Uint8Array) return falsified(value);
  if (Array.isArray(value)) return value.map((item) => changed(item, name));
  if (typeof value === "number") return /^(seq|head|through|view|primary|epoch)$/.test(name) ? value + 1_000 : value;
  if (typeof value === "string") return /^[0-9a-f]{64}$/.test(value) ? "ab".repeat(32) : value.replaceAll(TRUE, FALSE);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([field, item]) => [field, changed(item, field)]));
}

export class Forger {
  readonly epochs: Epochs;
  readonly #key: SigningKey;
  readonly #sender: number;

  constructor(epochs: Epochs, key: SigningKey, sender = 0) {
    this.#sender = sender;
    this.epochs = epochs;
    this.#key = key;
  }

  /** Changes the results and their root. The commit certificate stays valid, because it covers neither. */
  block(bytes: Uint8Array): Uint8Array {
    const { codec } = this.epochs.in(bytes);
    const block = codec.decodeBlock(bytes);
    const results = block.results.map((own) => own.map(falsified));
    const resultRoot = digest(toHex(merkleRoot(resultLeaves(hasher, { ...block, results }, true))));
    return codec.encodeBlock({ ...block, results, header: { ...block.header, resultRoot } });
  }

  /** Invents a block with false results for one bundle, and signs it. In epoch 0 it dates the block back. */
  outcome(signers: Membership, bundle: Digest, truth: { header: BlockHeader; results: readonly Uint8Array[] }) {
    const { codec, cluster, end } = signers;
    const results = truth.results.map(falsified);
    const header = {
      ...truth.header,
      ...(end !== undefined && truth.header.seq >= end.seq && { seq: seqNum(1), timestampMs: 1 }),
      resultRoot: digest(toHex(merkleRoot([resultLeaf(hasher, bundle, results)]))),
    };
    const about = { seq: header.seq, block: blockHash(hasher, header) };
    const body = { type: "outcome", epoch: cluster.epoch, sender: replicaId(this.#sender), ...about } as const;
    const unsigned = codec.unsigned(body);
    const outcome = codec.seal(body, unsigned, this.#key.sign(codec.signingInput(unsigned)));
    return { header, outcome, results, leafIndex: 0, leafCount: 1, path: [] };
  }

  receipt(bytes: Uint8Array, signers: Membership): Uint8Array {
    const truth = this.epochs.in(bytes).codec.decodeReceipt(bytes);
    if (!truth.ok || "excerpt" in truth.value) throw new TypeError("the forger needs a true receipt of a bundle");
    const { outcome, ...rest } = this.outcome(signers, digest(toHex(hasher.sha256(truth.value.bundle))), truth.value);
    return signers.codec.encodeReceipt({ ...truth.value, ...rest, outcomes: [outcome] });
  }
}
