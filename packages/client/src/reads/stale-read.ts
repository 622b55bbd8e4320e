/**
 * Implements stale reads with proofs. The client asks one replica after another until one proves a state that is recent
 * enough. If a replica is slow, the client also asks the next one, and takes the first valid proof.
 */
import { NarsesError, type ReplicaId } from "@narses/core";
import { ENDS_READING } from "../connection/access-proof.ts";
import type { VerifiedRange } from "../verify/range-receipt.ts";
import type { VerifiedState } from "../verify/state-receipt.ts";
import type { Timers } from "../support/timers.ts";
import type { Accepted } from "../verify/verifier.ts";
import type { VerifiedBlockState } from "../verify/checkpoint-signers.ts";

/** The options of `read` and `readRange`. Without a limit of its own, a read includes the client's own writes. */
export interface ReadOptions {
  /** The maximum age of the proven block by this machine's clock, in milliseconds. `Infinity` accepts any age. */
  readonly maxStalenessMs?: number;
  /** Accepts only the state after this slot or a later one. */
  readonly atLeastSeq?: number;
  /** Aborts the read, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The fields that every stale read returns. */
interface Stale {
  /** Marks an answer that may be older than the latest write. */
  readonly consistency: "stale";
  /** The proof as bytes. Verify it offline with `verifyStateReceipt` or `verifyRangeReceipt`. */
  readonly receipt: Uint8Array;
}
/** The answer of `read`: the value of one key at a recent checkpoint, with its proof. */
export interface StaleAnswer extends VerifiedState, Stale {}
/** The answer of `readRange`: the entries of a key range at a recent checkpoint, with their proof. */
export interface StaleRange extends VerifiedRange, Stale {}

export interface StaleReadOptions<State extends VerifiedBlockState> {
  /** A description of the requested data, for error messages. */
  readonly what: string;
  /** Verifies a proof and returns what it proves. It throws RECEIPT_INVALID if the proof is invalid. */
  readonly check: (bytes: Uint8Array) => Accepted<State>;
  readonly wanted: ReadOptions;
  /** The replicas, in the order in which they are asked. */
  readonly replicas: readonly ReplicaId[];
  readonly ask: (replica: ReplicaId, signal: AbortSignal) => Promise<unknown>;
  readonly timers: Timers;
  /**
   * After this many milliseconds without an answer, the client also asks the next replica. With `Infinity` it moves on
   * only after an answer or a failure.
   */
  readonly patienceMs: number;
  /** Called when a replica has not answered within `patienceMs`. */
  readonly onQuiet: (replica: ReplicaId) => void;
  /** Called when a replica's answer is not a valid proof. */
  readonly onInvalid: (replica: ReplicaId, problem: string) => void;
}

/** The options that choose the replicas to ask and the required freshness. */
export type StaleSource = Pick<
  StaleReadOptions<never>,
  "wanted" | "replicas" | "ask" | "timers" | "patienceMs" | "onQuiet" | "onInvalid"
>;

/** Returns why the proven state is too old, or undefined if it is recent enough. */
function lacks(
  { seq, timestampMs }: VerifiedBlockState,
  { maxStalenessMs, atLeastSeq }: ReadOptions,
  nowMs: number,
): string | undefined {
  if (atLeastSeq !== undefined && seq < atLeastSeq) return `its newest proven state is at block ${seq}`;
  if (maxStalenessMs !== undefined && nowMs - timestampMs > maxStalenessMs)
    return `its newest proven state is ${nowMs - timestampMs} ms old`;
  return undefined;
}

/**
 * Asks one replica. Returns the proven state, or the reason why the answer is unusable.
 * @throws NarsesError CLOSED if the client is closed, and READ_DENIED if its key may not read.
 */
async function proofOf<State extends VerifiedBlockState>(
  options: StaleReadOptions<State>,
  replica: ReplicaId,
  signal: AbortSignal,
): Promise<(State & Stale) | string> {
  const { check, wanted, ask, timers, onInvalid } = options;
  try {
    const bytes = await ask(replica, signal);
    if (!(bytes instanceof Uint8Array)) {
      onInvalid(replica, "the answer is not a byte string");
      return `replica ${replica}: its answer is not a proof`;
    }
    const state = check(bytes);
    const problem = lacks(state, wanted, timers.now());
    return problem === undefined
      ? { ...state, consistency: "stale", receipt: bytes }
      : `replica ${replica}: ${problem}`;
  } catch (error) {
    if (error instanceof NarsesError && ENDS_READING.includes(error.code)) throw error;
    if (error instanceof NarsesError && error.code === "RECEIPT_INVALID") onInvalid(replica, error.message);
    return `replica ${replica}: ${error instanceof Error ? error.message : String(error)}`;
  }
}

/**
 * Returns the first usable proof, or the reason why each replica gave none. The caller aborts `signal` afterwards to
 * cancel the calls that are still open.
 */
function firstProof<State extends VerifiedBlockState>(
  options: StaleReadOptions<State>,
  signal: AbortSignal,
): Promise<(State & Stale) | readonly string[]> {
  const { replicas, timers, patienceMs, onQuiet } = options;
  const problems: string[] = [];
  let next = 0;
  let timer: unknown;
  return new Promise<(State & Stale) | readonly string[]>((resolve, reject) => {
    const askNext = (): void => {
      timers.clear(timer);
      const replica = replicas[next];
      if (signal.aborted || problems.length === replicas.length) return resolve(problems);
      if (replica === undefined) return;
      next++;
      if (patienceMs !== Number.POSITIVE_INFINITY) {
        timer = timers.set(patienceMs, () => {
          onQuiet(replica);
          askNext();
        });
      }
      proofOf(options, replica, signal)
        .then((proof) => {
          if (typeof proof !== "string") return resolve(proof);
          problems.push(proof);
          askNext();
        })
        .catch(reject);
    };
    askNext();
  }).finally(() => timers.clear(timer));
}

/** Joins the problems into one message, and groups the replicas that have the same problem. */
function together(problems: readonly string[]): string {
  const byReason = new Map<string, string[]>();
  for (const problem of problems) {
    const [prefix = "", replica = ""] = /^replica (\d+): (?:replica \1 )?/.exec(problem) ?? [];
    const reason = problem.slice(prefix.length);
    byReason.set(reason, [...(byReason.get(reason) ?? []), replica]);
  }
  return [...byReason]
    .map(([reason, replicas]) => `${replicas.length === 1 ? "replica" : "replicas"} ${replicas.join(", ")}: ${reason}`)
    .join("; ");
}

/**
 * Returns the first proven state that is recent enough.
 * @throws NarsesError UNAVAILABLE if no replica proves such a state.
 * @throws NarsesError CLOSED, and `signal.reason` if the signal is aborted.
 */
export async function staleRead<State extends VerifiedBlockState>(
  options: StaleReadOptions<State>,
): Promise<State & Stale> {
  const {
    what,
    wanted: { signal },
  } = options;
  signal?.throwIfAborted();
  const over = new AbortController();
  const abort = (): void => over.abort(signal?.reason);
  signal?.addEventListener("abort", abort, { once: true });
  try {
    const proof = await firstProof(options, over.signal);
    if ("receipt" in proof) return proof;
    signal?.throwIfAborted();
    const asked = proof.length === 0 ? "no replica is connected" : together(proof);
    const isTooLarge = proof.length > 0 && proof.every((problem) => problem.includes("REQUEST_TOO_LARGE"));
    const text = isTooLarge
      ? `the proof of ${what} is too large to send: ${asked}. Submit an ordered query, read a range with a lower ` +
        "limit, or let the cluster adopt pageSplitBytes"
      : `no replica proves a state of ${what} that is new enough: ${asked}. ` +
        "Submit an ordered query, or accept an older state";
    throw new NarsesError("UNAVAILABLE", text, { what, problems: proof });
  } finally {
    signal?.removeEventListener("abort", abort);
    over.abort();
  }
}
