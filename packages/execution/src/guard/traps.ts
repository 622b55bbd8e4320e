/**
 * Traps the APIs that a state machine must not use. While a state machine's function runs, each API listed below
 * throws. The use is recorded even if the state machine catches the error. Every API is restored afterwards.
 *
 * Some hazards have nothing to patch: the `**` operator outside a rules file, imports that are already bound (`import { readFileSync } from
 * "node:fs"`), and the order of data that the state machine keeps in memory. The guard's second run finds these only if
 * they change the results or the writes.
 */
import { createHook } from "node:async_hooks";
import process from "node:process";
// Deno lacks `promiseHooks`, so a named import would stop a client that runs there.
import v8 from "node:v8";
import { isCalledByNode } from "./caller.ts";
import { withLogging } from "./logging.ts";
import { listening } from "./sealed-calls.ts";
import { setUnknownTraps, UNKNOWN } from "./unknown-traps.ts";
import { setVersionTraps, STACK_WATCHED, WATCHED, type Watched } from "./version-traps.ts";

const CLOCK = "use `time` of the context instead";
const RANDOM = "use `random()` of the context instead";
const LOCALE = "it depends on the locale and on the ICU version of the process";
const ZONE = "it depends on the time zone of the process";
const LATER = "state machines are synchronous: what happens later happens outside the slot";
const HOST = "it tells about this process or machine";
export const FLOAT = "its last digit differs between processors. The next file of `narses build` has its own `Math`";
const COLLECTOR = "it depends on the garbage collector";

interface TrappedApis {
  readonly owner: object | undefined;
  readonly name: string;
  readonly keys: readonly string[];
  readonly why: string;
}

const of = (owner: unknown, name: string, keys: string, why: string): TrappedApis => ({
  owner: owner as object | undefined,
  name,
  keys: keys.split(" "),
  why,
});

const TRAPPED_APIS: readonly TrappedApis[] = [
  of(Date, "Date", "now", CLOCK),
  of(globalThis.performance, "performance", "now timeOrigin", CLOCK),
  of(process, "process", "hrtime uptime", CLOCK),
  of(Math, "Math", "random", RANDOM),
  of(globalThis.crypto, "crypto", "getRandomValues randomUUID", RANDOM),
  of(globalThis.crypto, "crypto", "subtle", LATER),
  of(
    Math,
    "Math",
    "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh",
    FLOAT,
  ),
  of(globalThis, "globalThis", "setTimeout setInterval setImmediate queueMicrotask fetch", LATER),
  of(process, "process", "nextTick", LATER),
  of(
    process,
    "process",
    "env argv pid ppid cwd memoryUsage cpuUsage resourceUsage platform arch version versions title execPath",
    HOST,
  ),
  of(globalThis, "globalThis", "WeakRef FinalizationRegistry", COLLECTOR),
  of(
    Intl,
    "Intl",
    "Collator DateTimeFormat DisplayNames DurationFormat ListFormat Locale NumberFormat PluralRules",
    LOCALE,
  ),
  of(Intl, "Intl", "RelativeTimeFormat Segmenter getCanonicalLocales supportedValuesOf", LOCALE),
  of(String.prototype, "string", "localeCompare toLocaleLowerCase toLocaleUpperCase", LOCALE),
  of(Number.prototype, "number", "toLocaleString", LOCALE),
  of(BigInt.prototype, "bigint", "toLocaleString", LOCALE),
  of(Array.prototype, "array", "toLocaleString", LOCALE),
  of(Object.prototype, "object", "toLocaleString", LOCALE),
  of(Date.prototype, "date", "toLocaleString toLocaleDateString toLocaleTimeString", LOCALE),
  of(
    Date.prototype,
    "date",
    "getDate getDay getFullYear getHours getMinutes getMonth getSeconds getTimezoneOffset getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth setSeconds setYear",
    ZONE,
  ),
  of(Date.prototype, "date", "toString toDateString toTimeString", ZONE),
];

const TRAPPED_KEYS = new Map<unknown, readonly string[]>();
for (const { owner, keys } of [...TRAPPED_APIS, ...WATCHED])
  TRAPPED_KEYS.set(owner, [...(TRAPPED_KEYS.get(owner) ?? []), ...(typeof keys === "string" ? keys.split(" ") : keys)]);

const isTrapped = (owner: object, key: string): boolean => TRAPPED_KEYS.get(owner)?.includes(key) === true;

/** The API name under which the creation of a promise is recorded. */
export const A_PROMISE = "a promise";

/** Records the use of a forbidden API. */
export type Note = (api: string, why: string) => void;

class TrappedError extends Error {
  override readonly name = "DeterminismTrap";
}

/** Runs framework code with the traps disarmed. The state machine reaches such code through its context. */
export type Outside = <T>(call: () => T) => T;

interface Trap {
  armed: boolean;
  /** Is called before the API runs. It throws, unless the use is only observed. */
  readonly trip: Note;
}

export interface Watcher {
  /** Records a forbidden call. The call throws, unless this returns false. */
  readonly forbids: (api: string, why: string) => boolean;
  /** Records a call that differs between versions of Node. It goes on, because an application may only be warned. */
  readonly noteVersion: Note;
  /** Marks a repeated run. What the state machine logs in it is dropped. */
  readonly isSilent: boolean;
}

/**
 * Runs a call of a sealed rules file, which reports its forbidden calls itself. `isThorough` adds the slow traps for
 * what no file can hide: long lists of arguments, and the methods that a later Node adds to its classes.
 */
export function observed<T>(
  { forbids, noteVersion, isSilent }: Watcher,
  isThorough: boolean,
  call: (outside: Outside) => T,
): T {
  const trap = {
    armed: false,
    trip: (api: string, why: string) => void (trap.armed && outside(() => forbids(api, why))),
  };
  const outside: Outside = (framework) => disarmed(trap, framework);
  const undo = [v8.promiseHooks.onInit(() => trap.trip(A_PROMISE, LATER)) as () => void];
  try {
    if (isThorough) setLaterTraps(trap, noteVersion, STACK_WATCHED, undo, true);
    trap.armed = true;
    return listening({ note: trap.trip, print: isSilent ? () => undefined : outside }, () => call(outside));
  } finally {
    trap.armed = false;
    for (const restore of undo.reverse()) restore();
  }
}

/** Observes what differs between versions of Node. The search for unknown built-ins is slow. */
function setLaterTraps(
  trap: Trap,
  note: Note,
  watched: readonly Watched[],
  undo: (() => void)[],
  searches: boolean,
): void {
  setVersionTraps((api, why) => trap.armed && disarmed(trap, () => note(api, why)), watched, undo);
  const checkUnknown = (api: string, top: object): void =>
    void (trap.armed && disarmed(trap, () => isCalledByNode(top) || note(api, UNKNOWN)));
  if (searches) setUnknownTraps(checkUnknown, isTrapped, undo);
}

/** Runs `call` with every trap set, and restores the original APIs even if it throws. */
export function trapped<T>({ forbids, noteVersion, isSilent }: Watcher, call: (outside: Outside) => T): T {
  const note = (api: string, why: string): boolean => disarmed(trap, () => forbids(api, why));
  const trap: Trap = {
    armed: false,
    trip: (api, why) => {
      if (note(api, why)) throw disarmed(trap, () => new TrappedError(`${api} is not deterministic: ${why}`));
    },
  };
  const outside: Outside = (framework) => disarmed(trap, framework);
  const undo: (() => void)[] = [];
  const watch = createHook({ init: (_id, type) => void (trap.armed && noteAsync(note, type)) });
  return withLogging(isSilent ? () => undefined : outside, () => {
    try {
      setTraps(trap, undo);
      // A repeated run uses what the first one has used.
      setLaterTraps(trap, noteVersion, WATCHED, undo, !isSilent);
      watch.enable();
      trap.armed = true;
      return call(outside);
    } finally {
      trap.armed = false;
      watch.disable();
      for (const restore of undo.reverse()) restore();
    }
  });
}

function disarmed<T>(trap: Trap, call: () => T): T {
  const { armed } = trap;
  trap.armed = false;
  try {
    return call();
  } finally {
    trap.armed = armed;
  }
}

function setTraps(trap: Trap, undo: (() => void)[], apis: readonly TrappedApis[] = TRAPPED_APIS): void {
  for (const { owner, name, keys, why } of apis)
    for (const key of keys) setTrap(trap, { owner, key, api: `${name}.${key}`, why }, undo);
  undo.push(trapDate(trap));
}

/**
 * Records every use of the clock, randomness, the locale, the time zone and inexact arithmetic, and lets it go on.
 * Returns the function that restores the original APIs.
 */
export function observeMachine(note: Note): () => void {
  const undo: (() => void)[] = [];
  const apis = TRAPPED_APIS.filter(({ why }) => [CLOCK, RANDOM, LOCALE, ZONE, FLOAT].includes(why));
  const trap = { armed: true, trip: note };
  setTraps(trap, undo, apis);
  return () => {
    trap.armed = false; // A module may have kept one of the traps.
    for (const restore of undo.reverse()) restore();
  };
}

function noteAsync(note: Note, type: string): void {
  if (type === "PROMISE") note(A_PROMISE, LATER);
  else if (type !== "TickObject" && type !== "Microtask") note(`an asynchronous ${type}`, LATER);
}

interface Target {
  readonly owner: object | undefined;
  readonly key: string;
  readonly api: string;
  readonly why: string;
}

/**
 * Replaces a property with a trap, if the property exists and is configurable. A function trips when it is called or
 * constructed. Any other value trips when it is read.
 */
function setTrap(trap: Trap, { owner, key, api, why }: Target, undo: (() => void)[]): void {
  const holder = owner === undefined ? undefined : holderOf(owner, key);
  const descriptor = holder === undefined ? undefined : Object.getOwnPropertyDescriptor(holder, key);
  if (holder === undefined || descriptor?.configurable !== true) return;
  const real: unknown = descriptor.value;
  // `path.resolve` passes the working directory on to its caller.
  const excusesNode = owner === process && key !== "cwd";
  const check = (top: object): void => {
    if (trap.armed && !(excusesNode && disarmed(trap, () => isCalledByNode(top)))) trap.trip(api, why);
  };
  function get(this: unknown): unknown {
    if (trap.armed && api === "process.env") return new Proxy(real as object, tripping(check, ENVIRONMENT_USES));
    check(get);
    return descriptor?.get === undefined ? real : Reflect.apply(descriptor.get, this, []);
  }
  const replaced: PropertyDescriptor =
    typeof real === "function"
      ? { ...descriptor, value: new Proxy(real, tripping(check, ["apply", "construct"])) }
      : { configurable: true, enumerable: descriptor.enumerable === true, get };
  Object.defineProperty(holder, key, replaced);
  undo.push(() => void Object.defineProperty(holder, key, descriptor));
}

type Use = keyof ProxyHandler<object>;
const ENVIRONMENT_USES: readonly Use[] = [
  "get",
  "has",
  "set",
  "ownKeys",
  "getOwnPropertyDescriptor",
  "defineProperty",
  "deleteProperty",
];

/** Returns a handler that calls `check` before each of the `uses`, with the function that is on top of the stack. */
function tripping(check: (top: object) => void, uses: readonly Use[]): ProxyHandler<object> {
  const handler: Partial<Record<Use, unknown>> = {};
  for (const use of uses)
    handler[use] = function top(...args: readonly unknown[]): unknown {
      check(top);
      return Reflect.apply(Reflect[use], undefined, args);
    };
  return handler as ProxyHandler<object>;
}

function holderOf(owner: object, key: string): object | undefined {
  for (let at: object | null = owner; at !== null; at = Object.getPrototypeOf(at) as object | null)
    if (Object.hasOwn(at, key)) return at;
  return undefined;
}

/**
 * Traps the nondeterministic uses of `Date`. `new Date(ms)` is allowed. A date without arguments reads the clock, and a
 * date from components or from a local time string depends on the time zone.
 */
function trapDate(trap: Trap): () => void {
  const handler: ProxyHandler<DateConstructor> = {
    apply(target) {
      if (trap.armed) trap.trip("Date()", CLOCK);
      return target();
    },
    construct(target, args: readonly unknown[], newTarget) {
      if (trap.armed) checkDate(trap, args);
      return Reflect.construct(target, args, newTarget === guarded ? target : newTarget) as object;
    },
    get(target, key) {
      if (key !== "parse") return Reflect.get(target, key) as unknown;
      return (text: string): number => {
        if (trap.armed && isLocal(text)) trap.trip(`Date.parse(${JSON.stringify(text)})`, ZONE);
        return target.parse(text);
      };
    },
  };
  const guarded: DateConstructor = new Proxy(Date, handler);
  const descriptor = Object.getOwnPropertyDescriptor(globalThis, "Date");
  Object.defineProperty(globalThis, "Date", { configurable: true, writable: true, enumerable: false, value: guarded });
  return () => void (descriptor !== undefined && Object.defineProperty(globalThis, "Date", descriptor));
}

function checkDate({ trip }: Trap, args: readonly unknown[]): void {
  if (args.length === 0) trip("new Date()", CLOCK);
  if (args.length > 1) trip("new Date(year, month, …)", ZONE);
  if (typeof args[0] === "string" && isLocal(args[0])) trip(`new Date(${JSON.stringify(args[0])})`, ZONE);
}

/**
 * Returns whether parsing `text` may depend on the time zone. Only ISO dates, and ISO times with a zone, mean the same
 * everywhere.
 */
const isLocal = (text: string): boolean =>
  !/^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01])(T\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d))?)?)?$/.test(text);
