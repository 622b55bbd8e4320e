/**
 * Gives old blocks back to the running members, through the call with which a leaving replica hands them over. Each
 * member asks for what it lacks, and checks it against its own chain, so the source needs no trust.
 */
import { setTimeout as delay } from "node:timers/promises";
import { AdminError, toHex, type SigningKey } from "@narses/core";
import type { Epochs } from "@narses/client";
import {
  blocksText,
  HAND_OVER_CALL,
  handOverAnswer,
  handOverSigningInput,
  packBlocks,
  sizeOf,
  spreadOf,
  unionOf,
  type Blocks,
  type Holdings,
} from "@narses/runtime";
import { CALL_RESULT_BYTES_MAX } from "@narses/wire";
import { openCaller, type Called, type Caller } from "../cluster/caller.ts";
import type { Task } from "../options.ts";
import { count, visible } from "../text.ts";

const POLL_MS = 20;
/** A member that is not reached within this time counts as down. It later fetches the blocks from the others. */
const CONNECT_MS = 5_000;

export interface BlockSource {
  readonly name: string;
  readonly held: readonly Blocks[];
  /** Each member gets its own reader, because they ask for different parts. A block that it lacks has no bytes. */
  openReader(): Promise<(seq: number) => Promise<Uint8Array>>;
}

/** What became of one member. `unkept` are the source's blocks that its `keepBlocks` does not keep. */
export interface Taken {
  readonly replica: number;
  readonly outcome: "complete" | "refused" | "stalled" | "unreachable";
  readonly added: number;
  readonly unkept: readonly Blocks[];
  readonly problem?: string;
}

interface Job extends Task {
  readonly epochs: Epochs;
  readonly source: BlockSource;
  /** The key of a present or former replica. */
  readonly key: SigningKey;
}

/** Returns the source's blocks that a member lacks: those that it would take, and those that it would not. */
function lackedBy(holdings: Holdings, { held }: BlockSource): Record<"wanted" | "unkept", readonly Blocks[]> {
  const head = holdings.held.at(-1)?.last ?? 0;
  const old = unionOf(held.map(({ first, last }) => ({ first, last: Math.min(last, head) })));
  const lacked = spreadOf(old, [holdings]).filter(({ holders }) => holders.length === 0);
  return {
    wanted: unionOf(lacked.filter(({ fetchers }) => fetchers.length > 0)),
    unkept: unionOf(lacked.filter(({ fetchers }) => fetchers.length === 0)),
  };
}

/** Returns the last epoch in which the key was a replica's, and that replica. */
function placeOf({ epochs, key }: Job): { readonly epoch: number; readonly replica: number } {
  for (let known: Epochs["current"] | undefined = epochs.current; known !== undefined; known = known.previous) {
    const replica = known.cluster.replicas.findIndex(({ publicKey }) => publicKey === toHex(key.publicKey));
    if (replica >= 0) return { epoch: known.cluster.epoch, replica };
  }
  const message = "the key of that home has never been a replica's in this cluster; pass your own home as --home";
  throw new AdminError("KEY_INVALID", "signer", message, { field: "home" });
}

/** Returns the block that a member needs before it can check the `wanted` ones, if it lacks that too. */
function blockerOf({ held }: Holdings, wanted: readonly Blocks[]): number | undefined {
  const above = (wanted.at(-1)?.last ?? 0) + 1;
  return held.some(({ first }) => first === above) ? undefined : above;
}

/** Returns why a member takes nothing, once it has been idle for too long. */
function stallOf(holdings: Holdings, wanted: readonly Blocks[], idleMs: number, job: Job): string | undefined {
  const blocker = blockerOf(holdings, wanted);
  if (idleMs <= (blocker === undefined ? job.timeoutMs : Math.min(job.timeoutMs, CONNECT_MS))) return undefined;
  if (blocker === undefined) return `it still lacks ${blocksText(wanted)}, and takes nothing`;
  const problem = `it can check block ${blocker - 1} only against block ${blocker}, which both it and ${job.source.name} lack`;
  return `${problem}; restore a later source first, or wait until it has fetched that block`;
}

async function giveTo(replica: number, caller: Caller, job: Job, onLeft: (blocks: number) => void): Promise<Taken> {
  const { epochs, key, source, signal, timeoutMs } = job;
  const { cluster, clusterId } = epochs.current;
  const signature = key.sign(handOverSigningInput(clusterId, cluster.replicas[replica]?.networkKey ?? ""));
  const greeting = { ...placeOf(job), signature, after: cluster.epoch, restores: true };
  const read = await source.openReader();
  const call = (params: object, ms = timeoutMs): Promise<Called> =>
    caller.call(replica, HAND_OVER_CALL, params, ms, signal);
  let first: { readonly left: number; readonly refusals: number } | undefined;
  let [left, unkept, progressedMs] = [Infinity, [] as readonly Blocks[], Date.now()];
  const end = (outcome: Taken["outcome"], problem?: string): Taken => {
    const added = first === undefined ? 0 : first.left - left;
    return { replica, outcome, added, unkept, ...(problem !== undefined && { problem }) };
  };
  for (let called = await call(greeting, Math.min(timeoutMs, CONNECT_MS)); ;) {
    signal.throwIfAborted();
    const answer = called.problem === undefined ? handOverAnswer.safeParse(called.value).data : undefined;
    const isLate = Date.now() - progressedMs > (first === undefined ? Math.min(timeoutMs, CONNECT_MS) : timeoutMs);
    if (answer === undefined) {
      if (isLate) return end("unreachable", called.problem ?? "its answer cannot be read");
    } else {
      const lacked = lackedBy(answer.holdings, source);
      const refusals = answer.refused?.count ?? 0;
      first ??= { left: sizeOf(lacked.wanted), refusals };
      unkept = lacked.unkept;
      if (sizeOf(lacked.wanted) < left) [left, progressedMs] = [sizeOf(lacked.wanted), Date.now()];
      onLeft(left);
      if (left === 0) return end("complete");
      const stall = stallOf(answer.holdings, lacked.wanted, Date.now() - progressedMs, job);
      if (stall !== undefined) return end("stalled", stall);
      if (refusals > first.refusals) return end("refused", visible(answer.refused?.problem.slice(0, 300) ?? ""));
    }
    const packed = await packBlocks(read, answer?.requests ?? [], cluster.parameters);
    if (packed.length === 0) await delay(POLL_MS);
    const results = await Promise.all(packed.length === 0 ? [call(greeting)] : packed.map((parts) => call({ parts })));
    called = results.at(-1) ?? called;
  }
}

/** Resolves when each member has all of the source's blocks that it keeps, or cannot go on. The members keep serving. */
export async function giveBlocksBack(job: Job): Promise<readonly Taken[]> {
  const { epochs, report } = job;
  const failing = new AbortController();
  const own = { ...job, signal: AbortSignal.any([job.signal, failing.signal]) };
  const caller = await openCaller(epochs, CALL_RESULT_BYTES_MAX);
  const left = new Map<number, number>();
  const give = (replica: number): Promise<Taken> =>
    giveTo(replica, caller, own, (blocks) => {
      if (left.get(replica) === blocks) return;
      left.set(replica, blocks);
      report("working", `the members still lack up to ${count(Math.max(...left.values()))} blocks`);
    });
  const giving = epochs.current.replicas.map(give);
  try {
    return await Promise.all(giving);
  } finally {
    failing.abort();
    await Promise.allSettled(giving);
    await caller.close();
  }
}
