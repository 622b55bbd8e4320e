/** Makes every kind of proof with the keys of one epoch, for any slot and time, as a thief of those keys could. */
import type { Membership } from "@narses/client";
import {
  digest,
  keyBounds,
  NULL_DIGEST,
  replicaId,
  requestId,
  seqNum,
  toHex,
  view,
  type BlockHeader,
  type Checkpoint,
  type CommitCertificate,
  type Digest,
  type Outcome,
  type BundleReceipt,
  type Signed,
  type SignedBody,
  type Votes,
} from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { MemoryBackend, openStateOver } from "@narses/storage/portable";
import { APP_INDEX, blockHash, encodePayload, encodeResult, indexedKeys, resultLeaf } from "@narses/wire";
import { timeOf, type Signer } from "./links.ts";
import { keyOf } from "./members.ts";

const rootOf = (...leaves: readonly Uint8Array[]): Digest => digest(toHex(merkleRoot(leaves)));

export class Forger {
  readonly #epoch: Membership;
  readonly #signers: readonly Signer[];
  readonly #header: BlockHeader;

  /** `signers` must be at least Q, in ascending order. */
  constructor(epoch: Membership, signers: readonly Signer[], seq: number, header: Partial<BlockHeader> = {}) {
    this.#epoch = epoch;
    this.#signers = signers;
    this.#header = {
      seq: seqNum(seq),
      parent: digest("11".repeat(32)),
      timestampMs: timeOf(seq),
      batchDigest: NULL_DIGEST,
      bundleRoot: rootOf(),
      resultRoot: rootOf(),
      stateRoot: NULL_DIGEST,
      ...header,
    };
  }

  get parent(): Digest {
    return this.#header.parent;
  }

  receipt(): BundleReceipt {
    const operations = [{ kind: "apply", payload: encodePayload("pay the thief") }] as const;
    const bundle = this.#epoch.codec.makeBundle({
      key: keyOf("thief"),
      session: 1,
      ridFirst: requestId(1),
      ackLow: 0,
      operations,
    });
    const results = [encodeResult({ status: "ok", value: "paid" })];
    const header = { ...this.#header, resultRoot: rootOf(resultLeaf(hasher, bundle.digest, results)) };
    const body = { type: "outcome", seq: header.seq, block: blockHash(hasher, header) } as const;
    const outcomes = this.#signed<Outcome>(body, this.#epoch.quorums.weak);
    return {
      version: 1,
      header,
      outcomes,
      leafIndex: 0,
      leafCount: 1,
      path: [],
      bundle: bundle.bytes,
      results,
      operation: 0,
    };
  }

  /** Returns a proof that "key" is absent, and a proof that the state has no keys at all. */
  async stateProofs(): Promise<{ readonly state: Uint8Array; readonly range: Uint8Array }> {
    const store = await openStateOver({ hasher, bucketBits: 6 }, new MemoryBackend());
    store.put("something", Uint8Array.of(1));
    await store.checkpoint(this.#header.seq);
    const [checkpoint] = store.checkpoints;
    if (checkpoint === undefined) throw new RangeError("there is no checkpoint");
    const header = { ...this.#header, stateRoot: store.root() };
    const signedHeader = {
      version: 1,
      header,
      checkpoints: this.#checkpoints(header, this.#epoch.quorums.weak),
    } as const;
    const walked: string[] = [];
    indexedKeys({ get: (key) => void walked.push(key) }, APP_INDEX, keyBounds({ limit: 1 }));
    const proofs = new Map(await Promise.all(walked.map(async (key) => [key, await checkpoint.prove(key)] as const)));
    const { codec } = this.#epoch;
    return {
      state: codec.encodeStateReceipt({ ...signedHeader, key: "key", proof: await checkpoint.prove("a/key") }),
      range: codec.encodeRangeReceipt({ ...signedHeader, range: { limit: 1 }, proofs }),
    };
  }

  snapshotHead(): Uint8Array {
    const checkpoints = this.#checkpoints(this.#header, this.#epoch.quorums.strong);
    return this.#epoch.codec.encodeSnapshotHead({ header: this.#header, checkpoints, bits: 6 });
  }

  certificate(): CommitCertificate {
    const { seq, batchDigest } = this.#header;
    const decided = { view: view(this.#epoch.start.firstView), seq, digest: batchDigest };
    const frames = this.#signed<Votes>(
      { type: "votes", votes: [{ phase: "commit", ...decided }] },
      this.#epoch.quorums.strong,
    );
    return { ...decided, commits: frames.map((frame) => ({ frame, index: 0 })) };
  }

  block(): Uint8Array {
    return this.#epoch.codec.encodeBlock({
      header: this.#header,
      batch: undefined,
      certificate: this.certificate(),
      results: [],
    });
  }

  /** Returns evidence that the first signer signed two checkpoints for the slot. */
  evidence(): Uint8Array {
    const [first, second] = [0, 1].flatMap((timestampMs) => this.#checkpoints({ ...this.#header, timestampMs }, 1));
    if (first === undefined || second === undefined) throw new RangeError("there is no signer");
    return this.#epoch.codec.encodeEvidence({ type: "pair", first, second });
  }

  #checkpoints(header: BlockHeader, count: number): readonly Signed<Checkpoint>[] {
    return this.#signed<Checkpoint>({ type: "checkpoint", seq: header.seq, root: blockHash(hasher, header) }, count);
  }

  #signed<Body extends SignedBody>(fields: Omit<Body, "epoch" | "sender">, count: number): readonly Signed<Body>[] {
    const { codec, cluster } = this.#epoch;
    return this.#signers.slice(0, count).map(([place, key]) => {
      const body = { ...fields, epoch: cluster.epoch, sender: replicaId(place) } as Body;
      const unsigned = codec.unsigned(body);
      return codec.seal(body, unsigned, keyOf(key).sign(codec.signingInput(unsigned)));
    });
  }
}
