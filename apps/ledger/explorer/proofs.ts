/**
 * Verifies the gateway's responses with the offline verification of `narses/client`, and reports each check separately.
 */
import { verifyBlockBytes, type FailedCheck } from "@narses/client";
import {
  bytesEqual,
  Epochs,
  verifyEvidence,
  verifyReceiptBytes,
  type Block,
  type ClusterConfig,
  type Digest,
  type VerifiedEvidence,
  type VerifiedReceipt,
} from "narses/client";
import { NULL_DIGEST } from "@narses/core";
import { TAG } from "@narses/wire";
import type { Outcome } from "../src/gateway/api.ts";
import type { LedgerBlock } from "../src/postings/block.ts";

export interface Check {
  readonly text: string;
  /** Undefined when the check was skipped because an earlier one failed. */
  readonly holds: boolean | undefined;
  /** The reason why the check failed. */
  readonly problem?: string;
}

export interface Proof<T> {
  readonly checks: readonly Check[];
  /** The proven value, or undefined if a check failed. */
  readonly value: T | undefined;
}

type Step = readonly [text: string, checks: readonly FailedCheck[]];

let known: { readonly cluster: ClusterConfig; readonly epochs: Epochs } | undefined;
/** Returns the epochs of the cluster. Signed data is verified with the keys and quorums of its own epoch. */
export function epochsOf(cluster: ClusterConfig): Epochs {
  if (known?.cluster !== cluster) known = { cluster, epochs: new Epochs(cluster) };
  return known.epochs;
}

function prove<T>(steps: readonly Step[], verify: () => T): Proof<T> {
  try {
    return { value: verify(), checks: steps.map(([text]) => ({ text, holds: true })) };
  } catch (error) {
    const { message, data } = error as { readonly message: string; readonly data?: { readonly check?: FailedCheck } };
    const failed = Math.max(
      0,
      steps.findIndex(([, checks]) => data?.check !== undefined && checks.includes(data.check)),
    );
    return {
      value: undefined,
      checks: steps.map(([text], i) =>
        i === failed ? { text, holds: false, problem: message } : { text, holds: i < failed ? true : undefined },
      ),
    };
  }
}

/** Adds one more check to a proof. `problemOf` returns undefined if the check holds. */
function andThen<T>({ value, checks }: Proof<T>, text: string, problemOf: (value: T) => string | undefined): Proof<T> {
  if (value === undefined) return { value, checks: [...checks, { text, holds: undefined }] };
  const problem = problemOf(value);
  if (problem === undefined) return { value, checks: [...checks, { text, holds: true }] };
  return { value: undefined, checks: [...checks, { text, holds: false, problem }] };
}

const CURRENT_EPOCH = "Those replicas are the current ones";
const whyEnded = ({ endedEpoch }: VerifiedReceipt): string | undefined =>
  endedEpoch && `the keys of epoch ${endedEpoch.epoch} signed it, and that epoch has ended`;

const sameQuestion = (a: unknown, b: unknown): boolean => {
  const sorted = (value: unknown): string =>
    JSON.stringify(value, (_, item: unknown) =>
      typeof item === "object" && item !== null && !Array.isArray(item)
        ? Object.fromEntries(Object.entries(item).sort(([x], [y]) => (x < y ? -1 : 1)))
        : item,
    );
  return sorted(a) === sorted(b);
};

/** Verifies a receipt. If `asked` is given, the current epoch must have answered that question or operation. */
export function proveReceipt(
  receipt: string | Uint8Array,
  cluster: ClusterConfig,
  asked?: unknown,
): Proof<VerifiedReceipt> {
  const bytes = typeof receipt === "string" ? Uint8Array.fromBase64(receipt) : receipt;
  const { weak } = epochsOf(cluster).in(bytes).quorums;
  const steps: readonly Step[] = [
    ["The bytes are a receipt of this cluster", ["encoding"]],
    [
      bytes[1] === TAG.EXCERPT_RECEIPT
        ? "It names the key that the replicas saw sign"
        : "Its client signed exactly this operation",
      ["client-listed", "client-key", "client-signature"],
    ],
    ["The result leads to the result root of the block", ["result-path"]],
    [
      `${weak} different replicas attest to the block, so at least one of them is honest`,
      ["outcome-count", "outcome-replica", "outcome-block"],
    ],
    ["Each of them signed it with its key in the cluster file", ["outcome-signature"]],
    ["Those keys were not retired before this block", ["epoch"]],
    ["Operation and result can be read", ["operation-encoding", "result-encoding"]],
  ];
  const proof = prove(steps, () => verifyReceiptBytes(bytes, cluster));
  if (asked === undefined) return proof;
  return andThen(
    andThen(proof, CURRENT_EPOCH, whyEnded),
    "It answers the request that this page sent",
    ({ operation }) =>
      sameQuestion(operation, asked) ? undefined : "the gateway returned the receipt of a different request",
  );
}

/** Verifies that a receipt is that of the operation at `position` of a verified block. */
export function proveReceiptOf(
  receipt: string,
  cluster: ClusterConfig,
  { hash, operations }: LedgerBlock,
  position: number,
): Proof<VerifiedReceipt> {
  const wanted = operations[position];
  const isWanted = ({ block, client, rid, operation, result }: VerifiedReceipt): boolean =>
    block === hash &&
    sameQuestion([client, rid, operation, result], [wanted?.client, wanted?.rid, wanted?.operation, wanted?.result]);
  return andThen(proveReceipt(receipt, cluster), "It is the receipt that this page asked for", (verified) =>
    isWanted(verified) ? undefined : "the gateway returned the receipt of another operation",
  );
}

function bundleIn(receipt: Uint8Array, cluster: ClusterConfig): Uint8Array {
  const decoded = epochsOf(cluster).in(receipt).codec.decodeReceipt(receipt);
  return decoded.ok && "bundle" in decoded.value ? decoded.value.bundle : new Uint8Array();
}

/**
 * Takes the outcome of an operation from its receipt, and not from the gateway's JSON. The receipt must hold the very
 * `bundle` that this page signed, because another key or an earlier attempt can get another result for the operation.
 * @throws TypeError if the gateway reports a success or a refusal that no receipt proves.
 */
export function provenOutcome(
  outcome: Outcome,
  cluster: ClusterConfig,
  operation: unknown,
  bundle: Uint8Array,
): Outcome {
  if (outcome.status !== "ok" && outcome.status !== "refused")
    return { status: "unknown", code: outcome.code, message: outcome.message };
  const bytes = Uint8Array.fromBase64(outcome.receipt ?? "");
  const { value } = proveReceipt(bytes, cluster, operation);
  if (value?.kind !== "apply" || !bytesEqual(bundleIn(bytes, cluster), bundle))
    throw new TypeError("the gateway's answer does not verify, so the outcome is unknown");
  const { seq, result } = value;
  if (result.status === "ok") return { ...outcome, status: "ok", seq, result: result.value };
  const status = result.status === "rejected" ? "refused" : "not-executed";
  return { ...outcome, status, seq, code: result.code, message: result.message };
}

export interface ProvenBlock {
  readonly block: Block;
  readonly hash: Digest;
  readonly signers: readonly number[];
}

/**
 * Verifies a block. `parent` is the hash of the verified previous block. Without it, the parent hash in the header is
 * accepted, and the check's text says so.
 */
export function proveBlock(bytes: Uint8Array, cluster: ClusterConfig, parent: Digest | undefined): Proof<ProvenBlock> {
  const {
    codec,
    quorums: { strong },
  } = epochsOf(cluster).in(bytes);
  const steps: readonly Step[] = [
    ["The bytes are a block of this cluster", ["encoding", "genesis"]],
    ["It belongs to the epoch whose replicas committed it", ["epoch"]],
    [
      parent === undefined
        ? "It names the block before it (which was not verified here)"
        : "It follows the block before it",
      ["parent", "sequence"],
    ],
    ["Its time is the agreed one", ["timestamp"]],
    ["Clients signed every operation in it", ["client-listed", "client-key", "client-signature"]],
    ["Operations and results lead to the roots in its header", ["result-count", "bundle-root", "result-root"]],
    [
      `${strong} replicas signed that it was committed`,
      ["commit-certificate", "commit-vote", "commit-replica", "commit-count", "commit-signature"],
    ],
  ];
  return prove(steps, () => {
    const block = codec.decodeBlock(bytes);
    const { hash, signers } = verifyBlockBytes(
      bytes,
      parent ?? (block.header.seq === 0 ? NULL_DIGEST : block.header.parent),
      cluster,
    );
    return { block, hash, signers };
  });
}

/**
 * Checks that a block is the one asked for, and that a receipt of the current epoch names its hash. A commit
 * certificate does not cover the results. A block without operations has no results and no receipt.
 */
export function proveResults(
  proof: Proof<ProvenBlock>,
  cluster: ClusterConfig,
  { seq, receipt }: { readonly seq: number; readonly receipt: string | undefined },
): Proof<ProvenBlock> {
  const isAsked = andThen(proof, "It is the block that this page asked for", ({ block: { header } }) =>
    header.seq === seq ? undefined : `the gateway returned block ${header.seq}`,
  );
  if ((proof.value?.block.batch?.bundles.length ?? 0) === 0) return isAsked;
  return andThen(isAsked, "Enough of the current replicas signed its results", ({ hash }) => {
    const { value } = proveReceipt(receipt ?? "", cluster);
    return value?.block === hash ? whyEnded(value) : "the gateway returned no valid receipt from this block";
  });
}

/** Verifies that a replica's own signatures prove its misbehaviour. Returns an error message if they do not. */
export function proveEvidence(bytes: Uint8Array, cluster: ClusterConfig): VerifiedEvidence | string {
  try {
    return verifyEvidence(bytes, cluster);
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
