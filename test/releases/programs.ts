/** Builds the real programs of earlier releases from this repository's history, and those of an invented later one. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";
import type { AppClient, connectGateway, Logger, startReplica } from "narses";
import { COMMITS, type OldRelease } from "./history.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const { packageManager } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** Installs a release with its own dependencies in `folder`. With `whole`, its command lines work too. */
export function install(release: OldRelease, folder: string, whole = false): string {
  mkdirSync(folder, { recursive: true });
  const parts = whole ? "" : "--prod --ignore-scripts";
  const script = `git -C "$0" archive ${COMMITS[release]} | tar -x && npx --yes "$1" install --frozen-lockfile ${parts}`;
  const { status, stdout, stderr } = spawnSync("sh", ["-ec", script, ROOT, packageManager], {
    cwd: folder,
    encoding: "utf8",
  });
  if (status !== 0) throw new RangeError(`release ${release} could not be installed: ${stdout}${stderr}`);
  return folder;
}

async function bundle(contents: string, resolveDir: string, outfile: string, plugins: Plugin[] = []) {
  await build({
    stdin: { contents, resolveDir },
    outfile,
    plugins,
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node26",
    conditions: ["@narses/source"],
    external: ["classic-level", "esbuild", "@opentelemetry/*"],
    logLevel: "silent",
    banner: {
      js: 'import { createRequire as ownRequire } from "node:module"; const require = ownRequire(import.meta.url);',
    },
  });
  return import(pathToFileURL(outfile).href);
}

/** Every release has these functions. */
const CLIENT = `
import { clusterIdOf, connect, parseClusterFile } from "./packages/client/src/index.ts";
import { generateSeed, signingKeyFromSeed } from "./packages/crypto/src/index.ts";
import { createClientTransport } from "./packages/network/src/index.ts";
export async function open(text, logger) {
  const cluster = parseClusterFile(text);
  const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster), logger });
  return connect({ cluster, transport, key: signingKeyFromSeed(generateSeed()), timeouts: { connectMs: 10000 } });
}`;

export type Open = (clusterFileText: string, logger?: Logger) => Promise<AppClient>;

/**
 * Each copy of libp2p adds two listeners to `node:cluster` for good. A test loads the clients of all releases into one
 * process, so each gets its own stand-in for that module, as it would in a process of its own.
 */
const OWN_CLUSTER: Plugin = {
  name: "own cluster",
  setup(context) {
    context.onResolve({ filter: /^node:cluster$/ }, ({ path }) => ({ path, namespace: "own" }));
    context.onLoad({ filter: /^/, namespace: "own" }, () => ({
      contents: `import { EventEmitter } from "node:events";
        export default Object.assign(new EventEmitter(), { isPrimary: true });`,
    }));
  },
};

export async function clientOf(release: OldRelease, folder: string): Promise<Open> {
  const tree = install(release, folder);
  return (await bundle(CLIENT, tree, join(folder, "client.mjs"), [OWN_CLUSTER])).open;
}

export async function replicaOf(release: OldRelease, folder: string): Promise<typeof startReplica> {
  const tree = install(release, folder);
  const entry = 'export { startReplica } from "./packages/narses/src/index.ts";';
  return (await bundle(entry, tree, join(folder, "replica.mjs"), [OWN_CLUSTER])).startReplica;
}

const LEDGER_CLIENTS = `
import { createLedger } from "./apps/ledger/src/state-machine/machine.ts";
import { hasher } from "./packages/crypto/src/index.ts";
import { follow } from "./packages/narses/src/index.ts";
export { connect, signingKeyFromSeed } from "./packages/narses/src/index.ts";
export { Epochs } from "./packages/narses/src/client.ts";
export { encodePayload, requestId, seqNum, sessionNumber } from "./packages/narses/src/protocol.ts";
export const followLedger = (options) => follow({ ...options, app: createLedger(hasher) });`;

export const ledgerClientsOf = (tree: string) => bundle(LEDGER_CLIENTS, tree, join(tree, "clients.mjs"));

const PAGE = 'export { connectGateway } from "./packages/client/src/index.ts";';

export const pageClientOf = async (tree: string): Promise<typeof connectGateway> =>
  (await bundle(PAGE, tree, join(tree, "page.mjs"))).connectGateway;

const LATER = `
export { connect, createCluster, startReplica } from "./packages/narses/src/index.ts";
export { applyPlan, planChange, signPlan } from "./packages/narses/src/admin.ts";`;
const INVENTED = `inventedTicks: { since: "9.9", absent: 0 }, criticalQuorums: { since: "9.9", absent: false },`;

/** Returns today's code as release 9.9, which has one further parameter for replicas and one for everybody. */
export function laterRelease(folder: string) {
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  const invent: Plugin = {
    name: "invent",
    setup: (context) =>
      context.onLoad({ filter: /core.src.*\b(?:switches|releases)\.ts$/ }, ({ path }) => ({
        loader: "ts",
        contents: readFileSync(path, "utf8")
          .replace("] as const;", ', "9.9"] as const;')
          .replace("  orderedKeys: {", `${INVENTED} $&`),
      })),
  };
  return bundle(LATER, ROOT, join(folder, "later.mjs"), [invent]);
}
