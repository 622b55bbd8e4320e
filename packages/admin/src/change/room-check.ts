/** Checks that the replicas have the disk space that a step needs. These functions are pure. */
import { AdminError, isSwitchedOn, type ClusterConfig } from "@narses/core";
import type { ReplicaReport } from "../cluster/replica-report.ts";
import type { QuorumCheck } from "./quorum-check.ts";

const MIB = 1 << 20;
/** Each block splits pages of `pageSplitBytes` squared times this share, as the state store does. */
const SWEPT_SHARE = 1 / 64;
/**
 * A replaced page stays for two checkpoint intervals, and a third one is written before its space is free. A fourth
 * one, and a share of the state, leave room to clean.
 */
const INTERVALS = { least: 2, advised: 4 } as const;
const CLEANING_SHARE = 1 / 8;

interface Step {
  readonly current: ClusterConfig;
  readonly next: ClusterConfig;
}

interface Shortage {
  readonly replica: number;
  /** True if the replica would freeze even at the lowest estimate. */
  readonly isCertain: boolean;
  readonly text: string;
}

function shortageOf({ current, next }: Step, { replica, status }: ReplicaReport): Shortage | undefined {
  if (status?.spareBytes === undefined || status.stored === undefined) return undefined;
  const { stateBytes, garbageBytes, oversizedBytes = 0 } = status.stored;
  const liveBytes = Math.max(1, stateBytes - garbageBytes);
  const { pageSplitBytes = 0, checkpointInterval } = next.parameters;
  const splits = pageSplitBytes > 0 && !isSwitchedOn(current.parameters, "pageSplitBytes");
  if (!splits) return undefined;
  const sweptShare = (intervals: number): number =>
    Math.min(1, (intervals * checkpointInterval * pageSplitBytes ** 2 * SWEPT_SHARE) / liveBytes);
  const advisedBytes = (sweptShare(INTERVALS.advised) + CLEANING_SHARE) * liveBytes;
  const roomBytes = status.spareBytes + garbageBytes;
  if (roomBytes >= advisedBytes) return undefined;
  const text =
    `replica ${replica} lacks disk space for rewriting its state, and may freeze: ` +
    `free ${Math.ceil((advisedBytes - roomBytes) / MIB)} MiB more on its disk`;
  return { replica, isCertain: roomBytes < sweptShare(INTERVALS.least) * oversizedBytes, text };
}

export const shortagesOf = (step: Step, reports: readonly ReplicaReport[]): readonly Shortage[] =>
  reports.flatMap((report) => shortageOf(step, report) ?? []);

/**
 * A replica that would freeze counts as one that is down, so a false claim can do no more than silence could.
 * @throws AdminError NOT_READY if the others are no quorum.
 */
export function requireRoom(shortages: readonly Shortage[], { staying, needed }: QuorumCheck): void {
  const freezing = shortages.filter(({ replica, isCertain }) => isCertain && staying.includes(replica));
  if (staying.length - freezing.length >= needed) return;
  const objections = freezing.map(({ text }) => text);
  const lines = [
    "the cluster would stop, because too many disks would fill:",
    ...objections.map((line) => `  ${line}`),
    "Nothing was changed. Free the space, and apply the same plan again",
  ];
  throw new AdminError("NOT_READY", "preflight", lines.join("\n"), { objections });
}
