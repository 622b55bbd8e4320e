/** Samples a process's own resource use, before and after a measurement. */
import { existsSync, readFileSync } from "node:fs";
import type { ReplicaStatus } from "@narses/runtime";

export interface Sample {
  /** The user and system time since the process started, in microseconds. */
  readonly cpuUs: number;
  readonly rssBytes: number;
}

export interface ReplicaSample extends Sample {
  readonly status: ReplicaStatus;
}

export function sampleProcess(): Sample {
  const { user, system } = process.cpuUsage();
  return { cpuUs: user + system, rssBytes: process.memoryUsage.rss() };
}

/** Returns the CPU time of a process's main thread in microseconds, or NaN on systems other than Linux. */
export function mainThreadUs(pid: number | undefined): number {
  try {
    return Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/schedstat`, "utf8"), 10) / 1_000;
  } catch {
    return Number.NaN;
  }
}

/** Returns what all threads have written to files and sockets. It is NaN on systems other than Linux. */
export function writtenBytes(): number {
  if (!existsSync("/proc/self/io")) return NaN;
  return Number(/wchar: (\d+)/.exec(readFileSync("/proc/self/io", "utf8"))?.[1]);
}

/** Returns the CPU time of the children that have ended, in microseconds, or NaN on systems other than Linux. */
export function endedChildrenUs(): number {
  if (!existsSync("/proc/self/stat")) return NaN;
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  // These two fields count hundredths of a second.
  return 1e4 * (Number(fields[13]) + Number(fields[14]));
}

/** The length of a tick in Linux's process accounting, as current kernels report it. */
const TICK_US = 10_000;
const PAGE_BYTES = 4_096;
const UNKNOWN: Sample = { cpuUs: NaN, rssBytes: NaN };

/** Reads a process's CPU time and memory from /proc. Both are NaN if that fails. */
export function usedBy(pid: number | undefined): Sample {
  try {
    // The program's name is in parentheses and may contain any character.
    const afterName = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    const [user, system, pages] = [afterName[11], afterName[12], afterName[21]].map(Number);
    if (user === undefined || system === undefined || pages === undefined) return UNKNOWN;
    return { cpuUs: (user + system) * TICK_US, rssBytes: pages * PAGE_BYTES };
  } catch {
    return UNKNOWN;
  }
}
