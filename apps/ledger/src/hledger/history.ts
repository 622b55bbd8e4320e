/**
 * Reads the ledger's whole history for a journal. The entries come from the blocks' movements, and the balances from
 * executing the blocks again, so hledger compares two independent sources. The chain ends at a block that f + 1
 * replicas attested.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import { openReplay } from "@narses/mirror";
import {
  codecOf,
  fetchBlocks,
  NarsesError,
  type Application,
  type AppStore,
  type Digest,
  type OrderedStore,
} from "narses";
import { CommandError, EXIT } from "@narses/cli";
import { originOf } from "@narses/core";
import { blockHash, hasher } from "narses/protocol";
import { signedMinor } from "../amount.ts";
import type { Connection } from "../cli/connection.ts";
import { plainBlock, type LedgerBlock } from "../postings/block.ts";
import { hasItsResults, type Archive } from "../postings/chain.ts";
import { effectsOf } from "../postings/movements.ts";
import { createLedger, type Ledger } from "../state-machine/machine.ts";
import type { Account } from "../state-machine/records.ts";
import type { Entry, Move } from "./write.ts";

const ACCOUNT = "account/";

/** Wraps the ledger and records the balances that it writes. */
class Watched {
  readonly #ledger: Ledger = createLedger(hasher);
  readonly #balances = new Map<string, Account["balances"]>();

  readonly app: Application = {
    ...this.#ledger,
    genesis: (data, store) => this.#watch(store, (watched) => this.#ledger.genesis(data, watched)),
    apply: (operation, given) => {
      const context = given as Parameters<Ledger["apply"]>[1];
      return this.#watch(context.store, (store) =>
        this.#ledger.apply(operation as Parameters<Ledger["apply"]>[0], { ...context, store }),
      );
    },
    query: (question, context) =>
      this.#ledger.query(question as Parameters<Ledger["query"]>[0], context as Parameters<Ledger["query"]>[1]),
  };

  get balances(): readonly Move[] {
    return [...this.#balances].flatMap(([account, holdings]) =>
      Object.entries(holdings).map(([asset, minor]) => ({ account, asset, minor: BigInt(minor) })),
    );
  }

  #watch<T>(store: AppStore, use: (store: OrderedStore) => T): T {
    const written: Account[] = [];
    const put = (key: string, value: unknown): void => {
      if (key.startsWith(ACCOUNT)) written.push(value as Account);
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
    for (const { id, balances } of written) this.#balances.set(id, balances);
    return result;
  }
}

const payersFirst = (moves: readonly Move[]): readonly Move[] =>
  moves.toSorted((a, b) => Number(a.minor > 0n) - Number(b.minor > 0n));

/** Each leg is an entry, or an account that money passes through would vanish. `funded` collects the opened accounts. */
function* entriesOf(block: LedgerBlock, decimals: Wanted["decimals"], funded: Set<string>): Generator<Entry> {
  for (const { opened, movements } of effectsOf(block)) {
    const [first] = movements;
    if (first === undefined || (opened !== undefined && funded.has(opened.id))) continue;
    if (opened !== undefined) funded.add(opened.id);
    const legs = movements.map(({ from, to, asset, amount }) => {
      const minor = signedMinor(amount, decimals.get(asset) ?? 0);
      return [
        { account: from, asset, minor: -minor },
        { account: to, asset, minor },
      ];
    });
    for (const moves of opened === undefined ? legs : [payersFirst(legs.flat())])
      yield { seq: block.seq, timeMs: block.time, reference: first.reference ?? "", memo: first.memo, moves };
  }
}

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
  readonly decimals: ReadonlyMap<string, number>;
  /** Supplies the first blocks, instead of a replica. */
  readonly archive: Archive | undefined;
  /** The replayed state is kept in a new folder whose path begins with this, so that memory does not grow with it. */
  readonly scratchPrefix: string;
  readonly signal: AbortSignal;
  /** Called in order, after each block. */
  readonly onEntries: (entries: readonly Entry[], seq: number) => void;
}

async function* blocksOf(
  { client }: Connection,
  replica: number,
  { last, archive }: Wanted,
): AsyncGenerator<Uint8Array> {
  if (archive === undefined) return yield* fetchBlocks(client, { replica, first: 0, last });
  yield* fetchBlocks(client, { replica, first: 0, last: archive.first - 1 });
  // An archive is read synchronously. Without a turn of the event loop, the replicas would drop the silent connection.
  for (let seq = archive.first; seq <= Math.min(last, archive.last); seq++)
    yield await yieldToEventLoop(archive.get(seq));
  yield* fetchBlocks(client, { replica, first: archive.last + 1, last });
}

async function readFrom(connection: Connection, replica: number, wanted: Wanted, dir: string): Promise<History> {
  const { cluster } = connection;
  const { last, hash, decimals, signal, onEntries } = wanted;
  const codec = codecOf(cluster);
  const watched = new Watched();
  const replay = await openReplay(cluster, watched.app, { dir });
  let timeMs = 0;
  let previous: Digest | undefined;
  let founding: readonly Move[] = [];
  const funded = new Set<string>();
  try {
    for await (const bytes of blocksOf(connection, replica, wanted)) {
      signal.throwIfAborted();
      const block = codec.decodeBlock(bytes);
      await replay.execute(block);
      if (!hasItsResults(block))
        throw new NarsesError("RECEIPT_INVALID", `the results of block ${block.header.seq} do not match its header`, {
          replica,
        });
      previous = blockHash(hasher, block.header);
      timeMs = block.header.timestampMs;
      const { seq } = block.header;
      if (seq === 0) founding = payersFirst(watched.balances);
      // Genesis has no time, so its entry gets that of block 1.
      if (seq === 1 && founding.length > 0) onEntries([{ seq: 0, timeMs, reference: "", moves: founding }], seq);
      if (seq > 0) onEntries([...entriesOf(plainBlock(block, previous), decimals, funded)], seq);
    }
  } finally {
    await replay.close();
  }
  if (previous !== hash)
    throw new NarsesError("RECEIPT_INVALID", "its blocks do not lead to the block hash that the cluster confirmed", {
      replica,
    });
  return { last, timeMs, balances: watched.balances };
}

function isOfLocalDisk(error: unknown): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException;
  return code === "DISK_FAILED" || (syscall === "write" && ["ENOSPC", "EDQUOT", "EFBIG", "EIO"].includes(code ?? ""));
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
      const dir = mkdtempSync(wanted.scratchPrefix);
      try {
        begin();
        return await readFrom(connection, replica, wanted, dir);
      } catch (error) {
        wanted.signal.throwIfAborted();
        // Another replica cannot help if this machine's disk has failed.
        if (isOfLocalDisk(error)) throw error;
        problems.push(`replica ${replica}: ${error instanceof Error ? error.message : String(error)}`);
      } finally {
        rmSync(dir, { recursive: true, force: true });
      }
    }
  const text = `a journal needs the whole chain, but no replica can supply it. If blocks were pruned, pass --archive DIR:\n  ${problems.join("\n  ")}`;
  throw new CommandError("HISTORY_UNAVAILABLE", EXIT.unreachable, text, { last: wanted.last });
}
