/** Plays the scheduler and the kubelets: it starts, probes, restarts and stops the pods that the controllers ask for. */
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { onTestFailed } from "vitest";
import type { Child } from "../../support/processes.ts";
import { startContainer, type Pod, type Probe } from "./container.ts";
import type { ControlPlane } from "./control-plane.ts";

const SYNC_MS = 1_000;
const RESTART_MS = 4_000;

export interface RunningPod {
  pod: Pod;
  readonly ip: string;
  child?: Child;
  isReady: boolean;
  /** The exit statuses of the container's earlier processes. */
  readonly exits: (number | null)[];
  startAtMs: number;
  reported?: string;
}

/** Sends a probe's request, or one for another path on its port. Like a kubelet, it accepts any certificate. */
export async function ask({ pod, ip }: RunningPod, { httpGet }: Probe, path = httpGet.path) {
  const port = pod.spec.containers[0].ports?.find(({ name }) => name === httpGet.port)?.containerPort;
  const options = { host: ip, port, path, agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(5_000) };
  try {
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      (httpGet.scheme === "HTTPS" ? https : http).get(options, resolve).on("error", reject);
    });
    return { status: response.statusCode, body: await text(response) };
  } catch {
    return { status: undefined, body: "" };
  }
}

export class Kubelet {
  readonly pods = new Map<string, RunningPod>();
  /** Is called when a pod has been stopped, before its successor can exist. */
  onStopped: (name: string) => Promise<void> = async () => undefined;
  readonly #plane: ControlPlane;
  readonly #sharedIp: string | undefined;
  readonly #loop: Promise<void>;
  #started = 0;
  #isClosed = false;
  #lastError: unknown;

  /** Each pod gets an IPv4 loopback address of its own, unless all get `sharedIp`. */
  constructor(plane: ControlPlane, sharedIp?: string) {
    this.#plane = plane;
    this.#sharedIp = sharedIp;
    this.#loop = this.#run();
    onTestFailed(() => {
      process.stderr.write(`The kubelet's last error: ${String(this.#lastError)}\n`);
      for (const [name, { child }] of this.pods)
        process.stderr.write(`${name}: ${child?.stdout.slice(-1_500)}${child?.stderr.slice(-1_000)}\n`);
    });
  }

  /** Returns the pod whose name begins like this. */
  get(start: string): RunningPod {
    const found = [...this.pods].find(([name]) => name.startsWith(start));
    if (found === undefined) throw new RangeError(`there is no pod ${start}`);
    return found[1];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    await this.#loop;
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      const { items } = await this.#plane.call<{ items: readonly Pod[] }>("GET", "pods");
      // A pod may change or vanish at any moment, so the next round repeats what has failed.
      await Promise.all(items.map((pod) => this.#sync(pod).catch((error: unknown) => (this.#lastError = error))));
      await delay(SYNC_MS);
    }
  }

  /** Replica N has local volumes on node-N. All other pods prefer node-1, so that a drain meets them there. */
  async #schedule({ metadata: { name }, spec }: Pod): Promise<void> {
    const isReplica = spec.containers[0].name === "replica";
    for (const node of isReplica ? [`node-${name.split("-").at(-1)}`] : ["node-1", "node-0"]) {
      const { status, body } = await this.#plane.api.call("GET", `/api/v1/nodes/${node}`);
      if (status === 404) await this.#plane.api.call("POST", "/api/v1/nodes", { metadata: { name: node } });
      if ((body as { spec?: { unschedulable?: boolean } }).spec?.unschedulable) continue;
      return this.#plane.call("POST", `pods/${name}/binding`, { metadata: { name }, target: { name: node } });
    }
  }

  async #stop({ metadata: { name, uid } }: Pod): Promise<void> {
    await this.pods.get(name)?.child?.kill("SIGTERM");
    if (this.pods.delete(name)) await this.onStopped(name);
    await this.#plane.call("DELETE", `pods/${name}`, { gracePeriodSeconds: 0, preconditions: { uid } });
  }

  async #sync(pod: Pod): Promise<void> {
    const { metadata, spec } = pod;
    if (metadata.deletionTimestamp) return this.#stop(pod);
    if (spec.schedulingGates) return;
    if (spec.nodeName === undefined) return this.#schedule(pod);
    let running = this.pods.get(metadata.name);
    if (running?.pod.metadata.uid !== metadata.uid) {
      const ip = this.#sharedIp ?? `127.0.1.${++this.#started}`;
      running = { pod, ip, isReady: false, exits: [], startAtMs: 0 };
      this.pods.set(metadata.name, running);
    }
    running.pod = pod;
    if (performance.now() >= running.startAtMs) {
      const { exits } = running;
      running.child = await startContainer(this.#plane, pod, running.ip);
      running.startAtMs = Infinity;
      void running.child.exited.then((status) => {
        exits.push(status);
        if (spec.restartPolicy === "Always") running.startAtMs = performance.now() + RESTART_MS;
      });
    }
    await this.#report(running);
  }

  async #report(running: RunningPod): Promise<void> {
    const { pod, ip, child, exits } = running;
    const [{ name, image, readinessProbe }] = pod.spec.containers;
    const runs = child?.isRunning === true;
    const ready = runs && (readinessProbe === undefined || (await ask(running, readinessProbe)).status === 200);
    const hasEnded = pod.spec.restartPolicy === "Never" && exits.length > 0;
    const status = {
      phase: hasEnded ? (exits[0] === 0 ? "Succeeded" : "Failed") : "Running",
      podIP: ip,
      conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
      containerStatuses: [{ name, image, ready, state: runs ? { running: {} } : { waiting: {} } }],
    };
    if (running.reported === JSON.stringify(status)) return;
    await this.#plane.call("PATCH", `pods/${pod.metadata.name}/status`, { status });
    running.reported = JSON.stringify(status);
    running.isReady = ready;
  }
}
