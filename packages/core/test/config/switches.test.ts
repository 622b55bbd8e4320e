/** Pins what the releases have fixed. These values decide cluster ids and stored results, so they must never change. */
import { expect, test } from "vitest";
import manifest from "../../../../package.json" with { type: "json" };
import { isAfter, isSwitchedOn, LATER_PARAMETERS, RELEASES, SWITCHES, todaysSwitches } from "../../src/index.ts";

test("the released switches keep their absent value", () => {
  expect(SWITCHES.map(({ name }) => [name, LATER_PARAMETERS[name]])).toEqual([
    ["orderedKeys", false],
    ["leaseTicks", 0],
    ["eventsOnce", false],
    ["stateBits", 16],
    ["linear", false],
    ["checkpointRoots", false],
    ["workMax", 0],
    ["idempotencyMs", 0],
    ["compactViewChange", false],
    ["pageLog", false],
    ["executionVersion", 1],
    ["idempotencyKeysMax", 0],
    ["pageSplitBytes", 0],
    ["admitsByParty", false],
  ]);
});

test("the last release is that of this program", () => {
  expect(RELEASES.at(-1)).toBe(manifest.version.split(".").slice(0, 2).join("."));
});

test("releases compare by their numbers, and a patch makes no later release", () => {
  expect([isAfter("0.10", "0.9"), isAfter("1.0", "0.99"), isAfter("0.8.1", "0.8")]).toEqual([true, true, false]);
});

test("a switch is off when it is omitted or has its absent value", () => {
  const given = [{}, { stateBits: 16 }, { stateBits: 20 }];
  expect(given.map((parameters) => isSwitchedOn(parameters, "stateBits"))).toEqual([false, false, true]);
});

test("a new cluster gets these switches, and only PBFT has a view change", () => {
  const common = {
    orderedKeys: true,
    eventsOnce: true,
    workMax: 250_000,
    idempotencyMs: 604_800_000,
    pageLog: true,
    executionVersion: 3,
    pageSplitBytes: 8_192,
  };
  expect(todaysSwitches()).toEqual({ ...common, compactViewChange: true });
  expect(todaysSwitches("raft")).toEqual(common);
});
