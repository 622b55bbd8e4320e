/** Checks what only a plan can repair: who may use the cluster, and which parameters it lacks. */
import { differenceText, differencesOf, historyOf } from "@narses/admin";
import { openAccessOf, type HomeFiles } from "@narses/host";
import type { Product } from "../product.ts";
import { finding, type Finding } from "./finding.ts";

/** A cluster file does not show whether open access was chosen, so the operator says that. */
function checkAccess({ cluster, listen }: HomeFiles, isMeantOpen: boolean): Finding {
  const problem = openAccessOf(cluster, listen);
  if (problem === undefined) return finding("access", "ok", "strangers on the network cannot use the cluster");
  if (isMeantOpen) return finding("access", "ok", "the cluster is open to the network, as --clients open expects");
  return finding("access", "failure", `${problem}. If the cluster is meant to be open, pass --clients open to doctor`);
}

function checkParameters({ epochs }: HomeFiles, { name, newClusters }: Product): Finding {
  // `init` of the ledger may itself choose older rules, so only the parameters count.
  const differences = differencesOf(historyOf(epochs), { parameters: newClusters?.parameters ?? {} });
  const missing = differences.filter(({ kind }) => kind === "missing");
  if (missing.length === 0) return finding("parameters", "ok", "the cluster has all that it can adopt");
  const plan = `${name} cluster plan upgrade.json --upgrade`;
  return finding("parameters", "failure", `${missing.map(differenceText).join("; ")}. One plan adopts that: ${plan}`);
}

export const checkCluster = (home: HomeFiles, product: Product, isMeantOpen: boolean): readonly Finding[] => [
  checkAccess(home, isMeantOpen),
  checkParameters(home, product),
];
