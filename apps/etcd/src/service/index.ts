/** Answers every call of etcd from a mirror, which trusts no single replica. */
import type { Logger } from "narses";
import type { EtcdService } from "../protocol/service.ts";
import { metaOf } from "../state-machine/meta.ts";
import { authService } from "./auth.ts";
import { Backend, type EtcdMirror } from "./backend.ts";
import { openHub } from "./changes.ts";
import { electionService, lockService } from "./concurrency.ts";
import { kvService } from "./kv.ts";
import { leaseService } from "./lease.ts";
import { clusterService, maintenanceService, type Member } from "./maintenance.ts";
import { WatchService } from "./watch.ts";

export type { EtcdMirror } from "./backend.ts";

/** The default interval of progress notices for quiet watches, as in etcd. */
const PROGRESS_NOTIFY_MS_DEFAULT = 600_000;

export interface ServiceOptions extends Member {
  /** The caller closes the mirror after the service. */
  readonly mirror: EtcdMirror;
  readonly logger: Logger;
  readonly progressNotifyMs?: number | undefined;
}

/** No client may see a restored store before its revision has been raised. */
async function adoptStore(backend: Backend): Promise<void> {
  const { cluster } = await backend.read((_store, meta) => meta);
  if (cluster !== backend.cluster) await backend.submit({ type: "adopt", cluster: backend.cluster });
}

function statsOf(backend: Backend, watch: WatchService): Record<string, number> {
  const meta = backend.mirror.read(({ store }) => metaOf(store));
  return {
    etcd_server_has_leader: Number(backend.quorum.hasQuorum),
    etcd_server_quota_backend_bytes: meta.quotaBytes,
    etcd_mvcc_db_total_size_in_bytes: meta.bytes,
    etcd_mvcc_db_total_size_in_use_in_bytes: meta.bytes,
    etcd_debugging_mvcc_keys_total: meta.keys,
    etcd_debugging_mvcc_current_revision: meta.revision,
    etcd_debugging_mvcc_compact_revision: meta.compactRevision,
    etcd_debugging_mvcc_watcher_total: watch.watches,
    etcd_debugging_mvcc_watch_stream_total: watch.hub.streams,
  };
}

/** Resolves after the first linearizable read. */
export async function openService(options: ServiceOptions): Promise<EtcdService> {
  const { mirror, logger, progressNotifyMs = PROGRESS_NOTIFY_MS_DEFAULT } = options;
  const backend = new Backend(mirror, logger);
  try {
    await adoptStore(backend);
  } catch (error) {
    backend.close();
    throw error;
  }
  const hub = openHub(backend, logger);
  const watch = new WatchService(backend, hub, progressNotifyMs);
  return {
    KV: kvService(backend),
    Watch: { Watch: (call, outlet) => watch.open(call, outlet) },
    Lease: leaseService(backend),
    Cluster: clusterService(backend, options),
    Maintenance: maintenanceService(backend),
    Auth: authService(backend),
    Lock: lockService(backend),
    Election: electionService(backend, hub),
    isHealthy: () => backend.read((_store, meta) => !meta.hasNoSpace).catch(() => false),
    stats: () => statsOf(backend, watch),
    close() {
      watch.close();
      backend.close();
    },
  };
}
