/** A new cluster has today's parameters, and input that this release does not know is explained. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseClusterFile } from "@narses/client";
import { TODAYS_PARAMETERS } from "@narses/core";
import { expect, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { createCluster, createMember, parseCluster } from "../src/index.ts";

const root = suiteDirectory();

test("a new cluster gets today's parameters, and a parameter that is given wins", async () => {
  expect((await createCluster(join(root, "usual"))).cluster.parameters).toEqual(TODAYS_PARAMETERS);
  const given = await createCluster(join(root, "given"), { parameters: { workMax: 50_000 } });
  expect(given.cluster.parameters).toEqual({ ...TODAYS_PARAMETERS, workMax: 50_000 });
});

test("a new cluster cannot have old rules, and the refusal leaves no file", async () => {
  const creating = createCluster(join(root, "old"), { parameters: { executionVersion: 1 } });
  await expect(creating).rejects.toMatchObject({ data: { field: "parameters.executionVersion" } });
  expect(existsSync(join(root, "old"))).toBe(false);
});

test("both parsers answer the cluster file of a newer release with the advice to upgrade", async () => {
  const { cluster } = await createCluster(join(root, "file"));
  for (const added of [{ version: 2 }, { engine: "future" }, { future: 1 }, { parameters: { criticalFuture: true } }]) {
    expect(() => parseCluster({ ...cluster, ...added })).toThrow(/upgrade Narses/);
    expect(() => parseClusterFile(JSON.stringify({ ...cluster, ...added }))).toThrow(/upgrade Narses/);
  }
});

test("a misspelt option is refused, and the error does not show its value", async () => {
  const misspelt = { passPhrase: "secret" };
  const refusal = /^create\w+ has no option "passPhrase"(?!.*secret).* passphrase/;
  await expect(createCluster(join(root, "misspelt"), { replicas: 1, ...misspelt })).rejects.toThrow(refusal);
  const { cluster } = await createCluster(join(root, "misspelt"), { replicas: 1 });
  const options = { cluster, replica: 1, host: "127.0.0.1", ...misspelt };
  expect(() => createMember(join(root, "member"), options)).toThrow(refusal);
});
