/** Checks what the clients and the watchers of a run have seen. A slow run has a long history, so no check is quadratic. */
import { expect } from "vitest";
import { checkLinearizable, type Model } from "../../../../test/reads/histories.ts";
import type { WatchEvent } from "../support/client.ts";
import type { Input, Output, Traffic } from "./traffic.ts";

type Entries = Traffic["history"]["entries"];

function valueAfter(before: string, { kind, value, expected }: Input): string {
  if (kind === "delete") return "";
  return kind === "put" || (kind === "swap" && before === expected) ? value : before;
}

/** Each key is a register. The model leaves revisions to `expectRealTimeOrder`. */
const REGISTER: Model<Input, Output, string> = {
  keyOf: ({ key }) => key,
  initial: () => "",
  step: (before, input) => ({ state: valueAfter(before, input), output: { before, revision: 0 } }),
  textOf: (value) => value,
  equal: (a, b) => a.before === b.before,
};

/** Across all keys, no answer may show an older revision than an answer that came before its call. */
function expectRealTimeOrder(entries: Entries): void {
  const moments = entries.flatMap(({ id, invokedAt, returned }) => {
    if (returned === undefined) return [];
    const { revision } = returned.output;
    return [
      { id, revision, at: invokedAt, isAnswer: false },
      { id, revision, at: returned.at, isAnswer: true },
    ];
  });
  // A call comes before an answer of the same instant, so the two count as concurrent.
  moments.sort((a, b) => a.at - b.at || Number(a.isAnswer) - Number(b.isAnswer));
  let newest = 0;
  for (const { id, revision, isAnswer } of moments) {
    if (isAnswer) newest = Math.max(newest, revision);
    else expect(revision, `the revision that the call ${id} saw`).toBeGreaterThanOrEqual(newest);
  }
}

/** Every write changes one key, so the events must have the revisions 2, 3, 4 and so on. */
function expectEventsOf(entries: Entries, events: readonly WatchEvent[]): void {
  expect(events.map(({ kv }) => kv?.mod_revision)).toEqual(events.map((_, i) => i + 2));
  const changes = events.map(({ kv, prev_kv }) => ({
    key: kv?.key,
    before: prev_kv?.value ?? "",
    after: kv?.value ?? "",
  }));
  const unexplained = new Set(changes);
  const eventsByKey = new Map<string | undefined, readonly WatchEvent[]>();
  for (const event of events) eventsByKey.set(event.kv?.key, [...(eventsByKey.get(event.kv?.key) ?? []), event]);
  for (const { input, returned } of entries) {
    if (returned === undefined) continue;
    const { before, revision } = returned.output;
    const after = valueAfter(before, input);
    const change = changes[revision - 2];
    if (after === before) {
      const latest = eventsByKey.get(input.key)?.findLast(({ kv }) => (kv?.mod_revision ?? 0) <= revision);
      expect(before, `${input.key} at revision ${revision}`).toBe(latest?.kv?.value ?? "");
      continue;
    }
    expect(change, `the event of revision ${revision}`).toEqual({ key: input.key, before, after });
    expect(change !== undefined && unexplained.delete(change), `revision ${revision} has one write`).toBe(true);
  }
  // Each remaining event must come from a different write whose answer was lost.
  const unanswered = entries.filter(({ returned }) => returned === undefined).map(({ input }) => input);
  for (const { key, before, after } of unexplained) {
    const at = unanswered.findIndex((input) => input.key === key && valueAfter(before, input) === after);
    expect(at, `the write that changed ${key} to "${after}"`).not.toBe(-1);
    unanswered.splice(at, 1);
  }
}

export function expectCorrect({ history: { entries }, gateways, unexpected }: Traffic): void {
  expect(unexpected).toEqual([]);
  expect(checkLinearizable(entries, REGISTER)).toMatchObject({ verdict: "linearizable" });
  expectRealTimeOrder(entries);
  for (const { events } of gateways) expectEventsOf(entries, events);
}
