/** Reads and writes a state receipt as one small JSON document. Verification trusts only the `receipt` bytes. */
import { bareProofIn, type Epochs, type StaleAnswer } from "@narses/client";
import { assert, type ClusterConfig } from "@narses/core";
import { keysShownBy } from "@narses/crypto";
import { RECEIPT_TYPE } from "@narses/gateway";
import { readInputFile } from "@narses/storage/input-file";
import { CommandError, EXIT } from "../failure.ts";
import { writeNewFile } from "./new-file.ts";
import { isBase64, jsonProblem, parseProofJson } from "./proof-text.ts";

const TYPE = "narses-state-receipt";
/** Files above this size are not read. It allows for one page of the state in base64, plus the other fields. */
const STATE_FILE_BYTES_MAX: number = 32 << 20;

/** @throws CommandError PROOF_SHOWS_OTHER_KEYS unless the verified proof shows at most its own key. */
export function requireNoOtherKeys({ receipt, present }: StaleAnswer, epochs: Epochs): void {
  const decoded = epochs.in(receipt).codec.decodeStateReceipt(receipt);
  assert(decoded.ok, "a verified proof can be decoded");
  const others = keysShownBy(decoded.value.proof) - (present ? 1 : 0);
  if (others === 0) return;
  const message =
    `nothing was saved, because this proof also shows the other keys on its page of the state (${others}), with their ` +
    "values. For a third party, use `query --receipt`. If the receiver may see all data, add --with-other-keys";
  throw new CommandError("PROOF_SHOWS_OTHER_KEYS", EXIT.usage, message, { field: "prove", others });
}

/**
 * Writes the proof that `client.read` returned to a new file, which `verify state` can check offline.
 * @throws CommandError FILE_EXISTS, or with the code of the file system.
 */
export function saveStateReceipt(file: string, { key, seq, receipt }: StaleAnswer, cluster: ClusterConfig): void {
  const encoded = Buffer.from(receipt).toString("base64");
  writeNewFile(
    file,
    `${JSON.stringify({ type: TYPE, version: 1, cluster: cluster.name, block: seq, key, receipt: encoded })}\n`,
  );
}

/**
 * Returns the encoded proof from a file that `saveStateReceipt` wrote, or that holds only the proof's bytes or their
 * base64. The file may also be the receipt file of an ordered read, which shows no other key.
 * @throws CommandError RECEIPT_FILE, or the error of the file system.
 */
export function readStateReceipt(file: string): { readonly bytes: Uint8Array; readonly isOfRead: boolean } {
  const unreadable = (problem: string): CommandError =>
    new CommandError("RECEIPT_FILE", EXIT.unverified, `${file}: ${problem}`, { field: "file", file });
  const bytes = readInputFile(file, STATE_FILE_BYTES_MAX, unreadable);
  const text = new TextDecoder().decode(bytes);
  const bare = bareProofIn(bytes, text);
  if (bare !== undefined) return { bytes: new Uint8Array(bare), isOfRead: false };
  let value: { type?: unknown; version?: unknown; receipt?: unknown };
  try {
    value = (parseProofJson(text) ?? {}) as typeof value;
  } catch (error) {
    throw unreadable(`${jsonProblem(error)}; the file is damaged or is not a state proof`);
  }
  const isOfRead = value.type === RECEIPT_TYPE;
  if ((!isOfRead && value.type !== TYPE) || value.version !== 1 || typeof value.receipt !== "string")
    throw unreadable(`is not a state proof: it needs "type": "${TYPE}", "version": 1 and "receipt"`);
  if (!isBase64(value.receipt)) throw unreadable('"receipt" is not base64');
  return { bytes: new Uint8Array(Buffer.from(value.receipt, "base64")), isOfRead };
}
