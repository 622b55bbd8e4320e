/** Loads a snapshot into a state in memory, to execute on it without a data directory. */
import type { BlockHeader, Hasher } from "@narses/core";
import { idOf } from "../split/page-order.ts";
import { MemoryBackend } from "../state/memory-backend.ts";
import { openStateOver, type AuthenticatedState } from "../state/state-store.ts";
import { openSnapshotFile } from "./file-reader.ts";

export interface StateInMemory {
  readonly state: AuthenticatedState;
  /** The block after which the snapshot was taken. */
  readonly header: BlockHeader;
}

/**
 * `readHead` decodes the head of the snapshot, and may verify it. Every page is checked against its state root.
 * @throws NarsesError SNAPSHOT_INVALID or DISK_FAILED.
 */
export async function snapshotInMemory(
  file: string,
  hasher: Hasher,
  readHead: (head: Uint8Array) => { readonly header: BlockHeader; readonly bits: number },
): Promise<StateInMemory> {
  const snapshot = await openSnapshotFile(file);
  try {
    const { header, bits } = readHead(snapshot.head);
    const certified = { hasher, bits, root: header.stateRoot };
    const tree = await snapshot.tree(certified);
    const state = await openStateOver({ hasher, bucketBits: bits }, new MemoryBackend());
    const staging = await state.stage();
    for await (const page of snapshot.pages(certified, tree)) await staging.put(new Map([[idOf(page), page.bytes]]));
    await staging.install(tree, header, header.seq);
    return { state, header };
  } finally {
    await snapshot.close();
  }
}
