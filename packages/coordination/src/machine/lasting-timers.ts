/**
 * Keeps a service's timers alive. A timer that fails is undone whole, and so never sets itself again. Each timer
 * therefore has a second one that checks on it. After a failure the timer runs carefully, one entry at a time. If it
 * fails again, the first entry is the bad one, and is set aside so that the others go on.
 *
 * Nothing is caught here. So replicas report each failure, and a run that exceeds the budget of work is covered too.
 */
import type { AppStore, OperationContext } from "@narses/core";
import { behavioursOf } from "./behaviours.ts";
import { WeighingStore } from "./effort.ts";
import { SLOT_WORK_MAX } from "./jobs.ts";

/** A failed timer runs again after this long. All replicas must use the same value. */
const RETRY_MS = 1_000;
/** The most background work that an operation begins. It suffices for 128 small keys. All replicas must use the same value. */
const EFFORT_MAX = 50_000;
/** The same for a timer that goes on with long work. A client's write waits for about three of its runs. */
const TIMER_EFFORT_MAX = 10_000;
const CHECK = "check/";
const PLANS = "timer/";
const REVIVAL_KEY = "timer-revival";

export interface LastingTimer<Op> {
  readonly operation: Op;
  /** The timer may do as much at once as a client's operation. */
  readonly isUrgent?: boolean;
  /** Moves the entry that the timer would handle first behind the others. Without it, that entry is tried again. */
  setAside?(context: OperationContext<Op>): void;
}

export type LastingTimers<Op> = Readonly<Record<string, LastingTimer<Op>>>;

/** The state holds a plan from when a timer is set until it has succeeded. */
interface Plan {
  readonly at: number;
  readonly checkAt: number;
  readonly carefulRuns: number;
  readonly setsAside?: boolean;
}

/** Makes the next operation set all timers, because they may have died under earlier rules. */
export const planRevival = (store: AppStore): void => store.put(REVIVAL_KEY, true);

/** Runs an operation or a timer through `apply`, with a context whose timers last. */
export function withLastingTimers<Op>(
  timers: LastingTimers<Op>,
  context: OperationContext,
  apply: (context: OperationContext) => unknown,
): unknown {
  const { store, time, timer } = context;
  const planOf = (id: string): Plan | undefined => store.get(PLANS + id) as Plan | undefined;
  const set = (id: string, plan: Omit<Plan, "checkAt">, checkBy = Infinity): void => {
    const checkAt = Math.min(checkBy, Math.max(plan.at, time) + RETRY_MS);
    store.put(PLANS + id, { ...plan, checkAt });
    context.schedule(id, plan.at, timers[id]?.operation);
    context.schedule(CHECK + id, checkAt, null);
  };
  const forget = (id: string): void => {
    store.delete(PLANS + id);
    context.cancel(CHECK + id);
  };

  if (timer?.startsWith(CHECK)) {
    const id = timer.slice(CHECK.length);
    const plan = planOf(id);
    if (plan === undefined) return null;
    const isPending = context.cancel(id);
    set(id, isPending ? plan : { at: time, carefulRuns: SLOT_WORK_MAX, setsAside: plan.carefulRuns > 0 });
    return null;
  }
  const own = timer === undefined ? undefined : planOf(timer);
  if (timer !== undefined && own?.setsAside === true) {
    // The leases recognise a service by the class of its store.
    const weighing = behavioursOf(context).hasLanes ? new WeighingStore(store, EFFORT_MAX) : store;
    timers[timer]?.setAside?.({ ...context, store: weighing });
    set(timer, { at: time, carefulRuns: SLOT_WORK_MAX });
    return null;
  }
  if (store.get(REVIVAL_KEY) !== undefined) {
    store.delete(REVIVAL_KEY);
    for (const id of Object.keys(timers)) set(id, { at: time + RETRY_MS, carefulRuns: 0 });
  }

  const carefulRuns = own?.carefulRuns ?? 0;
  const effort = timer === undefined || timers[timer]?.isUrgent === true ? EFFORT_MAX : TIMER_EFFORT_MAX;
  let isSetAgain = false;
  const result = apply({
    ...context,
    store: new WeighingStore(store, carefulRuns > 0 ? 0 : effort),
    schedule(id, at) {
      isSetAgain ||= id === timer;
      if (id === timer) return set(id, { at, carefulRuns: Math.max(0, carefulRuns - 1) });
      // Clients that keep setting a failing timer must not put off its check.
      const old = planOf(id);
      set(id, { carefulRuns: 0, ...old, at }, old?.checkAt);
    },
    cancel(id) {
      forget(id);
      return context.cancel(id);
    },
  });
  if (timer !== undefined && !isSetAgain) forget(timer);
  return result;
}
