/** `deploy` for a cluster whose links do not fit where its cluster file goes. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonText, linkFilesOf, loadCluster, loadHome } from "@narses/host";
import { afterAll, beforeAll, expect, test } from "vitest";
import { longChainOf } from "../../../test/support/ageing.ts";
import { Site } from "./site.ts";

const site = new Site();
const read = (file: string): string => readFileSync(site.path(file), "utf8");
const deploy = async (line: string): Promise<readonly string[]> => {
  const { text } = await site.run(
    `deploy ${line} --dir @bank --app narses:log --snapshot backups --archive history --json`,
  );
  return (JSON.parse(text.slice(text.indexOf("{"))) as { commands: readonly string[] }).commands;
};

beforeAll(() => site.ok("init @bank --name bank --replicas 1 --clients open --host bank-0.bank"));
afterAll(() => site.close());

test("the links of an old cluster go into ConfigMaps of their own, and neither into the chart nor into a Secret", async () => {
  const { file } = await longChainOf([await loadHome(site.path("bank/replica-0"))], 500);
  writeFileSync(site.path("bank/cluster.json"), jsonText(file));
  const commands = await deploy("kubernetes @pods");

  const names = readdirSync(site.path("pods/links")).sort();
  expect(names.length).toBeGreaterThan(1);
  expect(read("pods/chart/values.yaml")).toContain(`linkFiles: ${JSON.stringify(names)}`);
  for (const [index, name] of names.entries()) {
    const path = site.path(join("pods/links", name));
    expect(statSync(path).size).toBeLessThanOrEqual(1 << 20);
    expect(commands).toContainEqual(expect.stringContaining(`configmap bank-links-${index + 1} --from-file=${path} `));
  }
  expect(commands).toContainEqual(expect.stringContaining(`cluster.json=${site.path("pods/snapshot/cluster.json")}`));
  for (const short of ["pods/chart/config/cluster.json", "pods/snapshot/cluster.json", "pods/archive/cluster.json"]) {
    expect(read(short)).not.toContain('"links"');
    writeFileSync(site.path("pods/links/cluster.json"), read(short));
    expect((await loadCluster(site.path("pods/links/cluster.json"))).links).toEqual(file.links);
  }
});

test("Compose mounts the link files beside the cluster file of its client and of each job", async () => {
  const { links: _links, ...founded } = await loadCluster(site.path("bank/cluster.json"));
  const { file } = await longChainOf([await loadHome(site.path("bank/replica-0"))], 1);
  writeFileSync(site.path("bank/cluster.json"), jsonText(founded));
  writeFileSync(site.path("bank/cluster.json.links.1"), jsonText(linkFilesOf(file, 0, Infinity)[0]));
  await deploy("compose @containers");
  const targets = read("containers/compose.yaml").match(/(?<=target: )\S+\.links\.1/g);
  expect(targets).toEqual([
    "/secret/cluster.json.links.1",
    "/secret/cluster.json.links.1",
    "/cluster/cluster.json.links.1",
  ]);
});
