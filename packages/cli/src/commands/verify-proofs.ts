/** `verify evidence`, `verify state`: proofs in files, checked offline. */
import { verifyEvidence, verifyStateReceipt } from "@narses/client";
import { NarsesError } from "@narses/core";
import { readInputFile } from "@narses/storage/input-file";
import { EXIT, type Exit } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { readStateReceipt } from "../receipts/state-file.ts";
import { attestationText, endedEpochFields, timeText } from "../receipts/attestation.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { fields } from "../table.ts";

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

export async function state({ output }: CommandContext, args: Args, flags: ClientFlags): Promise<Exit> {
  const file = argument(args, 0);
  const cluster = await readCluster(flags);
  const verified = verifyStateReceipt(readStateReceipt(file), cluster);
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
