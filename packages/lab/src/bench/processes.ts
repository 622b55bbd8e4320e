/** Starts a temporary cluster with one process for each replica, and removes it afterwards. */
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { CommandError, EXIT, forkReplica, freePorts, type ForkedReplica } from "@narses/cli";
import { connect, Epochs, type Client } from "@narses/client";
import { isByzantine, isCompact, type Protocol } from "../complexity/index.ts";
import { DEFAULT_PARAMETERS, toHex, type ClusterConfig, type Parameters as ClusterParameters } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createCluster } from "@narses/host";
import { createClientTransport } from "@narses/network";
import { genesisFor } from "@narses/rules";
import type { Conditions, Sample } from "./replica-process.ts";
import { TAPPED_LIMITS, type TapOrder } from "./tap.ts";

/** No wait for the replicas lasts longer than this. It is generous, because the machine may be busy. */
export const PATIENCE_MS = 600_000;
/** From this many replicas for each core on, their ticks alone would fill the machine. */
const CROWDED = 8;

export interface ProcessesOptions {
  readonly protocol: Protocol;
  readonly n: number;
  readonly clients: number;
  readonly app: string;
  /** The value or the function that the application exports. */
  readonly genesis: unknown;
  readonly parameters: Partial<ClusterParameters>;
  readonly conditions: Conditions;
}

export interface Processes {
  readonly cluster: ClusterConfig;
  /** The clients' public keys, in hex. */
  readonly keys: readonly string[];
  connect(options: Pick<Parameters<typeof connect>[0], "limits" | "timeouts" | "replicasNeeded">): Promise<Client[]>;
  /** Samples the replicas that run, after each has followed its order. */
  sample(orderFor?: (id: number) => TapOrder): Promise<readonly Sample[]>;
  /** Samples the replicas until `holds`. `what` completes the sentence "The replicas did not …". */
  until(what: string, holds: (samples: readonly Sample[]) => boolean): Promise<readonly Sample[]>;
  kill(id: number): Promise<void>;
}

/** Returns the factor that slows crowded replicas down, so that each behaves as on a slower machine of its own. */
export function slowdownOf(n: number): number {
  const perCore = Math.floor(n / availableParallelism());
  return perCore >= CROWDED ? perCore : 1;
}

export const primaryOf = (samples: readonly Sample[]): number => samples[0]?.engine.primary ?? 0;

export const haveOnePrimary = (samples: readonly Sample[]): boolean =>
  samples.every(({ engine }) => engine.active && engine.primary === primaryOf(samples));

/** Calls `use` once all replicas are connected and agree on their primary. No process outlives this call. */
export async function withProcesses<T>(
  signal: AbortSignal,
  options: ProcessesOptions,
  use: (processes: Processes) => Promise<T>,
): Promise<T> {
  const { protocol, n } = options;
  const directory = mkdtempSync(join(tmpdir(), "narses-bench-"));
  const signers = Array.from({ length: options.clients }, () => signingKeyFromSeed(generateSeed()));
  const keys = signers.map(({ publicKey }) => toHex(publicKey));
  const replicas = new Map<number, ForkedReplica>();
  const clients: Client[] = [];
  const close = (): Promise<unknown> =>
    Promise.allSettled([
      ...clients.map((client) => client.close()),
      ...[...replicas.values()].map((one) => one.kill()),
    ]);
  // Whatever waits for a replica or a client fails as soon as they are gone.
  const onAbort = (): void => void close();
  signal.addEventListener("abort", onAbort);

  const sample: Processes["sample"] = (orderFor) =>
    Promise.all(
      [...replicas].map(([id, replica]) => {
        replica.send(orderFor?.(id) ?? {});
        return replica.receive() as Promise<Sample>;
      }),
    );
  const until: Processes["until"] = async (what, holds) => {
    const startMs = performance.now();
    while (performance.now() - startMs < PATIENCE_MS) {
      const samples = await sample();
      if (holds(samples)) return samples;
      await delay(Math.min(500, (performance.now() - startMs) / 10), undefined, { signal });
    }
    const problem = `the replicas did not ${what} within ${PATIENCE_MS / 1_000} s; use fewer of them, or an idle machine`;
    throw new CommandError("BENCH_FAILED", EXIT.unreachable, problem);
  };

  try {
    const slowdown = slowdownOf(n);
    const { cluster, homes } = await createCluster(join(directory, "bench"), {
      engine: isByzantine(protocol) ? "pbft" : protocol,
      replicas: n,
      port: await portsFor(n),
      parameters: {
        // A lost connection is noticed about as soon as without the slowdown.
        disconnectTimeoutTicks: Math.ceil(DEFAULT_PARAMETERS.disconnectTimeoutTicks / slowdown),
        linear: protocol === "linear",
        compactViewChange: isCompact(protocol),
        ...options.parameters,
      },
      genesis: genesisFor(options.genesis, keys),
    });
    signal.throwIfAborted();
    const conditions = JSON.stringify({ ...options.conditions, slowdown });
    for (const [id, home] of homes.entries())
      replicas.set(id, forkReplica(process.argv[1] ?? "", home, ["bench", "replica", home, options.app, conditions]));
    await Promise.all([...replicas.values()].map(({ ready }) => ready));
    await until(
      "connect to each other",
      (all) => haveOnePrimary(all) && all.every(({ isMeshed, engine }) => isMeshed && engine.silence === undefined),
    );
    const { clusterId } = new Epochs(cluster);
    return await use({
      cluster,
      keys,
      sample,
      until,
      connect: async (rest) => {
        for (const key of signers) {
          const limits = options.conditions.tapped ? TAPPED_LIMITS : {};
          const transport = createClientTransport({ cluster, clusterId, limits });
          clients.push(await connect({ ...rest, cluster, signal, key, transport }));
        }
        return clients;
      },
      kill: async (id) => {
        await replicas.get(id)?.kill();
        replicas.delete(id);
      },
    });
  } finally {
    signal.removeEventListener("abort", onAbort);
    await close();
    rmSync(directory, { recursive: true, force: true });
  }
}

let reserved = { first: 0, count: 0 };

/** Ports stay reserved until this process ends, so the clusters of a sweep use the same ones. */
async function portsFor(count: number): Promise<number> {
  if (count > reserved.count) reserved = { first: await freePorts(count), count };
  return reserved.first;
}
