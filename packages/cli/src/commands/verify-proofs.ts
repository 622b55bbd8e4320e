/** `verify evidence`, `verify state`: proofs in files, checked offline. */
import { verifyEvidence, verifyReceiptBytes, verifyStateReceipt, type VerifiedState } from "@narses/client";
import { atOnce, NarsesError, type ClusterConfig } from "@narses/core";
import { readInputFile } from "@narses/storage/input-file";
import { CommandError, EXIT, type Exit } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { readStateReceipt } from "../receipts/state-file.ts";
import { attestationText, endedEpochFields, timeText } from "../receipts/attestation.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { fields } from "../table.ts";
import type { ReceiptVocabulary } from "./verify-receipt.ts";

/** A file larger than any evidence is not read. */
const EVIDENCE_FILE_BYTES_MAX = 64 << 20;

export async function evidence({ output }: CommandContext, args: Args, flags: ClientFlags): Promise<Exit> {
  const file = argument(args, 0);
  const cluster = await readCluster(flags);
  const refuse = (problem: string): NarsesError =>
    new NarsesError("EVIDENCE_INVALID", `${file} ${problem}; check that you passed the right file`, { file });
  const verified = verifyEvidence(readInputFile(file, EVIDENCE_FILE_BYTES_MAX, refuse), cluster);
  const text = fields([
    ["evidence", output.style("green", "valid")],
    ["accused", `replica ${verified.accused}, key ${verified.publicKey}`],
    ["in epoch", String(verified.epoch)],
    ["offence", `it ${verified.what}`],
    ["proof", "its own signatures, which nobody else can forge and which no correct replica would produce"],
  ]);
  output.result({ valid: true, ...verified }, text);
  return EXIT.ok;
}

function entryOf(file: string, cluster: ClusterConfig, { entryIn }: ReceiptVocabulary): VerifiedState {
  const { bytes, isOfRead } = readStateReceipt(file);
  if (!isOfRead) return verifyStateReceipt(bytes, cluster);
  const receipt = verifyReceiptBytes(bytes, cluster);
  const entry = atOnce(entryIn?.(receipt), "entryIn must be synchronous");
  if (entry === undefined) {
    const message = `${file} is a receipt that proves no entry of the state; check it with \`verify receipt\``;
    throw new CommandError("RECEIPT_FILE", EXIT.unverified, message, { field: "file", file });
  }
  const { seq, block, timestampMs, signers, endedEpoch } = receipt;
  return { ...entry, seq, block, timestampMs, signers, ...(endedEpoch !== undefined && { endedEpoch }) };
}

export async function state(
  { output }: CommandContext,
  args: Args,
  flags: ClientFlags,
  vocabulary: ReceiptVocabulary,
): Promise<Exit> {
  const file = argument(args, 0);
  const cluster = await readCluster(flags);
  const verified = entryOf(file, cluster, vocabulary);
  const { key, present, value, seq, block, timestampMs } = verified;
  const text = fields([
    ["proof", output.style("green", "valid")],
    ["key", key],
    ["value", present ? JSON.stringify(value) : "none: proven absent"],
    ["after block", `${seq} ${block}`],
    ["time", timeText(timestampMs)],
    ["attested by", attestationText(verified, cluster)],
    ...endedEpochFields(verified),
  ]);
  output.result({ valid: true, ...verified }, text);
  return EXIT.ok;
}
