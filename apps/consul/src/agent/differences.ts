/** Computes the operations that make the catalog show what an agent holds. */
import { isDeepStrictEqual } from "node:util";
import { checksOn, HEARTBEAT_CHECK, servicesOn } from "../state-machine/catalog-records.ts";
import { fold } from "../state-machine/names.ts";
import type { CheckSpec, NodeSpec, Operation, ServiceSpec } from "../state-machine/operations.ts";
import type { View } from "../state-machine/work.ts";

export interface Holdings {
  readonly services: readonly ServiceSpec[];
  readonly checks: readonly CheckSpec[];
  /** The registrations that the catalog has not shown yet. Their tags win even if they allow an override. */
  readonly unpublished: Set<ServiceSpec>;
}

const byId = <Spec extends { readonly id: string }>(specs: readonly Spec[]): Map<string, Spec> =>
  new Map(specs.map((spec) => [fold(spec.id), spec]));

const isSameButForStatus = (check: CheckSpec, listed: CheckSpec | undefined): boolean =>
  listed !== undefined && isDeepStrictEqual(check, { ...listed, status: check.status, output: check.output });

export function differences({ store }: View, node: NodeSpec, held: Holdings): Operation[] {
  const listedServices = byId(Array.from(servicesOn(store, node.name), ({ spec }) => spec));
  const listedChecks = byId(Array.from(checksOn(store, node.name), ({ spec }) => spec));
  const [heldServices, heldChecks] = [byId(held.services), byId(held.checks)];
  const operations: Operation[] = [];
  const register = (service: ServiceSpec | null, checks: readonly CheckSpec[]): void =>
    void operations.push({ type: "register", node, keepsNode: true, service, checks });

  for (const service of listedServices.keys())
    if (!heldServices.has(service)) operations.push({ type: "deregister", node: node.name, service, check: "" });
  for (const check of listedChecks.keys())
    if (!heldChecks.has(check) && check !== fold(HEARTBEAT_CHECK))
      operations.push({ type: "deregister", node: node.name, service: "", check });

  // A service is sent together with its checks, so that it is never listed as healthy for lack of them.
  const sent = new Set<string>();
  for (const [id, own] of heldServices) {
    const listed = listedServices.get(id);
    const keepsTags = own.enableTagOverride && listed !== undefined && !held.unpublished.has(own);
    const service = keepsTags ? { ...own, tags: listed.tags } : own;
    if (isDeepStrictEqual(service, listed)) continue;
    sent.add(id);
    register(
      service,
      held.checks.filter(({ serviceId }) => fold(serviceId) === id),
    );
  }
  for (const [id, check] of heldChecks) {
    const listed = listedChecks.get(id);
    if (sent.has(fold(check.serviceId)) || isDeepStrictEqual(check, listed)) continue;
    const { status, output } = check;
    if (isSameButForStatus(check, listed))
      operations.push({ type: "report", node: node.name, check: id, status, output });
    else register(null, [check]);
  }
  return operations;
}
