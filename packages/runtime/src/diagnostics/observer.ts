/** Gathers the data for one replica's status, `why`, health and metrics. It never affects the replica's behaviour. */
import type { Epochs } from "@narses/client";
import type { Parameters, ReplicaId } from "@narses/core";
import { WAITING_CLIENTS_SHOWN_MAX } from "../limits.ts";
import type { Measures } from "../telemetry/distribution.ts";
import { healthOf, type Health } from "./health.ts";
import type { Incidents } from "../telemetry/incidents.ts";
import type { Metrics, MetricsSources } from "./metrics.ts";
import { createLimitMeter } from "./limit-use.ts";
import { createNotices } from "./notices.ts";
import { watchSlowness } from "./slowness.ts";
import { statusOf, type ReplicaStatus, type StatusSources } from "./status.ts";
import { whyOf, type WhyReport } from "./why.ts";

export interface Observer {
  status(): ReplicaStatus;
  /** Explains what the replica waits for, and from whom. */
  why(): WhyReport;
  health(): Health;
  /** Creates the metrics on first use. Process metrics are collected from then on. */
  metrics(): Metrics;
}

export interface ObserverInputs {
  /** Records that a frame arrived from this peer. */
  heard(from: ReplicaId): void;
  peer(replica: ReplicaId, connected: boolean): void;
  tick(): void;
}

export interface ObserverOptions
  extends Omit<StatusSources, "connected" | "heardMs" | "startedMs" | "notices" | "limits" | "slow"> {
  readonly epochs?: Pick<Epochs, "file"> | undefined;
  readonly parameters: Parameters;
  readonly incidents: Incidents;
  readonly measures: Measures;
  /** Returns true once the replica has begun to stop or has failed. */
  readonly stopped: () => boolean;
  /** Returns the size of the vote log, or undefined if the log does not report it. */
  readonly logBytes: () => number | undefined;
}

export function createObserver(options: ObserverOptions): Observer & ObserverInputs {
  const { incidents, measures, parameters, pending, logBytes, nowMs } = options;
  const connected = new Set<ReplicaId>();
  const heardMs = new Map<ReplicaId, number>();
  const sources = {
    ...options,
    connected,
    heardMs,
    startedMs: nowMs(),
    notices: createNotices(options),
    limits: createLimitMeter(options.cluster, options.epochs),
  };
  const { tick, slow } = watchSlowness(sources);
  const status = (): ReplicaStatus => statusOf({ ...sources, slow });
  let metrics: Metrics | undefined;
  return {
    status,
    why: () =>
      whyOf({
        status: status(),
        source: "live",
        clients: pending.clients(WAITING_CLIENTS_SHOWN_MAX),
        rejections: incidents.rejections(),
        problems: incidents.problems(),
      }),
    health: () => {
      const health = healthOf(status(), parameters);
      if (!options.stopped()) return health;
      const reasons = ["this replica is stopping", ...health.reasons];
      return { ...health, healthy: false, ready: false, stopping: true, reasons };
    },
    metrics: () => (metrics ??= lazyMetrics({ status, parameters, measures, logBytes })),
    tick,
    heard: (from) => void heardMs.set(from, nowMs()),
    peer(replica, up) {
      if (up) connected.add(replica);
      else connected.delete(replica);
    },
  };
}

/** The content type of the Prometheus text format, version 0.0.4. */
const CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

/** Loads prom-client only when metrics are requested, so that other replicas do not pay for it. */
function lazyMetrics(sources: MetricsSources): Metrics {
  const loading = import("./metrics.ts").then(({ createMetrics }) => createMetrics(sources));
  return { contentType: CONTENT_TYPE, render: async () => (await loading).render() };
}
