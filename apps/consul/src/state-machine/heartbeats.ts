/** Decides which gateways live. Each renews a lease, and the check serfHealth of its node fails when that lease ends. */
import { renewLeases } from "@narses/coordination/machine";
import { behavioursOf } from "./behaviours.ts";
import { checkOf, HEARTBEAT_CHECK } from "./catalog-records.ts";
import { amendNode, claimOf, nodeToChange, putCheck, putNode } from "./catalog.ts";
import { endLease, newLeaseId, startLease } from "./leases.ts";
import type { CheckSpec, OperationOf } from "./operations.ts";
import { checkReserve, checkSpecs, sizeOf, type Work } from "./work.ts";

/** A node counts as dead after this long without a heartbeat. All replicas must use the same value. */
export const HEARTBEAT_TTL_MS = 10_000;

const ALIVE: CheckSpec = {
  id: HEARTBEAT_CHECK,
  name: "Serf Health Status",
  serviceId: "",
  type: "",
  notes: "",
  status: "passing",
  output: "Agent alive and reachable",
};

/** The sender becomes the node's owner, which matters if a manager takes over the node of a lost gateway. */
export function join(work: Work, { node, sentAt }: OperationOf<"join">): void {
  const old = nodeToChange(work, node.name);
  checkSpecs(work, node);
  checkReserve(work, sizeOf(node) - sizeOf(old?.spec));
  if (typeof old?.lease === "string") endLease(work, old.lease);
  putNode(work, node, old);
  const lease = newLeaseId(work);
  startLease(work, lease, { kind: "node", subject: node.name }, HEARTBEAT_TTL_MS, sentAt);
  amendNode(work, node.name, () => ({ lease, ...claimOf(work) }));
  putCheck(work, node.name, ALIVE);
}

/** Returns false if the gateway must join again. */
export function heartbeat(work: Work, { node, sentAt }: OperationOf<"heartbeat">): boolean {
  const lease = nodeToChange(work, node)?.lease;
  return typeof lease === "string" && renewLeases(work.context, [lease], sentAt)[0] !== 0;
}

export function markDead(work: Work, node: string, lease: string): void {
  endLease(work, lease);
  const { marksOnlyListedChecks } = behavioursOf(work.context);
  // Listing the check anew can exceed a limit. That refusal would end the timer, and no party's session would expire.
  const listed = marksOnlyListedChecks ? checkOf(work.store, node, HEARTBEAT_CHECK)?.spec : ALIVE;
  if (listed === undefined) return;
  putCheck(work, node, {
    ...ALIVE,
    serviceId: listed.serviceId,
    status: "critical",
    output: "Agent not live or unreachable",
  });
}
