/** Compares two runs of one call, and describes how they differ. */
import { bytesEqual } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { ShadowEffects } from "./shadow-effects.ts";
import { decode, type ShadowStore, type Written } from "./shadow-store.ts";
import type { Hazard } from "./violation.ts";

/** The outcome and the writes of one run. */
export interface Run {
  readonly outcome:
    | { readonly type: "returned"; readonly value: unknown }
    | { readonly type: "threw"; readonly error: unknown };
  readonly store: ShadowStore;
  readonly work: number;
  /** The events and timers of the run. Only `apply` has them. */
  readonly effects: ShadowEffects | undefined;
}

/** The maximum length of a value's text in a report, in UTF-16 units. Longer texts are truncated. */
const CALL_LENGTH_MAX = 400;

export function differences(one: Run, two: Run, hasBudget: boolean): readonly Hazard[] {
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

export const named = (method: string, argument: unknown, seq: number): string =>
  `${method}(${show(argument)}) in slot ${seq}`;
