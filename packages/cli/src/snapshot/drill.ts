/**
 * `drill restore` runs a complete recovery on this machine and then discards it. The real cluster is only asked for its
 * latest block.
 */
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadKey } from "@narses/admin";
import { EMPTY_OPERATION, withReaderKey, type AppClient } from "@narses/client";
import { assert, traitsOf, type ClusterConfig } from "@narses/core";
import { restoreCluster, restoreHome, startReplica, type CreatedCluster, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { fetchHead } from "@narses/mirror";
import { openWithKey, withConnection } from "../connection.ts";
import { CommandError, EXIT, failureOf, refusalOf } from "../failure.ts";
import { keyPath, type ClientFlags } from "../options.ts";
import { peekAtHome, readCluster } from "../locations.ts";
import { freePorts } from "../ports.ts";
import { appOf, type AppFlags, type Product } from "../product.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { count, fields, plural, seconds } from "../table.ts";
import { progressOf } from "./format.ts";

export interface DrillFlags extends ClientFlags, AppFlags {
  readonly replicas?: number;
  readonly data?: string;
}

/** How long to wait for the real cluster, which may be gone. */
const HEAD_SECONDS = 3;

const UNKNOWN = "unknown: no replica of the real cluster reported its latest block";

interface Drill {
  readonly seq: number;
  /** The initial state root, which is the same on every replica. */
  readonly stateRoot: string;
  readonly replicas: number;
  /** `restoredMs` is the time until the state is on every disk, and `recoveredMs` until an operation is ordered. */
  readonly restoredMs: number;
  readonly recoveredMs: number;
  /** The application's findings about the state. */
  readonly findings: readonly (readonly [name: string, value: string])[];
}

/** Returns the real cluster's latest block number, or undefined if no replica answers or the key may not read. */
async function headOf(flags: DrillFlags): Promise<number | undefined> {
  try {
    return await withConnection(
      { ...flags, timeout: HEAD_SECONDS },
      { anonymous: true, replicasNeeded: 1 },
      async ({ client }) => {
        const heads = await Promise.all(client.status().connected.map((replica) => fetchHead(client, replica)));
        return Math.max(...heads.map(({ seq }) => seq));
      },
    );
  } catch (error) {
    const { code, exit } = failureOf(error);
    if (exit === EXIT.unreachable || code === "ACCESS_DENIED") return undefined;
    throw error;
  }
}

/** Orders an empty operation to prove that the replicas agree. It needs no party, and the application never sees it. */
async function orderOne(made: CreatedCluster, timeout: number): Promise<void> {
  const { key } = loadKey(made.adminKeyPath);
  // The restored state knows none of the new keys, but a replica's key may always read.
  const reader = loadKey(peekAtHome(made.homes[0] ?? "").key).key;
  const { client, close } = await openWithKey({ cluster: made.clusterPath, timeout }, {}, withReaderKey(key, reader));
  try {
    await (client as AppClient).change(EMPTY_OPERATION);
  } catch (error) {
    if (refusalOf(error) === undefined) throw error;
  } finally {
    await close();
  }
}

/** Runs the application's checks. Among parties, the user's own key asks, because the restored state knows it. */
async function examined(made: CreatedCluster, { flags, product }: DrillSetup): Promise<Drill["findings"]> {
  const { examine } = product;
  if (examine === undefined) return [];
  const drill = { cluster: made.clusterPath, timeout: flags.timeout };
  const isByParty = (await readCluster(drill)).parameters.admitsByParty === true;
  const hasOwnKey = flags.key !== undefined || existsSync(keyPath(flags));
  const asking = isByParty && hasOwnKey ? { ...flags, ...drill } : { ...drill, key: made.adminKeyPath };
  return withConnection(asking, {}, async ({ client }) => examine(client));
}

async function recover(
  { output, signal }: CommandContext,
  file: string,
  cluster: ClusterConfig,
  { directory, flags, product }: DrillSetup,
): Promise<Drill> {
  const started = performance.now();
  const replicas = flags.replicas ?? (traitsOf(cluster).faults === "byzantine" ? 4 : 3);
  const made = await restoreCluster(directory, file, {
    cluster,
    reason: "a drill, thrown away at its end",
    replicas,
    port: await freePorts(replicas),
  });
  const roots = new Set<string>();
  for (const [i, home] of made.homes.entries()) {
    const restored = await restoreHome(home, file, {
      onProgress: progressOf(output, `replica ${i} of ${replicas}: restoring`),
      signal,
    });
    assert(restored.as === "genesis", "the homes are those of the new cluster");
    roots.add(restored.stateRoot);
  }
  const restoredMs = Math.round(performance.now() - started);
  const running: RunningReplica[] = [];
  try {
    for (const home of made.homes) {
      signal.throwIfAborted();
      const app = await appOf(product, flags);
      assert(app !== undefined, "a program has a state machine or takes --app");
      const replica = await startReplica({ home, app, logger: silentLogger });
      running.push(replica);
      roots.add(replica.status().head.stateRoot);
    }
    const [stateRoot = "", other] = roots;
    if (other !== undefined)
      throw new CommandError(
        "DATA_CORRUPT",
        EXIT.unverified,
        `the replicas have different states after the restore: ${[...roots].join(", ")}; ` +
          "test this machine's memory and disk",
      );
    await orderOne(made, flags.timeout);
    const findings = await examined(made, { directory, flags, product });
    return {
      seq: made.origin.seq,
      stateRoot,
      replicas,
      restoredMs,
      recoveredMs: Math.round(performance.now() - started),
      findings,
    };
  } finally {
    await Promise.all(running.map((replica) => replica.stop()));
  }
}

interface DrillSetup {
  readonly directory: string;
  readonly flags: DrillFlags;
  readonly product: Product;
}

export async function drillRestore(
  context: CommandContext,
  args: Args,
  flags: DrillFlags,
  product: Product,
): Promise<undefined> {
  const file = argument(args, 0);
  const cluster = await readCluster(flags);
  const head = await headOf(flags);
  const temporary = await mkdtemp(join(flags.data ?? tmpdir(), "narses-drill-"));
  try {
    const { findings, ...drill } = await recover(context, file, cluster, {
      directory: join(temporary, "cluster"),
      flags,
      product,
    });
    const lost = head === undefined ? undefined : Math.max(0, head - drill.seq);
    context.output.result(
      { file, ...drill, lostSlots: lost ?? null, findings: Object.fromEntries(findings) },
      fields([
        [
          "recovery",
          `${context.output.style("green", "works")}: ` +
            `${plural(drill.replicas, "replica")} ordered an operation after ${seconds(drill.recoveredMs)}`,
        ],
        ["restore time", `${seconds(drill.restoredMs)} of that to put the state on their disks`],
        [
          "would be lost",
          lost === undefined
            ? UNKNOWN
            : `${plural(lost, "slot")}: the cluster is at block ${count(head ?? 0)}, the snapshot at ${count(drill.seq)}`,
        ],
        ["state root", `${drill.stateRoot}, identical on all replicas`],
        ...findings,
      ]),
    );
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
  return undefined;
}
