/**
 * Observes every use of a built-in that is not known. Reading one counts too, because a test such as
 * `typeof Temporal` takes another branch on another version of Node.
 */
import process from "node:process";
import { isChangedByRules } from "../executor/globals.ts";
import { KNOWN_BUILT_INS, LOGGING_MEMBERS } from "./known-built-ins.ts";

export const UNKNOWN =
  "it is none of the built-ins that give the same results in every supported version of Node. Use a package instead";

/** `top` is the function on top of the stack, below which the caller stands. */
type Check = (api: string, top: object) => void;
type Undo = (() => void)[];
/** Returns whether another trap has the member. */
type IsTrapped = (owner: object, key: string) => boolean;

const { defineProperty, getOwnPropertyDescriptor } = Object;

function watchMember(owner: object, key: string, api: string, check: Check, undo: Undo): void {
  let real = getOwnPropertyDescriptor(owner, key) ?? {};
  if (real.configurable !== true) return;
  function get(this: unknown): unknown {
    check(api, get);
    return real.get === undefined ? real.value : real.get.call(this);
  }
  function set(this: object, value: unknown): void {
    if (real.set !== undefined) real.set.call(this, value);
    else if (this === owner) real = real.writable === true ? { ...real, value } : real;
    else defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
  }
  // In a `vm` context such as Jest's, a global does not keep the attributes that are left out here.
  defineProperty(owner, key, { get, set, configurable: true, enumerable: real.enumerable === true });
  undo.push(() => {
    // The call may have deleted the member, and Node replaces some of its own at their first use.
    if (getOwnPropertyDescriptor(owner, key)?.get === get) defineProperty(owner, key, real);
  });
}

/** Node itself uses the members of `process` all the time, so only the global name leads to the watched one. */
function watchProcess(check: Check, isTrapped: IsTrapped, undo: Undo): void {
  const real = getOwnPropertyDescriptor(globalThis, "process");
  if (real?.configurable !== true || isChangedByRules(globalThis, "process")) return;
  function get(target: object, key: string | symbol): unknown {
    const isUnknown =
      typeof key === "string" &&
      Object.hasOwn(target, key) &&
      !LOGGING_MEMBERS.includes(key) &&
      !isTrapped(target, key);
    if (isUnknown) check(`process.${key}`, get);
    return Reflect.get(target, key);
  }
  const value = new Proxy(process, { get, set: (target, key, given) => Reflect.set(target, key, given) });
  defineProperty(globalThis, "process", {
    value,
    writable: true,
    configurable: true,
    enumerable: real.enumerable === true,
  });
  undo.push(() => void defineProperty(globalThis, "process", real));
}

/** Packages such as zod keep their settings in a global with a leading underscore, which no built-in has. */
const isOfPackage = (owner: object, key: string): boolean => owner === globalThis && key.startsWith("_");

/** Adds the functions that restore the built-ins to `undo`. A polyfill that the rules file brings is its own code. */
export function setUnknownTraps(check: Check, isTrapped: IsTrapped, undo: Undo): void {
  for (const { owner, name, keys } of KNOWN_BUILT_INS)
    for (const key of Object.getOwnPropertyNames(owner))
      if (!keys.has(key) && !isOfPackage(owner, key) && !isTrapped(owner, key) && !isChangedByRules(owner, key))
        watchMember(owner, key, `${name}.${key}`, check, undo);
  watchProcess(check, isTrapped, undo);
}
