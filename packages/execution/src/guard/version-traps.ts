/** Observes the calls whose results differ between versions of Node, or between the stacks of two machines. */
import crypto from "node:crypto";

const URLS = "versions of Node parse some addresses differently. In a schema, use a regular expression";
const ENCODINGS = "versions of Node decode some bytes differently. Use UTF-8";
const MESSAGES = "its text differs between versions of Node. Write your own";
const STACK = "a long list of arguments overflows the stack on some machines and not on others. Use a loop";
const RANDOM = "use `random()` of the context instead";

/** Far fewer arguments than the stack holds, so that a test need not be close to the limit. */
const ARGUMENTS_MAX = 4_096;

type Note = (api: string, why: string) => unknown;
type Undo = (() => void)[];

export interface Watched {
  readonly owner: unknown;
  readonly name: string;
  readonly keys: string;
  readonly why: string;
  /** Selects the calls that count. By default all do. */
  readonly counts?: (args: readonly unknown[]) => boolean;
}

const isLong = (args: readonly unknown[]): boolean => args.length > ARGUMENTS_MAX;
const isOtherEncoding = ([label = "utf-8"]: readonly unknown[]): boolean => !/^utf-?8$/i.test(String(label));

export const STACK_WATCHED: readonly Watched[] = [
  { owner: String, name: "String", keys: "fromCharCode fromCodePoint", why: STACK, counts: isLong },
  { owner: Math, name: "Math", keys: "max min", why: STACK, counts: isLong },
];

/** A use of these is a violation in every rules file. `unknown-traps.ts` finds all other additions of later versions. */
export const WATCHED: readonly Watched[] = [
  { owner: URL, name: "URL", keys: "canParse parse", why: URLS },
  { owner: globalThis, name: "globalThis", keys: "URL", why: URLS },
  { owner: globalThis, name: "globalThis", keys: "TextDecoder", why: ENCODINGS, counts: isOtherEncoding },
  ...STACK_WATCHED,
  { owner: crypto, name: "crypto", keys: "randomBytes randomFillSync randomInt randomUUID", why: RANDOM },
];

/** Replaces a function with a proxy, if it exists. */
function replace(owner: object, key: string, handler: ProxyHandler<object>, undo: Undo): void {
  const descriptor = Object.getOwnPropertyDescriptor(owner, key);
  const real: unknown = descriptor?.configurable === true ? Reflect.get(owner, key) : undefined;
  if (descriptor === undefined || typeof real !== "function") return;
  const { enumerable = false } = descriptor;
  const value = new Proxy(real, handler);
  Object.defineProperty(owner, key, { configurable: true, writable: true, enumerable, value });
  undo.push(() => void Object.defineProperty(owner, key, descriptor));
  // `url.constructor === URL` must still hold.
  const prototype = real.prototype as object | undefined;
  if (prototype?.constructor !== real) return;
  Reflect.set(prototype, "constructor", value);
  undo.push(() => void Reflect.set(prototype, "constructor", real));
}

/** The same text is invalid JSON everywhere. Only the message of the error differs. */
function watchingMessage(note: Note): ProxyHandler<object> {
  return {
    apply(target, self, args) {
      try {
        return Reflect.apply(target as () => unknown, self, args) as unknown;
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        const { message } = error;
        const get = (): string => {
          note("the message of JSON.parse", MESSAGES);
          return message;
        };
        const set = (value: unknown): unknown => Object.defineProperty(error, "message", { value, writable: true });
        throw Object.defineProperty(error, "message", { get, set, configurable: true });
      }
    },
  };
}

/** Adds the functions that restore the original APIs to `undo`. */
export function setVersionTraps(note: Note, watched: readonly Watched[], undo: Undo): void {
  for (const { owner, name, keys, why, counts = () => true } of watched) {
    for (const key of keys.split(" ")) {
      const handler: ProxyHandler<object> = {
        apply(target, self, args) {
          if (counts(args)) note(`${name}.${key}`, why);
          return Reflect.apply(target as () => unknown, self, args) as unknown;
        },
        construct(target, args, newTarget) {
          if (counts(args)) note(`${name}.${key}`, why);
          return Reflect.construct(target as new () => object, args, newTarget) as object;
        },
      };
      replace(owner as object, key, handler, undo);
    }
  }
  replace(JSON, "parse", watchingMessage(note), undo);
}
