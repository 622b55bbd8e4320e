/**
 * Replaces a mirror's state with a certified one, when the blocks that it needs are gone or too many. It fetches only
 * the pages that differ. Verified pages stay staged, so another donor can continue where one has failed.
 */
import { bytesEqual, NarsesError, type BlockHeader } from "@narses/core";
import type { AppClient, Timers, VerifiedSnapshotHead } from "@narses/client";
import { acceptSnapshotHead, openSnapshot, type SnapshotReader } from "@narses/client/internal";
import { hasher } from "@narses/crypto";
import { SNAPSHOT_BUCKETS_MAX, SNAPSHOT_CHUNK_BYTES_MAX } from "@narses/runtime";
import { treeOf, type AuthenticatedState, type HashTree, type StateStaging } from "@narses/storage/portable";

/** The longest names of this many subpages fit one call. */
const SUBPAGES_ASKED_MAX = 256;

interface Missing {
  /** The bucket of a page, or the name of a subpage. */
  readonly name: number | string;
  readonly hash: Uint8Array;
}

export interface CatchUp {
  readonly client: Pick<AppClient, "call" | "epochs">;
  readonly state: AuthenticatedState;
  readonly timers: Timers;
  /** Only a state after this slot is of use. */
  readonly after: number;
  /** Called each time that verified pages were staged. */
  readonly onPages: () => void;
  /** Hears of a replica that failed or lied. */
  readonly onFailure: (replica: number, error: unknown) => void;
  /** Called just before the state is replaced. */
  readonly onSwitch: () => void;
}

const invalid = (problem: string): NarsesError => new NarsesError("SNAPSHOT_INVALID", problem);

async function stageMissing(
  reader: SnapshotReader,
  tree: HashTree,
  staging: StateStaging,
  onPages: () => void,
): Promise<void> {
  const isHere = (bucket: number): boolean =>
    bytesEqual(tree.node(0, bucket), staging.staged.get(bucket) ?? staging.live.node(0, bucket));
  const differing: number[] = [];
  for (let bucket = 0; bucket < 2 ** tree.bits; bucket++) if (!isHere(bucket)) differing.push(bucket);
  await staging.put(
    new Map(differing.filter((bucket) => !tree.hasPage(bucket)).map((bucket) => [bucket, new Uint8Array()])),
  );
  const pages = differing.filter((bucket) => tree.hasPage(bucket));
  await stageAll(
    reader,
    pages.map((bucket) => ({ name: bucket, hash: tree.node(0, bucket) })),
    staging,
    onPages,
  );
  for (;;) {
    const subpages = (await staging.missingSubpages?.(tree)) ?? [];
    if (subpages.length === 0) return;
    await stageAll(reader, subpages, staging, onPages);
  }
}

interface Verified {
  readonly verified: ReadonlyMap<number | string, Uint8Array>;
  readonly isAll: boolean;
}

function verify(pages: readonly Uint8Array[], asked: readonly Missing[]): Verified {
  const size = pages.reduce((sum, { length }) => sum + length, 0);
  if (pages.length < asked.length && size < SNAPSHOT_CHUNK_BYTES_MAX) throw invalid("it sends too few pages at once");
  const verified = new Map<number | string, Uint8Array>();
  for (const [i, page] of pages.entries()) {
    const wanted = asked[i];
    if (wanted === undefined || !bytesEqual(hasher.sha256(page), wanted.hash)) throw invalid("it sent a wrong page");
    verified.set(wanted.name, page.slice());
  }
  return { verified, isAll: pages.length === asked.length };
}

/** `missing` are either pages or subpages. */
async function stageAll(
  reader: SnapshotReader,
  missing: readonly Missing[],
  staging: StateStaging,
  onPages: () => void,
): Promise<void> {
  const areSubpages = typeof missing[0]?.name === "string";
  const askedMax = areSubpages ? SUBPAGES_ASKED_MAX : SNAPSHOT_BUCKETS_MAX;
  const askFrom = (done: number): Promise<Verified> => {
    const asked = missing.slice(done, done + askedMax);
    const names = asked.map(({ name }) => name);
    const question = areSubpages ? { part: "subpages", names } : { part: "buckets", buckets: names };
    return reader.pages(question, (pages) => verify(pages, asked));
  };
  let coming: Promise<Verified> | undefined;
  for (let done = 0; done < missing.length; ) {
    const { verified } = await (coming ?? askFrom(done));
    done += verified.size;
    // A donor reads the next pages while these are written.
    if (done < missing.length) coming = askFrom(done);
    await staging.put(verified);
    onPages();
  }
}

/**
 * Installs a certified state of these replicas. Returns the header of its block, and the donor that sent most of it.
 * @throws NarsesError for a failure of all chosen donors, which leaves the state as it was, or of the disk.
 */
export async function catchUpFrom(
  replicas: readonly number[],
  { client, state, timers, after, onPages, onFailure, onSwitch }: CatchUp,
): Promise<{ readonly header: BlockHeader; readonly donor: number }> {
  const bits = state.bucketBits;
  const accept = (bytes: Uint8Array): VerifiedSnapshotHead => {
    const head = acceptSnapshotHead(client.epochs, bytes);
    if (head.seq <= after)
      throw new NarsesError("UNAVAILABLE", `its newest certified state is that of block ${head.seq}`);
    if (head.bits !== bits) throw invalid(`its state has 2^${head.bits} pages, and not 2^${bits}`);
    return head;
  };
  const { f } = client.epochs.current.cluster;
  const call = client.call.bind(client);
  const { state: offered, reader } = await openSnapshot({ call, timers, replicas, f, accept, onFailure });
  const { header } = offered;
  try {
    const certified = { hasher, bits, root: header.stateRoot };
    const tree = await reader.table(bits, (table) => treeOf(table, certified, `of block ${header.seq}`));
    const staging = await state.stage();
    await stageMissing(reader, tree, staging, onPages);
    onSwitch();
    await staging.install(tree, header, header.seq);
    return { header, donor: reader.mainDonor };
  } finally {
    void reader.close(false);
  }
}
