/**
 * Freezes a replica before its disk is full, and resumes it when there is space again.
 *
 * A frozen replica does not read, step, sign or send, and its ticks are lost. It writes only to prune old blocks. To
 * the other replicas it looks slow, and it later catches up like any replica that was away. Freezing happens only
 * between turns. A turn that has begun completes, using the reserve.
 */
import type { Logger } from "@narses/core";
import type { Counters } from "../telemetry/counters.ts";
import { DISK_CHECK_MS, DISK_RESERVE_BYTES_DEFAULT, DISK_RESUME_FACTOR } from "../limits.ts";
import { bytesText, seconds } from "../base/words.ts";
import type { Disk } from "../base/stores.ts";

export interface DiskStatus {
  readonly directory: string;
  /** The free bytes at the last check, which runs every `DISK_CHECK_MS`. */
  readonly freeBytes: number;
  readonly reserveBytes: number;
  /** A frozen replica resumes when this many bytes are free. */
  readonly resumeBytes: number;
  /** How long the replica has been frozen, or null if it is not frozen. */
  readonly frozenMs: number | null;
}

export interface DiskSpace {
  readonly frozen: boolean;
  /** Null if the free space is unknown. */
  readonly status: DiskStatus | null;
  /** Checks the free space, at most once per `DISK_CHECK_MS`. Call it only between turns. */
  check(): void;
}

export interface DiskSpaceOptions {
  readonly disk: Disk | undefined;
  readonly counters: Counters;
  readonly logger: Logger;
  readonly nowMs: () => number;
}

/** Describes the free space that a frozen replica waits for. */
export const spaceNeededText = ({ directory, freeBytes, resumeBytes }: DiskStatus): string =>
  `${bytesText(freeBytes)} are free on the file system of ${directory}, and the replica resumes when ` +
  `${bytesText(resumeBytes)} are free. Free some space; no restart is needed`;

export function createDiskSpace({ disk, counters, logger, nowMs }: DiskSpaceOptions): DiskSpace {
  const reserveBytes = disk?.reserveBytes ?? DISK_RESERVE_BYTES_DEFAULT;
  const resumeBytes = reserveBytes * DISK_RESUME_FACTOR;
  let checkedMs: number | undefined;
  let freeBytes: number | undefined;
  let frozenSinceMs: number | undefined;

  const space = {
    frozen: false,
    get status(): DiskStatus | null {
      if (disk === undefined || freeBytes === undefined) return null;
      const frozenMs = frozenSinceMs === undefined ? null : Math.round(nowMs() - frozenSinceMs);
      return { directory: disk.directory, freeBytes, reserveBytes, resumeBytes, frozenMs };
    },
    check(): void {
      const now = nowMs();
      if (disk === undefined || (checkedMs !== undefined && now - checkedMs < DISK_CHECK_MS)) return;
      checkedMs = now;
      const free = disk.freeBytes();
      if (free === undefined) return; // Keep the previous state.
      freeBytes = free;
      if (frozenSinceMs === undefined ? free < reserveBytes : free >= resumeBytes) toggleFrozen(now);
    },
  };

  function toggleFrozen(now: number): void {
    const since = frozenSinceMs;
    frozenSinceMs = since === undefined ? now : undefined;
    space.frozen = since === undefined;
    const { status } = space;
    if (status === null) return;
    const fields = { directory: status.directory, freeBytes: status.freeBytes, reserveBytes, resumeBytes };
    if (since !== undefined) {
      logger.info(
        fields,
        `the disk has space again: ${bytesText(status.freeBytes)} are free; ` +
          `this replica resumes after ${seconds(now - since)}, without a restart`,
      );
      return;
    }
    counters.diskFreezes++;
    logger.warn(
      fields,
      `DISK FULL: free space is below the reserve of ${bytesText(reserveBytes)}, so this replica has stopped voting, ` +
        `executing and answering; ${spaceNeededText(status)}`,
    );
  }

  return space;
}
