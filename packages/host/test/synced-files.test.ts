/** Watches the system calls that create a home, and tests that a power cut right afterwards would lose nothing. */
import type * as fs from "node:fs";
import { mkdtempSync, readdirSync, realpathSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createCluster } from "../src/home/create-cluster.ts";
import { createMember } from "../src/home/create-member.ts";

/** The inodes whose content was synced, and the names that were there when their directory was synced. */
const synced = vi.hoisted(() => ({ inodes: new Set<number>(), names: new Set<string>() }));

vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  const paths = new Map<number, string>();
  const openSync: typeof real.openSync = (path, flags, mode) => {
    const file = real.openSync(path, flags, mode);
    paths.set(file, String(path));
    return file;
  };
  const fsyncSync = (file: number): void => {
    real.fsyncSync(file);
    const stat = real.fstatSync(file);
    const path = paths.get(file) ?? "";
    if (stat.isDirectory()) for (const name of real.readdirSync(path)) synced.names.add(`${path}/${name}`);
    else synced.inodes.add(stat.ino);
  };
  const writeFileSync: typeof real.writeFileSync = (path, content, options) => {
    real.writeFileSync(path, content, options);
    const isFlushed = typeof options === "object" && options?.flush === true;
    if (isFlushed) synced.inodes.add(real.statSync(String(path)).ino);
  };
  return { ...real, openSync, fsyncSync, writeFileSync };
});

test("every file and directory of a new cluster and of a new member is synced", async () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "narses-synced-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const { cluster } = await createCluster(join(root, "new", "cluster"));
  createMember(join(root, "other", "member"), { cluster, replica: 4, host: "127.0.0.1" });

  const paths = readdirSync(root, { recursive: true, encoding: "utf8" }).map((name) => join(root, name));
  const files = paths.filter((path) => statSync(path).isFile());
  expect(files.filter((file) => dirname(file).endsWith("replica-3"))).toHaveLength(3);
  expect(files.filter((file) => !synced.inodes.has(statSync(file).ino))).toEqual([]);
  expect(paths.filter((path) => !synced.names.has(path))).toEqual([]);
});
