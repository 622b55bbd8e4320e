/** Stands in for whatever would tell rules about their machine. Each use fails alike on every replica. */
import { noteForbidden } from "@narses/execution";

export const CLOCK = "use `time` of the context instead";
export const RANDOM = "use `random()` of the context instead";
export const LOCALE = "it depends on the locale and on the ICU version of the process";
export const LATER = "state machines are synchronous: what happens later happens outside the slot";
export const HOST = "it tells about this process or machine";
export const VERSION = "it differs between versions of Node. Use a package instead";

let isLoading = false;

/** Many packages read the clock while they load, without any effect. Such a call then gets a fixed answer. */
export function whileLoading<T>(load: () => T): T {
  const before = isLoading;
  isLoading = true;
  try {
    return load();
  } finally {
    isLoading = before;
  }
}

/** Returns `fixed` while a file loads. @throws TypeError at any other time. */
export function forbid<T>(api: string, why: string, fixed: T): T {
  noteForbidden(api, why);
  if (isLoading) return fixed;
  throw new TypeError(`${api} is not deterministic: ${why}`);
}

/** Bundlers and promises ask any object for these. */
const PROBES: readonly PropertyKey[] = ["__esModule", "default", "then"];

/** Returns an object that has every member, each of which is forbidden. */
export const forbiddenMembers = (name: string, why: string, target: object = {}): object =>
  new Proxy(target, {
    get: (own, key) =>
      typeof key === "symbol" || key in own || PROBES.includes(key)
        ? (Reflect.get(own, key) as unknown)
        : forbidden(`${name}.${key}`, why),
  });

/** Returns a function that can be neither called nor constructed, and neither can its members. */
export function forbidden(api: string, why: string): object {
  return forbiddenMembers(api, why, function refuse(): object {
    return forbid(api, why, forbiddenMembers(api, why));
  });
}
