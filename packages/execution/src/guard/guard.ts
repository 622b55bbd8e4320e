/**
 * The determinism guard, a development aid that wraps a state machine and runs every call twice from the same state.
 *
 * Both runs get copies of the arguments, and run under the traps of `traps.ts`. The second run is deeper in the stack,
 * and uses a fresh instance if there is a factory. The outcomes, the writes and the order of written keys must match
 * byte for byte. Only then are the first run's writes applied to the real store.
 */
import {
  atOnce,
  versionOf,
  type Application,
  type ApplyContext,
  type AppReader,
  type AppStore,
  type OperationContext,
  type QueryContext,
  type StateMachine,
} from "@narses/core";
import { AnswersLater, bytesEqual, disown } from "@narses/core";
import { combineRules, rulesAt, rulesFilesOf } from "@narses/core/internal";
import { encodePayload } from "@narses/wire";
import { meterIn, type Meter } from "../work/meter.ts";
import { ShadowEffects, type Cancelled } from "./shadow-effects.ts";
import { decode, ShadowStore, type Sharing, type Written } from "./shadow-store.ts";
import { A_PROMISE, trapped, type Note, type Outside } from "./traps.ts";
import { DeterminismViolation, type Hazard } from "./violation.ts";

/** The options of {@link guardDeterminism}. */
export interface GuardOptions {
  /**
   * Creates a new instance of the same state machine for each second run. This exposes data that an instance keeps in
   * memory between calls.
   */
  readonly fresh?: () => StateMachine;
}

/** The outcome and the writes of one run. */
interface Run {
  readonly outcome:
    | { readonly type: "returned"; readonly value: unknown }
    | { readonly type: "threw"; readonly error: unknown };
  readonly store: ShadowStore;
  readonly work: number;
  /** The events and timers of the run. Only `apply` has them. */
  readonly effects: ShadowEffects | undefined;
}

/** The most API hazards, and the most differences between the two runs, that are reported for one call. */
const HAZARDS_MAX = 8;
/** The maximum length of a value's text in a report, in UTF-16 units. Longer texts are truncated. */
const CALL_LENGTH_MAX = 400;

/**
 * Wraps a state machine so that nondeterministic behaviour throws instead of making replicas diverge. Use it in tests
 * and during development, because it runs every call twice.
 *
 * The wrapper detects clocks, randomness, locales and asynchronous work. It also checks that both runs have the same
 * outcome, writes, events and timers. When a check fails, the wrapper's method (`genesis`, `upgrade`, `apply`, `query`
 * or `mayRead`) throws a {@link DeterminismViolation} that names the call and the cause. That error stops a replica.
 *
 * A call that differs between versions of Node is a violation in a rules file, and otherwise gives a process warning.
 *
 * @example
 * ```ts
 * const app = guardDeterminism(createApp(), { fresh: createApp });
 * const replica = await startReplica({ home: "cluster/replica-0", app });
 * ```
 */
export function guardDeterminism<Op, Result, Question, Answer>(
  app: StateMachine<Op, Result, Question, Answer>,
  options: GuardOptions = {},
): StateMachine<Op, Result, Question, Answer> {
  const fresh = (): StateMachine =>
    atOnce(options.fresh?.(), "guardDeterminism: `fresh` must be synchronous") ?? (app as StateMachine);
  const files = rulesFilesOf(app).map((file) => {
    const second = (): StateMachine => rulesAt(fresh(), versionOf(file.app));
    return { ...file, app: guardOne(file.app, second, undefined) };
  });
  const guarded = files.length > 0 ? combineRules(files) : guardOne(app as StateMachine, fresh, warningOnce());
  return guarded as StateMachine<Op, Result, Question, Answer>;
}

function warningOnce(): Note {
  const warned = new Set<string>();
  return (api, why) => {
    if (warned.has(api)) return;
    warned.add(api);
    process.emitWarning(`the state machine used ${api}: ${why}`, { type: "DeterminismWarning" });
  };
}

/** `warn` takes the findings that are no violations, because earlier releases have accepted those calls. */
function guardOne(first: Application, second: () => StateMachine, warn: Note | undefined): Application {
  const { version, oldestVersion, sharesValues, operation, question, notices } = first;
  return {
    ...(version !== undefined && { version }),
    ...(oldestVersion !== undefined && { oldestVersion }),
    ...(sharesValues !== undefined && { sharesValues }),
    ...(operation !== undefined && { operation }),
    ...(question !== undefined && { question }),
    ...(typeof notices === "function" && { notices: notices.bind(first) }),
    apply: (op, context) => apply(first, second(), op, context, warn),
    ...(first.genesis !== undefined && {
      genesis: (data: unknown, store: AppStore): void => {
        twice(
          "genesis",
          store,
          (run, shadow) => (run === 1 ? first : second()).genesis?.(structuredClone(data), shadow),
          { store, warn },
        );
      },
    }),
    ...(first.upgrade !== undefined && {
      upgrade: (store: AppStore, to: number): void => {
        twice(
          `upgrade to version ${to}`,
          store,
          (run, shadow) => ((run === 1 ? first : second()) as Application).upgrade?.(shadow, to),
          { store, warn },
        );
      },
    }),
    ...(first.mayRead !== undefined && {
      mayRead: (publicKey: Uint8Array, context: QueryContext): boolean => {
        const ask: Make = (run, shadow) => {
          const instance: Application = run === 1 ? first : second();
          return instance.mayRead?.(publicKey.slice(), { ...context, store: shadow.reader });
        };
        return twice(named("mayRead", publicKey, context.seq), context.store, ask, { warn }) === true;
      },
    }),
    ...(first.query !== undefined && {
      query: (
        question: unknown,
        context: { readonly store: AppReader; readonly time: number; readonly seq: ApplyContext["seq"] },
      ): unknown =>
        twice(
          named("query", question, context.seq),
          context.store,
          (run, shadow) =>
            (run === 1 ? first : second()).query?.(structuredClone(question), { ...context, store: shadow.reader }),
          { meter: meterIn(context), warn },
        ),
    }),
  };
}

function apply(
  first: StateMachine,
  second: StateMachine,
  op: unknown,
  given: ApplyContext,
  warn: Note | undefined,
): unknown {
  const context = given as OperationContext;
  const meter = meterIn(context);
  const draws: number[] = [];
  const cancelled: Cancelled = new Map();
  const make: Make = (run, store, outside, effects) => {
    let drawn = 0;
    // The second run replays the random numbers that the first run drew.
    const random = (): number => (draws[drawn++] ??= outside(() => context.random()));
    const { emit, schedule, cancel } = effects(new ShadowEffects(context, outside, cancelled, meter));
    const own: OperationContext = {
      ...context,
      publicKey: context.publicKey.slice(),
      store,
      random,
      emit,
      schedule,
      cancel,
    };
    return (run === 1 ? first : second).apply(structuredClone(op), own);
  };
  const { sharesValues = false } = first as Application;
  return twice(named("apply", op, context.seq), context.store, make, {
    store: context.store,
    context,
    sharesValues,
    meter,
    warn,
  });
}

/** Performs one run of a call. The run passes its `ShadowEffects` to `effects`, so that they can be compared. */
type Make = (
  run: 1 | 2,
  store: ShadowStore,
  outside: Outside,
  effects: (made: ShadowEffects) => ShadowEffects,
) => unknown;

/** What receives the writes and the effects of the first run. */
interface Target {
  readonly store?: AppStore;
  readonly context?: OperationContext;
  readonly sharesValues?: boolean;
  readonly meter?: Meter | undefined;
  readonly warn: Note | undefined;
}

function twice(
  call: string,
  base: AppReader,
  make: Make,
  { store, context, sharesValues, meter, warn }: Target,
): unknown {
  const hazards: Hazard[] = [];
  const note = (api: string, why: string): void => {
    if (hazards.length < HAZARDS_MAX && !hazards.some((other) => other.kind === "api" && other.api === api))
      hazards.push({ kind: "api", api, why });
  };
  const warnings = new Map<string, string>();
  const noteVersion: Note = warn === undefined ? note : (api, why) => void warnings.set(api, why);
  const setting = { note, noteVersion, base, meter };
  const workBefore = meter?.used ?? 0;
  const one = runOnce(setting, sharesValues === true ? "cached" : undefined, (...parts) => make(1, ...parts));
  if (meter !== undefined) meter.used = workBefore;
  const two = runOnce(setting, sharesValues === true ? "uncached" : undefined, (...parts) =>
    deeper(() => make(2, ...parts)),
  );
  for (const [api, why] of warnings) warn?.(api, why);
  const found = [
    ...hazards.filter((hazard) => !isOfSchema(hazard, one, two)),
    ...differences(one, two, Number.isFinite(meter?.workMax)).slice(0, HAZARDS_MAX),
  ];
  for (const { outcome } of [one, two]) if (outcome.type === "returned") disown(outcome.value);
  if (found.length > 0) throw new DeterminismViolation(call, found);
  if (one.outcome.type === "threw") throw one.outcome.error;
  meter?.spend(0); // The application may have caught the error at its limit.
  unmetered(meter, () => {
    for (const [key, value] of one.store.writes) {
      if (value === null) store?.delete(key);
      else store?.put(key, decode(value));
    }
    if (context !== undefined) one.effects?.replay(context);
  });
  return one.outcome.value;
}

/** The shadows charge for each call, so the real store must not charge again. */
const unmetered = <T>(meter: Meter | undefined, run: () => T): T => (meter === undefined ? run() : meter.paused(run));

/**
 * Returns whether a promise hazard came from a schema. A schema returns a promise when one of its checks throws. The
 * operation then fails in the same way on every replica, so this is not a violation.
 */
function isOfSchema(hazard: Hazard, ...runs: readonly Run[]): boolean {
  return (
    hazard.kind === "api" &&
    hazard.api === A_PROMISE &&
    runs.every(({ outcome }) => outcome.type === "threw" && outcome.error instanceof AnswersLater)
  );
}

interface Setting {
  readonly note: Note;
  readonly noteVersion: Note;
  readonly base: AppReader;
  readonly meter: Meter | undefined;
}

function runOnce(
  { note, noteVersion, base, meter }: Setting,
  sharing: Sharing | undefined,
  call: (store: ShadowStore, outside: Outside, effects: (made: ShadowEffects) => ShadowEffects) => unknown,
): Run {
  let store: ShadowStore | undefined;
  let effects: ShadowEffects | undefined;
  const ran = (): Run["outcome"] => {
    try {
      return {
        type: "returned",
        value: trapped(note, noteVersion, (untrapped) => {
          const outside: Outside = (framework) => untrapped(() => unmetered(meter, framework));
          store = new ShadowStore(base, outside, sharing, meter);
          return call(store, outside, (made) => (effects = made));
        }),
      };
    } catch (error) {
      return { type: "threw", error };
    }
  };
  const outcome = ran();
  return {
    outcome,
    store: store ?? new ShadowStore(base, (framework) => framework()),
    effects,
    work: meter?.used ?? 0,
  };
}

/** Adds stack frames, so that any use of `new Error().stack` differs between the two runs. */
function deeper<T>(call: () => T): T {
  const further = (): T => call();
  return further();
}

// ── comparing two runs ───────────────────────────────────────────────────────────────────────────────────────────

function differences(one: Run, two: Run, hasBudget: boolean): readonly Hazard[] {
  const found: Hazard[] = [];
  const first = outcomeOf(one);
  const second = outcomeOf(two);
  if (!bytesEqual(first.bytes, second.bytes))
    found.push({ kind: "outcome", detail: `it ${first.text} the first time, and ${second.text} the second` });
  for (const key of new Set([...one.store.writes.keys(), ...two.store.writes.keys()])) {
    const detail = writeDifference(one.store.writes.get(key), two.store.writes.get(key));
    if (detail !== undefined) found.push({ kind: "write", key, detail: `key ${JSON.stringify(key)}: ${detail}` });
  }
  const [did, didThen] = [one, two].map(({ effects }) => encode(effects?.summary() ?? null) ?? Uint8Array.of(0)) as [
    Uint8Array,
    Uint8Array,
  ];
  if (!bytesEqual(did, didThen))
    found.push({
      kind: "outcome",
      detail: `it did ${show(one.effects?.summary())} the first time, and ${show(two.effects?.summary())} the second`,
    });
  const at = one.store.order.findIndex((key, i) => key !== two.store.order[i]);
  if (found.length === 0 && at >= 0) {
    const [a, b] = [one.store.order[at], two.store.order[at]].map((key) => JSON.stringify(key));
    found.push({
      kind: "order",
      detail: `keys were written in another order: ${a} came where the second run wrote ${b}`,
      key: one.store.order[at] ?? "",
    });
  }
  // The bench always counts, but only a budget makes results depend on the count.
  if (found.length === 0 && one.work !== two.work && hasBudget)
    found.push({
      kind: "outcome",
      detail: `it used ${one.work} units of work the first time, and ${two.work} the second`,
    });
  return found;
}

function outcomeOf({ outcome }: Run): { readonly bytes: Uint8Array; readonly text: string } {
  if (outcome.type === "returned") {
    const bytes = encode(outcome.value ?? null);
    return bytes === undefined
      ? { bytes: Uint8Array.of(0), text: "returned what msgpack cannot carry" }
      : { bytes, text: `returned ${show(outcome.value)}` };
  }
  const { name, code, message, data } = outcome.error as {
    name?: unknown;
    code?: unknown;
    message?: unknown;
    data?: unknown;
  };
  // The text of any other error never reaches a result, so it may differ between the runs.
  if (name !== "AppRejection") return { bytes: Uint8Array.of(1), text: "failed" };
  const bytes = encode([code, message, data ?? {}]) ?? Uint8Array.of(2);
  return { bytes, text: `refused with ${String(code)}: ${String(message)} ${show(data)}` };
}

function encode(value: unknown): Uint8Array | undefined {
  try {
    return encodePayload(value);
  } catch {
    return undefined;
  }
}

function writeDifference(one: Written | undefined, two: Written | undefined): string | undefined {
  if (one === undefined || two === undefined)
    return `was written in the ${one === undefined ? "second" : "first"} run only`;
  if (one === null || two === null)
    return one === two ? undefined : `was deleted in the ${one === null ? "first" : "second"} run only`;
  if (bytesEqual(one, two)) return undefined;
  const a = decode(one);
  const b = decode(two);
  const sortedA = JSON.stringify(sorted(a));
  const sortedB = JSON.stringify(sorted(b));
  if (sortedA === sortedB) return `its fields were put in another order: ${show(a)}, then ${show(b)}`;
  return `was set to ${show(a)}, then to ${show(b)}`;
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, field]) => [key, sorted(field)]),
  );
}

function show(value: unknown): string {
  const text =
    JSON.stringify(value, (_key, field: unknown) => (field instanceof Uint8Array ? `${field.length} bytes` : field)) ??
    "nothing";
  return text.length <= CALL_LENGTH_MAX ? text : `${text.slice(0, CALL_LENGTH_MAX)}…`;
}

const named = (method: string, argument: unknown, seq: number): string => `${method}(${show(argument)}) in slot ${seq}`;
