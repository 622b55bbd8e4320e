/** Reads the application's notices from the genesis, for a party that cannot ask a running cluster. */
import {
  atOnce,
  keyBounds,
  keysInRange,
  oldestVersionOf,
  originOf,
  rulesAt,
  rulesFolderOf,
  unawaited,
  type AppEntry,
  type Application,
  type ClusterConfig,
  type KeyRange,
  type Notice,
} from "@narses/core";
import type { Product } from "../product.ts";

const warning = (text: string): Notice => ({ kind: "warning", text });

/** Returns the notices of the cluster's first state, or undefined if the program's state machine never has any. */
export async function genesisNotices(product: Product, cluster: ClusterConfig): Promise<readonly Notice[] | undefined> {
  const loaded: Application | undefined = (await product.loadApp?.())?.();
  const { appVersion = 1, appHash } = cluster;
  const folder = rulesFolderOf(loaded);
  if (folder !== undefined && appHash !== undefined && folder.named(appVersion)?.hash !== appHash)
    return [warning(`the rights that the genesis gives are unknown, because ${folder.path} lacks the approved rules`)];
  const app = loaded && rulesAt(loaded, cluster.appVersion ?? oldestVersionOf(loaded));
  if (typeof app?.notices !== "function") return undefined;
  if (originOf(cluster) !== undefined)
    return [warning("the rights within the application come from a snapshot; `status` shows them after the start")];
  const { approversOf } = await import("@narses/client");
  const values = new Map<string, unknown>();
  const store = {
    get: (key: string): unknown => structuredClone(values.get(key)),
    put: (key: string, value: unknown): void => void values.set(key, structuredClone(value)),
    delete: (key: string): void => void values.delete(key),
    range: (range: KeyRange = {}): AppEntry[] =>
      keysInRange(values.keys(), keyBounds(range)).map((key) => ({ key, value: store.get(key) })),
  };
  const membership = { n: cluster.replicas.length, f: cluster.f, approvers: approversOf(cluster) };
  try {
    unawaited(app.genesis?.(cluster.genesis, store));
    return atOnce(
      app.notices({ store, membership, time: 0, version: cluster.appVersion ?? oldestVersionOf(app) }),
      "notices must be synchronous",
    );
  } catch (error) {
    return [warning(`the rights that the genesis gives could not be read: ${String(error)}`)];
  }
}

/** Tells a party that cannot read the running cluster yet what the cluster file shows. */
export async function noticesAsFounded(product: Product, file: ClusterConfig): Promise<readonly Notice[] | undefined> {
  const notices = await genesisNotices(product, file);
  const caveat = "the rights may have changed since the founding; run `status` before you rely on the cluster";
  return notices && [...notices, warning(caveat)];
}
