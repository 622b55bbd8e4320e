/** Decides which page files are emptied, so that the files take at most twice the space of the pages in them. */

export interface FileUse {
  readonly id: number;
  readonly size: number;
  /** The bytes to which a live, staged or undo page points. */
  readonly usedBytes: number;
}

/**
 * Returns the files to empty next, which hold about `budgetBytes` of pages. The emptiest files go first, and only when
 * the bound requires it, because a file that waits has fewer pages left to copy. All of their pages fit into
 * `roomBytes`, because a file that is partly copied frees nothing.
 */
export function filesToEmpty(files: readonly FileUse[], budgetBytes: number, roomBytes: number): ReadonlySet<number> {
  const excessOf = ({ size, usedBytes }: FileUse): number => size - 2 * usedBytes;
  let excess = files.reduce((sum, file) => sum + excessOf(file), 0);
  let left = budgetBytes;
  const chosen = new Set<number>();
  for (const file of files.toSorted((a, b) => a.usedBytes / a.size - b.usedBytes / b.size)) {
    if (excess <= 0 || left <= 0 || budgetBytes - left + file.usedBytes > roomBytes) break;
    chosen.add(file.id);
    excess -= excessOf(file);
    left -= file.usedBytes;
  }
  return chosen;
}

/**
 * Returns how much more cleaning may copy. An emptied file stays while a checkpoint holds it, and until then its copies,
 * `copiedBytes`, take further space. They get half of the spare space, and new writes the other half.
 */
export const roomForCopies = (spareBytes: number, copiedBytes: number): number => (spareBytes - copiedBytes) / 2;
