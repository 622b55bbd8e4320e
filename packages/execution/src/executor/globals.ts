/**
 * Keeps the changes that a rules file makes to the globals, such as a polyfill, away from all other files. The changes
 * of one instance are in place at a time, from a call of it until a call of another. This is no sandbox. A `vm` context
 * would change the results of `instanceof`.
 */
import crypto from "node:crypto";
import util from "node:util";
import type { Application, StandardSchema } from "@narses/core";

interface Change {
  readonly owner: object;
  readonly key: string | symbol;
  /** The property that is not in place now. Undefined stands for none. */
  other: PropertyDescriptor | undefined;
}

type Changes = readonly Change[];

const { defineProperty, deleteProperty, getOwnPropertyDescriptor, getPrototypeOf, ownKeys } = Reflect;
const NONE: Changes = [];
let inPlace = NONE;
const changesByApp = new WeakMap<object, Changes>();

function swap(changes: Changes): void {
  for (const change of changes) {
    const { owner, key, other } = change;
    change.other = getOwnPropertyDescriptor(owner, key);
    if (other === undefined) deleteProperty(owner, key);
    else defineProperty(owner, key, other);
  }
}

function enter(changes: Changes): void {
  if (changes === inPlace) return;
  swap(inPlace);
  swap(changes);
  inPlace = changes;
}

function within<T>(changes: Changes, run: () => T): T {
  const before = inPlace;
  enter(changes);
  try {
    return run();
  } finally {
    enter(before);
  }
}

/** Returns the global object, its classes and namespaces, and their prototypes. */
function builtIns(): ReadonlySet<object> {
  const owners = new Set<object>();
  function add(value: unknown): void {
    if (Object(value) !== value || owners.has(value as object)) return;
    owners.add(value as object);
    add(getPrototypeOf(value as object));
    add(getOwnPropertyDescriptor(value as object, "prototype")?.value);
  }
  for (const name of Object.getOwnPropertyNames(globalThis))
    if (/^[A-Z]/.test(name)) add(getOwnPropertyDescriptor(globalThis, name)?.value);
  for (const value of [globalThis, Buffer, getPrototypeOf([].values()), crypto, util]) add(value);
  return owners;
}

let knownBuiltIns: ReadonlySet<object> | undefined;

/** Node itself adds these symbols when somebody first touches one of its classes. */
const isOfNode = (key: PropertyKey): boolean =>
  typeof key === "symbol" && /^Symbol\((undici|nodejs)\./.test(String(key));

const isSame = (a: PropertyDescriptor | undefined, b: PropertyDescriptor | undefined): boolean =>
  a !== undefined && b !== undefined && Object.is(a.value, b.value) && a.get === b.get && a.set === b.set;

/** By default, a defined property can never be removed. These replacements keep those of the `owners` removable. */
function removableDefinitions(owners: ReadonlySet<object>): Changes {
  const { defineProperty: defineOne, defineProperties: defineAll } = Object;
  const removable = (owner: object, key: PropertyKey, given: PropertyDescriptor): PropertyDescriptor =>
    owners.has(owner) && getOwnPropertyDescriptor(owner, key)?.configurable !== false
      ? { ...given, configurable: true }
      : given;
  const one =
    (define: typeof defineOne | typeof defineProperty) =>
    (owner: object, key: PropertyKey, given: PropertyDescriptor): unknown =>
      (define as typeof defineProperty)(owner, key, removable(owner, key, given));
  function all(owner: object, given: PropertyDescriptorMap): object {
    if (!owners.has(owner)) return defineAll(owner, given);
    for (const key of ownKeys(given)) one(defineOne)(owner, key, given[key] as PropertyDescriptor);
    return owner;
  }
  return [
    { owner: Object, key: "defineProperty", other: { value: one(defineOne) } },
    { owner: Reflect, key: "defineProperty", other: { value: one(defineProperty) } },
    { owner: Object, key: "defineProperties", other: { value: all } },
  ];
}

/** Calls `run` without the changes of any rules, and then takes its own changes back, even if it throws. */
export function isolated<T>(run: () => T): { readonly value: T; readonly changes: Changes } {
  return within(NONE, () => {
    knownBuiltIns ??= builtIns();
    const definitions = removableDefinitions(knownBuiltIns);
    swap(definitions);
    const before = [...knownBuiltIns].map((owner) => ({
      owner,
      properties: new Map(ownKeys(owner).map((key) => [key, getOwnPropertyDescriptor(owner, key)])),
    }));
    const changes: Change[] = [];
    try {
      return { value: within(NONE, run), changes };
    } finally {
      for (const { owner, properties } of before) {
        for (const key of ownKeys(owner)) if (!properties.has(key) && !isOfNode(key)) properties.set(key, undefined);
        for (const [key, other] of properties)
          if (!isSame(other, getOwnPropertyDescriptor(owner, key))) changes.push({ owner, key, other });
      }
      swap(changes);
      swap(definitions);
    }
  });
}

/** A client checks a request between the calls of a replica in the same process, so a schema leaves nothing in place. */
function schemaWithin(changes: Changes, schema: StandardSchema): StandardSchema {
  const standard = schema["~standard"];
  return { "~standard": { ...standard, validate: (value) => within(changes, () => standard.validate(value)) } };
}

/** Loads an instance. Each of its calls finds the globals as its own loading has left them. */
export function withOwnGlobals(load: () => Application): Application {
  const { value: app, changes: made } = isolated(load);
  const changes = made.length === 0 ? NONE : made;
  const { version, oldestVersion, sharesValues, operation, question } = app;
  const own: Record<string, unknown> = {
    version,
    oldestVersion,
    sharesValues,
    operation: operation?.["~standard"] && schemaWithin(changes, operation),
    question: question?.["~standard"] && schemaWithin(changes, question),
  };
  for (const name of ["apply", "query", "genesis", "upgrade", "mayRead", "partyOf", "notices"] as const) {
    const method: unknown = app[name];
    if (typeof method !== "function") continue;
    own[name] = (first: unknown, second: unknown, third: unknown): unknown => {
      enter(changes);
      return method.call(app, first, second, third);
    };
  }
  changesByApp.set(own, changes);
  return own as unknown as Application;
}

/** Calls `run` with the globals of an instance in place, so that the guard can set its traps on top of them. */
export const withGlobalsOf = <T>(app: object, run: () => T): T => within(changesByApp.get(app) ?? inPlace, run);

/** Returns whether the rules whose globals are in place have set this property themselves. */
export const isChangedByRules = (owner: object, key: string): boolean =>
  inPlace.some((change) => change.owner === owner && change.key === key);
