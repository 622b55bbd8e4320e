/** Salvages a damaged block store. The intact blocks stay, and the others become gaps, which the replica fetches. */
import { seqNum, type BlockGap } from "@narses/core";
import { getU64 } from "../bytes.ts";
import { ALL_KEYS, openDatabase, type Change, type Database } from "../level/database.ts";
import { salvageFiles } from "../level/salvage.ts";
import { isIntact } from "./block-value.ts";
import { encodeGaps, gapsAbove } from "./gaps.ts";
import { GAPS, PRUNED } from "./keys.ts";

export interface SalvagedBlocks {
  readonly gaps: readonly BlockGap[];
  /** False if block 0 is lost. No replica serves that block, so the caller must compute and store it. */
  readonly hasGenesis: boolean;
}

/**
 * Salvages a closed block store. It reads every block. Blocks after the last intact one leave no gap.
 * @throws NarsesError DISK_FAILED.
 */
export async function salvageBlocks(directory: string): Promise<SalvagedBlocks> {
  await salvageFiles(directory);
  const db = await openDatabase(directory);
  try {
    return await markGaps(db);
  } finally {
    await db.close();
  }
}

async function markGaps(db: Database): Promise<SalvagedBlocks> {
  const changes: Change[] = [];
  const missing: BlockGap[] = [];
  let head = 0;
  let hasGenesis = false;
  for await (const [key, value] of db.entries({ ...ALL_KEYS, gte: Uint8Array.of(...PRUNED, 0) })) {
    const seq = getU64(key, 0);
    if (key.length !== 8 || Number.isNaN(seq) || !isIntact(seqNum(seq), value)) {
      changes.push([key, undefined]);
      continue;
    }
    if (seq > head + 1) missing.push({ first: seqNum(head + 1), last: seqNum(seq - 1) });
    hasGenesis ||= seq === 0;
    head = seq;
  }
  const record = db.get(PRUNED);
  const pruned = record === undefined ? 0 : getU64(record, 0);
  // The last pruned slot must lie below the head.
  const isPruned = pruned > 0 && pruned < head;
  if (!isPruned) changes.push([PRUNED, undefined]);
  const gaps = gapsAbove(missing, isPruned ? seqNum(pruned) : undefined);
  await db.write([...changes, [GAPS, encodeGaps(gaps)]]);
  return { gaps, hasGenesis };
}
