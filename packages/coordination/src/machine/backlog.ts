/**
 * Runs the long work of a service from version 3 of its rules on. An operation first does what its allowance permits.
 * For the rest, it stores a mark by which every call sees the work as done, and adds a job. A job therefore only brings
 * the stored entries up to date, and no answer depends on its progress.
 *
 * Each party has a queue. The queues take turns, and so do the jobs of one queue.
 */
import { AppRejection, type AppReader, type AppStore, type OperationContext } from "@narses/core";
import { WeighingStore } from "./effort.ts";
import type { Spend } from "./jobs.ts";
import { laneOf } from "./lanes.ts";
import { BEHIND_AFTER_BLOCKS, DEBT_MAX, ENTRIES_AT_ONCE, SHARE_MAX, SHARE_STEP, SLOWDOWN } from "./pace.ts";

export const BACKLOG_TIMER = "backlog";
const STATE_KEY = "backlog";
/** The lane of the jobs that all writers cause together. */
const COMMON = "common";
/** The lane of the jobs that have failed. */
const FAILED = "failed";
/** A job that fails is tried again after this long. All replicas must use the same value. */
const SET_ASIDE_MS = 60_000;

/** A queue exists only while it has jobs. */
interface Queue {
  readonly lane: string;
  first: number;
  end: number;
  blocks: number;
  isBehind: boolean;
  restsUntil: number;
}

interface State {
  /** The queues in the order of their turns. */
  queues: Queue[];
  /** The effort of each slowed party's writes that the jobs have not matched yet. */
  debts: (readonly [lane: string, effort: number])[];
}

/** The unfinished jobs of a service. */
export interface Backlog<Job, Op> {
  /** The operation of the timer. */
  readonly operation: Op;
  /** The types of the operations that are refused with BUSY while their party writes faster than its jobs run. */
  readonly writes: readonly string[];
  /** Returns the budget for the part of some long work that its operation does at once. */
  allowance(context: OperationContext<Op>): Spend;
  /** Adds a job for the `owner` of a signer or a lease. With null, all writers count as its cause. */
  add(context: OperationContext<Op>, owner: string | undefined | null, job: Job): void;
  /** Returns whether the backlog's timer applies this operation. The service must then call `run`. */
  isDue(context: OperationContext<Op>): boolean;
  /** Works for this block's share. `advance` asks `spend` before each entry, and returns what is left of its job. */
  run(context: OperationContext<Op>, advance: (job: Job, spend: Spend) => Job | undefined): void;
}

function stateIn(store: AppReader): State {
  const { queues = [], debts = [] } = (store.get(STATE_KEY) ?? {}) as Partial<State>;
  return { queues: queues.map((queue) => ({ ...queue })), debts };
}

function save(store: AppStore, state: State): void {
  if (state.queues.length === 0) store.delete(STATE_KEY);
  else store.put(STATE_KEY, state);
}

const jobKey = (lane: string, index: number): string => `backlog/${lane}/${index}`;
const nextQueue = ({ queues }: State, time: number): Queue | undefined =>
  queues.find(({ restsUntil }) => restsUntil <= time);
const isSlowed = ({ queues }: State, lane: string): boolean =>
  queues.some((queue) => queue.isBehind && (queue.lane === lane || queue.lane === COMMON));

type Now = Pick<OperationContext, "store" | "time">;

function append(store: AppStore, state: State, lane: string, job: unknown): Queue {
  let queue = state.queues.find((own) => own.lane === lane);
  if (queue === undefined) {
    queue = { lane, first: 0, end: 0, blocks: 0, isBehind: false, restsUntil: 0 };
    state.queues.push(queue);
  }
  store.put(jobKey(lane, queue.end++), job);
  return queue;
}

/** Removes the first job of a lane, and moves its queue behind the others. */
function endTurn(store: AppStore, state: State, lane: string): void {
  const queue = state.queues.find((own) => own.lane === lane) as Queue;
  store.delete(jobKey(lane, queue.first++));
  state.queues = state.queues.filter((other) => other !== queue);
  if (queue.first < queue.end) state.queues.push(queue);
}

/** Returns this block's share. The slowed parties may then write a part of that, which they divide equally. */
function beginBlock(store: AppStore): number {
  const state = stateIn(store);
  const size = state.queues.reduce((sum, { first, end, blocks }) => sum + end - first + blocks, 0);
  const share = Math.min(SHARE_MAX, SHARE_STEP * size);
  for (const queue of state.queues) queue.blocks++;
  // A queue gets only its part of the blocks, so the writers must not count on more.
  const credit = Math.ceil(share / (SLOWDOWN * state.queues.length * state.debts.length));
  state.debts = state.debts
    .map(([lane, debt]) => [lane, debt - credit] as const)
    .filter(([lane, debt]) => debt > 0 && isSlowed(state, lane));
  save(store, state);
  return share;
}

function weighingIn({ store }: Now): WeighingStore {
  if (store instanceof WeighingStore) return store;
  throw new TypeError("a backlog needs the context that defineServiceMachine passes to apply");
}

/**
 * Defines the backlog of a service, whose timer applies `operation`. Pass it to `defineServiceMachine`.
 * @example
 * const backlog = defineBacklog<Job, Operation>({ type: "clean-up" }, ["write"]);
 */
export function defineBacklog<Job, Op>(operation: Op, writes: readonly string[]): Backlog<Job, Op> {
  return {
    operation,
    writes,
    allowance(context) {
      const store = weighingIn(context);
      let entries = 0;
      return () => !store.isTired() && entries++ < ENTRIES_AT_ONCE;
    },
    add(context, owner, job) {
      const { store, time } = context;
      const state = stateIn(store);
      if (nextQueue(state, time) === undefined) context.schedule(BACKLOG_TIMER, time, operation);
      const queue = append(store, state, owner === null ? COMMON : laneOf(owner), job);
      queue.isBehind ||= queue.blocks >= BEHIND_AFTER_BLOCKS;
      save(store, state);
    },
    isDue: ({ timer }) => timer === BACKLOG_TIMER,
    run(context, advance) {
      const { time } = context;
      const store = weighingIn(context);
      store.limitTo(beginBlock(store));
      let state = stateIn(store);
      for (let queue = nextQueue(state, time); queue && !store.isTired(); queue = nextQueue(state, time)) {
        const rest = advance(store.get(jobKey(queue.lane, queue.first)) as Job, () => store.mayStep());
        // The job may have added others.
        state = stateIn(store);
        if (rest !== undefined) append(store, state, queue.lane, rest);
        endTurn(store, state, queue.lane);
        save(store, state);
        if (rest !== undefined) break;
      }
      const next = Math.min(...state.queues.map(({ restsUntil }) => restsUntil));
      if (next < Infinity) context.schedule(BACKLOG_TIMER, Math.max(time, next), operation);
    },
  };
}

/** Lets the next job rest, because it has failed. */
export function setJobAside(context: Now): void {
  const { store, time } = context;
  const state = stateIn(store);
  const queue = nextQueue(state, time);
  if (queue === undefined) return;
  const failed = append(store, state, FAILED, store.get(jobKey(queue.lane, queue.first)));
  failed.restsUntil = time + SET_ASIDE_MS;
  endTurn(store, state, queue.lane);
  save(store, state);
}

/**
 * Executes a write, and weighs it if jobs that its party causes are behind.
 * @throws AppRejection BUSY if the party is too far ahead of them. A small write passes sooner than a large one.
 */
export function paced<Result>(context: Now, owner: string | undefined, write: () => Result): Result {
  const store = weighingIn(context);
  const before = stateIn(store);
  if (before.queues.length === 0 || !isSlowed(before, laneOf(owner))) return write();
  const lane = laneOf(owner);
  const { result, effort } = store.weigh(write);
  const debt = before.debts.find(([own]) => own === lane)?.[1] ?? 0;
  if (debt > 0 && debt + effort > DEBT_MAX)
    throw new AppRejection("BUSY", "the removal of old data has fallen behind this party's writes; try again later");
  const others = before.debts.filter(([own]) => own !== lane);
  save(store, { ...stateIn(store), debts: [...others, [lane, debt + effort]] });
  return result;
}

/** Returns the number of unfinished jobs, and the most blocks for which one queue has had work. */
export function backlogIn(store: AppReader): { jobs: number; blocks: number; slowedParties: number } {
  const { queues, debts } = stateIn(store);
  return {
    jobs: queues.reduce((sum, { first, end }) => sum + end - first, 0),
    blocks: Math.max(0, ...queues.map(({ blocks }) => blocks)),
    slowedParties: debts.length,
  };
}
