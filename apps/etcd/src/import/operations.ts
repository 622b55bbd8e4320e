/** Turns a snapshot into the operations that import it. */
import type { ImportedKey, Operation } from "../state-machine/index.ts";
import type { Snapshot, StoredKey } from "./snapshot.ts";

const ENTRIES_MAX = 128;
/** An operation is closed before it exceeds this size. A larger key travels alone. */
const OPERATION_BYTES = 512 * 2 ** 10;

export const sizeOf = ({ key, value }: Pick<StoredKey, "key" | "value">): number => key.length + value.length;

function idBytes(id: bigint): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigInt64(0, id);
  return bytes;
}

export function* leaseOperations(snapshot: Snapshot): Generator<Operation> {
  let leases: { id: Uint8Array; ttl: number }[] = [];
  for (const { ID, TTL } of snapshot.leases()) {
    leases.push({ id: idBytes(ID), ttl: TTL });
    if (leases.length < ENTRIES_MAX) continue;
    yield { type: "import-leases", leases };
    leases = [];
  }
  if (leases.length > 0) yield { type: "import-leases", leases };
}

/** A key whose lease is not among `leaseIds` is imported without a lease. etcd treats it so too. */
export function* keyOperations(snapshot: Snapshot, leaseIds: ReadonlySet<bigint>): Generator<Operation> {
  let keys: ImportedKey[] = [];
  let bytes = 0;
  for (const stored of snapshot.keys()) {
    if (stored === undefined) continue;
    if (keys.length === ENTRIES_MAX || (keys.length > 0 && bytes + sizeOf(stored) > OPERATION_BYTES)) {
      yield { type: "import-keys", keys };
      keys = [];
      bytes = 0;
    }
    const { key, value, create_revision: createRevision, mod_revision: modRevision, position, version } = stored;
    const lease = leaseIds.has(stored.lease) ? idBytes(stored.lease) : null;
    keys.push({ key, value, createRevision, modRevision, position, version, lease });
    bytes += sizeOf(stored);
  }
  if (keys.length > 0) yield { type: "import-keys", keys };
}
