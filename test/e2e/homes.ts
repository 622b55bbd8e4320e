/** Creates the home directories of a test cluster, and defines the counter application that it runs. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  defaultParameters,
  defineStateMachine,
  epoch,
  quorums,
  replicaId,
  SIGNATURE_SUITE,
  todaysSwitches,
  toHex,
  type ClusterConfig,
  type EngineName,
  type Parameters,
} from "@narses/core";
import { createKeyFile, deriveReplicaSeeds, sha256, signingKeyFromSeed } from "@narses/crypto";
import { loopback } from "./fault-proxy.ts";

export interface Counting {
  readonly add: number;
  /**
   * Accounts to create, so that a test can build a state of any size. `bytes` is the size of an incompressible record
   * that is stored with each account.
   */
  readonly open?: {
    readonly first: number;
    readonly count: number;
    readonly bytes?: number;
  };
}

function recordOf(account: number, bytes: number): Uint8Array {
  const record = new Uint32Array(bytes >>> 2);
  let x = account + 1;
  for (let i = 0; i < record.length; i++) {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    record[i] = x;
  }
  return new Uint8Array(record.buffer);
}

/** `{ add }` adds to a total and returns the new total. */
export const counter = defineStateMachine<Counting, number>({
  genesis: (_data, store) => store.put("total", 0),
  apply({ add, open = { first: 0, count: 0 } }, { store }) {
    for (let i = open.first; i < open.first + open.count; i++) {
      const record = open.bytes === undefined ? {} : { record: recordOf(i, open.bytes) };
      store.put(`account/${i}`, { owner: `owner of account ${i}`, balance: i, ...record });
    }
    const total = (store.get("total") as number) + add;
    store.put("total", total);
    return total;
  },
  query: (_question, { store }) => store.get("total"),
});

export interface Homes {
  readonly cluster: ClusterConfig;
  /** By replica id. */
  readonly homes: readonly string[];
  remove(): Promise<void>;
}

export interface HomesOptions {
  readonly engine?: EngineName;
  readonly parameters?: Partial<Parameters>;
  readonly listen: readonly number[];
}

/** Creates one home for each port in `listen`, with today's rules. */
export async function makeHomes({ engine, parameters = {}, listen }: HomesOptions): Promise<Homes> {
  const n = listen.length;
  const root = await mkdtemp(join(tmpdir(), "narses-e2e-"));
  const homes = listen.map((_, id) => join(root, `replica-${id}`));
  const keys: { readonly publicKey: string; readonly networkKey: string }[] = [];
  for (const [id, home] of homes.entries()) {
    await mkdir(home);
    const seed = sha256(new TextEncoder().encode(`e2e replica ${id}`));
    createKeyFile(join(home, "replica.key"), { kind: "replica", seed });
    const { signing, network } = deriveReplicaSeeds(seed);
    keys.push({
      publicKey: toHex(signingKeyFromSeed(signing).publicKey),
      networkKey: toHex(signingKeyFromSeed(network).publicKey),
    });
  }
  const cluster: ClusterConfig = {
    version: 1,
    name: "e2e",
    ...(engine !== undefined && { engine }),
    epoch: epoch(0),
    f: engine === undefined ? quorums(n).f : 0,
    signatureSuite: SIGNATURE_SUITE,
    replicas: keys.map((key, id) => ({ id: replicaId(id), ...key, addresses: [loopback(listen[id])] })),
    clients: "open",
    clientKeys: [],
    parameters: { ...defaultParameters(quorums(n), engine), ...todaysSwitches(engine), ...parameters },
    genesis: null,
  };
  for (const [id, home] of homes.entries()) {
    await writeFile(join(home, "cluster.json"), JSON.stringify(cluster));
    await writeFile(join(home, "replica.json"), JSON.stringify({ replica: id, listen: [loopback(listen[id])] }));
  }
  return { cluster, homes, remove: () => rm(root, { recursive: true, force: true }) };
}
