/** Pins what the releases have fixed. These values decide cluster ids and stored results, so they must never change. */
import { describe, expect, test } from "vitest";
import manifest from "../../../../package.json" with { type: "json" };
import {
  DEFAULT_PARAMETERS,
  isAfter,
  isSwitchedOn,
  LATER_PARAMETERS,
  parametersOf,
  profileNamed,
  RELEASES,
  SWITCHES,
  switchesOf,
} from "../../src/index.ts";

test("the released switches keep their release and their absent value", () => {
  const released = SWITCHES.filter(({ since }) => !isAfter(since, "0.6"));
  expect(released.map((row) => [row.name, row.since, LATER_PARAMETERS[row.name]])).toEqual([
    ["orderedKeys", "0.2", false],
    ["leaseTicks", "0.2", 0],
    ["eventsOnce", "0.3", false],
    ["stateBits", "0.3", 16],
    ["linear", "0.3", false],
    ["checkpointRoots", "0.3", false],
    ["workMax", "0.4", 0],
    ["idempotencyMs", "0.4", 0],
    ["compactViewChange", "0.4", false],
    ["pageLog", "0.4", false],
    ["executionVersion", "0.5", 1],
    ["idempotencyKeysMax", "0.5", 0],
    ["pageSplitBytes", "0.5", 0],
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

describe("a profile", () => {
  test("holds what init of its release wrote", () => {
    expect(parametersOf("0.1")).toEqual(DEFAULT_PARAMETERS);
    expect(switchesOf("0.2")).toEqual({ orderedKeys: true });
    expect(switchesOf("0.3")).toEqual({ orderedKeys: true, eventsOnce: true });
    const common = { orderedKeys: true, eventsOnce: true, workMax: 250_000, idempotencyMs: 604_800_000, pageLog: true };
    expect(switchesOf("0.4")).toEqual({ ...common, compactViewChange: true });
    expect(switchesOf("0.4", "raft")).toEqual(common);
    expect(switchesOf("0.5")).toEqual({ ...switchesOf("0.4"), executionVersion: 2, pageSplitBytes: 8_192 });
  });

  test.each(["0.99", "0.10", "12.0"])("of the newer release %s asks for an upgrade", (name) => {
    expect(() => profileNamed(name, "profile")).toThrow(/upgrade Narses/);
  });

  test.each(["0.0", "latest", "0.3.0", 0.3])("named %j is refused with the choices", (name) => {
    expect(() => profileNamed(name, "profile")).toThrow(/^profile must be one of "0\.1", .*"current"/);
  });
});
