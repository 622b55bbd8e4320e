/** Puts into words what the history lacks, for the terminal and for the explorer. */
import type { Coverage } from "./api.ts";

function describeGap({ first, last, pruned, damaged }: Coverage["gaps"][number]): string {
  if (damaged === true) {
    const outlook = pruned ? "The replicas have pruned these blocks." : "The gateway is reading these blocks again.";
    return `Payments of blocks ${first} to ${last} may be missing, because the gateway's copy was damaged. ${outlook}`;
  }
  if (!pruned) return `Blocks ${first} to ${last} have not been read yet.`;
  return first === 1
    ? `The history begins at block ${last + 1}, because replicas have pruned the earlier blocks.`
    : `Blocks ${first} to ${last} are missing, because replicas pruned them before the gateway read them.`;
}

/** Returns an empty text if the history is complete. */
export function describeCoverage({ through, gaps, catchingUp, restored, problem }: Coverage): string {
  const sentences = [
    problem !== undefined && `The history stops at block ${through}: ${problem}.`,
    problem === undefined && catchingUp && `The gateway is still catching up, and its latest block is ${through}.`,
    ...gaps.map(describeGap),
    restored && "The cluster was restored from a snapshot, and the payments before that are not listed.",
  ];
  return sentences.filter((sentence) => sentence !== false).join(" ");
}
