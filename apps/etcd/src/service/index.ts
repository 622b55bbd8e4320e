/** Answers every call of etcd from a mirror, which trusts no single replica. */
import { stateMetrics } from "@narses/coordination/gateway";
import type { Metric } from "@narses/gateway";
import type { Logger } from "narses";
import { HEALTH } from "../protocol/monitoring.ts";
import type { EtcdService } from "../protocol/service.ts";
import { metaOf } from "../state-machine/meta.ts";
import { authService } from "./auth.ts";
import { compactAutomatically, type Retention } from "./auto-compaction.ts";
import { Backend, type EtcdMirror } from "./backend.ts";
import { openHub } from "./changes.ts";
import { electionService, lockService } from "./concurrency.ts";
import { kvService } from "./kv.ts";
import { leaseService } from "./lease.ts";
import { clusterService, maintenanceService, type Member } from "./maintenance.ts";
import type { Seal } from "./tokens.ts";
import { WatchService } from "./watch.ts";

export type { EtcdMirror } from "./backend.ts";

/** The default interval of progress notices for quiet watches, as in etcd. */
const PROGRESS_NOTIFY_MS_DEFAULT = 600_000;

export interface ServiceOptions extends Member {
  /** The caller closes the mirror after the service. */
  readonly mirror: EtcdMirror;
  readonly logger: Logger;
  readonly progressNotifyMs?: number | undefined;
  readonly maxTxnOps?: number | undefined;
  readonly retention?: Retention | undefined;
  /** Without it, only this gateway accepts its tokens. */
  readonly seal?: Seal | undefined;
}

/** No client may see a restored store before its revision has been raised. */
async function adoptStore(backend: Backend): Promise<void> {
  const { cluster } = await backend.read((_store, meta) => meta);
  if (cluster !== backend.cluster) await backend.submit({ type: "adopt", cluster: backend.cluster });
}

function metricsOf({ mirror }: Backend, watch: WatchService): EtcdService["metrics"] {
  return stateMetrics(mirror, (store) => {
    const meta = metaOf(store);
    const own: Metric[] = [
      ["etcd_server_quota_backend_bytes", "Size of the data at which writes are refused.", meta.quotaBytes],
      ["etcd_mvcc_db_total_size_in_bytes", "Size of the data that counts against the quota.", meta.bytes],
      ["etcd_mvcc_db_total_size_in_use_in_bytes", "Size of the data that is in use, which is all.", meta.bytes],
      ["etcd_debugging_mvcc_keys_total", "Keys in the store.", meta.keys],
      ["etcd_debugging_mvcc_current_revision", "Newest revision.", meta.revision],
      ["etcd_debugging_mvcc_compact_revision", "Revision of the last compaction.", meta.compactRevision],
      ["etcd_debugging_mvcc_watcher_total", "Watches of this gateway.", watch.watches],
      ["etcd_debugging_mvcc_watch_stream_total", "Watch streams of this gateway.", watch.hub.streams],
    ];
    return { ...meta, watches: watch.watches, own };
  });
}

async function conditionOf(backend: Backend): ReturnType<EtcdService["condition"]> {
  if (!backend.quorum.hasQuorum) return "unreadable";
  return backend.read((_store, meta) => (meta.hasNoSpace ? "full" : "healthy")).catch(() => "unreadable" as const);
}

/** Resolves after the first linearizable read. */
export async function openService(options: ServiceOptions): Promise<EtcdService> {
  const { mirror, logger, progressNotifyMs = PROGRESS_NOTIFY_MS_DEFAULT } = options;
  const backend = new Backend(mirror, logger, options.seal);
  try {
    await adoptStore(backend);
    backend.history.follow();
  } catch (error) {
    backend.close();
    throw error;
  }
  const hub = openHub(backend, logger);
  const watch = new WatchService(backend, hub, progressNotifyMs);
  const stopCompacting = options.retention && compactAutomatically(backend, options.retention, logger);
  return {
    KV: kvService(backend, options.maxTxnOps),
    Watch: { Watch: (call, outlet) => watch.open(call, outlet) },
    Lease: leaseService(backend),
    Cluster: clusterService(backend, options),
    Maintenance: maintenanceService(backend),
    Auth: authService(backend),
    Lock: lockService(backend),
    Election: electionService(backend, hub),
    Health: HEALTH,
    hasQuorum: () => backend.quorum.hasQuorum,
    condition: () => conditionOf(backend),
    metrics: metricsOf(backend, watch),
    close() {
      stopCompacting?.();
      watch.close();
      backend.close();
    },
  };
}
