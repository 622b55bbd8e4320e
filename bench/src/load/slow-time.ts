/**
 * Slows a replica's time down when many replicas share a core, so that it behaves as on a slower machine of its own.
 * Otherwise the ticks of 64 idle replicas fill two cores, and their handshakes and slots outlast the timeouts.
 */
import { createTransport, DEFAULT_LIMITS } from "@narses/network";
import type { ReplicaOptions } from "@narses/host";
import { systemScheduler } from "@narses/runtime";

/** Stretches the periodic timers of this process, and returns the options that stretch the rest. */
export function slowTimeDown(factor: number): Pick<ReplicaOptions, "clock" | "transport"> {
  if (factor === 1) return {};
  const every = systemScheduler.every.bind(systemScheduler);
  systemScheduler.every = (ms, run) => every(factor * ms, run);
  // Pings keep their pace, because the client expects them in real time.
  const names = ["dialMs", "handshakeMs", "silenceMs", "redialMsMin", "redialMsMax"] as const;
  const stretched = Object.fromEntries(names.map((name) => [name, factor * DEFAULT_LIMITS[name]]));
  return {
    clock: { monotonicMs: () => performance.now() / factor, wallMs: () => Date.now() },
    transport: (context) => createTransport({ ...context, limits: { ...context.limits, ...stretched } }),
  };
}
