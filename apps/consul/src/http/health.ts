/** The endpoints under /v1/health/. */
import { checkShape, instanceShape, type Instance } from "../protocol/shapes.ts";
import { healthOf } from "../service/instances.ts";
import { checksOn, nodeOf, serviceOf, type NodeRecord } from "../state-machine/catalog-records.ts";
import { TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";
import { subjectOf, switchOf, type Call, type Reply, type Routes } from "./call.ts";
import { answerInstances, selectNodes } from "./catalog.ts";
import { answerTopic } from "./reads.ts";

/** `state` is a status, or "any". */
function checksOfNode({ store }: View, { spec: { name } }: NodeRecord, state: string): object[] {
  return checksOn(store, name)
    .filter(({ spec }) => state === "any" || spec.status === state)
    .map((check) => checkShape(name, check, serviceOf(store, name, check.spec.serviceId)?.spec));
}

function ofService(call: Call): Promise<Reply> {
  const onlyPassing = switchOf(call, "passing");
  return answerInstances(call, (instances, datacenter) =>
    instances
      .filter((instance) => !onlyPassing || healthOf(instance) === "passing")
      .map((instance) => instanceShape(instance, datacenter, [])),
  );
}

function ownChecksOf({ node, service, checks }: Instance): object[] {
  return checks
    .filter(({ spec }) => spec.serviceId !== "")
    .map((check) => checkShape(node.spec.name, check, service.spec));
}

function ofNode(call: Call): Promise<Reply> {
  const name = subjectOf(call, "node name");
  return answerTopic(call, TOPIC.node(name), (view) => {
    const node = nodeOf(view.store, name);
    return node === undefined ? [] : checksOfNode(view, node, "any");
  });
}

function inState(call: Call): Promise<Reply> {
  const state = subjectOf(call, "check state");
  return answerTopic(call, TOPIC.checks, (view) =>
    [...selectNodes(call, view).values()].flatMap((node) => checksOfNode(view, node, state)),
  );
}

export const HEALTH_ROUTES: Routes = {
  "/v1/health/service/": { GET: ofService },
  "/v1/health/checks/": { GET: (call) => answerInstances(call, (instances) => instances.flatMap(ownChecksOf)) },
  "/v1/health/node/": { GET: ofNode },
  "/v1/health/state/": { GET: inState },
};
