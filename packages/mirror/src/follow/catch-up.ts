/**
 * Replaces a mirror's state with a certified one, when the blocks that it needs are gone or too many. It fetches only
 * the pages that differ. Verified pages stay staged, so another donor can continue where one has failed.
 */
import { bytesEqual, NarsesError, type BlockHeader } from "@narses/core";
import {
  acceptSnapshotHead,
  openSnapshot,
  type AppClient,
  type SnapshotReader,
  type Timers,
  type VerifiedSnapshotHead,
} from "@narses/client";
import { hasher } from "@narses/crypto";
import { SNAPSHOT_BUCKETS_MAX, SNAPSHOT_CHUNK_BYTES_MAX } from "@narses/runtime";
import { treeOf, type AuthenticatedState, type HashTree, type StateStaging } from "@narses/storage/portable";

/** The longest names of this many subpages fit one call. */
const SUBPAGES_ASKED_MAX = 256;

/** Verified pages are written once they have this size, because each write needs two syncs. */
const STAGED_BYTES_MIN = 4 << 20;
const STAGED_PAGES_MIN = 4_096;

/** The bucket of a page, or the name of a subpage. */
type Name = number | string;

/** Lists either pages or subpages. It has no object for each of them, because a state may have a million. */
interface Missing {
  readonly names: readonly Name[];
  hashAt(position: number): Uint8Array | undefined;
}

export interface CatchUp {
  readonly client: Pick<AppClient, "call" | "epochs">;
  readonly state: AuthenticatedState;
  readonly timers: Timers;
  /** Only a state after this slot is of use. */
  readonly after: number;
  /** Only a state before this slot is of use. */
  readonly before?: number;
  readonly signal?: AbortSignal;
  /** Called each time that verified pages have arrived. */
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
  await stageAll(reader, { names: pages, hashAt: (i) => tree.node(0, pages[i] ?? 0) }, staging, onPages);
  for (;;) {
    const subpages = (await staging.missingSubpages?.(tree)) ?? [];
    if (subpages.length === 0) return;
    const names = subpages.map(({ name }) => name);
    await stageAll(reader, { names, hashAt: (i) => subpages[i]?.hash }, staging, onPages);
  }
}

interface Verified {
  readonly pages: readonly Uint8Array[];
  readonly bytes: number;
  readonly isAll: boolean;
}

/** Asks for the missing pages from position `first` up to `end`. The answer may end early. */
function fetchFrom(reader: SnapshotReader, missing: Missing, first: number, end: number): Promise<Verified> {
  const names = missing.names.slice(first, end);
  const question = typeof names[0] === "string" ? { part: "subpages", names } : { part: "buckets", buckets: names };
  return reader.pages(question, (pages) => {
    const bytes = pages.reduce((sum, { length }) => sum + length, 0);
    if (pages.length < names.length && bytes < SNAPSHOT_CHUNK_BYTES_MAX)
      throw invalid("it sends too few pages at once");
    for (const [i, page] of pages.entries()) {
      const hash = i < names.length ? missing.hashAt(first + i) : undefined;
      if (hash === undefined || !bytesEqual(hasher.sha256(page), hash)) throw invalid("it sent a wrong page");
    }
    return { pages, bytes, isAll: pages.length === names.length };
  });
}

/**
 * Keeps one request in flight for each donor, each for its own run of the missing pages. Verified pages are written
 * meanwhile, and they are all staged even if the donors fail.
 */
async function stageAll(
  reader: SnapshotReader,
  missing: Missing,
  staging: StateStaging,
  onPages: () => void,
): Promise<void> {
  const { names } = missing;
  const runLength = typeof names[0] === "string" ? SUBPAGES_ASKED_MAX : SNAPSHOT_BUCKETS_MAX;
  let claimed = 0;
  let verified = new Map<Name, Uint8Array>();
  let hashes = new Map<Name, Uint8Array | undefined>();
  let verifiedBytes = 0;
  let writing = Promise.resolve();
  /** Resolves when this write has begun, so that only a few batches are in memory. */
  const write = async (): Promise<void> => {
    const [batch, known, earlier] = [verified, hashes, writing];
    verified = new Map();
    hashes = new Map();
    verifiedBytes = 0;
    writing = earlier.then(() => staging.put(batch, known));
    writing.catch(() => undefined); // The next write, or the end, reports the failure.
    await earlier;
  };
  const fetchRuns = async (): Promise<void> => {
    while (claimed < names.length) {
      let done = claimed;
      const end = Math.min(names.length, done + runLength);
      claimed = end;
      while (done < end) {
        const { pages, bytes } = await fetchFrom(reader, missing, done, end);
        for (const page of pages) {
          verified.set(names[done] ?? 0, page);
          hashes.set(names[done] ?? 0, missing.hashAt(done++));
        }
        verifiedBytes += bytes;
        onPages();
        if (verifiedBytes >= STAGED_BYTES_MIN || verified.size >= STAGED_PAGES_MIN) await write();
      }
    }
  };
  const outcomes = await Promise.allSettled(Array.from({ length: Math.max(1, reader.donors.length) }, fetchRuns));
  if (verified.size > 0) await write();
  await writing;
  for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
}

/**
 * Installs a certified state of these replicas. Returns the header of its block, and the donor that sent most of it.
 * @throws NarsesError for a failure of all chosen donors, which leaves the state as it was, or of the disk.
 */
export async function catchUpFrom(
  replicas: readonly number[],
  { client, state, timers, after, before = Infinity, signal, onPages, onFailure, onSwitch }: CatchUp,
): Promise<{ readonly header: BlockHeader; readonly donor: number }> {
  const bits = state.bucketBits;
  const accept = (bytes: Uint8Array): VerifiedSnapshotHead => {
    const head = acceptSnapshotHead(client.epochs, bytes);
    if (head.seq <= after || head.seq >= before)
      throw new NarsesError("UNAVAILABLE", `its newest certified state is that of block ${head.seq}`);
    if (head.bits !== bits) throw invalid(`its state has 2^${head.bits} pages, and not 2^${bits}`);
    return head;
  };
  const { f } = client.epochs.current.cluster;
  const call = client.call.bind(client);
  const { state: offered, reader } = await openSnapshot({ call, timers, replicas, f, accept, onFailure, signal });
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
