/**
 * Spreads long work over many slots, so that no slot blocks the replicas. Work first runs within the slot's budget.
 * What is left becomes a job, which a timer continues in the following slots. Versions 1 and 2 of the services'
 * rules use these queues, and later ones use `backlog.ts`.
 */
import type { OperationContext, OrderedReader } from "@narses/core";
import { behavioursOf } from "./behaviours.ts";
import { WeighingStore } from "./effort.ts";

/** The units of work, such as deleted keys, that one budget allows in a slot. All replicas must use the same value. */
export const SLOT_WORK_MAX = 128;

/** Takes units of work from a slot's budget. It returns false, and takes nothing, once the budget is used up. */
export type Spend = (units?: number) => boolean;

/** Returns the budget with this name. All operations and timers of a slot share it. */
export function budgetOf({ store, seq }: Pick<OperationContext, "store" | "seq">, name: string): Spend {
  const key = `budget/${name}`;
  return (units = 1) => {
    const [slot, used] = (store.get(key) ?? [seq, 0]) as [number, number];
    const spent = slot === seq ? used : 0;
    if (spent >= SLOT_WORK_MAX || (store instanceof WeighingStore && !store.mayStep())) return false;
    store.put(key, [seq, spent + units]);
    return true;
  };
}

/** Jobs that run one after the other. */
export interface JobQueue<Job, Op> {
  isEmpty(store: OrderedReader): boolean;
  /** Appends a job, and sets the timer that continues the queue. */
  add(context: OperationContext<Op>, job: Job): void;
  /**
   * Works on the jobs in order, and returns whether all are finished. `work` returns what is left of a job, or
   * undefined. Call this when the timer's operation arrives.
   */
  run(context: OperationContext<Op>, work: (job: Job) => Job | undefined): boolean;
}

interface TimedQueue<Job, Op> extends JobQueue<Job, Op> {
  readonly operation: Op;
  all(store: OrderedReader): Job[];
  /** Moves the first job to the end. */
  setAside(context: OperationContext<Op>): void;
}

/** Defines a queue whose timer has the id `name` and applies `operation`. */
export function defineJobQueue<Job, Op>(name: string, operation: Op): TimedQueue<Job, Op> {
  const boundsKey = `jobs/${name}`;
  const jobKey = (index: number): string => `jobs/${name}/${index}`;
  const boundsIn = (store: OrderedReader): [first: number, end: number] =>
    (store.get(boundsKey) ?? [0, 0]) as [number, number];
  return {
    operation,
    setAside({ store }) {
      const [first, end] = boundsIn(store);
      if (first === end) return;
      store.put(jobKey(end), store.get(jobKey(first)));
      store.delete(jobKey(first));
      store.put(boundsKey, [first + 1, end + 1]);
    },
    isEmpty: (store) => store.get(boundsKey) === undefined,
    all(store) {
      const [first, end] = boundsIn(store);
      return Array.from({ length: end - first }, (_, index) => store.get(jobKey(first + index)) as Job);
    },
    add({ store, time, schedule }, job) {
      const [first, end] = boundsIn(store);
      store.put(jobKey(end), job);
      store.put(boundsKey, [first, end + 1]);
      schedule(name, time, operation);
    },
    run({ store, time, schedule, version }, work) {
      const [first, oldEnd] = boundsIn(store);
      const { keepsAddedJobs } = behavioursOf({ version });
      const end = (): number => (keepsAddedJobs ? boundsIn(store)[1] : oldEnd);
      for (let index = first; index < end(); index++) {
        const isTired = store instanceof WeighingStore && store.isTired();
        const job = store.get(jobKey(index)) as Job;
        const rest = isTired ? job : work(job);
        if (rest !== undefined) {
          store.put(jobKey(index), rest);
          store.put(boundsKey, [index, end()]);
          schedule(name, time, operation);
          return false;
        }
        store.delete(jobKey(index));
      }
      store.delete(boundsKey);
      return true;
    },
  };
}
