/** Opens what a benchmark loads: a temporary cluster of processes, or a cluster that already runs. */
import { openConnection, settingsOf, type ClientFlags, type CommandContext } from "@narses/cli";
import type { Client } from "@narses/client";
import type { Protocol } from "../complexity/index.ts";
import { primaryOf, withProcesses, type Processes } from "./processes.ts";

export interface TargetFlags extends ClientFlags {
  readonly running?: boolean;
  readonly app: string;
  readonly set?: readonly string[];
  readonly clients: number;
  readonly inFlight: number;
  readonly bundle: number;
  readonly delay: number;
  readonly crashed: number;
}

export interface Target {
  readonly protocol: Protocol;
  readonly n: number;
  readonly clients: readonly Client[];
  /** The clients' public keys, in hex. */
  readonly keys: readonly string[];
  /** A cluster that already ran has no processes of this command. */
  readonly processes?: Processes;
}

/** With `flags.running`, one client connects with the user's key, and `temporary` is not used. */
export async function withTarget<T>(
  { output, signal }: CommandContext,
  flags: TargetFlags,
  temporary: { readonly protocol: Protocol; readonly n: number; readonly genesis: unknown },
  use: (target: Target) => Promise<T>,
): Promise<T> {
  const limits = { bundlesInFlight: flags.inFlight };
  if (flags.running === true) {
    const connection = await openConnection(flags, { signal, note: output.note, limits });
    const { engine, parameters, replicas } = connection.cluster;
    const protocol = engine ?? (parameters.linear === true ? "linear" : "pbft");
    return use({ protocol, n: replicas.length, clients: [connection.client], keys: [connection.publicKey] }).finally(
      () => connection.close(),
    );
  }
  // Without this limit, a client would merge the operations in flight under one signature.
  const parameters = { bundleOperationsMax: flags.bundle, ...settingsOf(flags.set ?? []) };
  const options = { ...temporary, app: flags.app, clients: flags.clients, parameters };
  return withProcesses(signal, { ...options, conditions: { delayMs: flags.delay } }, async (processes) => {
    const clients = await processes.connect({ limits, timeouts: { connectMs: flags.timeout * 1_000 } });
    const primary = primaryOf(await processes.sample());
    // These backups would be the last to become primary.
    for (let i = 1; i <= flags.crashed; i++) await processes.kill((primary + temporary.n - i) % temporary.n);
    return use({ ...temporary, clients, keys: processes.keys, processes });
  });
}
