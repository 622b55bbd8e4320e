/**
 * Writes the chains of all scripts to the given file. Copy this folder into a checkout of the release that is to be
 * recorded, and run it there with `node --conditions=@narses/source`. Further arguments name versions of the ledger's
 * rules. The file then has the ledger's chains under those instead. With the argument `steps`, it has what version 3 adds.
 */
import { writeFileSync } from "node:fs";
import { serialize } from "node:v8";
import { brotliCompressSync, constants } from "node:zlib";
import type { Parameters } from "@narses/core";
import { testCluster } from "../../../packages/execution/test/support/cluster.ts";
import type { AppName, StoredChain } from "./chain.ts";
import { CONSUL_SCRIPTS } from "./consul-scripts.ts";
import { ETCD_SCRIPTS } from "./etcd-scripts.ts";
import { EXECUTOR_SCRIPTS, MIGRATION_SCRIPT, PARTY_SCRIPT, STEP_SCRIPT, TIMER_SCRIPT } from "./executor-scripts.ts";
import { LEDGER_SCRIPTS, LEDGER_UPGRADE } from "./ledger-scripts.ts";
import { startRecorder, type Script } from "./recorder.ts";
import { ZOOKEEPER_SCRIPTS } from "./zookeeper-scripts.ts";

interface Rules {
  readonly parameters?: Partial<Parameters>;
  readonly appVersion?: number;
}

const EXECUTORS: readonly Rules[] = [
  { parameters: { executionVersion: 1, eventsOnce: false, idempotencyMs: 0, workMax: 0 } },
  { parameters: { executionVersion: 1 } },
  {},
];
const VERSIONS: readonly Rules[] = [1, 2, 3].map((appVersion) => ({ appVersion }));

const chains: StoredChain[] = [];

async function record(app: AppName, scripts: readonly Script[], allRules: readonly Rules[]): Promise<void> {
  for (const script of scripts) {
    for (const { parameters = {}, ...version } of allRules) {
      const { parameters: own, ...fields } = script.cluster ?? {};
      const genesis = script.genesisAt?.(version.appVersion ?? 1) ?? script.genesis;
      const options = { parameters: { ...parameters, ...own }, genesis };
      const cluster = { ...testCluster(4, options).cluster, ...fields, ...version };
      const recorder = await startRecorder(app, cluster);
      script.run(recorder);
      chains.push({ rows: script.rows, app, cluster, blocks: recorder.blocks });
    }
  }
}

const wanted = process.argv.slice(3);
if (wanted.length === 0) {
  await record("jobs", EXECUTOR_SCRIPTS, EXECUTORS);
  await record("etcd", ETCD_SCRIPTS, VERSIONS);
  await record("zookeeper", ZOOKEEPER_SCRIPTS, VERSIONS);
  await record("consul", CONSUL_SCRIPTS, VERSIONS);
} else if (wanted.includes("steps")) {
  const versions = [2, 3].map((executionVersion) => ({ parameters: { executionVersion } }));
  await record("jobs", [STEP_SCRIPT], versions);
  await record("alarms", [TIMER_SCRIPT], versions);
  await record("migrating", [MIGRATION_SCRIPT], versions);
  await record("parties", [PARTY_SCRIPT], versions);
} else {
  await record(
    "ledger",
    LEDGER_SCRIPTS,
    wanted.map((version) => ({ appVersion: Number(version) })),
  );
  if (wanted.includes("7")) await record("ledger", [LEDGER_UPGRADE], [{ appVersion: 6 }]);
}

const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
writeFileSync(process.argv[2] ?? "", brotliCompressSync(serialize(chains), { params }), { flag: "wx" });
