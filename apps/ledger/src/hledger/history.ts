/**
 * Finds the movements of every operation by re-executing the ledger's chain. This works for every type of operation,
 * and each block's state root proves that the replay matches what the replicas agreed on. The chain ends at a block
 * that f + 1 replicas attested.
 */
import {
  codecOf,
  fetchBlocks,
  NarsesError,
  openReplay,
  type Application,
  type AppStore,
  type Digest,
  type OrderedStore,
} from "narses";
import { CommandError, EXIT } from "narses/cli";
import { blockHash, hasher, originOf } from "narses/protocol";
import type { Connection } from "../cli/connection.ts";
import { createLedger, type Ledger } from "../state-machine/machine.ts";
import type { Account } from "../state-machine/records.ts";
import type { Entry, Move } from "./write.ts";

const ACCOUNT = "account/";

type Write = readonly [account: string, balances: Account["balances"]];

/** Wraps the ledger and records its writes to accounts. */
class Watched {
  readonly #ledger: Ledger = createLedger(hasher);
  /** Balances in minor units as last written, by account. */
  readonly balances = new Map<string, Account["balances"]>();
  /** The entries since the caller last took them. Entries from genesis have no timestamp of their own. */
  entries: Entry[] = [];

  readonly app: Application = {
    ...this.#ledger,
    genesis: (data, store) =>
      this.#watch(store, { seq: 0, timeMs: 0 }, undefined, (watched) => this.#ledger.genesis(data, watched)),
    apply: (operation, given) => {
      const context = given as Parameters<Ledger["apply"]>[1];
      const at = { seq: context.seq, timeMs: context.time };
      return this.#watch(context.store, at, operation, (store) =>
        this.#ledger.apply(operation as Parameters<Ledger["apply"]>[0], { ...context, store }),
      );
    },
    query: (question, context) =>
      this.#ledger.query(question as Parameters<Ledger["query"]>[0], context as Parameters<Ledger["query"]>[1]),
  };

  #watch<T>(
    store: AppStore,
    at: Pick<Entry, "seq" | "timeMs">,
    operation: unknown,
    use: (store: OrderedStore) => T,
  ): T {
    const writes: Write[] = [];
    const put = (key: string, value: unknown): void => {
      if (key.startsWith(ACCOUNT)) writes.push([key.slice(ACCOUNT.length), (value as Account).balances]);
      store.put(key, value);
    };
    const result = use({
      get: (key) => store.get(key),
      put,
      delete: (key) => store.delete(key),
      range: (range) => (store as OrderedStore).range(range),
      keys: (range) => (store as OrderedStore).keys(range),
    });
    // A refused operation has thrown by now, so none of its writes are recorded.
    // A posted reservation has its reference only in the result.
    const { reference = "", type } = { ...(result as object), ...(operation as object) } as {
      readonly reference?: string;
      readonly type?: string;
    };
    // Each leg writes its two accounts. It gets its own entry, or an account that money passes through would vanish.
    const size = type === "transfer.legs" ? 2 : writes.length;
    for (let i = 0; i < writes.length; i += size)
      this.#record({ ...at, reference }, new Map(writes.slice(i, i + size)));
    return result;
  }

  #record(at: Omit<Entry, "moves">, written: ReadonlyMap<string, Account["balances"]>): void {
    const moves = [...written].flatMap(([account, balances]) =>
      movesOf(account, this.balances.get(account) ?? {}, balances),
    );
    for (const [account, balances] of written) this.balances.set(account, balances);
    // Payers are listed first, as is customary.
    if (moves.length > 0)
      this.entries.push({ ...at, moves: moves.sort((a, b) => Number(a.minor > 0n) - Number(b.minor > 0n)) });
  }
}

const movesOf = (account: string, before: Account["balances"], after: Account["balances"]): readonly Move[] =>
  Object.entries(after)
    .map(([asset, minor]) => ({ account, asset, minor: BigInt(minor) - BigInt(before[asset] ?? "0") }))
    .filter(({ minor }) => minor !== 0n);

export interface History {
  readonly last: number;
  readonly timeMs: number;
  /** What each account holds after the last block. */
  readonly balances: readonly Move[];
}

interface Wanted {
  readonly last: number;
  /** The certified hash of the last block. */
  readonly hash: Digest;
  readonly signal: AbortSignal;
  /** Called in order, after each block. */
  readonly onEntries: (entries: readonly Entry[], seq: number) => void;
}

async function readFrom(
  { client, cluster }: Connection,
  replica: number,
  { last, hash, signal, onEntries }: Wanted,
): Promise<History> {
  const codec = codecOf(cluster);
  const watched = new Watched();
  const replay = await openReplay(cluster, watched.app);
  let timeMs = 0;
  let previous = "";
  try {
    for await (const bytes of fetchBlocks(client, { replica, first: 0, last })) {
      signal.throwIfAborted();
      const block = codec.decodeBlock(bytes);
      await replay.execute(block);
      previous = blockHash(hasher, block.header);
      timeMs = block.header.timestampMs;
      if (block.header.seq === 0) continue; // The entries from genesis get the timestamp of block 1.
      onEntries(
        watched.entries.map((entry) => (entry.seq === 0 ? { ...entry, timeMs } : entry)),
        block.header.seq,
      );
      watched.entries = [];
    }
  } finally {
    await replay.close();
  }
  if (previous !== hash)
    throw new NarsesError("RECEIPT_INVALID", "its blocks do not lead to the block hash that the cluster confirmed", {
      replica,
    });
  const balances = [...watched.balances].flatMap(([account, holdings]) =>
    Object.entries(holdings).map(([asset, minor]) => ({ account, asset, minor: BigInt(minor) })),
  );
  return { last, timeMs, balances };
}

/**
 * Replays the chain from the first replica that can supply all of it. `begin` is called before each attempt, and the
 * caller must then discard the entries of the previous attempt.
 * @throws CommandError HISTORY_UNAVAILABLE when no replica has all blocks.
 */
export async function readHistory(connection: Connection, begin: () => void, wanted: Wanted): Promise<History> {
  const problems: string[] = [];
  if (originOf(connection.cluster) !== undefined)
    problems.push("the cluster was restored from a snapshot, so its earlier history is in another chain");
  else
    for (const replica of connection.client.status().connected) {
      try {
        begin();
        return await readFrom(connection, replica, wanted);
      } catch (error) {
        wanted.signal.throwIfAborted();
        problems.push(`replica ${replica}: ${error instanceof Error ? error.message : String(error)}`);
      }
    }
  const text = `a journal needs the whole chain, but no replica can supply it:\n  ${problems.join("\n  ")}`;
  throw new CommandError("HISTORY_UNAVAILABLE", EXIT.unreachable, text, { last: wanted.last });
}
