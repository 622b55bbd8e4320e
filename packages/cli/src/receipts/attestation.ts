/** Describes who signed an answer, and what that proves under the cluster's fault model. */
import type { VerifiedReceipt } from "@narses/client";
import { traitsOf, type ClusterConfig } from "@narses/core";
import { plural } from "../table.ts";

type Attested = Pick<VerifiedReceipt, "signers" | "endedEpoch">;

export function attestationText({ signers, endedEpoch }: Attested, { engine }: Pick<ClusterConfig, "engine">): string {
  if (endedEpoch !== undefined) return `replicas ${signers.join(", ")} of epoch ${endedEpoch.epoch}`;
  if (signers.length > 1) return `replicas ${signers.join(", ")}: at least one of them is correct`;
  const { faults, title } = traitsOf({ engine });
  const kind = faults === "byzantine" ? "with f = 0" : `that runs ${title}`;
  return `replica ${signers.join(", ")} alone, as in every cluster ${kind}: this is proof only if you trust that replica`;
}

/** Formats the attested time of a block. A header can hold a time that is too late for a `Date`. */
export function timeText(timestampMs: number): string {
  const date = new Date(timestampMs);
  return Number.isNaN(date.getTime()) ? `${timestampMs} ms after 1970` : date.toISOString();
}

/** Returns the row that warns of a proof from an ended epoch, or no row. */
export function endedEpochFields({ endedEpoch }: Pick<Attested, "endedEpoch">): readonly (readonly [string, string])[] {
  if (endedEpoch === undefined) return [];
  const warning =
    `epoch ${endedEpoch.epoch} has ended, and ${plural(endedEpoch.keysToForge, "key")} of it could have forged this. ` +
    "Compare the block with a chain that reaches the current epoch. For an operation, `verify chain --receipt FILE` does that";
  return [["ENDED EPOCH", warning]];
}
