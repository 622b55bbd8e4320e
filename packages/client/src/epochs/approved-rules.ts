/** Finds the schemas with which a client checks its requests. It runs only the approved rules files. */
import { rulesFolderOf, schemasOf, type Application, type RulesFile } from "@narses/core";
import type { Epochs } from "./epochs.ts";

const byEpoch = new WeakMap<object, Application>();

/** Returns the application with the schemas that hold now, or undefined if only the replicas can check a request. */
export function approvedRules(app: Application | undefined, epochs: Epochs): Application | undefined {
  const folder = rulesFolderOf(app);
  const { cluster } = epochs.current;
  const { appVersion = 1, appHash } = cluster;
  if (app === undefined || folder === undefined || appHash === undefined) return app;
  const known = byEpoch.get(cluster);
  if (known?.apply === app.apply) return known;
  if (folder.named(appVersion, appHash)?.hash !== appHash) return undefined;
  const hashes = Array.from({ length: epochs.count }, (_, back) => epochs.of(cluster.epoch - back)?.cluster.appHash);
  const isApproved = ({ hash }: RulesFile): boolean => hash !== undefined && hashes.includes(hash);
  // The cluster may have switched to the next file a moment before this client hears of it.
  const mayBeBehind = (): boolean => folder.named(appVersion + 1) !== undefined;
  const approved = {
    apply: app.apply,
    ...schemasOf(folder, { files: folder.files, isApproved, acceptsAll: mayBeBehind }),
  };
  byEpoch.set(cluster, approved);
  return approved;
}
