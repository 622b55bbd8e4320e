/** Ties a new cluster to one rules file, so that its replicas cannot run different code. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Application } from "@narses/core";
import type { HomeFiles } from "@narses/host";
import { CommandError, EXIT } from "../failure.ts";
import type { Output } from "../output.ts";
import type { AppFlags, Product } from "../product.ts";

const RULES_FOLDER = "rules";
/** Every replica has this application, because it is a part of Narses. */
export const BUILT_IN_APP = "narses:log";

export interface FoundingRules {
  /** The rules files, whose newest hash goes into the cluster file. */
  readonly app?: Application;
  /** The value of `--app` with which the replicas start. */
  readonly path: string;
}

/** Loads the folder that `--app` names, or builds the module that it names into the folder `rules`. */
export async function foundingRules(output: Output, given: string = BUILT_IN_APP): Promise<FoundingRules> {
  if (given === BUILT_IN_APP) return { path: given };
  const [{ loadRules }, { appPath, buildRules }] = await Promise.all([
    import("@narses/rules"),
    import("@narses/rules/sources"),
  ]);
  if (statSync(appPath(given), { throwIfNoEntry: false })?.isDirectory() === true)
    return { app: await loadRules(appPath(given)), path: given };
  const { file, warnings } = await buildRules(appPath(given), appPath(RULES_FOLDER));
  for (const warning of warnings) output.note(`warning: ${warning}`);
  output.note(`built ${file}; every replica needs that folder`);
  return { app: await loadRules(file), path: RULES_FOLDER };
}

/** A replica that has run before, and a cluster with a history, must go on with the code that they have. */
const isNewFounder = ({ epochs, joins, dataDirectory, markerDirectory }: HomeFiles): boolean =>
  epochs.current.cluster.epoch === 0 &&
  !joins &&
  !existsSync(join(dataDirectory, "superblock")) &&
  !existsSync(join(markerDirectory, "replica.voted"));

/** @throws CommandError APP_INVALID if several new replicas would run code that nothing compares. */
export function refuseUncheckedCode(home: HomeFiles, { app }: AppFlags, { name, loadApp }: Product): void {
  if (loadApp !== undefined || app === undefined || app === BUILT_IN_APP) return;
  if (home.cluster.appHash !== undefined || home.cluster.replicas.length === 1 || !isNewFounder(home)) return;
  throw new CommandError(
    "APP_INVALID",
    EXIT.setup,
    `this cluster's file names no rules, so its replicas could run different code and fork. Create the cluster again ` +
      `with \`${name} init DIR --app ${app}\`, and start the replicas as that command says`,
    { field: "app" },
  );
}
