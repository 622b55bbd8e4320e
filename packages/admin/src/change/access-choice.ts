/** Makes a planner choose who may use a cluster that strangers on the network could reach. */
import { clientsChoiceOf, invalidOption, type ClusterConfig } from "@narses/core";
import { addressesBeyondLoopback } from "@narses/host";
import type { Goal } from "./next-config.ts";

/**
 * A cluster file does not show whether somebody has chosen open access. Closing the cluster unasked would lock out its
 * clients, so an upgrade and a plan with a new address must say which they want.
 * @throws AdminError for the option `clients`.
 */
export function requireAccessChoice(current: ClusterConfig, next: ClusterConfig, goal: Goal): void {
  if (next.reads !== undefined || goal.clients === "open" || goal.reads === "open") return;
  const known = addressesBeyondLoopback(current.replicas);
  const isUpgrade = Boolean(goal.upgrade);
  const exposed = addressesBeyondLoopback(next.replicas).find((address) => isUpgrade || !known.includes(address));
  if (exposed === undefined) return;
  const [what, keep] = next.clients === "open" ? ["read and write", "--clients open"] : ["read", "--reads open"];
  throw invalidOption(
    "clients",
    `anybody who reaches ${JSON.stringify(exposed)} could ${what} all data. To admit only known keys, add ` +
      `--clients listed, and --admit KEY for each client, gateway and mirror that is in use. To stay open, add ${keep}`,
  );
}

/** @throws AdminError if an expelled key could go on submitting, unless the goal says that the cluster stays open. */
export function refuseIdleExpulsion(next: ClusterConfig, { expel = [], clients }: Goal): void {
  if (expel.length === 0 || clients === "open" || clientsChoiceOf(next) !== "open") return;
  throw invalidOption(
    "expel",
    "an expelled key could still submit, because the cluster takes any key. To admit only the listed keys, add " +
      "--clients listed. To stay open, add --clients open",
  );
}
