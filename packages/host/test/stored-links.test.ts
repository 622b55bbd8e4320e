/** A home keeps its links between epochs in two places, and reads them from both. */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Epochs } from "@narses/client";
import { epoch } from "@narses/core";
import { expect, test } from "vitest";
import { keepLinks } from "../src/home/epochs-file.ts";
import { loadHomeFiles } from "../src/home/home.ts";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

const founded = clusterOf(4);

async function history(...ends: readonly number[]): Promise<Epochs> {
  const epochs = new Epochs(founded);
  for (const end of ends) {
    epochs.add(await linkOf(epochs.current, end, { ...founded, epoch: epoch(epochs.count) }, own(0, 1, 2)));
  }
  return epochs;
}

/** Makes a home that has seen two reconfigurations. */
async function homeWith(settings: object = {}): Promise<string> {
  const root = temporaryDirectory();
  const home = join(root, "home");
  mkdirSync(home);
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, ...settings }));
  writeFileSync(join(home, "cluster.json"), JSON.stringify(founded));
  keepLinks({ ...(await loadHomeFiles(home)), epochs: await history(24, 48) });
  return home;
}

const epochOf = async (home: string): Promise<number> => (await loadHomeFiles(home)).cluster.epoch;

test("the second copy goes to the marker directory, so nothing is written to a read-only home", async () => {
  const home = await homeWith({ marker: "../marker", data: "../data" });
  expect(readdirSync(home).sort()).toEqual(["cluster.json", "replica.json"]);
  rmSync(join(home, "../data"), { recursive: true });
  expect(await epochOf(home)).toBe(2);
});

test("each copy repairs the other", async () => {
  const home = await homeWith();
  writeFileSync(join(home, "data/epochs/1.link"), "damaged");
  rmSync(join(home, "epochs/2.link"));
  keepLinks(await loadHomeFiles(home));
  expect(existsSync(join(home, "epochs/2.link"))).toBe(true);
  rmSync(join(home, "epochs"), { recursive: true });
  expect(await epochOf(home)).toBe(2);
});

test("a newer cluster file extends the stored links, and one with another history is refused", async () => {
  const home = await homeWith();
  const path = join(home, "cluster.json");
  writeFileSync(path, JSON.stringify((await history(24, 48, 72)).file));
  expect(await epochOf(home)).toBe(3);
  writeFileSync(path, JSON.stringify((await history(24, 56)).file));
  await expect(epochOf(home)).rejects.toThrow(/2\.link: the keys of epoch 1 have signed two ends/);
});
