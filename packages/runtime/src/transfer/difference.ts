/**
 * Finds where a diverged state is wrong. It reports the first differing key, in byte order, among the pages that are
 * fetched for the repair.
 */
import {
  describeError,
  type BlockHeader,
  type BlockStore,
  type Logger,
  type SeqNum,
  type StableCheckpoint,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  bucketOfId,
  keyThatDiffers,
  type AuthenticatedState,
  type PageId,
  type StateCheckpoint,
} from "@narses/storage/portable";

export interface Difference {
  readonly seq: SeqNum;
  /** The number of differing pages found so far. */
  readonly pages: number;
  /** The first differing key in byte order, or null if only the block header differs. */
  readonly key: string | null;
  /** The page that holds `key`. */
  readonly page: number | null;
  /** Fields of the block header that differ. */
  readonly header: readonly string[];
}

export interface DifferenceOptions {
  readonly state: Pick<AuthenticatedState, "checkpoints">;
  readonly blocks: Pick<BlockStore, "get">;
  readonly logger: Logger;
}

export interface DifferenceSearch {
  readonly found: Difference | undefined;
  /** Picks this replica's own state and header at the slot of `target`, for comparison. */
  begin(target: StableCheckpoint): Promise<void>;
  /** Compares a verified page of the certified state with this replica's own page. */
  compare(target: StableCheckpoint, id: PageId, page: Uint8Array): Promise<void>;
  /** Compares the headers once every page has arrived, then logs and returns the result. */
  conclude(target: StableCheckpoint, header: BlockHeader): Promise<Difference | null>;
}

const order = (key: string): Buffer => Buffer.from(key, "utf8");

export function createDifference({ state, blocks, logger }: DifferenceOptions): DifferenceSearch {
  let own: StateCheckpoint | undefined;
  let ownHeader: BlockHeader | undefined;
  let found: Difference | undefined;
  return {
    get found() {
      return found;
    },
    async begin(target) {
      own = state.checkpoints.find(({ seq }) => seq === target.seq);
      ownHeader = (await blocks.get(target.seq))?.header;
    },
    async compare(target, id, page) {
      if (own?.seq !== target.seq) return;
      const bucket = bucketOfId(id);
      let key: string | undefined;
      try {
        key = await keyThatDiffers(hasher, own, id, page);
      } catch (error) {
        logger.error(
          { seq: own.seq, page: bucket, error: describeError(error) },
          "a page of the local state cannot be read, so it is not compared with the certified state",
        );
        return;
      }
      if (key === undefined) return;
      const first =
        typeof found?.key === "string" && Buffer.compare(order(found.key), order(key)) <= 0
          ? found
          : { key, page: bucket };
      found = { seq: own.seq, pages: (found?.pages ?? 0) + 1, key: first.key, page: first.page, header: [] };
    },
    async conclude(target, header) {
      if (own === undefined && ownHeader === undefined) return null;
      if (ownHeader?.seq === target.seq) {
        const mine = ownHeader;
        const fields = (Object.keys(header) as (keyof BlockHeader)[]).filter((field) => header[field] !== mine[field]);
        found = {
          seq: header.seq,
          pages: found?.pages ?? 0,
          key: found?.key ?? null,
          page: found?.page ?? null,
          header: fields,
        };
      }
      if (found !== undefined) {
        const { seq, key, page, pages } = found;
        const where =
          key === null
            ? "its block header only, and in no key"
            : `key ${JSON.stringify(key)} in page ${page} (the first differing key; pages that differed: ${pages})`;
        logger.error(
          { seq, key: key ?? undefined, page: page ?? undefined, pages, header: found.header.join(", ") },
          `the local state as of slot ${seq} differed in ${where}`,
        );
      }
      return found ?? null;
    },
  };
}
