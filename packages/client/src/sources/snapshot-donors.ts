/**
 * Chooses the state and the donors of a snapshot. A replica holds only the state that is its newest when it is asked,
 * so all are asked at once. The first f + 1 that offer the same state include a correct one. The others are released
 * at once, because each replica serves only a few readers.
 */
import { NarsesError } from "@narses/core";
import { Signal } from "../support/signal.ts";
import { TIMER_MS_MAX } from "../support/timers.ts";
import { headIn, isTimeout, release, TRIES } from "./snapshot-call.ts";
import { SnapshotReader, type ReaderOptions } from "./snapshot-reader.ts";

/** After the first valid offer, the other replicas have this long to make theirs. */
const STRAGGLERS_MS = 1_000;

/** What tells two offers apart. A reader that asks only one replica needs none of it. */
interface OfferedState {
  readonly block?: string;
  /** No signature covers this number, so two offers of the same block may differ in it. */
  readonly bits?: number;
}

export interface DonorOptions<State> extends ReaderOptions {
  /** The replicas to ask. If too few of them agree, the earlier ones are preferred. */
  readonly replicas: readonly number[];
  readonly f: number;
  /** Verifies a replica's encoded head, and throws if it is of no use. */
  readonly accept: (head: Uint8Array, replica: number) => State | Promise<State>;
}

export interface OpenSnapshot<State> {
  readonly head: Uint8Array;
  readonly state: State;
  /** The caller must close it. */
  readonly reader: SnapshotReader;
}

interface Offer<State> {
  readonly replica: number;
  readonly seq: number;
  readonly head: Uint8Array;
  readonly state: State;
}

async function offerOf<State>({ call, accept }: DonorOptions<State>, replica: number): Promise<Offer<State>> {
  // This call is never aborted, because only its answer says which state to release.
  const { seq, head } = headIn(await call(replica, "snapshot", { part: "head" }));
  try {
    return { replica, seq, head, state: await accept(head, replica) };
  } catch (error) {
    void release(call, replica, seq);
    throw error;
  }
}

function largestGroup<State extends OfferedState>(offers: readonly Offer<State>[]): readonly Offer<State>[] {
  const keyOf = ({ seq, state }: Offer<State>): string => `${seq} ${state.block} ${state.bits}`;
  const groups = offers.map((one) => offers.filter((other) => keyOf(other) === keyOf(one)));
  return groups.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** Asks all replicas, until enough offers agree or no more are expected. Later offers are released. */
async function gather<State extends OfferedState>(
  options: DonorOptions<State>,
  replicas: readonly number[],
): Promise<{ readonly offers: readonly Offer<State>[]; readonly failures: ReadonlyMap<number, unknown> }> {
  const { call, timers, signal, f } = options;
  const changed = new Signal(timers);
  const notify = (): void => changed.notify();
  const offers: Offer<State>[] = [];
  const failures = new Map<number, unknown>();
  let untilMs = Infinity;
  let isOver = false;
  const take = (offer: Offer<State>): void => {
    untilMs = Math.min(untilMs, timers.now() + STRAGGLERS_MS);
    if (isOver) void release(call, offer.replica, offer.seq);
    else offers.push(offer);
  };
  for (const replica of replicas) {
    void offerOf(options, replica)
      .then(take, (error: unknown) => failures.set(replica, error))
      .then(notify);
  }
  const needsMore = (): boolean => offers.length + failures.size < replicas.length && largestGroup(offers).length <= f;
  signal?.addEventListener("abort", notify);
  while (needsMore() && timers.now() < untilMs && signal?.aborted !== true)
    await changed.wait(Math.min(TIMER_MS_MAX, untilMs - timers.now()));
  signal?.removeEventListener("abort", notify);
  isOver = true;
  return { offers: offers.sort((a, b) => replicas.indexOf(a.replica) - replicas.indexOf(b.replica)), failures };
}

/** @throws the error of the last replica if none offers a state, or the reason of the signal. */
export async function openSnapshot<State extends OfferedState>(
  options: DonorOptions<State>,
): Promise<OpenSnapshot<State>> {
  const { call, signal, f, onFailure } = options;
  let { replicas } = options;
  let failure: unknown = new NarsesError("NOT_CONNECTED", "it cannot reach any replica");
  for (let tries = 1; ; tries++) {
    signal?.throwIfAborted();
    const { offers, failures } = await gather(options, replicas);
    if (offers.length === 0 && tries < TRIES && [...failures.values()].every(isTimeout)) continue;
    const group = largestGroup(offers).slice(0, f + 1);
    // Correct replicas differ for a moment at each checkpoint.
    const asksAgain = signal?.aborted === true || (group.length <= f && offers.length > f && tries < TRIES);
    for (const offer of offers) if (asksAgain || !group.includes(offer)) void release(call, offer.replica, offer.seq);
    for (const [replica, error] of failures) {
      failure = error;
      onFailure(replica, error);
    }
    replicas = replicas.filter((replica) => !failures.has(replica));
    if (asksAgain) continue;
    const [first] = group;
    if (first === undefined) throw failure;
    const donors = group.map(({ replica }) => replica);
    return { head: first.head, state: first.state, reader: new SnapshotReader(first.seq, donors, options) };
  }
}
