/** Runs the replicas of a benchmark as child processes, which end when the benchmark does. */
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { EngineStatus } from "@narses/core";
import { createPinoLogger, loadCluster, startReplica, tuneProcess, type ReplicaOptions } from "@narses/host";
import { createTransport, DEFAULT_LIMITS } from "@narses/network";
import { systemScheduler, type Counters } from "@narses/runtime";
import { loadAppModule } from "@narses/rules/sources";
import { delaying, intercept } from "./intercept.ts";
import { Tap, TAPPED_LIMITS, type TapOrder, type TapSample } from "./tap.ts";

export interface Conditions {
  /** The time that every frame takes, between replicas and to and from clients. */
  readonly delayMs?: number;
  /** The factor by which the replica's ticks and timeouts are stretched. */
  readonly slowdown?: number;
  /** Counts the replica's frames, and replaces the application with one that does nothing. */
  readonly tapped?: true;
}

export interface Sample {
  /** The CPU time that the process has used, in microseconds. */
  readonly cpuUs: number;
  readonly rssBytes: number;
  readonly isMeshed: boolean;
  readonly engine: EngineStatus;
  readonly counters: Counters;
  readonly tap: TapSample | undefined;
}

function optionsFor({ delayMs = 0, slowdown = 1 }: Conditions, tap: Tap | undefined): Partial<ReplicaOptions> {
  const between = tap ?? (delayMs > 0 ? delaying(delayMs) : undefined);
  if (between === undefined && slowdown === 1) return {};
  const every = systemScheduler.every.bind(systemScheduler);
  systemScheduler.every = (ms, run) =>
    every(slowdown * ms, () => {
      if (tap?.needsTicks !== false) run();
    });
  // Pings keep their pace, because the client expects them in real time.
  const names = ["dialMs", "handshakeMs", "silenceMs", "redialMsMin", "redialMsMax"] as const;
  const stretched = Object.fromEntries(names.map((name) => [name, slowdown * DEFAULT_LIMITS[name]]));
  const limits = { ...stretched, ...(tap && TAPPED_LIMITS) };
  return {
    ...(tap && { engine: tap.engine, app: { apply: () => null } }),
    clock: { monotonicMs: () => performance.now() / slowdown, wallMs: () => Date.now() },
    transport: (context) => {
      const transport = createTransport({ ...context, limits: { ...context.limits, ...limits } });
      return between === undefined ? transport : intercept(transport, between);
    },
  };
}

/** The child's side. It answers every message with a `Sample`. */
export async function runReplica(home: string, appPath: string, conditions: Conditions): Promise<void> {
  if (process.connected === false) return;
  process.once("disconnect", () => process.exit(0));
  tuneProcess();
  const { app } = await loadAppModule(appPath);
  const tap = conditions.tapped && new Tap(await loadCluster(join(home, "cluster.json")));
  const logger = createPinoLogger({ level: "error" });
  const replica = await startReplica({ home, app, logger, ...optionsFor(conditions, tap) });
  const answer = async (order: TapOrder): Promise<void> => {
    await tap?.follow(order);
    await nextTurn();
    const { user, system } = process.cpuUsage();
    const { engine, counters, peers } = replica.status();
    const isMeshed = peers.every(({ connected }) => connected);
    const rssBytes = process.memoryUsage.rss();
    process.send?.({ cpuUs: user + system, rssBytes, isMeshed, engine, counters, tap: tap?.sample() } satisfies Sample);
  };
  const onMessage = (order: TapOrder): void => void answer(order);
  process.on("message", onMessage);
  process.stdout.write("\nready\n");
  const failure = await replica.stopped;
  process.off("message", onMessage);
  if (failure !== undefined) throw failure;
}
