/** Links that do not fit into a cluster file go into files beside it. */
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseClusterFile } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { loadCluster } from "../src/home/cluster-file.ts";
import { jsonText, writeClusterFile } from "../src/home/link-files.ts";

const MIB = 1 << 20;
const founded = parseClusterFile(JSON.stringify(clusterOf(4)));
/** Nothing here verifies links, so any base64 will do. Each link takes 1 MiB, and begins with its index. */
const withLinks = (count: number): ClusterConfig => ({
  ...founded,
  links: Array.from({ length: count }, (_, index) => String(index).padEnd(MIB, "A")),
});
const indexes = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const indexesIn = ({ links = [] }: ClusterConfig): number[] => links.map((link) => Number.parseInt(link, 10));

function written(count: number): { readonly directory: string; readonly path: string } {
  const directory = temporaryDirectory();
  const path = join(directory, "cluster.json");
  writeClusterFile(path, withLinks(count));
  return { directory, path };
}

test("no file exceeds what installed programs read, and loading gives all links back", async () => {
  const { directory, path } = written(33);
  const names = readdirSync(directory).sort();
  expect(names).toEqual(["cluster.json", "cluster.json.links.1", "cluster.json.links.2"]);
  for (const name of names) expect(statSync(join(directory, name)).size).toBeLessThanOrEqual(16 * MIB);
  expect(indexesIn(await loadCluster(path))).toEqual(indexes(33));
});

test("a shorter file removes the link files, and is written as before", () => {
  const { directory, path } = written(33);
  writeClusterFile(path, withLinks(2));
  expect(readdirSync(directory)).toEqual(["cluster.json"]);
  expect(readFileSync(path, "utf8") === jsonText(withLinks(2))).toBe(true);
});

test("link files count only where they continue the file of their own cluster", async () => {
  const { path } = written(33);
  const loadedFrom = async (file: ClusterConfig): Promise<number[]> => {
    writeFileSync(path, JSON.stringify(file));
    return indexesIn(await loadCluster(path));
  };
  expect(await loadedFrom(withLinks(20))).toEqual(indexes(33));
  expect(await loadedFrom(withLinks(3))).toEqual(indexes(3));
  expect(await loadedFrom({ ...withLinks(15), name: "another" })).toEqual(indexes(15));
  rmSync(`${path}.links.1`);
  expect(await loadedFrom(withLinks(15))).toEqual(indexes(15));
});

test.each(['{ "version": 1 }', '{ "vers'])("the damaged link file %s is named, with a remedy", async (text) => {
  const { path } = written(17);
  writeFileSync(`${path}.links.1`, text);
  await expect(loadCluster(path)).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("or delete it"),
    data: { source: `${path}.links.1` },
  });
});

test("one file with more than 16 MiB of links, as a snapshot or a gateway has it, can be read", async () => {
  const path = join(temporaryDirectory(), "cluster.json");
  writeFileSync(path, jsonText(withLinks(17)));
  expect(indexesIn(await loadCluster(path))).toEqual(indexes(17));
  expect(indexesIn(parseClusterFile(readFileSync(path, "utf8")))).toEqual(indexes(17));
});
