/** Tests the vote marker. An intact marker gives the last view, and a damaged one never counts as "has not voted". */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { digest, replicaId, view } from "@narses/core";
import { nodeFileSystem } from "@narses/storage";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { readMark, refuseLostData, syncMarker, writeMark, type Voter } from "../src/home/voted-marker.ts";

let home = "";
beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), "narses-marker-"));
});
afterEach(() => rm(home, { recursive: true }));

const voter = (id = 3, cluster = "ab"): Voter => ({ home, self: replicaId(id), clusterId: digest(cluster.repeat(32)) });
const path = (): string => join(home, "replica.voted");
const lost = { directory: "data", initialized: false };

test("the marker records that the key has voted, and its last view", async () => {
  expect(await readMark(voter())).toBeUndefined();
  for (const last of [2, 5]) writeMark(voter(), { view: view(last) });
  expect(await readMark(voter())).toEqual({ path: path(), view: 5 });
  expect(await readdir(home)).toEqual(["replica.voted"]);
  for (const other of [voter(2), voter(3, "cd")]) expect(await readMark(other)).toBeUndefined();
});

test("the marker records the number of starts and the epoch on request", async () => {
  writeMark(voter(), { view: view(2 ** 40), starts: 7, epoch: 12 });
  const lines = "last view 0001099511627776\nstarts 0000000000000007\nepoch 0000000000000012\ncheck 5f80ad09\n";
  expect(await readFile(path(), "utf8")).toBe(`replica 3 of cluster ${"ab".repeat(32)} has voted\n${lines}`);
  expect(await readMark(voter())).toEqual({ path: path(), view: 2 ** 40, starts: 7, epoch: 12 });
  writeMark(voter(), { view: view(9), epoch: 0 });
  expect(await readMark(voter())).toEqual({ path: path(), view: 9, epoch: 0 });
});

test("a truncated or damaged marker still means that the key may have voted, so an empty data directory is refused", async () => {
  writeMark(voter(), { view: view(2) });
  const whole = await readFile(path(), "utf8");
  for (const damaged of ["", whole.slice(0, 30), whole.replace("cluster", "clu\0ter"), whole.slice(0, -3)]) {
    await writeFile(path(), damaged);
    const mark = await readMark(voter());
    expect(mark).toMatchObject({ path: path(), view: undefined, damage: { code: "DATA_CORRUPT" } });
    expect(() => refuseLostData(voter(), mark, lost)).toThrow("--rejoin");
  }
  writeMark(voter(), { view: view(6) });
  expect(await readMark(voter())).toEqual({ path: path(), view: 6 });
});

test("no flipped bit gives another view or owner, and each is damage unless it raises a number", async () => {
  writeMark(voter(), { view: view(2), starts: 7 });
  const whole = await readFile(path());
  for (let bit = 0; bit < 8 * whole.length; bit++) {
    await writeFile(path(), whole.with(bit >>> 3, whole.readUInt8(bit >>> 3) ^ (1 << (bit & 7))));
    const mark = await readMark(voter());
    expect(mark, `bit ${bit}`).toMatchObject({ view: undefined });
    const [, last, starts] = /view (\d{16})\nstarts (\d{16})/.exec(await readFile(path(), "utf8")) ?? [];
    const isRaised = Number(last) > 2 || Number(starts) > 7;
    expect(isRaised || mark?.damage?.code === "DATA_CORRUPT", `bit ${bit}`).toBe(true);
  }
});

test("a marker that release 0.2 has updated in place is not damage, and still shows that the key has voted", async () => {
  writeMark(voter(), { view: view(2), starts: 7 });
  const text = await readFile(path(), "utf8");
  await writeFile(path(), text.replace("02\nstarts", "41\nstarts").replace("07\ncheck", "10\ncheck"));
  expect(await readMark(voter())).toEqual({ path: path(), view: undefined });
});

test("a marker of release 0.2 is read, and gets its checksum at the next start", async () => {
  const earlier = `replica 3 of cluster ${"ab".repeat(32)} has voted\nlast view 0000000000000004\nstarts 0000000000000009\n`;
  await writeFile(path(), earlier);
  expect(await readMark(voter())).toEqual({ path: path(), view: 4, starts: 9 });
  writeMark(voter(), { view: view(4), starts: 9 });
  expect(await readFile(path(), "utf8")).toBe(`${earlier}check c7d5fc92\n`);
});

test("an unreadable marker keeps the replica from starting", async () => {
  await mkdir(path());
  await expect(readMark(voter())).rejects.toMatchObject({
    code: "DISK_FAILED",
    message: expect.stringContaining("cannot read") as string,
  });
});

test("a marker in an older format is replaced atomically", async () => {
  const earlier = `replica 3 of cluster ${"ab".repeat(32)} has voted\n`;
  await writeFile(path(), earlier);
  await mkdir(join(home, "replica.voted.tmp"));
  expect(() => writeMark(voter(), { view: view(4) })).toThrow(expect.objectContaining({ code: "DISK_FAILED" }));
  expect(await readFile(path(), "utf8")).toBe(earlier);
  await rm(join(home, "replica.voted.tmp"), { recursive: true });
  await writeFile(join(home, "replica.voted.tmp"), "of an attempt that was interrupted");
  writeMark(voter(), { view: view(4) });
  expect(await readMark(voter())).toEqual({ path: path(), view: 4 });
});

test("the next start syncs a marker that an earlier start renamed but did not make durable", async () => {
  const sync = vi.spyOn(nodeFileSystem, "syncDirectory").mockImplementationOnce(() => {
    throw new RangeError("the process ends here");
  });
  onTestFinished(() => sync.mockRestore());
  expect(() => writeMark(voter(), { view: view(2) })).toThrow(expect.objectContaining({ code: "DISK_FAILED" }));
  expect(await readMark(voter())).toEqual({ path: path(), view: 2 });
  syncMarker(voter());
  expect(sync.mock.results.map(({ type }) => type)).toEqual(["throw", "return"]);
  expect(sync).toHaveBeenLastCalledWith(home);
});
