/** Keeps the status of one check up to date, and decides which of its changes are worth a write to the cluster. */
import { cutOutput } from "../protocol/registrations.ts";
import type { CheckSpec, Status } from "../state-machine/operations.ts";
import type { CheckDefinition, HttpProbe, Schedule, TcpProbe } from "./definitions.ts";
import { runProbe, type Finding } from "./probes.ts";

/** A new output with the same status is published at most this often, as in Consul. Outputs often hold the time. */
const OUTPUT_INTERVAL_MS = 300_000;

export interface CheckListener {
  /** What the check publishes has changed. */
  onChange(): void;
  /** The check has been critical for so long that its service must be removed. */
  onAbandoned(serviceId: string): void;
}

export class RunningCheck {
  readonly definition: CheckDefinition;
  readonly #listener: CheckListener;
  #current: Finding;
  #published: Finding;
  /** The number of successes in a row if it is positive, and of failures if it is negative. */
  #streak = 0;
  #probing: AbortController | undefined;
  #isStopped = false;
  /** Starts the next probe, or ends the TTL. */
  #timer: NodeJS.Timeout | undefined;
  #outputTimer: NodeJS.Timeout | undefined;
  #abandonTimer: NodeJS.Timeout | undefined;

  constructor(definition: CheckDefinition, start: Finding, listener: CheckListener) {
    this.definition = definition;
    this.#listener = listener;
    this.#current = start;
    this.#published = start;
    const { probe } = definition;
    // The first probes of many checks are spread over a second.
    if (probe.type === "http" || probe.type === "tcp") this.#probeAfter(probe, Math.random() * 1_000);
    this.#restartTtl();
    this.#watchForAbandonment();
  }

  get current(): Finding {
    return this.#current;
  }

  /** Returns the check as the agent shows it, or as the catalog must hold it. */
  spec(which: "current" | "published"): CheckSpec {
    const { id, name, serviceId, notes, probe } = this.definition;
    const { status, output } = which === "current" ? this.#current : this.#published;
    return { id, name, serviceId, type: probe.type, notes, status, output };
  }

  /** Takes the application's report for a TTL check, and returns whether the status has changed. */
  report(finding: Finding): boolean {
    const isNew = finding.status !== this.#current.status;
    this.#restartTtl();
    this.#set(finding);
    return isNew;
  }

  stop(): void {
    this.#isStopped = true;
    this.#probing?.abort();
    for (const timer of [this.#timer, this.#outputTimer, this.#abandonTimer]) clearTimeout(timer);
  }

  #restartTtl(): void {
    const { probe } = this.definition;
    if (probe.type !== "ttl") return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const { output } = this.#current;
      const last =
        output === "" || output.startsWith("TTL expired") ? "" : ` (last output before timeout follows): ${output}`;
      this.#set({ status: "critical", output: `TTL expired${last}` });
    }, probe.ttlMs);
  }

  /** The interval begins when a probe has ended, so a target that hangs never has two at once. */
  #probeAfter(probe: HttpProbe | TcpProbe, delayMs: number): void {
    this.#timer = setTimeout(() => {
      this.#probing = new AbortController();
      void runProbe(probe, this.#probing).then(({ status, output }) => {
        if (this.#isStopped) return;
        const next = this.#statusAfter(status, probe);
        if (next !== undefined) this.#set({ status: next, output });
        this.#probeAfter(probe, probe.intervalMs);
      });
    }, delayMs);
  }

  /** Returns undefined while too few probes in a row agree. */
  #statusAfter(found: Status, { successesToPass, failuresToWarn, failuresToFail }: Schedule): Status | undefined {
    if (found !== "critical") {
      this.#streak = Math.max(0, this.#streak) + 1;
      return this.#streak >= successesToPass ? found : undefined;
    }
    this.#streak = Math.min(0, this.#streak) - 1;
    if (-this.#streak >= failuresToFail) return "critical";
    // A failure must never improve the status.
    return -this.#streak >= failuresToWarn && this.#current.status !== "critical" ? "warning" : undefined;
  }

  #set({ status, output }: Finding): void {
    this.#current = { status, output: cutOutput(output.slice(0, this.definition.outputLength)) };
    this.#watchForAbandonment();
    const isFirstOutput = this.#published.output === "" && output !== "";
    if (status !== this.#published.status || isFirstOutput) this.#publish();
    else if (this.#current.output !== this.#published.output)
      this.#outputTimer ??= setTimeout(() => this.#publish(), OUTPUT_INTERVAL_MS);
  }

  #publish(): void {
    clearTimeout(this.#outputTimer);
    this.#outputTimer = undefined;
    this.#published = this.#current;
    this.#listener.onChange();
  }

  #watchForAbandonment(): void {
    const { deregisterAfterMs, serviceId } = this.definition;
    if (deregisterAfterMs === 0 || serviceId === "") return;
    if (this.#current.status === "critical") {
      this.#abandonTimer ??= setTimeout(() => this.#listener.onAbandoned(serviceId), deregisterAfterMs);
      return;
    }
    clearTimeout(this.#abandonTimer);
    this.#abandonTimer = undefined;
  }
}
