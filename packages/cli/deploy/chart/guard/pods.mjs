/** Reads the condition of the chart's replicas. */
import { askKubernetes, askReplica } from "./ask.mjs";

/** @import { PodObject, StatefulSet } from "./ask.mjs" */

/**
 * @typedef {import("./decide.mjs").Pod & { preconditions?: object, problem?: string }} SeenPod
 * With `preconditions`, Kubernetes deletes the pod only if it has not changed since it was seen.
 */

/**
 * @template {"pods" | "statefulsets"} Kind
 * @param {Kind} kind
 * @param {string} name The chart's value `name`.
 * @returns {Promise<{ pods: PodObject[], statefulsets: StatefulSet[] }[Kind]>}
 */
export async function list(kind, name) {
  const selector = encodeURIComponent(`app.kubernetes.io/name=narses,app.kubernetes.io/instance=${name}`);
  return (await askKubernetes("GET", `${kind}?labelSelector=${selector}`)).items;
}

/** @param {PodObject} pod */
export const isReady = (pod) => pod.status.conditions?.find(({ type }) => type === "Ready")?.status === "True";

/**
 * @param {PodObject} pod
 * @returns {Promise<Pick<SeenPod, "state" | "status" | "problem">>}
 */
async function conditionOf(pod) {
  const container = pod.status.containerStatuses?.find(({ name }) => name === "replica");
  const state = isReady(pod) ? "ready" : "unready";
  if (state === "unready" && container?.state.running === undefined) return { state: "idle" };
  try {
    const { code, body } = await askReplica(pod);
    if (code === 200) return { state, status: body };
    if (state === "unready" && ["joining", "retired"].includes(body.phase)) return { state: "idle" };
    return { state, problem: `${pod.metadata.name} answers /voters with ${code}` };
  } catch (error) {
    return { state, problem: `${pod.metadata.name} does not answer /voters (${String(error)})` };
  }
}

/**
 * @param {StatefulSet} set
 * @param {number} id
 * @param {readonly PodObject[]} pods
 * @returns {Promise<SeenPod>}
 */
async function seePod(set, id, pods) {
  const name = `${set.metadata.name}-${id}`;
  const pod = pods.find(({ metadata }) => metadata.name === name);
  if (pod === undefined || pod.metadata.deletionTimestamp) return { name, id, state: "leaving", isOutdated: false };
  const { uid, resourceVersion, labels, annotations } = pod.metadata;
  const isRevisionKnown = set.status.observedGeneration === set.metadata.generation;
  const differs = isRevisionKnown && labels["controller-revision-hash"] !== set.status.updateRevision;
  // A new pod would lack the annotation with which an operator is repairing this one.
  const isUnderRepair = Boolean(annotations?.["narses/repair"]) && !isReady(pod);
  const isOutdated = differs && !isUnderRepair;
  return { name, id, isOutdated, preconditions: { uid, resourceVersion }, ...(await conditionOf(pod)) };
}

/**
 * Returns the pods that should exist, in order of replica id.
 * @param {string} name
 */
export async function seePods(name) {
  const pods = await list("pods", name);
  const seen = (await list("statefulsets", name)).flatMap((set) =>
    Array.from({ length: set.spec.replicas }, (_, index) => seePod(set, (set.spec.ordinals?.start ?? 0) + index, pods)),
  );
  return (await Promise.all(seen)).sort((a, b) => a.id - b.id);
}
