/**
 * The guard replaces outdated pods one at a time, and holds back evictions while the cluster can spare no replica. It
 * needs only Node, so it also runs in the image of another release. Usage: node main.mjs NAME TURN_SECONDS
 */
import { setTimeout as delay } from "node:timers/promises";
import { askKubernetes } from "./ask.mjs";
import { Decider } from "./decide.mjs";
import { seePods } from "./pods.mjs";

const POLL_MS = 1_000;
const [name = "", turnSeconds] = process.argv.slice(2);
const newDecider = () => new Decider(1_000 * Number(turnSeconds));
let decider = newDecider();
let lastMessage = "";

/** @param {string} message */
function log(message) {
  if (message !== lastMessage) process.stdout.write(`${JSON.stringify({ time: Date.now(), msg: message })}\n`);
  lastMessage = message;
}

/**
 * The pod NAME-hold is never ready, so it uses up the disruption budget for as long as it exists.
 * @param {boolean} holds
 */
async function setHold(holds) {
  const scale = `replicasets/${name}-hold/scale`;
  const replicas = holds ? 1 : 0;
  const { spec } = await askKubernetes("GET", scale);
  if ((spec.replicas ?? 0) !== replicas) await askKubernetes("PATCH", scale, { spec: { replicas } });
}

/**
 * A ready pod is evicted, so that an update and a drain draw on the same budget.
 * @param {import("./pods.mjs").SeenPod} pod
 */
async function replace({ name: pod, state, preconditions }) {
  const deleteOptions = { preconditions };
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: pod }, deleteOptions };
  if (state === "ready") await askKubernetes("POST", `pods/${pod}/eviction`, eviction);
  else await askKubernetes("DELETE", `pods/${pod}`, deleteOptions);
  log(`The guard replaces ${pod}, which is outdated.`);
}

async function step() {
  const pods = await seePods(name);
  const { hold, replace: next } = decider.decide(pods, performance.now());
  await setHold(hold !== undefined);
  if (next !== undefined) return replace(next).catch((error) => log(`The guard will try again. ${error.message}`));
  const unready = pods.filter(({ state }) => state !== "ready").map((pod) => `${pod.name} is not ready`);
  const reasons = [hold, ...unready, ...pods.map(({ problem }) => problem)].filter(Boolean);
  log(reasons.length === 0 ? "The cluster can spare a replica." : `Updates and drains wait: ${reasons.join("; ")}.`);
}

const stopping = new AbortController();
process.once("SIGTERM", () => stopping.abort());
while (!stopping.signal.aborted) {
  try {
    await step();
  } catch (error) {
    log(`Updates and drains wait, because the guard cannot see the cluster: ${String(error)}`);
    decider = newDecider();
    await setHold(true).catch(() => undefined);
  }
  await delay(POLL_MS);
}
// Nobody watches the cluster until the next guard has started.
await setHold(true);
