/** Verifies the receipts of operations offline, with only the cluster file. It works in Node and in a browser. */
import {
  assert,
  fromHex,
  requestId,
  toHex,
  traitsOf,
  type Bundle,
  type BundleReceipt,
  type ClientId,
  type ClusterConfig,
  type Digest,
  type ExcerptReceipt,
  type Operation,
  type Receipt,
  type ReplicaId,
  type RequestId,
  type SeqNum,
} from "@narses/core";
import { hasher, merkleVerify } from "@narses/crypto";
import {
  blockHash,
  clientIdOf,
  decodePayload,
  decodeResult,
  excerptLeaf,
  operationOf,
  resultLeaf,
  type Codec,
  type OperationResult,
} from "@narses/wire";
import { fromEpoch, orderingEpoch, refuseRetiredKeys, type FromEpoch } from "../epochs/bounds.ts";
import { Epochs, membershipOf } from "../epochs/epochs.ts";
import { isItemised, openBundle } from "./excerpts.ts";
import { checkClientSignature, describe, invalid } from "./invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkOffline, withOriginAdvice } from "./offline.ts";
import { checkSigners } from "./signers.ts";

/**
 * The facts that a valid receipt proves. At least one of its f + 1 signers is correct, so the operation was ordered and
 * had this result.
 *
 * The bundle's position in the block is not proven, because an RFC 6962 root does not fix the number of leaves.
 */
export interface VerifiedReceipt extends FromEpoch {
  /** The slot whose block holds the result. */
  readonly seq: SeqNum;
  /** Hash of block `seq`. */
  readonly block: Digest;
  /** The id of the client that signed the operation. */
  readonly client: ClientId;
  /** That client's public key. */
  readonly publicKey: Uint8Array;
  /** The request id of the operation within the client's session. */
  readonly rid: RequestId;
  /** Whether this was an operation, an ordered query or a reconfiguration. */
  readonly kind: Operation["kind"];
  /** The decoded operation, as it was submitted. */
  readonly operation: unknown;
  /** The result. It may be a refusal, so check its `status`. */
  readonly result: OperationResult;
  /** The execution time that the replicas agreed on, in Unix milliseconds. */
  readonly timestampMs: number;
  /** The f + 1 replicas that signed, in ascending order. */
  readonly signers: readonly ReplicaId[];
  /**
   * The fault model under which the receipt is a proof.
   * - "byzantine": the receipt holds as long as at most f replicas are Byzantine.
   * - "crash": one replica signed the receipt, so it holds only if no replica is Byzantine.
   */
  readonly faults: "byzantine" | "crash";
  /**
   * Present if the receipt shows one operation of a larger bundle. It then lacks the client's signature, and the
   * replicas attest which key has signed.
   */
  readonly isExcerpt?: true;
}

const SUBJECT = "the receipt";

/** What the leaf of a receipt says, if the block holds that leaf. */
interface Content extends Pick<Bundle, "digest" | "publicKey" | "ridFirst"> {
  readonly leaf: Uint8Array;
  /** The operations that the receipt shows and their encoded results, by their index in the bundle. */
  readonly shown: ReadonlyMap<number, readonly [Operation, Uint8Array]>;
}

type Signing = FromEpoch & Pick<VerifiedReceipt, "block" | "signers" | "faults">;

interface Proven extends Signing, Content {
  readonly receipt: Receipt;
}

function contentOfBundle(receipt: BundleReceipt, membership: Membership): Content {
  const { results, header } = receipt;
  const { bundle, tree } = openBundle(receipt, membership);
  checkClientSignature(SUBJECT, orderingEpoch(membership, header.seq), bundle);
  const { digest, publicKey, ridFirst, operations } = bundle;
  const shown = new Map(operations.map((operation, i) => [i, [operation, results[i] as Uint8Array] as const]));
  return { digest, publicKey, ridFirst, shown, leaf: tree?.leaf ?? resultLeaf(hasher, digest, results) };
}

function contentOfExcerpt({ excerpt, operation: index, header }: ExcerptReceipt, membership: Membership): Content {
  // The keys of an earlier epoch could otherwise invent an operation without its client's signature.
  if (!isItemised(membership, header.seq))
    throw invalid(SUBJECT, "epoch", `it is an excerpt, but the epoch of block ${header.seq} has none`);
  const { bundleDigest: digest, publicKey, ridFirst, kind, payload, result } = excerpt;
  const operation = operationOf(kind, payload);
  if (operation === undefined) throw invalid(SUBJECT, "operation-encoding", `its operation has the kind ${kind}`);
  const leaf = excerptLeaf(hasher, excerpt, index);
  if (leaf === undefined) throw invalid(SUBJECT, "result-path", `its operation is not at place ${index} of its bundle`);
  return { digest, publicKey, ridFirst, leaf, shown: new Map([[index, [operation, result]]]) };
}

/** The signers of the outcomes that have been verified, by their epoch, their block and their bytes. */
type KnownSigners = Map<string, readonly ReplicaId[]>;

/** Verifies the part of a receipt that all operations of its bundle share. */
function checkProof(bytes: Uint8Array, membership: Membership, known?: KnownSigners): Proven {
  const receipt = decodedReceipt(bytes, membership);
  const content = "excerpt" in receipt ? contentOfExcerpt(receipt, membership) : contentOfBundle(receipt, membership);
  return { ...content, receipt, ...checkLeaf(receipt, content, membership, known) };
}

export function decodedReceipt(bytes: Uint8Array, { codec }: Membership): Receipt {
  const decoded = codec.decodeReceipt(bytes);
  if (!decoded.ok) throw invalid(SUBJECT, "encoding", describe(decoded.rejection));
  return decoded.value;
}

/** Verifies that f + 1 replicas have signed a block that holds this leaf. */
export function checkLeaf(
  receipt: Receipt,
  content: Pick<Content, "digest" | "leaf">,
  membership: Membership,
  known?: KnownSigners,
): Signing {
  const { header, leafIndex, leafCount, path } = receipt;
  if (!merkleVerify(content.leaf, leafIndex, leafCount, path, fromHex(header.resultRoot))) {
    throw invalid(
      SUBJECT,
      "result-path",
      `the results of bundle ${content.digest} do not lead to the result root of block ${header.seq}`,
    );
  }

  const { weak } = membership.quorums;
  if (receipt.outcomes.length !== weak) {
    throw invalid(
      SUBJECT,
      "outcome-count",
      `it has ${receipt.outcomes.length} outcomes, but a receipt of this cluster must have ${weak}`,
      { needed: weak },
    );
  }
  const block = blockHash(hasher, header);
  const { epoch } = membership.cluster;
  const key = known === undefined ? "" : [epoch, block, ...receipt.outcomes.map(({ bytes }) => toHex(bytes))].join();
  const signers =
    known?.get(key) ?? checkSigners(SUBJECT, membership, "outcome", { ...header, hash: block }, receipt.outcomes);
  known?.set(key, signers);
  return {
    block,
    signers,
    faults: traitsOf(membership.cluster).faults,
    ...fromEpoch(membership, block, weak),
  };
}

/** Decodes operation `index` of a verified bundle, and its result. */
function describeProven(
  { receipt, publicKey, ridFirst, shown, block, signers, faults, endedEpoch }: Proven,
  index: number,
): VerifiedReceipt {
  const { header } = receipt;
  const [operation, resultBytes] = shown.get(index) ?? [];
  assert(
    operation !== undefined && resultBytes !== undefined,
    "a decoded receipt has one result for each operation, and is about one of them",
  );
  const payload = decodePayload(operation.payload);
  if (!payload.ok) throw invalid(SUBJECT, "operation-encoding", describe(payload.rejection));
  const result = decodeResult(resultBytes);
  if (!result.ok) throw invalid(SUBJECT, "result-encoding", describe(result.rejection));
  return {
    seq: header.seq,
    block,
    client: clientIdOf(hasher, publicKey),
    publicKey,
    rid: requestId(ridFirst + index),
    kind: operation.kind,
    operation: payload.value,
    result: result.value,
    timestampMs: header.timestampMs,
    signers,
    faults,
    ...("excerpt" in receipt && { isExcerpt: true }),
    ...(endedEpoch !== undefined && { endedEpoch }),
  };
}

/** Verifies an encoded receipt, and returns it decoded, together with the facts that it proves. */
export function openReceipt(
  bytes: Uint8Array,
  membership: Membership,
): { readonly receipt: Receipt; readonly facts: VerifiedReceipt } {
  const proven = checkProof(bytes, membership);
  return { receipt: proven.receipt, facts: describeProven(proven, proven.receipt.operation) };
}

export const checkReceiptBytes = (bytes: Uint8Array, membership: Membership): VerifiedReceipt =>
  openReceipt(bytes, membership).facts;

/**
 * Verifies an encoded receipt offline, and returns the operation and the result that it proves. The cluster file must
 * come from a source that you trust.
 *
 * @throws NarsesError RECEIPT_INVALID if the receipt does not verify. `data.check` names the failed check.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { operation, result, seq } = verifyReceiptBytes(bytes, cluster);
 */
export const verifyReceiptBytes = (bytes: Uint8Array, cluster: ClusterConfig): VerifiedReceipt =>
  checkOffline(cluster, bytes, (signers) => checkReceiptBytes(bytes, signers));

/** Also accepts a receipt that a few retired keys could have forged. The caller must find its block in the chain. */
export const verifyUnconfirmedReceipt = (bytes: Uint8Array, cluster: ClusterConfig): VerifiedReceipt =>
  withOriginAdvice(cluster, () => checkReceiptBytes(bytes, membershipOf(cluster, bytes)));

/** What a receipt in a file proves. */
export interface VerifiedBundle {
  /** The digest of the bundle, which is the same in all receipts of its operations. */
  readonly digest: Digest;
  /** Decodes the receipt's own operation. */
  own(): VerifiedReceipt;
  /** Decodes every operation that the receipt shows, by its index in the bundle. */
  all(): ReadonlyMap<number, VerifiedReceipt>;
}

/**
 * Returns a function that verifies like `verifyReceiptBytes`. It checks the cluster file only once, and likewise the
 * signatures that the receipts of one block share.
 */
export function bundleVerifier(cluster: ClusterConfig): (bytes: Uint8Array) => VerifiedBundle {
  const epochs = new Epochs(cluster);
  const known: KnownSigners = new Map();
  return (bytes) => {
    const proven = checkOffline(cluster, bytes, (signers) => checkProof(bytes, signers, known), epochs);
    return {
      digest: proven.digest,
      own: () => describeProven(proven, proven.receipt.operation),
      all: () => new Map(Array.from(proven.shown.keys(), (index) => [index, describeProven(proven, index)])),
    };
  };
}

/** Returns bytes whose header names the epoch in which the receipt was signed. */
const epochIn = ({ outcomes }: Receipt): Uint8Array => outcomes[0]?.bytes ?? new Uint8Array(0);

/**
 * Verifies a receipt offline, and returns the operation and the result that it proves. The cluster file must come from
 * a source that you trust. The receipt is encoded and parsed again, so its decoded fields are never trusted over its
 * signed bytes.
 *
 * @throws NarsesError RECEIPT_INVALID if the receipt does not verify. `data.check` names the failed check.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { receipt } = await client.submit({ type: "add", amount: 1 });
 * const { result } = verifyReceipt(receipt, client.epochs.file);
 * if (result.status === "ok") console.log(result.value);
 */
export const verifyReceipt = (receipt: Receipt, cluster: ClusterConfig): VerifiedReceipt =>
  checkOffline(cluster, epochIn(receipt), (signers) => checkReceipt(receipt, signers));

/** Verifies a receipt with the keys of its epoch. If that epoch is not known yet, it first calls `fetchLinks`. */
export async function verifyInEpochs(
  receipt: Receipt | Uint8Array,
  epochs: Epochs,
  fetchLinks: () => Promise<void>,
): Promise<VerifiedReceipt> {
  const bytes = receipt instanceof Uint8Array ? receipt : epochIn(receipt);
  if (epochs.isAhead(bytes)) await fetchLinks();
  const membership = epochs.in(bytes);
  const facts =
    receipt instanceof Uint8Array ? checkReceiptBytes(receipt, membership) : checkReceipt(receipt, membership);
  refuseRetiredKeys(SUBJECT, facts, epochs);
  return facts;
}

export const checkReceipt = (receipt: Receipt, membership: Membership): VerifiedReceipt =>
  checkReceiptBytes(receiptBytes(receipt, membership), membership);

function receiptBytes(receipt: Receipt, { codec }: Membership): Uint8Array {
  const { version } = receipt as { readonly version: number };
  if (version !== 1)
    throw invalid(SUBJECT, "encoding", `it has version ${version}, but this program reads only version 1`);
  try {
    return codec.encodeReceipt(receipt);
  } catch (error) {
    throw invalid(
      SUBJECT,
      "encoding",
      `it cannot be encoded: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

/** Every codec writes the same bytes for a receipt, and making one costs far more than that. */
const codecs = new WeakMap<ClusterConfig, Codec>();

/**
 * Encodes a receipt as bytes that can be stored or sent. `verifyReceiptBytes` verifies them.
 *
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { receipt } = await client.submit({ type: "add", amount: 1 });
 * const bytes = encodeReceipt(receipt, client.epochs.file);
 */
export function encodeReceipt(receipt: Receipt, cluster: ClusterConfig): Uint8Array {
  const codec = codecs.get(cluster) ?? new Epochs(cluster).first.codec;
  codecs.set(cluster, codec);
  return codec.encodeReceipt(receipt);
}
