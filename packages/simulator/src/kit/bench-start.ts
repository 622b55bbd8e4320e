/** Creates the state on which a test bench begins: a genesis, or that of a snapshot. */
import {
  DEFAULT_PARAMETERS,
  epoch,
  NarsesError,
  NULL_DIGEST,
  oldestVersionOf,
  REPLICAS_MAX,
  rulesAt,
  type Application,
  type BlockHeader,
  type SnapshotHead,
  type TableWatcher,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { checkAppVersion, endLease, leaseStore, noteAppVersion } from "@narses/execution";
import { genesisHeader } from "@narses/runtime";
import { MemoryBackend, openStateOver, snapshotInMemory, type AuthenticatedState } from "@narses/storage/portable";
import { createCodec } from "@narses/wire";
import { genesisFor } from "@narses/rules";

export interface Start {
  readonly state: AuthenticatedState;
  readonly header: BlockHeader;
}

interface Founding {
  readonly genesis?: unknown;
  readonly version?: number;
  /** The public keys that a `genesis` function receives. */
  readonly keys: readonly string[];
  readonly isOrdered: boolean;
  readonly tables: TableWatcher;
}

export async function startFromGenesis(app: Application, founding: Founding): Promise<Start> {
  const { genesis = null, version: appVersion = oldestVersionOf(app), keys, isOrdered, tables } = founding;
  const state = await openStateOver({ hasher, bucketBits: 10 }, new MemoryBackend());
  noteAppVersion(state, app, { appVersion });
  checkAppVersion(state, app, { appVersion });
  const store = leaseStore(state, isOrdered);
  const data = structuredClone(genesisFor(genesis, keys));
  const made: unknown = tables.watch(() => rulesAt(app, appVersion).genesis?.(data, store));
  endLease(store);
  await made; // As on a replica, an async `genesis` fails if it writes after its first await.
  return { state, header: genesisHeader(state.root()) };
}

/** A bench has no cluster file, so it takes the epoch that the head names behind its version and its tag. */
function decodeHead(file: string, bytes: Uint8Array): SnapshotHead {
  const own = epoch(bytes.length < 6 ? 0 : Buffer.from(bytes).readUInt32BE(2));
  const anyCluster = { hasher, clusterId: NULL_DIGEST, replicas: REPLICAS_MAX, parameters: DEFAULT_PARAMETERS };
  const head = createCodec({ ...anyCluster, epoch: own }).decodeSnapshotHead(bytes);
  if (head.ok) return head.value;
  const message = `the head of snapshot ${file} is damaged (${head.rejection.detail}); use another snapshot`;
  throw new NarsesError("SNAPSHOT_INVALID", message, { file, part: "certificate" });
}

export const readSnapshot = (file: string): Promise<Start> =>
  snapshotInMemory(file, hasher, (bytes) => decodeHead(file, bytes));

export async function startFromSnapshot(app: Application, file: string): Promise<Start> {
  const start = await readSnapshot(file);
  checkAppVersion(start.state, app, {});
  return start;
}
