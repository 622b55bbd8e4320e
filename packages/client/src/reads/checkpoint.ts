/**
 * Makes a checkpoint on a quiet cluster, by ordering one empty operation per slot up to the next checkpoint. The
 * primary cannot fill those slots by itself, because PBFT backups depose a primary that proposes empty batches.
 */
import { NarsesError } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import type { CallOptions } from "../connection/calls.ts";
import type { ClusterChange } from "@narses/membership";
import { systemTimers, type Timers } from "../support/timers.ts";

/** Every release rejects this text as an invalid reconfiguration, without calling the state machine. */
export const EMPTY_OPERATION: ClusterChange = { config: "checkpoint", signatures: [] };
const POLL_MS = 100;
/** Once f + 1 replicas have answered, a round waits this long for the others. */
const STRAGGLERS_MS = 1_000;

export interface CheckpointRequest {
  readonly membership: Pick<Membership, "quorums" | "cluster">;
  readonly connected: () => readonly number[];
  readonly call: (replica: number, method: string, params: unknown, options: CallOptions) => Promise<unknown>;
  /** Orders a reconfiguration, like `AppClient.change`. */
  readonly change: (change: ClusterChange) => Promise<unknown>;
  /** The block that the checkpoint must cover. The default is the newest block that f + 1 replicas report. */
  readonly seq?: number | undefined;
  /** The replica that must hold the checkpoint. By default any f + 1 replicas suffice. */
  readonly replica?: number | undefined;
  /** How long to wait for the replicas to answer, and then for the checkpoint to become stable. */
  readonly timeoutMs: number;
  readonly timers?: Timers;
  readonly signal?: AbortSignal | undefined;
}

export interface CheckpointOutcome {
  /** The block that the checkpoint had to cover. */
  readonly seq: number;
  /** The replicas that claim to hold such a checkpoint. It is empty if none was made. */
  readonly replicas: readonly number[];
  /** The number of replicas that reported their progress when the block was chosen. */
  readonly reporters: number;
  /** Why the empty operations could not be ordered, if they could not. */
  readonly problem?: string;
}

interface Report {
  readonly replica: number;
  readonly head: number;
  readonly stable: number;
}

interface Status {
  readonly head: { readonly seq: number };
  readonly engine: { readonly stableSeq: number };
}

/** Asks all connected replicas, and returns their reports with the highest block first. */
async function reportsOf(request: CheckpointRequest): Promise<readonly Report[]> {
  const { membership, timeoutMs, signal, timers = systemTimers } = request;
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  const end = (): void => resolve();
  const reports: Report[] = [];
  let timer: unknown;
  const ask = async (replica: number): Promise<void> => {
    const { head, engine } = (await request.call(replica, "status", {}, { timeoutMs })) as Status;
    if (!Number.isSafeInteger(head.seq) || !Number.isSafeInteger(engine.stableSeq)) return;
    reports.push({ replica, head: head.seq, stable: engine.stableSeq });
    if (reports.length === membership.quorums.weak) timer = timers.set(STRAGGLERS_MS, end);
  };
  signal?.throwIfAborted();
  signal?.addEventListener("abort", end);
  await Promise.race([ended, Promise.allSettled(request.connected().map(ask))]);
  signal?.removeEventListener("abort", end);
  if (timer !== undefined) timers.clear(timer);
  signal?.throwIfAborted();
  return reports.toSorted((a, b) => b.head - a.head);
}

/** Orders empty operations until one is in slot `target` or later. Returns the problem that prevents that, if any. */
async function fillUpTo({ change, signal }: CheckpointRequest, target: number): Promise<string | undefined> {
  for (;;) {
    const error = await change(EMPTY_OPERATION).catch((rejection: unknown) => rejection);
    signal?.throwIfAborted();
    if (!(error instanceof NarsesError) || error.code !== "APP_REJECTED")
      return error instanceof Error ? error.message : "the empty operation was not rejected";
    if (Number(error.data["seq"]) >= target) return undefined;
  }
}

/**
 * Waits until a stable checkpoint covers a block, and makes one if necessary. It gives up at once if the cluster has
 * not reached that block. The replicas' reports carry no proof, so the caller must verify the state that it then reads.
 * @throws `signal.reason` if the signal is aborted.
 */
export async function requestCheckpoint(request: CheckpointRequest): Promise<CheckpointOutcome> {
  const { membership, timeoutMs, timers = systemTimers } = request;
  const { f, weak } = membership.quorums;
  const { checkpointInterval } = membership.cluster.parameters;
  let reports = await reportsOf(request);
  // Up to f replicas may claim anything, so a correct replica has executed this block.
  const head = (reports[f] ?? reports.at(-1))?.head;
  const seq = request.seq ?? head ?? 0;
  const reporters = reports.length;
  if (head === undefined || seq > (reports[0]?.head ?? 0)) return { seq, reporters, replicas: [] };
  const target = Math.ceil(Math.max(1, seq) / checkpointInterval) * checkpointInterval;
  const holders = (): readonly number[] =>
    reports.filter(({ stable }) => stable >= Math.max(1, seq)).map(({ replica }) => replica);
  const isHeld = (): boolean =>
    request.replica === undefined
      ? holders().length >= Math.min(weak, reports.length)
      : holders().includes(request.replica);
  const problem = isHeld() || head >= target ? undefined : await fillUpTo(request, target);
  if (problem !== undefined) return { seq, reporters, replicas: [], problem };
  for (const untilMs = timers.now() + timeoutMs; !isHeld() && reports.length > 0 && timers.now() < untilMs;) {
    await new Promise<void>((resolve) => void timers.set(POLL_MS, resolve));
    reports = await reportsOf(request);
  }
  return { seq, reporters, replicas: holders() };
}
