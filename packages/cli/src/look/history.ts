/** Gives the verified blocks of a running cluster, or of an archive. It submits nothing. */
import { readArchive } from "@narses/admin";
import { agreedBlocks, Epochs, refuseRetiredKeys, systemTimers, type AppClient } from "@narses/client";
import { NarsesError, type Block, type Digest } from "@narses/core";
import { hasher } from "@narses/crypto";
import { executedSeq } from "@narses/gateway";
import type { BlockArchive } from "@narses/host";
import { verifyChain, type ChainReport } from "@narses/mirror";
import { blockHash } from "@narses/wire";
import { archivedChain } from "../chain/source.ts";
import { withConnection, type Connection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT } from "../failure.ts";
import { readCluster } from "../locations.ts";
import type { ClientFlags } from "../options.ts";
import type { LookFlags } from "./flags.ts";

interface HashedBlock {
  readonly block: Block;
  readonly hash: Digest;
}

export interface History {
  readonly epochs: Epochs;
  /** An archive has no client. */
  readonly client: AppClient | undefined;
  readonly last: number;
  /** @throws NarsesError BLOCKS_PRUNED if the history begins after `first`. */
  blocks(first: number, last: number): AsyncIterable<HashedBlock>;
}

function pruned(seq: unknown): NarsesError {
  const problem = `the replicas have pruned block ${String(seq)}, or are still fetching it`;
  return new NarsesError("BLOCKS_PRUNED", `${problem}; pass --archive with the folder that \`archive\` writes`, {
    seq,
  });
}

async function ofCluster(
  { output, signal }: CommandContext,
  connection: Connection,
  { timeout }: ClientFlags,
): Promise<History> {
  const { epochs } = connection;
  const client = connection.client as AppClient;
  const onInvalid = (replica: number, problem: string): void =>
    output.note(`warning: replica ${replica} is faulty: ${problem}`);
  const feed = { epochs, timers: systemTimers, call: client.call.bind(client), onInvalid };
  async function* blocks(from: number, to: number): AsyncGenerator<HashedBlock> {
    const stalled = new AbortController();
    const problem = `the replicas confirmed no block for ${timeout} s; check them with \`status\``;
    const watch = (): NodeJS.Timeout =>
      setTimeout(() => stalled.abort(new NarsesError("TIMEOUT", problem)), timeout * 1_000);
    let timer = watch();
    try {
      for await (const agreed of agreedBlocks(feed, { from, to, signal: AbortSignal.any([signal, stalled.signal]) })) {
        clearTimeout(timer);
        yield agreed;
        timer = watch();
      }
    } catch (error) {
      throw error instanceof NarsesError && error.code === "BLOCKS_PRUNED" ? pruned(error.data["seq"]) : error;
    } finally {
      clearTimeout(timer);
    }
  }
  return { epochs, client, last: await executedSeq(connection), blocks };
}

function ofArchive({ signal }: CommandContext, archive: BlockArchive): History {
  const epochs = new Epochs(archive.cluster);
  function verify(first: number, last: number): Promise<ChainReport> {
    const { blocks, parent } = archivedChain({ ...archive, first, last });
    return verifyChain(blocks, epochs.file, undefined, { parent, onBlock: () => signal.throwIfAborted() });
  }
  async function* blocks(first: number, last: number): AsyncGenerator<HashedBlock> {
    if (first < archive.first) {
      const problem = `the archive ${archive.name} begins with block ${archive.first}, but block ${first} is needed`;
      throw new NarsesError("BLOCKS_PRUNED", `${problem}; pass an older archive, or a later --snapshot`, {
        seq: first,
      });
    }
    const report = await verify(first, last);
    // If too few retired keys have signed, the block counts only because its chain leads to the end of their epoch.
    const isWeak = (report.endedEpoch?.keysToForge ?? Infinity) < epochs.current.quorums.weak;
    const end = Math.min(archive.last, epochs.at(last).end?.seq ?? last);
    refuseRetiredKeys(`block ${last}`, isWeak ? await verify(last, end) : report, epochs);
    let seq = first;
    for await (const bytes of archivedChain({ ...archive, first, last }).blocks) {
      signal.throwIfAborted();
      const block = epochs.at(seq++).codec.decodeBlock(bytes);
      yield { block, hash: blockHash(hasher, block.header) };
    }
  }
  return { epochs, client: undefined, last: archive.last, blocks };
}

async function useHistory(
  context: CommandContext,
  flags: LookFlags,
  use: (history: History) => Promise<void>,
): Promise<void> {
  if (flags.archive !== undefined)
    return use(ofArchive(context, await readArchive(flags.archive, await readCluster(flags))));
  const opening = { signal: context.signal, note: context.output.note, anonymous: true };
  return withConnection(flags, opening, async (connection) => use(await ofCluster(context, connection, flags)));
}

export const withHistory: typeof useHistory = (...args) =>
  useHistory(...args).catch((error: unknown) => {
    // The usual advice for these errors names --from-replica, which these commands lack, and a replica that is behind.
    if (!(error instanceof NarsesError) || !error.code.startsWith("BLOCKS_")) throw error;
    const data = { ...error.data, runbook: "build/inspecting.md" };
    throw new CommandError(error.code, EXIT.unreachable, error.message, data);
  });
