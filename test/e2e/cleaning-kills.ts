/** Ends a replica's process at a chosen moment of cleaning its page log. */
import { PageFiles } from "../../packages/storage/src/page-log/page-files.ts";
import { Places } from "../../packages/storage/src/page-log/places.ts";

/** The call at whose beginning the process dies, once a step of cleaning has begun. */
const CALLS = {
  "before the copies are written": [PageFiles.prototype, "sync"],
  "during the sync or the write of the pointers": [PageFiles.prototype, "append"],
  "after the pointers are durable": [Places.prototype, "set"],
  "before an empty file is removed": [PageFiles.prototype, "remove"],
} as const;
export type CleaningMoment = keyof typeof CALLS;
export const CLEANING_MOMENTS = Object.keys(CALLS) as CleaningMoment[];

function before(prototype: object, name: string, hook: () => void): void {
  const original = Reflect.get(prototype, name) as (...args: unknown[]) => unknown;
  // A hook on a renamed method would never run, and the test would wait for its kill until it times out.
  if (typeof original !== "function") throw new TypeError(`${prototype.constructor.name} has no method ${name}`);
  Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
    hook();
    return original.apply(this, args);
  });
}

export function dieWhileCleaning(moment: CleaningMoment, die: () => void): void {
  const [prototype, name] = CALLS[moment];
  // Only cleaning asks which pages a file holds.
  before(Places.prototype, "idsIn", () =>
    before(prototype, name, name === "append" ? () => void setTimeout(die, 1) : die),
  );
}
