/**
 * Fills the disk of one replica, which is a small file system of its own. The replica stops voting before a write fails
 * and reports this on its admin endpoint, while the others continue. Once there is space it catches up without a
 * restart. Without a disk reserve it exits with advice, and works again after the next start.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import type { Health } from "@narses/runtime";
import { makeHomes } from "./homes.ts";
import { Seats, until } from "./seats.ts";
import { fill, mountSmall, unmount } from "./small-disk.ts";
import { reservePorts } from "../support/ports.ts";

const N = 4;
const FULL = 3;
const RESERVE = 8 << 20;
const DISK = "64m";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

interface Rig {
  readonly seats: Seats;
  readonly data: string;
  readonly admin: string;
}

async function rig(reserveBytes: number): Promise<Rig | undefined> {
  const [admin = 0, ...listen] = await reservePorts(N + 1);
  const homes = await makeHomes({ listen, parameters: { checkpointInterval: 16, logWindow: 32 } });
  const home = homes.homes[FULL] ?? "";
  const data = join(home, "data");
  if (!mountSmall(data, DISK)) {
    await homes.remove();
    return undefined;
  }
  cleanups.push(() => unmount(data));
  const file = join(home, "replica.json");
  writeFileSync(
    file,
    JSON.stringify({
      ...(JSON.parse(readFileSync(file, "utf8")) as object),
      diskReserveBytes: reserveBytes,
      admin: String(admin),
    }),
  );
  const seats = await Seats.of(homes);
  cleanups.push(() => seats.stop());
  await Promise.all([0, 1, 2].map((id) => seats.seat(id)));
  return { seats, data, admin: `http://127.0.0.1:${admin}` };
}

const getJson = async (url: string): Promise<unknown> => (await fetch(url)).json();

test("a replica with a full disk stops voting and reports why, the others continue, and it resumes once there is space", async ({
  skip,
}) => {
  const { seats, data, admin } = (await rig(RESERVE)) ?? skip();
  const health = async (): Promise<Health> => (await getJson(`${admin}/health`)) as Health;
  const child = seats.spawn(FULL);
  await child.ready;
  for (let i = 0; i < 5; i++) await seats.add();
  await seats.oneHead();

  fill(data, RESERVE / 2);
  await until("replica 3 to stop voting", async () =>
    (await health()).reasons.some((reason) => reason.startsWith("frozen")),
  );
  const { executedSeq } = await health();
  for (let i = 0; i < 40; i++) await seats.add();
  const frozen = await health();
  expect(frozen.executedSeq).toBe(executedSeq);
  expect(frozen.reasons[0]).toMatch(
    /^frozen, the disk is full: \d\.\d MiB are free on the file system of .*\/data, and the replica resumes when 16\.0 MiB are free\. Free some space/,
  );
  expect([frozen.healthy, frozen.ready]).toEqual([false, false]);
  expect(await getJson(`${admin}/why`)).toMatchObject({
    headline: expect.stringContaining("Replica 3 is frozen and waits for space on its disk: ") as string,
  });
  expect((await fetch(`${admin}/ready`)).status).toBe(503);
  expect(child.gone()).toBe(false);

  rmSync(join(data, "filler"));
  await until("replica 3 to take part", async () => (await health()).ready);
  await seats.add();
  const head = await seats.oneHead();
  expect((await seats.status(0)).head.stateRoot).toBe(head.stateRoot);
  expect((await seats.status(FULL)).counters.diskFreezes).toBe(1);
  expect(child.gone()).toBe(false);
  expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
  expect(seats.contradictions).toEqual([]);
}, 600_000);

test("without a disk reserve, the first failed write stops the replica with advice, and it restarts once there is space", async ({
  skip,
}) => {
  const { seats, data } = (await rig(0)) ?? skip();
  const child = seats.spawn(FULL);
  await child.ready;
  for (let i = 0; i < 5; i++) await seats.add();
  await seats.oneHead();
  fill(data, 0);
  for (let i = 0; !child.gone(); i++) {
    if (i >= 2_000) throw new RangeError("replica 3 is still running although its disk is full");
    await seats.add({ first: i * 20, count: 20 });
  }
  const { how, output } = await child.ended;
  expect(how).toBe("1");
  expect(output).toMatch(/stopped: .*(No space left on device|ENOSPC).*: free space on the disk, then start again/);
  await seats.add();

  rmSync(join(data, "filler"));
  await seats.spawn(FULL).ready;
  await seats.oneHead();
  expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
  expect(seats.contradictions).toEqual([]);
}, 600_000);
