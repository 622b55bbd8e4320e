/**
 * Replaces a mirror's state with a certified one, when the blocks that it needs are gone or too many. It fetches only
 * the pages that differ. Verified pages stay staged, so another donor can continue where one has failed.
 */
import { bytesEqual, NarsesError, type BlockHeader } from "@narses/core";
import type { AppClient } from "@narses/client";
import { acceptSnapshotHead, fetchLargePage } from "@narses/client/internal";
import { hasher } from "@narses/crypto";
import { SNAPSHOT_BUCKETS_MAX, SNAPSHOT_CHUNK_BYTES_MAX, SNAPSHOT_TABLE_ENTRIES_MAX } from "@narses/runtime";
import { treeOf, type AuthenticatedState, type HashTree, type StateStaging } from "@narses/storage/portable";
import * as z from "zod";

const bytes: z.ZodType<Uint8Array> = z.instanceof(Uint8Array);
const headAnswer = z.object({ seq: z.int().min(0), head: bytes });
const tableAnswer = z.object({ entries: bytes, next: z.int().nullable() });
const pagesAnswer = z.object({ pages: z.array(bytes), large: z.object({ bucket: z.int(), size: z.int() }).optional() });
/** A page table has a bucket and a hash for each page. */
const TABLE_ENTRY_BYTES = 36;

/** The longest names of this many subpages fit one call. */
const SUBPAGES_ASKED_MAX = 256;

interface Missing {
  /** The bucket of a page, or the name of a subpage. */
  readonly name: number | string;
  readonly hash: Uint8Array;
}

type Ask = (question: object) => Promise<unknown>;

export interface CatchUp {
  readonly client: Pick<AppClient, "call" | "epochs">;
  readonly state: AuthenticatedState;
  /** Only a state after this slot is of use. */
  readonly after: number;
  /** Called each time that verified pages were staged. */
  readonly onPages: () => void;
  /** Called just before the state is replaced. */
  readonly onSwitch: () => void;
}

const invalid = (problem: string): NarsesError => new NarsesError("SNAPSHOT_INVALID", problem);

async function tableOf(ask: Ask, bits: number): Promise<Uint8Array> {
  const table = new Uint8Array(TABLE_ENTRY_BYTES * 2 ** bits);
  let length = 0;
  for (let from: number | null = 0; from !== null; ) {
    const { entries, next }: z.infer<typeof tableAnswer> = tableAnswer.parse(await ask({ part: "table", from }));
    // Every part but the last is full, so a donor cannot drag the table out.
    if (next !== null && entries.length < TABLE_ENTRY_BYTES * SNAPSHOT_TABLE_ENTRIES_MAX)
      throw invalid("it sent an incomplete page table");
    table.set(entries, length);
    length += entries.length;
    from = next;
  }
  return table.subarray(0, length);
}

async function stageMissing(ask: Ask, tree: HashTree, staging: StateStaging, onPages: () => void): Promise<void> {
  const isHere = (bucket: number): boolean =>
    bytesEqual(tree.node(0, bucket), staging.staged.get(bucket) ?? staging.live.node(0, bucket));
  const differing: number[] = [];
  for (let bucket = 0; bucket < 2 ** tree.bits; bucket++) if (!isHere(bucket)) differing.push(bucket);
  await staging.put(
    new Map(differing.filter((bucket) => !tree.hasPage(bucket)).map((bucket) => [bucket, new Uint8Array()])),
  );
  const pages = differing.filter((bucket) => tree.hasPage(bucket));
  await stageAll(
    ask,
    pages.map((bucket) => ({ name: bucket, hash: tree.node(0, bucket) })),
    staging,
    onPages,
  );
  for (;;) {
    const subpages = (await staging.missingSubpages?.(tree)) ?? [];
    if (subpages.length === 0) return;
    await stageAll(ask, subpages, staging, onPages);
  }
}

/** `missing` are either pages or subpages. */
async function stageAll(
  ask: Ask,
  missing: readonly Missing[],
  staging: StateStaging,
  onPages: () => void,
): Promise<void> {
  const areSubpages = typeof missing[0]?.name === "string";
  const askedMax = areSubpages ? SUBPAGES_ASKED_MAX : SNAPSHOT_BUCKETS_MAX;
  const askFrom = (done: number): Promise<unknown> => {
    const names = missing.slice(done, done + askedMax).map(({ name }) => name);
    return ask(areSubpages ? { part: "subpages", names } : { part: "buckets", buckets: names });
  };
  let coming: Promise<unknown> | undefined;
  for (let done = 0; done < missing.length; ) {
    const asked = missing.slice(done, done + askedMax);
    const { pages, large } = pagesAnswer.parse(await (coming ?? askFrom(done)));
    if (large !== undefined)
      pages.push(await fetchLargePage(large, async (slice) => pagesAnswer.parse(await ask(slice)).pages));
    const size = pages.reduce((sum, { length }) => sum + length, 0);
    if (pages.length < asked.length && size < SNAPSHOT_CHUNK_BYTES_MAX) throw invalid("it sends too few pages at once");
    done += pages.length;
    // The donor reads the next pages while these are verified and written.
    if (done < missing.length) coming = askFrom(done);
    coming?.catch(() => undefined); // The next iteration awaits this promise and sees its error.
    const verified = new Map<number | string, Uint8Array>();
    for (const [i, page] of pages.entries()) {
      const wanted = asked[i];
      if (wanted === undefined || !bytesEqual(hasher.sha256(page), wanted.hash)) throw invalid("it sent a wrong page");
      verified.set(wanted.name, page.slice());
    }
    await staging.put(verified);
    onPages();
  }
}

/**
 * Installs the newest certified state of one replica, and returns the header of its block.
 * @throws NarsesError for a failure of the donor, which leaves the state as it was, or of the disk.
 */
export async function catchUpFrom(
  donor: number,
  { client, state, after, onPages, onSwitch }: CatchUp,
): Promise<BlockHeader> {
  const { seq, head } = headAnswer.parse(await client.call(donor, "snapshot", { part: "head" }));
  const ask: Ask = (question) => client.call(donor, "snapshot", { ...question, seq });
  try {
    const { header, bits } = acceptSnapshotHead(client.epochs, head);
    if (header.seq <= after)
      throw new NarsesError("UNAVAILABLE", `its newest certified state is that of block ${header.seq}`);
    if (bits !== state.bucketBits) throw invalid(`its state has 2^${bits} pages, and not 2^${state.bucketBits}`);
    const tree = treeOf(await tableOf(ask, bits), { hasher, bits, root: header.stateRoot }, `from replica ${donor}`);
    const staging = await state.stage();
    await stageMissing(ask, tree, staging, onPages);
    onSwitch();
    await staging.install(tree, header, header.seq);
    return header;
  } finally {
    ask({ part: "end" }).catch(() => undefined); // If this fails, the donor releases the state by itself later.
  }
}
