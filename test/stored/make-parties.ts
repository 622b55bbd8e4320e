/**
 * Makes a sample, FILE.tar.gz, for `parties.test.ts`: the home of a replica whose full session table names parties.
 * node --conditions=@narses/source test/stored/make-parties.ts FILE.tar.gz
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { namedTestKey } from "@narses/crypto";
import { createCluster, silentLogger, startReplica, toHex } from "narses";
import { reservePorts } from "../support/ports.ts";
import { partyRules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const [port = 0] = await reservePorts(1);
const parameters = { checkpointInterval: 16, logWindow: 32, sessionsMax: 6 };
const users = Array.from({ length: 20 }, (_, i) => `acme ${i}`);
const genesis = Object.fromEntries(
  ["Bäckerei 1", ...users].map((name) => [toHex(namedTestKey(name).publicKey), name.split(" ")[0]]),
);
const options = { replicas: 1, port, parameters, genesis, clients: "application" } as const;
const { homes } = await createCluster(join(directory, "cluster"), options);
const replica = await startReplica({ home: homes[0] ?? "", app: partyRules, logger: silentLogger });
// The oldest session belongs to the smaller party, so the blocks after the checkpoint evict by the stored names.
for (const name of ["Bäckerei 1", ...users]) {
  const client = await replica.client(namedTestKey(name));
  await client.submit(name === "acme 19" ? toHex(namedTestKey("acme 0").publicKey) : "nobody");
  await client.close();
}
process.stdout.write(`${JSON.stringify(replica.status().head)}\n`);
await replica.stop();
execFileSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster"]);
rmSync(directory, { recursive: true, force: true });
