/** Tests what `deploy kubernetes` and a pod's `start` refuse. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { run } from "../../../test/support/processes.ts";
import { hasPrograms } from "../../../test/support/programs.ts";
import type { CommandContext } from "../src/context.ts";
import { repairOf } from "../src/pod-repair.ts";
import { Site } from "./site.ts";

const site = new Site();
afterAll(() => site.close());

test.each([
  ["swapped", "bank-1.bank", "", "dir"],
  ["port", "bank-0.bank:9100", "", "admin-port"],
  ["claim", "bank-0.bank", " --snapshot ./backups", "snapshot"],
  ["archive-claim", "bank-0.bank", " --archive ./history", "archive"],
  ["one-claim", "bank-0.bank", " --snapshot backups --archive backups", "archive"],
])("deploy kubernetes refuses the layout %s", async (name, host, flags, field) => {
  await site.ok(`init @${name} --name bank --replicas 1 --clients open --host ${host}`);
  const { exit, text } = await site.run(`deploy kubernetes @out --dir @${name} --app narses:log --json${flags}`);
  expect([exit, text]).toEqual([2, expect.stringContaining(`"${field}"`)]);
});

test.runIf(hasPrograms("helm"))("the archive is a single pod with its claim and its own Secret", async () => {
  await site.ok("init @kept --name bank --replicas 1 --clients open --host bank-0.bank");
  const { commands } = await site.ok("deploy kubernetes @kept-out --dir @kept --app narses:log --archive history");
  expect(commands).toContainEqual(
    expect.stringMatching(/secret generic bank-archive --from-file=cluster.json=\S+ --dry/),
  );
  const args = ["template", site.path("kept-out/chart"), "--show-only", "templates/archive.yaml"];
  const rendered = await run("helm", args);
  expect(rendered).toMatch(/^kind: StatefulSet$[^]*^ {2}replicas: 1$/m);
  expect(rendered).toContain('args: ["archive","/state","--cluster","/secret/cluster.json","--follow"]');
  expect(rendered.match(/(?<=claimName: "|"secretName":")[^"]+/g)).toEqual(["history", "bank-archive"]);
});

test("the memory request grows with the cache", async () => {
  await site.ok("init @large --name bank --replicas 1 --clients open --host bank-0.bank");
  site.configure("large/replica-0", { cacheBytes: 320 * 2 ** 20 });
  await site.run("deploy kubernetes @large-out --dir @large --app narses:log");
  expect(readFileSync(site.path("large-out/chart/values.yaml"), "utf8")).toContain('"memory":"2304Mi"');
});

test("NARSES_REPAIR sets only the options that it names, and refuses other words", () => {
  const read = (NARSES_REPAIR: string) => repairOf({ env: { NARSES_REPAIR } } as unknown as CommandContext);
  expect(read("")).toEqual({});
  expect(read("rejoin, trust-survivors")).toEqual({ rejoin: true, trustSurvivors: true });
  expect(() => read("guard")).toThrow(expect.objectContaining({ code: "USAGE" }));
});
