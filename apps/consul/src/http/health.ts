/** The endpoints under /v1/health/. */
import type { Steps } from "@narses/coordination/gateway";
import type { Filter } from "../filter/filter.ts";
import { CHECK, INSTANCE } from "../filter/selectors.ts";
import { checkShape, instanceShape, type Instance } from "../protocol/shapes.ts";
import { healthOf } from "../service/instances.ts";
import { checksOn, nodeOf, serviceOf, type CheckRecord, type NodeRecord } from "../state-machine/catalog-records.ts";
import { TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";
import { filterOf, subjectOf, switchOf, type Call, type Reply, type Routes } from "./call.ts";
import { answerInstances, forNodes } from "./catalog.ts";
import { joined, textsOf } from "./json-steps.ts";
import { answerTopic } from "./reads.ts";

/** `state` is a status, or "any". */
function checksOfNode(
  { store }: View,
  { spec: { name } }: NodeRecord,
  state: string,
  filter: Filter,
  texts?: string[],
): Steps<string[]> {
  const shapeOf = (check: CheckRecord): object | undefined =>
    state === "any" || check.spec.status === state
      ? filter.select(checkShape(name, check, serviceOf(store, name, check.spec.serviceId)?.spec))
      : undefined;
  return textsOf(checksOn(store, name), shapeOf, texts);
}

function ofService(call: Call): Promise<Reply> {
  const onlyPassing = switchOf(call, "passing");
  return answerInstances(call, INSTANCE, (instance, datacenter) =>
    !onlyPassing || healthOf(instance) === "passing" ? [instanceShape(instance, datacenter, [])] : [],
  );
}

function ownChecksOf({ node, service, checks }: Instance): object[] {
  return checks
    .filter(({ spec }) => spec.serviceId !== "")
    .map((check) => checkShape(node.spec.name, check, service.spec));
}

function ofNode(call: Call): Promise<Reply> {
  const name = subjectOf(call, "node name");
  return answerTopic(call, TOPIC.node(name), function* (view) {
    const filter = filterOf(call, CHECK);
    const node = nodeOf(view.store, name);
    return node === undefined ? "[]" : yield* joined(yield* checksOfNode(view, node, "any", filter));
  });
}

function inState(call: Call): Promise<Reply> {
  const state = subjectOf(call, "check state");
  return answerTopic(call, TOPIC.checks, function* (view) {
    const filter = filterOf(call, CHECK);
    const texts: string[] = [];
    yield* forNodes(call, view, (node) => checksOfNode(view, node, state, filter, texts));
    return yield* joined(texts);
  });
}

export const HEALTH_ROUTES: Routes = {
  "/v1/health/service/": { GET: ofService, hasFilter: true },
  "/v1/health/checks/": { GET: (call) => answerInstances(call, CHECK, ownChecksOf), hasFilter: true },
  "/v1/health/node/": { GET: ofNode, hasFilter: true },
  "/v1/health/state/": { GET: inState, hasFilter: true },
};
