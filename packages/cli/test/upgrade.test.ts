/** Follows the advice of `status` on a cluster of release 0.3. */
import { existsSync } from "node:fs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ConnectedClient } from "@narses/client";
import { switchesAsOf } from "../../../test/support/old-parameters.ts";
import { Site } from "./site.ts";

const PLAN = "cluster plan @upgrade.json --upgrade --dir @old";
const SIGN = "cluster sign @upgrade.json --home @old/replica-0";
const OLD = switchesAsOf("0.3");

let site: Site;
beforeEach(() => {
  site = new Site();
});
afterEach(() => {
  vi.restoreAllMocks();
  return site.close();
});

test("one plan adopts what `status` lists, warns an offline signer too, and leaves nothing to do", async () => {
  await site.createCluster({ replicas: 1, parameters: { ...OLD, orderedKeys: false } });
  await site.expectOutput("status --dir @old", 0, /workMax=0[^]*narses cluster plan upgrade.json --upgrade --dir /);
  await site.expectOutput("doctor --home @old/replica-0", 3, /failure +parameters +workMax=0.* --upgrade/);
  const { warnings } = (await site.ok(PLAN)) as { warnings: string[] };
  expect(warnings.join()).toContain("WORK_EXCEEDED");
  await site.stop();
  expect(await site.ok(SIGN)).toMatchObject({ warnings: [...warnings, expect.stringContaining("not checked")] });
  await site.start("old");
  await site.expectOutput("cluster apply @upgrade.json --dir @old", 0, /WORK_EXCEEDED/);

  const kept = [{ name: "orderedKeys", value: false, today: true, kind: "fixed" }];
  const { differences, upgrade } = await site.ok("status --dir @old");
  expect([differences, upgrade]).toEqual([kept, undefined]);
  expect(await site.ok("cluster plan @again.json --upgrade --dir @old")).toEqual({ upToDate: true, kept });
  expect(existsSync(site.path("again.json"))).toBe(false);
  await site.ok("cluster plan @again.json --upgrade --set workMax=500000 --dir @old");
  expect(existsSync(site.path("again.json"))).toBe(true);
});

test("a replica that claims an older release can neither weaken the plan nor block it for good", async () => {
  await site.createCluster({ parameters: OLD });
  const { next } = await site.ok("cluster plan @honest.json --upgrade --dir @old");
  const ask = Reflect.get(ConnectedClient.prototype, "call");
  vi.spyOn(ConnectedClient.prototype, "call").mockImplementation(async function (this: ConnectedClient, ...args) {
    const answer = (await ask.apply(this, args)) as object;
    if (args[0] !== 3 || args[1] !== "status") return answer;
    return { ...answer, release: "0.7.0" };
  });
  await site.expectOutput(PLAN, 3, /replica 3 .*PROGRAM_OLD/);
  expect(await site.ok(`${PLAN} --without 3`)).toHaveProperty("next", next);
});

test("a plan whose split would fill the disk is applied only once there is room", async () => {
  await site.createCluster({ replicas: 1, parameters: OLD });
  await site.ok(PLAN);
  await site.ok(SIGN);
  const ask = Reflect.get(ConnectedClient.prototype, "call");
  const large = { stateBytes: 2 ** 30, oversizedBytes: 2 ** 30 };
  let spareBytes = 0;
  vi.spyOn(ConnectedClient.prototype, "call").mockImplementation(async function (this: ConnectedClient, ...args) {
    const answer = (await ask.apply(this, args)) as { disk: { reserveBytes: number }; stored: object };
    if (args[1] !== "status") return answer;
    const disk = { ...answer.disk, freeBytes: answer.disk.reserveBytes + spareBytes };
    return { ...answer, disk, stored: { ...answer.stored, ...large } };
  });
  await site.expectOutput("cluster apply @upgrade.json --dir @old", 3, /NOT_READY/);
  spareBytes = 2 ** 32;
  await site.ok("cluster apply @upgrade.json --dir @old");
});
