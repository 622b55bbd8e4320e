/** Generates all vectors. The keys and times are fixed, and Ed25519 is deterministic, so every run gives the same bytes. */
import type { Vector } from "../vector.ts";
import { archiveVectors } from "./archives.ts";
import { chainVectors } from "./chains.ts";
import { clusterVectors } from "./cluster-files.ts";
import { epochVectors } from "./epoch-bounds.ts";
import { excerptVectors } from "./excerpts.ts";
import { fileVectors } from "./files.ts";
import { rangeVectors } from "./range-proofs.ts";
import { receiptVectors } from "./receipts.ts";
import { signatureVectors } from "./signatures.ts";
import { stateVectors } from "./state-proofs.ts";
import { valueVectors } from "./values.ts";

export const generateVectors = (): readonly Vector[] => [
  ...signatureVectors(),
  ...valueVectors(),
  ...clusterVectors(),
  ...receiptVectors(),
  ...excerptVectors(),
  ...stateVectors(),
  ...rangeVectors(),
  ...chainVectors(),
  ...epochVectors(),
  ...archiveVectors(),
  ...fileVectors(),
];
