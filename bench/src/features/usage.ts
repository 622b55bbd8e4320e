/** Reads from Linux what the processes of a measurement use. */
import { readdirSync, readFileSync } from "node:fs";

/** Linux reports CPU time in hundredths of a second. */
const TICK_MS = 10;

/** Returns an empty text if the process has ended. */
function read(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, "utf8");
  } catch {
    return "";
  }
}

/** Returns the fields of a process's `stat` from its state on, because its name may contain spaces. */
const statOf = (pid: number | "self"): readonly number[] =>
  (read(`${pid}/stat`).split(") ").at(-1) ?? "").split(" ").map(Number);

/** Returns these processes and all that descend from them. */
export function withDescendants(pids: readonly number[]): readonly number[] {
  const all = readdirSync("/proc").map(Number).filter(Number.isInteger);
  const children = Map.groupBy(all, (pid) => statOf(pid)[1]);
  const below = (pid: number): readonly number[] => [pid, ...(children.get(pid) ?? []).flatMap(below)];
  return pids.flatMap(below);
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Returns the CPU time of these running processes, and of their children that have ended. */
export const cpuMsOf = (pids: readonly number[]): number =>
  TICK_MS * sum(pids.flatMap((pid) => statOf(pid).slice(11, 15)));

/** Returns the CPU time of this process's children that have ended. */
export const endedCpuMs = (): number => TICK_MS * sum(statOf("self").slice(13, 15));

/** Returns the resident memory of the largest of these processes. */
export function largestMbOf(pids: readonly number[]): number {
  const kibOf = (pid: number): number => Number(/^VmRSS:\s*(\d+)/m.exec(read(`${pid}/status`))?.[1] ?? 0);
  return (Math.max(0, ...pids.map(kibOf)) * 1_024) / 1e6;
}
