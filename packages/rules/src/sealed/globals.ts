/** Decides what each global name means in a sealed file. A name that is not listed here is undefined. */
import process from "node:process";
import { noteForbidden, printing } from "@narses/execution";
import { URL, URLSearchParams } from "whatwg-url";
import { SealedBuffer } from "./buffer.ts";
import { cloningWith, createDate } from "./date.ts";
import { CLOCK, forbid, forbidden, forbiddenMembers, HOST, LATER, LOCALE, RANDOM } from "./forbidden.ts";
import { Utf8Decoder } from "./modules.ts";

/** These give the same results on every machine. */
const SHARED: ReadonlySet<string> = new Set(
  `AggregateError Array ArrayBuffer AsyncDisposableStack atob Atomics BigInt BigInt64Array BigUint64Array Boolean btoa
  DataView decodeURI decodeURIComponent DisposableStack DOMException encodeURI encodeURIComponent Error escape eval
  EvalError Float16Array Float32Array Float64Array Infinity Int16Array Int32Array Int8Array isFinite isNaN
  Iterator Map NaN Number Object parseFloat parseInt Promise Proxy RangeError ReferenceError Reflect RegExp Set
  SharedArrayBuffer String SuppressedError Symbol SyntaxError TextEncoder TypeError Uint16Array Uint32Array Uint8Array
  Uint8ClampedArray undefined unescape URIError WeakMap WeakSet WebAssembly`.split(/\s+/),
);

const each = (names: string, valueOf: (name: string) => unknown): Record<string, unknown> =>
  Object.fromEntries(names.split(" ").map((name) => [name, valueOf(name)]));

const logging =
  (owner: object, name: string) =>
  (...args: readonly unknown[]): void =>
    printing(() => Reflect.apply(Reflect.get(owner, name) as () => void, owner, args));

/** Packages read these facts without any effect, so they are only absent. The guard still reports each read. */
const noting = (api: (key: string) => string, members: object): object =>
  new Proxy(members, {
    get(own, key) {
      if (typeof key === "string" && !(key in own)) noteForbidden(api(key), HOST);
      return Reflect.get(own, key) as unknown;
    },
  });

const createProcess = (): object =>
  noting((key) => `process.${key}`, {
    ...each("hrtime uptime", (name) => forbidden(`process.${name}`, CLOCK)),
    ...each("cpuUsage cwd memoryUsage", (name) => forbidden(`process.${name}`, HOST)),
    ...each("env versions", (name) => noting(() => `process.${name}`, {})),
    ...each("stdout stderr", (name) => ({ write: logging(Reflect.get(process, name) as object, "write") })),
    emitWarning: logging(process, "emitWarning"),
    nextTick: forbidden("process.nextTick", LATER),
  });

/** Node words the error for invalid JSON differently from version to version. */
function parseJson(text: string, reviver?: Parameters<typeof JSON.parse>[1]): unknown {
  try {
    return JSON.parse(text, reviver);
  } catch (error) {
    throw error instanceof SyntaxError ? new SyntaxError("the text is not valid JSON") : error;
  }
}

/** Returns the values of one instance. */
export function createGlobals(): Record<string, unknown> {
  const Date = createDate();
  let draws = 0;
  return {
    ...each("fetch queueMicrotask setImmediate setInterval setTimeout", (name) =>
      forbidden(`globalThis.${name}`, LATER),
    ),
    ...each("FinalizationRegistry WeakRef", (name) =>
      forbidden(`globalThis.${name}`, "it depends on the garbage collector"),
    ),
    Buffer: SealedBuffer,
    console: each("assert debug dir error group groupEnd info log table trace warn", (name) => logging(console, name)),
    crypto: forbiddenMembers("crypto", RANDOM),
    Date,
    Intl: forbiddenMembers("Intl", LOCALE),
    JSON: Object.assign(Object.create(JSON) as object, { parse: parseJson }),
    Math: Object.assign(Object.create(Math) as object, {
      random: () => forbid("Math.random", RANDOM, 1 / (2 + draws++)),
    }),
    performance: { now: () => forbid("performance.now", CLOCK, 0) },
    process: createProcess(),
    structuredClone: cloningWith(Date),
    Temporal: forbiddenMembers("Temporal", "it reads the clock and the zones of the machine. Use `Date` or a package"),
    TextDecoder: Utf8Decoder,
    URL,
    URLSearchParams,
  };
}

/** Packages such as zod keep their settings in a global with a leading underscore, which no built-in has. */
const isOfNode = (name: string): boolean => /^[A-Za-z][\w$]*$/.test(name) && !SHARED.has(name);

/** Returns the names that a file must not find in the real global object. That covers whatever a later Node adds. */
export const hiddenNames = (): readonly string[] => [
  ...new Set([...Object.keys(createGlobals()), ...Object.getOwnPropertyNames(globalThis).filter(isOfNode)]),
];

/** `variables` has an accessor for each hidden name. A polyfill of any other name reaches the real global object. */
export function globalObjectOf(variables: Record<string | symbol, unknown>): object {
  const isHidden = (key: string | symbol): boolean => Object.hasOwn(variables, key);
  const ownerOf = (key: string | symbol): object => (isHidden(key) ? variables : globalThis);
  const has = (_: object, key: string | symbol): boolean =>
    isHidden(key) ? variables[key] !== undefined : key in globalThis;
  return new Proxy(globalThis, {
    has,
    get: (_, key) => Reflect.get(ownerOf(key), key) as unknown,
    set: (_, key, value) => Reflect.set(ownerOf(key), key, value),
    deleteProperty: (real, key) =>
      isHidden(key) ? Reflect.set(variables, key, undefined) : Reflect.deleteProperty(real, key),
    defineProperty: (real, key, given) =>
      isHidden(key)
        ? Reflect.set(variables, key, given.value ?? given.get?.())
        : Reflect.defineProperty(real, key, given),
    getOwnPropertyDescriptor: (real, key) => {
      if (!isHidden(key)) return Reflect.getOwnPropertyDescriptor(real, key);
      return has(real, key) ? { value: variables[key], writable: true, configurable: true } : undefined;
    },
  });
}
