/** Opens what a benchmark loads: a temporary cluster of processes, or a cluster that already runs. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, Epochs, type Client } from "@narses/client";
import { toHex, type EngineName } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { createCluster } from "@narses/host";
import { genesisFor } from "@narses/simulator/loader";
import { openConnection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import type { ClientFlags } from "../options.ts";
import { settingsOf } from "../parameter-settings.ts";
import { freePorts } from "../ports.ts";
import { forkReplica, type ForkedReplica } from "../replica-process.ts";
import { cpuUsOf, REPLICA_COMMAND } from "./replica-process.ts";

export interface TargetFlags extends ClientFlags {
  readonly app: string;
  readonly engine: "pbft" | EngineName;
  readonly replicas?: number;
  readonly set?: readonly string[];
  readonly clients: number;
  readonly inFlight: number;
  readonly bundle: number;
}

export interface Target {
  readonly clients: readonly Client[];
  /** The clients' public keys, in hex. */
  readonly keys: readonly string[];
  /** Returns the CPU time of all replicas in microseconds, or NaN if they are not this command's processes. */
  cpuUs(): Promise<number>;
  close(): Promise<void>;
}

/** Connects one client, with the user's key. */
export async function runningTarget({ output, signal }: CommandContext, flags: TargetFlags): Promise<Target> {
  const connection = await openConnection(flags, {
    signal,
    note: output.note,
    limits: { bundlesInFlight: flags.inFlight },
  });
  return {
    clients: [connection.client],
    keys: [connection.publicKey],
    cpuUs: () => Promise.resolve(NaN),
    close: () => connection.close(),
  };
}

/** Starts a cluster in a temporary directory. `genesis` is the value or the function that the application exports. */
export async function temporaryTarget(
  { signal }: CommandContext,
  flags: TargetFlags,
  genesis: unknown,
): Promise<Target> {
  const directory = mkdtempSync(join(tmpdir(), "narses-bench-"));
  const signers = Array.from({ length: flags.clients }, () => signingKeyFromSeed(generateSeed()));
  const keys = signers.map(({ publicKey }) => toHex(publicKey));
  const replicas: ForkedReplica[] = [];
  const clients: Client[] = [];
  const close = async (): Promise<void> => {
    await Promise.allSettled(clients.map((client) => client.close()));
    await Promise.all(replicas.map((replica) => replica.kill()));
    rmSync(directory, { recursive: true, force: true });
  };
  try {
    const { engine, replicas: n = engine === "pbft" ? 4 : 3 } = flags;
    const { cluster, homes } = await createCluster(join(directory, "bench"), {
      engine,
      replicas: n,
      port: await freePorts(n),
      // Without this limit, a client would merge the operations in flight under one signature.
      parameters: { bundleOperationsMax: flags.bundle, ...settingsOf(flags.set ?? []) },
      genesis: genesisFor(genesis, keys),
    });
    for (const home of homes)
      replicas.push(forkReplica(process.argv[1] ?? "", home, ["bench", REPLICA_COMMAND, home, flags.app]));
    await Promise.all(replicas.map(({ ready }) => ready));
    const { clusterId } = new Epochs(cluster);
    const options = {
      cluster,
      signal,
      limits: { bundlesInFlight: flags.inFlight },
      timeouts: { connectMs: flags.timeout * 1_000 },
    };
    for (const key of signers)
      clients.push(await connect({ ...options, key, transport: createClientTransport({ cluster, clusterId }) }));
  } catch (error) {
    await close();
    throw error;
  }
  const cpuUs = async (): Promise<number> =>
    (await Promise.all(replicas.map(cpuUsOf))).reduce((sum, each) => sum + each, 0);
  return { clients, keys, cpuUs, close };
}
