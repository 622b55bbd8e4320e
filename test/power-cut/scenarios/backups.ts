/** The commands that write and restore backups. The cluster that they read from keeps its power. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { PREPARED } from "../cuts.ts";
import type { Recording } from "../recording.ts";
import type { Scenario } from "../scenario.ts";
import { clusterIn, expectRecovery, firstOfPorts, surroundWithCluster, write } from "./cluster.ts";
import { narses, type Result } from "./command.ts";

const from = (folder: string): string => `--dir=${clusterIn(folder)}`;

/** Adds some blocks to the cluster, and then records a command that reads from it. */
async function backUp(recording: Recording, ...args: readonly string[]): Promise<Result> {
  await write(clusterIn(recording.folder), 10);
  return JSON.parse(await recording.run("narses", ...args, from(recording.folder), "--json")) as Result;
}

export const archive: Scenario = {
  name: "archive",
  cuts: { sample: 8, full: 40 },
  controls: [{ without: /^\/backups$/, after: "new archive", failure: /archived blocks/ }],
  surround: surroundWithCluster,
  async record(recording) {
    for (const name of ["new archive", "longer archive"])
      recording.acknowledge(name, await backUp(recording, "archive", join(recording.disk, "backups/archive")));
  },
  async check({ folder, disk, acknowledged }) {
    const directory = join(disk, "backups/archive");
    const { last, added, key } = await narses("archive", directory, from(folder));
    for (const before of [...acknowledged<Result>("new archive"), ...acknowledged<Result>("longer archive")]) {
      expect(Number(last) - Number(added), "the archived blocks").toBeGreaterThanOrEqual(Number(before["last"]));
      expect(key, "the archive's key").toBe(before["key"]);
    }
    await narses("verify", "chain", "--archive", directory, from(folder));
  },
};

export const snapshot: Scenario = {
  name: "snapshot",
  cuts: { sample: 5, full: 25 },
  controls: [{ without: /one\.snapshot/, after: "file", failure: /SNAPSHOT_INVALID/ }],
  surround: surroundWithCluster,
  async record(recording) {
    recording.acknowledge("file", await backUp(recording, "snapshot", "save", join(recording.disk, "one.snapshot")));
    for (let round = 0; round < 2; round++) {
      const { seq } = await backUp(recording, "snapshot", "save", join(recording.disk, "series"), "--keep=1");
      recording.acknowledge("series", seq);
    }
  },
  async check({ folder, disk, acknowledged }) {
    const file = join(disk, "one.snapshot");
    if (acknowledged("file").length === 0 && !existsSync(file)) await narses("snapshot", "save", file, from(folder));
    await narses("snapshot", "verify", file, from(folder));

    const series = join(disk, "series");
    const names = existsSync(series) ? readdirSync(series).filter((name) => name.endsWith(".snapshot")) : [];
    const kept = await Promise.all(names.map((name) => narses("snapshot", "verify", join(series, name), from(folder))));
    const newest = Math.max(...kept.map(({ seq }) => Number(seq)));
    for (const seq of acknowledged<number>("series")) expect(newest, "the newest snapshot").toBeGreaterThanOrEqual(seq);
    await narses("snapshot", "save", series, "--keep=1", from(folder));
  },
};

interface Saved {
  readonly port: number;
  readonly writes: readonly number[];
}

function restoreCommand(folder: string, disk: string, { port }: Saved): readonly string[] {
  const flags = [from(folder), `--new-cluster=${clusterIn(disk)}`, `--port=${port}`, "--reason=test"];
  return ["snapshot", "restore", join(folder, "saved.snapshot"), ...flags];
}

export const restore: Scenario = {
  name: "restore",
  cuts: { sample: 5, full: 40 },
  controls: [{ without: /\.pages$/, after: "restore", failure: /page file/ }],
  surround: surroundWithCluster,
  async record(recording) {
    const { folder, disk } = recording;
    const saved: Saved = { port: await firstOfPorts(1), writes: await write(clusterIn(folder), 30) };
    await narses("snapshot", "save", join(folder, "saved.snapshot"), from(folder));
    recording.acknowledge(PREPARED, saved);
    await recording.run("narses", ...restoreCommand(folder, disk, saved));
    recording.acknowledge("restore");
  },
  async check({ folder, disk, acknowledged }) {
    const saved = acknowledged<Saved>(PREPARED)[0] ?? expect.fail("the cut came before the snapshot");
    if (acknowledged("restore").length === 0) await narses(...restoreCommand(folder, disk, saved));
    await expectRecovery(clusterIn(disk), saved.writes);
  },
};
