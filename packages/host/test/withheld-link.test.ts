/** A replica starts in the epoch before its cluster file's last link only if it still has to catch up there. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Epochs } from "@narses/client";
import { epoch } from "@narses/core";
import { expect, test } from "vitest";
import { keepLinks } from "../src/home/epochs-file.ts";
import { loadHomeFiles, type ReplicaHome } from "../src/home/home.ts";
import { startingPointOf } from "../src/start/withheld-link.ts";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

const founded = clusterOf(4);
const shrunk = { f: 0, replicas: founded.replicas.slice(0, 1) };
const elsewhere = ["/ip4/127.0.0.1/tcp/9"];
const moved = { f: 0, replicas: shrunk.replicas.map((replica) => ({ ...replica, addresses: elsewhere })) };

/** Makes the home of replica 0, which has run in the first epoch and whose cluster file has the link to the next. */
async function homeWith(change: object, settings: object = {}): Promise<ReplicaHome> {
  const epochs = new Epochs(founded);
  epochs.add(await linkOf(epochs.current, 24, { ...founded, epoch: epoch(1), ...change }, own(0, 1, 2)));
  const home = temporaryDirectory();
  mkdirSync(join(home, "data/votes"), { recursive: true });
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, ...settings }));
  writeFileSync(join(home, "cluster.json"), JSON.stringify(epochs.file));
  return (await loadHomeFiles(home)) as ReplicaHome;
}

const startsIn = (home: ReplicaHome): number => startingPointOf(home).home.epochs.current.cluster.epoch;

test("a replica that depends on the leaving ones starts in the old epoch, and gets the link afterwards", async () => {
  const loaded = await homeWith(shrunk);
  const { home, withheldLink } = startingPointOf(loaded);
  expect(home.epochs.count).toBe(1);
  expect(home.cluster.replicas).toHaveLength(4);
  expect([withheldLink]).toEqual(loaded.epochs.linksAfter(0));
});

test("a replica starts in the new epoch if a quorum of the old one stays", async () => {
  expect(startsIn(await homeWith({}))).toBe(1);
});

test.each(["epochs", "data/epochs"])("a replica that has stored the link never goes back without %s", async (lost) => {
  const home = await homeWith(shrunk);
  keepLinks(home);
  rmSync(join(home.home, lost), { recursive: true });
  expect(startsIn(home)).toBe(1);
});

test("a replica with a vote log of the new epoch never goes back, although it has lost its links", async () => {
  const home = await homeWith(shrunk);
  mkdirSync(join(home.dataDirectory, "votes-1"));
  expect(startsIn(home)).toBe(1);
});

test("a replica without a vote log of the old epoch starts in the new one", async () => {
  const home = await homeWith(shrunk);
  rmSync(home.dataDirectory, { recursive: true });
  expect(startsIn(home)).toBe(1);
});

test("a replica that has moved starts in the old epoch only if its home says where to listen", async () => {
  expect(startsIn(await homeWith(moved))).toBe(1);
  expect(startsIn(await homeWith(moved, { listen: elsewhere }))).toBe(0);
});
