import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "narses";
import { freePorts } from "@narses/cli";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { asRoot } from "../../src/import/accounts.ts";
import { ANY_PORT, launch, post, run } from "../cli/program.ts";
import { RANGE, SNAPSHOT } from "./fixture.ts";

function prepare(): { readonly directory: string; readonly path: string } {
  const parent = temporaryDirectory();
  const path = join(parent, "snapshot.db");
  writeFileSync(path, SNAPSHOT);
  return { directory: join(parent, "cluster"), path };
}

test("an import that was interrupted is finished by the same command, and gives what etcd held", async () => {
  const { directory, path } = prepare();
  const url = await launch(["dev", ...ANY_PORT, "--data-dir", directory]).ready();
  const client = await connect({ cluster: join(directory, "cluster.json"), key: join(directory, "admin.key") });
  await client.submit({ type: "import-begin", snapshot: SNAPSHOT.subarray(-32).toString("hex") });
  onTestFinished(() => client.close());

  const { stdout } = await run("import", path, "--dir", directory, "--bump-revision", "1000", "--json");
  const revision = Number(RANGE.header.revision) + 1_001;
  const accounts = { users: 1, roles: 1, authEnabled: true };
  expect(JSON.parse(stdout)).toMatchObject({ keys: RANGE.kvs.length, leases: 2, revision, ...accounts });
  const everything = { key: "AA==", range_end: "AA==" };
  const range = () => post(url, "kv/range", everything);
  expect(await range()).toMatchObject({ message: "etcdserver: user name is empty" });
  // The fixture does not record root's password.
  await client.submit(asRoot({ type: "disable" }));
  expect(await range()).toHaveProperty("kvs", RANGE.kvs);
  expect(await post(url, "kv/range", { ...everything, revision: RANGE.header.revision })).toMatchObject({ code: 11 });
  const lease = await post(url, "lease/timetolive", { ID: "9223372036854775807", keys: true });
  expect(lease).toMatchObject({ grantedTTL: "3600", keys: [btoa("leased")] });
  expect(await post(url, "kv/put", { key: "AA==" })).toMatchObject({ header: { revision: String(revision + 1) } });

  const again = await run("import", path, "--dir", directory);
  expect(again).toMatchObject({ status: 4, stderr: expect.stringContaining("needs a new cluster") });
});

test("a snapshot that exceeds the quota or is damaged is refused, and fits once the quota is raised", async () => {
  const { directory, path } = prepare();
  await run(
    "init",
    directory,
    "--quota-backend-bytes",
    "1000",
    "--replicas",
    "1",
    "--port",
    String(await freePorts(1)),
  );
  const [home, proposal] = [join(directory, "replica-0"), `${path}.json`];
  await launch(["start", "--home", home]).ready();
  const tooLarge = await run("import", path, "--dir", directory);
  expect(tooLarge).toMatchObject({ status: 4, stderr: expect.stringContaining("--quota-backend-bytes") });
  await run("grants", "plan", proposal, "--quota-bytes", "100000000", "--dir", directory);
  await run("grants", "approve", proposal, "--home", home, "--dir", directory);
  const { stdout } = await run("import", path, "--dir", directory, "--json");
  expect(JSON.parse(stdout)).toMatchObject({ revision: Number(RANGE.header.revision) + 1_000_000_001 });
  writeFileSync(path, SNAPSHOT.subarray(0, -1));
  expect(await run("import", path, "--dir", directory)).toMatchObject({ status: 7 });
});
