/** Formats messages about snapshots. */
import type { Origin } from "@narses/core";
import type { SnapshotInfo, SnapshotProgress } from "@narses/host";
import type { Output } from "../output.ts";
import { endedEpochFields } from "../receipts/attestation.ts";
import { count } from "../table.ts";

/** The interval between progress lines when there is no terminal. */
const PROGRESS_INTERVAL_MS = 10_000;

/** Returns a progress listener. It shows every percent on a terminal, and elsewhere at most one line per interval. */
export function progressOf(output: Output, doing: string): (progress: SnapshotProgress) => void {
  let last = -1;
  let printedMs = performance.now();
  return ({ seq, pages, pagesTotal }) => {
    const percent = Math.floor((100 * pages) / pagesTotal);
    if (percent === last) return;
    last = percent;
    const isDue = performance.now() - printedMs > PROGRESS_INTERVAL_MS;
    if (isDue) printedMs = performance.now();
    output.progress(`${doing} the state of block ${seq}: ${percent} % of ${count(pagesTotal)} pages`, isDue);
  };
}

export const megabytes = (bytes: number): string =>
  bytes < 10_000_000 ? `${count(Math.ceil(bytes / 1_000))} kB` : `${count(Math.round(bytes / 1_000_000))} MB`;

export const snapshotFields = ({
  seq,
  block,
  timestampMs,
  signers,
  stateRoot,
  pages,
  bytes,
  ...rest
}: SnapshotInfo): readonly (readonly [string, string])[] => [
  ["state after", `block ${seq} ${block}`],
  ["time", new Date(timestampMs).toISOString()],
  ["state root", stateRoot],
  ["attested by", `replica${signers.length === 1 ? "" : "s"} ${signers.join(", ")}`],
  ...endedEpochFields(rest),
  ["size", `${megabytes(bytes)}, ${count(pages)} pages`],
];

/** Describes the point in a lost cluster's history from which a restored cluster continues. */
export const originText = ({ name, cluster, seq, block, timestampMs, reason }: Origin): string =>
  `continues from block ${seq} (${block.slice(0, 16)}…, ` +
  `${new Date(timestampMs).toISOString()}) of cluster ${name} ${cluster.slice(0, 16)}…: ${reason}`;
