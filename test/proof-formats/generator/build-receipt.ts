/** Builds receipts, and says what they prove. */
import { cat, H, hex, merklePath, merkleRoot, u16, u32, u8 } from "./bytes.ts";
import {
  attestations,
  blockFacts,
  bundle,
  header,
  OPERATION,
  prefix,
  result,
  resultLeaf,
  resultList,
  TAG,
  type Attesting,
  type BundleFields,
  type HeaderFields,
} from "./parts.ts";
import { keyOf, type Signers } from "./signers.ts";

export interface ReceiptFields extends Attesting {
  readonly prefix?: Buffer;
  readonly header?: Partial<HeaderFields>;
  readonly bundle?: BundleFields;
  readonly results?: readonly Uint8Array[];
  readonly operation?: number;
  /** Replaces the plain leaf. */
  readonly leaf?: Buffer;
  /** The numbers of other leaves before and after the bundle's own. */
  readonly neighbours?: readonly [before: number, after: number];
  readonly leafIndex?: number;
  readonly leafCount?: number;
  readonly path?: (honest: readonly Buffer[]) => readonly Buffer[];
}

export interface BuiltReceipt {
  readonly bytes: Buffer;
  /** The facts if the receipt is for the usual operation and result. */
  readonly facts: object;
}

export function receipt(by: Signers, given: ReceiptFields = {}): BuiltReceipt {
  const { results = [result(1, { total: 12 })], operation = 0, neighbours: [before, after] = [0, 0] } = given;
  const signed = bundle(by, given.bundle);
  const leaves = [
    ...Array<string>(before).fill("before"),
    given.leaf ?? resultLeaf(H(signed), results),
    ...Array<string>(after).fill("after"),
  ];
  const head = header({ resultRoot: merkleRoot(leaves), ...given.header });
  const path = given.path?.(merklePath(leaves, before)) ?? merklePath(leaves, before);
  const bytes = cat(
    given.prefix ?? prefix(TAG.receipt, by.epoch),
    head.bytes,
    attestations(by, TAG.outcome, head, given),
    cat(u32(given.leafIndex ?? before), u32(given.leafCount ?? leaves.length), u8(path.length), ...path),
    resultList(results),
    u16(operation),
    signed,
  );
  const { publicKey } = keyOf(given.bundle?.client ?? "alice");
  const facts = {
    ...blockFacts(by, head, given),
    client: hex(H(publicKey)),
    publicKey: hex(publicKey),
    rid: (given.bundle?.first ?? 7) + operation,
    kind: "apply",
    operation: OPERATION,
    result: { status: "ok", value: { total: 12 } },
    faults: "engine" in by.fields ? "crash" : "byzantine",
  };
  return { bytes, facts };
}

export const receiptDocument = (bytes: Buffer, more: object = {}): string =>
  JSON.stringify({ type: "narses-receipt", version: 1, receipt: bytes.toString("base64"), ...more });
