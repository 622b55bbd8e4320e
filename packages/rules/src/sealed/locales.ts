/**
 * Keeps sealed files from the methods of strings and numbers that read the locale. No variable can hide those, so each
 * is wrapped once, and still works for every other caller.
 */
import { forbid, LOCALE } from "./forbidden.ts";
import { framesBelow, isInRules } from "./stacks.ts";

const METHODS: readonly (readonly [owner: object, name: string, keys: string])[] = [
  [String.prototype, "string", "localeCompare toLocaleLowerCase toLocaleUpperCase"],
  [Number.prototype, "number", "toLocaleString"],
  [BigInt.prototype, "bigint", "toLocaleString"],
];

const sealedUrls = new Set<string>();

/** Built-in and compiled functions have no file, so the nearest frame with one decides. */
function isCalledByRules(top: () => unknown): boolean {
  const files = framesBelow(top).map((frame) => frame.getScriptNameOrSourceURL());
  return sealedUrls.has(files.find(Boolean) ?? "");
}

function wrap(owner: object, key: string, api: string): void {
  const real = Reflect.get(owner, key) as (...args: unknown[]) => unknown;
  function wrapped(this: unknown, ...args: unknown[]): unknown {
    if (!isInRules() || !isCalledByRules(wrapped)) return real.apply(this, args);
    return forbid(api, `${LOCALE}. Compare with \`<\`, and format in the client`, key === "localeCompare" ? 0 : "");
  }
  Object.defineProperty(owner, key, { value: wrapped });
}

/** Call this before the script with this address first runs. */
export function hideLocalesFrom(url: string): void {
  if (sealedUrls.size === 0)
    for (const [owner, name, keys] of METHODS) for (const key of keys.split(" ")) wrap(owner, key, `${name}.${key}`);
  sealedUrls.add(url);
}
