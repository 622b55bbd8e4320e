/** Lets a script order operations, and keeps the blocks that they become. */
import { requestId, toHex, type Bundle, type ClusterConfig, type Operation, type Parameters } from "@narses/core";
import { apply, clientKey, query } from "../../../packages/execution/test/support/cluster.ts";
import { startChain, type AppName, type StoredBlock } from "./chain.ts";

export const keyOf = (name: string): string => toHex(clientKey(name).publicKey);

export const partyOf = (name: string, ...prefixes: string[]) => ({ name, keys: [keyOf(name)], prefixes, rights: [] });

export async function startRecorder(app: AppName, cluster: ClusterConfig) {
  const chain = await startChain(app, cluster);
  const blocks: StoredBlock[] = [];
  const lastRids = new Map<string, number>();
  function execute(bundles: readonly Bundle[], appVersion?: number): void {
    const batch = chain.codec.makeBatch(cluster.epoch, recorder.time, bundles);
    const { hash } = chain.execute(batch, appVersion);
    blocks.push({ batch: Uint8Array.from(batch.bytes), hash, ...(appVersion !== undefined && { appVersion }) });
  }
  const recorder = {
    blocks,
    cluster,
    clusterId: chain.clusterId,
    time: Date.UTC(2030, 0),
    bundle(name: string, ...operations: readonly Operation[]): Bundle {
      const ackLow = lastRids.get(name) ?? 0;
      lastRids.set(name, ackLow + operations.length);
      const ridFirst = requestId(ackLow + 1);
      return chain.codec.makeBundle({ key: clientKey(name), session: 0, ridFirst, ackLow, operations });
    },
    order: (...bundles: readonly Bundle[]): void => execute(bundles),
    /** Orders one block with these operations. */
    send(name: string, ...operations: readonly unknown[]): void {
      execute([recorder.bundle(name, ...operations.map((operation) => apply(operation)))]);
    },
    /** Orders one block with these questions. */
    ask(name: string, ...questions: readonly unknown[]): void {
      execute([recorder.bundle(name, ...questions.map((question) => query(question)))]);
    },
    /** Orders an empty block each second, so that timers fire. */
    wait(seconds: number): void {
      for (let second = 0; second < seconds; second++) {
        recorder.time += 1_000;
        execute([]);
      }
    },
    upgrade: (appVersion: number): void => execute([], appVersion),
  };
  return recorder;
}

export type Recorder = Awaited<ReturnType<typeof startRecorder>>;

/** A script runs once under each version of the rules. */
export interface Script {
  readonly rows: readonly string[];
  readonly genesis?: unknown;
  readonly genesisAt?: (appVersion: number) => unknown;
  readonly cluster?:
    | (Pick<ClusterConfig, "reads" | "admins"> & { readonly parameters: Partial<Parameters> })
    | undefined;
  run(recorder: Recorder): void;
}

export const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));
