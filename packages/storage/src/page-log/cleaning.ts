/**
 * Decides which page files are emptied. Garbage may take as much space as the live pages, and less as the disk fills.
 * An emptied file is removed at once, so cleaning needs room only for the copies of one step.
 */

/** Freeing the last garbage would copy the whole state for each write, so this share of the state may always stay. */
const GARBAGE_SHARE_MIN = 1 / 16;
/** Copies may take this share of the spare bytes. If the replica is frozen anyway, its reserve counts as spare. */
const ROOM_SHARE = 3 / 4;

export interface FileUse {
  readonly id: number;
  readonly size: number;
  /** The bytes of the live and the spilled pages. */
  readonly liveBytes: number;
  /** The bytes of all pages that are still needed, including those of open snapshots. */
  readonly usedBytes: number;
}

export interface Space {
  /** The free bytes beyond the reserve. They are negative once the reserve is in use. */
  readonly spareBytes: number;
  readonly reserveBytes: number;
  readonly isFrozen: boolean;
}

interface Step {
  readonly files: ReadonlySet<number>;
  /** The step copies about this much. */
  readonly budgetBytes: number;
}

/** As the replica itself, this counts as frozen from the first use of the reserve until twice the reserve is free. */
export function nextSpace({ reserveBytes, isFrozen }: Space, spareBytes: number): Space {
  return { spareBytes, reserveBytes, isFrozen: spareBytes < (isFrozen ? reserveBytes : 0) };
}

/**
 * Plans the next step. The emptiest files go first, and only when the bound requires it, because a file that waits has
 * fewer pages left to copy. All of their pages must fit, because a file that is partly copied frees nothing.
 */
export function nextStep(files: readonly FileUse[], space: Space, appendedBytes: number, stepBytes: number): Step {
  const { spareBytes, reserveBytes, isFrozen } = space;
  const roomBytes = ROOM_SHARE * (spareBytes + (isFrozen ? reserveBytes : 0));
  const liveBytes = files.reduce((sum, file) => sum + file.liveBytes, 1);
  const garbageShare = Math.max(GARBAGE_SHARE_MIN, Math.min(1, (spareBytes - reserveBytes) / 2 / liveBytes));
  // With less garbage in each file, more must be copied to keep pace with the writes.
  const budgetBytes = Math.max(stepBytes, appendedBytes / garbageShare);
  let excess = files.reduce((sum, file) => sum + Math.max(0, file.size - file.usedBytes), 0) - garbageShare * liveBytes;
  let copiedBytes = 0;
  const chosen = new Set<number>();
  for (const file of files.toSorted((a, b) => a.usedBytes / a.size - b.usedBytes / b.size)) {
    if (excess <= 0 || copiedBytes >= budgetBytes || copiedBytes + file.usedBytes > roomBytes) break;
    chosen.add(file.id);
    excess -= file.size - file.usedBytes;
    copiedBytes += file.usedBytes;
  }
  return { files: chosen, budgetBytes };
}
