/** `dev`: a cluster and a gateway on this machine, in one command. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { ClusterConfig, Logger } from "@narses/core";
import { loadCluster, startReplica, tuneProcess } from "@narses/host";
import {
  CommandError,
  examples,
  EXIT,
  forkReplica,
  freePorts,
  integerOption,
  Option,
  type Command,
  type CommandContext,
  type InitFlags,
  type Runner,
} from "@narses/cli";
import { untilStopped } from "./lifetime.ts";
import { addGatewayOptions, listenFor, loggerOf, startServiceGateway, type GatewayFlags } from "./run-gateway.ts";
import { createServiceCluster, describeTolerance, gatewayHome, KEEP_BLOCKS, rulesFor } from "./service-cluster.ts";
import type { Service } from "./service.ts";

/** The most replicas that `dev` runs on one machine. A larger number is refused. */
const REPLICAS_MAX = 16;

interface Flags extends GatewayFlags {
  readonly replicas?: number;
  readonly engine?: InitFlags["engine"];
  readonly dataDir?: string;
}

interface Replicas {
  readonly pids: readonly (number | undefined)[];
  /** Resolves with the cause if `dev` cannot go on. */
  readonly failed: Promise<Error>;
  stop(): Promise<void>;
}

/** Creates the cluster, or loads the one that an earlier run has left. An option that is not given keeps its value. */
async function clusterIn(directory: string, flags: Flags, service: Service): Promise<ClusterConfig> {
  const path = join(directory, "cluster.json");
  const genesis = (admin?: string): object => service.genesisOf(flags, admin);
  if (!existsSync(path)) {
    const { replicas = 1, engine = "pbft" } = flags;
    const options = {
      name: "dev",
      replicas,
      engine,
      genesis,
      port: await freePorts(replicas),
      ...(await rulesFor(directory, service)),
    };
    return (await createServiceCluster(directory, 1, options)).cluster;
  }
  const cluster = await loadCluster(path);
  const held = { replicas: cluster.replicas.length, engine: cluster.engine ?? "pbft", genesis: cluster.genesis };
  const isDefault = isDeepStrictEqual(genesis(), service.genesisOf({}));
  // What the genesis takes from the admin's key stays as it is.
  const asked = { ...flags, genesis: isDefault ? undefined : { ...(cluster.genesis as object), ...genesis() } };
  for (const field of ["replicas", "engine", "genesis"] as const) {
    if (asked[field] === undefined || isDeepStrictEqual(asked[field], held[field])) continue;
    const problem = `${directory} holds a cluster with ${field} ${JSON.stringify(held[field])}`;
    const message = `${problem}; leave out the option that differs, or pass another --data-dir`;
    throw new CommandError("CONFIG_INVALID", EXIT.setup, message, { field });
  }
  return cluster;
}

async function runHere(home: string, service: Service, logger: Logger): Promise<Replicas> {
  const createApp = await service.loadApp();
  const replica = await startReplica({ home, app: createApp(), logger, keepBlocksByDefault: KEEP_BLOCKS });
  return {
    pids: [process.pid],
    failed: new Promise((report) => void replica.stopped.then((cause) => cause && report(cause))),
    stop: () => replica.stop(),
  };
}

/** A replica that cannot start ends `dev`. One that ends later is only reported, because the others go on. */
async function runAsChildren(homes: readonly string[], service: Service, context: CommandContext): Promise<Replicas> {
  const children = homes.map((home) => forkReplica(service.script, home));
  let isStopping = false;
  const stop = async (): Promise<void> => {
    isStopping = true;
    await Promise.all(children.map((child) => child.stop()));
  };
  context.signal.addEventListener("abort", () => void stop());
  await Promise.all(children.map(({ ready }) => ready)).catch(async (error: unknown) => {
    await stop();
    context.signal.throwIfAborted();
    throw error;
  });
  for (const [id, { ended }] of children.entries()) {
    const advice = `to start it again, run: ${service.name} start --home ${homes[id]}`;
    void ended.then((how) => isStopping || context.output.note(`${how}\n${advice}`));
  }
  return { pids: children.map(({ pid }) => pid), failed: new Promise(() => undefined), stop };
}

async function runDev(context: CommandContext, flags: Flags, service: Service): Promise<undefined> {
  const { output, signal } = context;
  const logger = loggerOf(flags);
  const listener = await listenFor(service, flags, logger);
  const cleanUps: (() => unknown)[] = [() => listener.close()];
  tuneProcess();
  try {
    const directory = flags.dataDir ?? mkdtempSync(join(tmpdir(), `${service.name}-`));
    if (flags.dataDir === undefined) cleanUps.unshift(() => rmSync(directory, { recursive: true, force: true }));
    const cluster = await clusterIn(directory, flags, service);
    const homes = cluster.replicas.map(({ id }) => join(directory, `replica-${id}`));
    const replicas = await (homes.length === 1
      ? runHere(homes[0] as string, service, logger)
      : runAsChildren(homes, service, context));
    cleanUps.unshift(() => replicas.stop());
    const home = gatewayHome(directory, 0);
    const gateway = await startServiceGateway(service, { home, listener, flags, logger, signal });
    cleanUps.unshift(() => gateway.stop());
    const endpoint = service.endpointOf(listener);
    const { pid } = process;
    const lines = [
      describeTolerance(cluster),
      `The data is in ${directory}${flags.dataDir === undefined ? ", and is deleted at exit; --data-dir keeps it" : ""}.`,
      ...replicas.pids.map((own, id) => `replica ${id} pid ${own}`),
      `ready ${endpoint} pid ${pid}`,
    ];
    output.result({ ready: true, endpoint, pid, directory, f: cluster.f, pids: replicas.pids }, lines.join("\n"));
    await untilStopped(signal, [gateway.failed, replicas.failed]);
  } catch (error) {
    if (error !== signal.reason) throw error;
  } finally {
    for (const cleanUp of cleanUps) await cleanUp();
  }
  return undefined;
}

/**
 * Adds the options and the action of `dev`.
 * @example
 * addDev(program.command("dev"), runner, service);
 */
export function addDev(command: Command, runner: Runner, service: Service): void {
  const replicas = "number of replicas; more than one run as child processes (default: 1)";
  const engine = new Option("--engine <NAME>", "ordering engine; only pbft tolerates lies (default: pbft)");
  command
    .option("--replicas <N>", replicas, integerOption(1, REPLICAS_MAX))
    .addOption(engine.choices(["pbft", "raft", "paxos"]))
    .option("--data-dir <DIR>", "keep the cluster here, and continue from it (default: a temporary directory)");
  service.addGenesisOptions(command);
  addGatewayOptions(command, service, "warn");
  examples(command, [`${service.name} dev`, `${service.name} dev --replicas 4 --data-dir ${service.directory}`]);
  runner.run(command, (context, _args, flags: Flags) => runDev(context, flags, service));
}
