/**
 * Replays the chains that were stored under each version of the rules. Each row of a table of behaviours has two
 * mutants, which hold under all rules and under none. Both must change a stored block.
 */
import { readFileSync } from "node:fs";
import { deserialize } from "node:v8";
import { brotliDecompressSync } from "node:zlib";
import { behavioursOf as ofExecutor } from "@narses/core";
import { afterEach, expect, test, vi } from "vitest";
import { behavioursOf as ofConsul } from "../../../apps/consul/src/state-machine/behaviours.ts";
import { behavioursOf as ofEtcd } from "../../../apps/etcd/src/state-machine/behaviours.ts";
import { behavioursOf as ofLedger } from "../../../apps/ledger/src/state-machine/behaviours.ts";
import { behavioursOf as ofZooKeeper } from "../../../apps/zookeeper/src/state-machine/behaviours.ts";
import { behavioursOf as ofServices } from "../../../packages/coordination/src/machine/behaviours.ts";
import { firstDifference, type StoredChain } from "./chain.ts";

const { mutations, mutable } = vi.hoisted(() => {
  const mutations = new Map<string, Record<string, boolean>>();
  const mutable = (table: string) => async (load: () => Promise<unknown>) => {
    const module = (await load()) as { behavioursOf(rules: unknown): object };
    return {
      ...module,
      behavioursOf: (rules: unknown) => ({ ...module.behavioursOf(rules), ...mutations.get(table) }),
    };
  };
  return { mutations, mutable };
});
vi.mock("../../../packages/core/src/config/behaviours.ts", mutable("executor"));
vi.mock("../../../packages/coordination/src/machine/behaviours.ts", mutable("services"));
vi.mock("../../../apps/etcd/src/state-machine/behaviours.ts", mutable("etcd"));
vi.mock("../../../apps/zookeeper/src/state-machine/behaviours.ts", mutable("zookeeper"));
vi.mock("../../../apps/consul/src/state-machine/behaviours.ts", mutable("consul"));
vi.mock("../../../apps/ledger/src/state-machine/behaviours.ts", mutable("ledger"));
afterEach(() => mutations.clear());

/** These decide votes, so no block shows them. The tests in `packages/pbft/test/batching` have both of their values. */
const VOTING = ["takesPriorityRequests", "checksBundlesOfBatches", "limitsPipeline", "endsWorkWithTerm"];
/** These decide what the ledger's tools ask, and what a replica shows to a key. */
const OUTSIDE_BLOCKS = ["answersLookups", "asksMayReadAmongParties"];
const TABLES = {
  executor: ofExecutor,
  services: ofServices,
  etcd: ofEtcd,
  zookeeper: ofZooKeeper,
  consul: ofConsul,
  ledger: ofLedger,
};
const MUTANTS = Object.entries(TABLES).flatMap(([table, behavioursOf]) =>
  Object.keys(behavioursOf({ version: 1 } as never))
    .filter((row) => !VOTING.includes(row) && !OUTSIDE_BLOCKS.includes(row))
    .flatMap((row) => [true, false].map((value) => [table, row, value] as const)),
);

const chains = ["chains-0.7", "ledger-0.7", "ledger-rules-7", "steps"].flatMap((name) => {
  const sample = readFileSync(new URL(`${name}.v8.br`, import.meta.url));
  return deserialize(brotliDecompressSync(sample)) as readonly StoredChain[];
});

test("every stored chain gets its hashes again", async () => {
  for (const chain of chains)
    expect(
      await firstDifference(chain),
      `${chain.rows.join()} under rules ${chain.cluster.appVersion}`,
    ).toBeUndefined();
});

test.each(MUTANTS)("a stored block changes if %s.%s is always %s", async (table, row, value) => {
  mutations.set(table, { [row]: value });
  let difference: number | undefined;
  for (const chain of chains.filter(({ rows }) => rows.includes(`${table}.${row}`)))
    difference ??= await firstDifference(chain);
  expect(difference).toBeDefined();
});
