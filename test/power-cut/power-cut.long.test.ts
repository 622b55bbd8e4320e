/** Cuts the power of real processes. README.md explains the method. */
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { suiteDirectory, temporaryDirectory } from "../support/directories.ts";
import { hasPrograms } from "../support/programs.ts";
import { chooseCuts, type Cut } from "./cuts.ts";
import { writeImage, type Model } from "./image.ts";
import { randomOf } from "./random.ts";
import { acknowledgedIn, acknowledges, readRecord, type Entry } from "./record.ts";
import { buildTools, Recording, type Tools } from "./recording.ts";
import { replay } from "./replay.ts";
import type { Scenario } from "./scenario.ts";
import { SCENARIOS } from "./scenarios/all.ts";

const SIZE = process.env["NARSES_E2E"] === "full" ? "full" : "sample";
const SEED = process.env["NARSES_E2E_SEED"] ?? "1";
/** Names one cut of a kept record, as SCENARIO:ENTRY:MODEL:FOLDER. */
const REPEATED = process.env["NARSES_POWER_CUT"];

const { header } = process.report.getReport() as { readonly header: object };
const canRecord = "glibcVersionRuntime" in header && hasPrograms("cc");
const toolsDirectory = suiteDirectory();

function hashesOf(directory: string): Readonly<Record<string, string>> {
  const hashOf = (path: string): string =>
    statSync(path).isDirectory() ? "folder" : createHash("sha256").update(readFileSync(path)).digest("hex");
  const names = readdirSync(directory, { recursive: true, encoding: "utf8" });
  return Object.fromEntries(names.map((name) => [name, hashOf(join(directory, name))]));
}

function replaceDisk(disk: string, entries: readonly Entry[], model: Model): void {
  rmSync(disk, { recursive: true, force: true });
  writeImage(replay(entries), disk, model, randomOf(String(entries.length)));
}

/** Runs the oracle on the image of a cut that follows `entries`. */
function check(scenario: Scenario, folder: string, entries: readonly Entry[], model: Model): Promise<void> {
  const disk = join(folder, "disk");
  replaceDisk(disk, entries, model);
  return scenario.check({ folder, disk, acknowledged: acknowledgedIn(entries) });
}

async function record(scenario: Scenario, recording: Recording): Promise<readonly Entry[]> {
  await scenario.record(recording);
  await recording.stop();
  const entries = readRecord(join(recording.folder, "record"));
  const real = hashesOf(recording.disk);
  replaceDisk(recording.disk, entries, "whole");
  expect(hashesOf(recording.disk), "replaying the whole record gives the real files").toEqual(real);
  return entries;
}

async function expectSurvival(scenario: Scenario, folder: string, entries: readonly Entry[], cut: Cut): Promise<void> {
  const { after, model } = cut;
  try {
    await check(scenario, folder, entries.slice(0, after + 1), model);
  } catch (error) {
    const repeat = `NARSES_POWER_CUT=${scenario.name}:${after}:${model}:${folder} pnpm test:long test/power-cut`;
    expect.fail(
      `The cut after "${entries[after]?.kind} ${entries[after]?.path}" failed. To repeat it: ${repeat}\n${inspect(error)}`,
    );
  }
}

/** No two runs of real processes give the same record, so a failed test keeps its folder. */
function folderKeptOnFailure(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "narses-power-cut-")));
  onTestFinished(({ task }) => {
    if (task.result?.state !== "fail") rmSync(folder, { recursive: true });
  });
  return folder;
}

describe.runIf(canRecord && REPEATED === undefined)("power cuts", () => {
  let tools: Tools;
  beforeAll(async () => {
    tools = await buildTools(toolsDirectory);
    return () => tools.program.remove();
  });

  test("the full size has at least 500 cuts", () => {
    expect(SCENARIOS.reduce((sum, { cuts }) => sum + cuts.full, 0)).toBeGreaterThanOrEqual(500);
  });

  test.for(SCENARIOS)("the scenario $name passes its cuts and its controls", async (scenario) => {
    const folder = folderKeptOnFailure();
    await scenario.surround?.(folder);
    const entries = await record(scenario, new Recording(folder, tools));

    const cuts = chooseCuts(entries, scenario.cuts[SIZE], randomOf(`${SEED} ${scenario.name}`));
    process.stdout.write(
      `${scenario.name}: ${cuts.length} cuts in ${entries.length} entries, NARSES_E2E_SEED=${SEED}\n`,
    );
    for (const cut of cuts) await expectSurvival(scenario, folder, entries, cut);

    for (const { without, after: name, failure } of scenario.controls) {
      const after = entries.findIndex((entry) => acknowledges(entry, name));
      expect(cuts, "the same cut has passed with the syncs").toContainEqual({ after, model: "synced" });
      const unsynced = entries
        .slice(0, after + 1)
        .filter(({ kind, path }) => kind !== "sync-end" || !without.test(path));
      await expect(check(scenario, folder, unsynced, "synced"), `without the syncs of ${without}`).rejects.toThrow(
        failure,
      );
    }
  });
});

if (REPEATED !== undefined) {
  test("the repeated cut is survived", async () => {
    const [name, after, model, kept = ""] = REPEATED.split(":");
    const scenario = SCENARIOS.find((known) => known.name === name) ?? expect.fail(`there is no scenario ${name}`);
    const folder = temporaryDirectory();
    cpSync(kept, folder, { recursive: true });
    await scenario.surround?.(folder);
    const entries = readRecord(join(folder, "record"));
    await check(scenario, folder, entries.slice(0, Number(after) + 1), model as Model);
  });
}
