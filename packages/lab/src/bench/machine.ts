/** Notices when this machine, and not the protocol, limits a measurement. */
import { availableParallelism, cpus } from "node:os";
import { sum } from "../complexity/index.ts";

/** A resource that is busy for this share of the time makes operations queue. */
const SATURATED = 0.85;
/** Other programs distort the figures from this share of the cores on. */
const DISTURBING = 0.2;

/** Each figure is a share of the time, from 0 to 1. */
export interface MachineUse {
  /** How busy all cores were, with any program. */
  readonly busy: number;
  /** How busy the benchmark's processes kept the cores that they may use. It is NaN if the replicas are not its own. */
  readonly own: number;
  /** How busy the one thread was that runs all clients. */
  readonly generator: number;
}

export interface Limit {
  readonly code: "CORES_BUSY" | "MACHINE_SHARED" | "GENERATOR_BUSY" | "RATE_MISSED" | "TIME_SLOWED";
  readonly message: string;
}

function coreTimes(): Record<"idle" | "all", number> {
  const times = cpus().map((core) => core.times);
  return {
    idle: sum(times.map(({ idle }) => idle)),
    all: sum(times.flatMap((core) => Object.values<number>({ ...core }))),
  };
}

/** Starts watching. Call the returned function at the end, with the CPU time that the replicas used meanwhile. */
export function watchMachine(): (replicasUs: number) => MachineUse {
  const startMs = performance.now();
  const before = { cores: coreTimes(), cpu: process.cpuUsage(), loop: performance.eventLoopUtilization() };
  return (replicasUs) => {
    const cores = coreTimes();
    const { user, system } = process.cpuUsage(before.cpu);
    return {
      busy: 1 - (cores.idle - before.cores.idle) / (cores.all - before.cores.all),
      own: (replicasUs + user + system) / 1_000 / (performance.now() - startMs) / availableParallelism(),
      generator: performance.eventLoopUtilization(before.loop).utilization,
    };
  };
}

export const percent = (share: number): string => `${Math.round(100 * Math.min(1, share))}%`;

export function limitsOf({ busy, own, generator }: MachineUse): Limit[] {
  const limits: Limit[] = [];
  const used = Math.max(busy || 0, own || 0);
  if (used >= SATURATED)
    limits.push({
      code: "CORES_BUSY",
      message: `The cores were ${percent(used)} busy, so this machine is the limit, and not the protocol.`,
    });
  if (busy - own >= DISTURBING)
    limits.push({
      code: "MACHINE_SHARED",
      message: `Other programs used ${percent(busy - own)} of the cores. Repeat the run on an idle machine.`,
    });
  if (generator >= SATURATED)
    limits.push({
      code: "GENERATOR_BUSY",
      message: `The clients' thread was ${percent(generator)} busy, so it limits the load. Try a larger --bundle.`,
    });
  return limits;
}
