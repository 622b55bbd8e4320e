/** Describes a product under its most expensive requests. */
import type { Processes } from "./processes.ts";

export interface WorstRequest {
  readonly name: string;
  /** Stores what the request needs. This is not measured. */
  readonly prepare?: () => Promise<unknown>;
  /** Sends the request, and returns how it was answered: "ok", or the code of its refusal. */
  readonly send: () => Promise<string>;
}

export interface RunningSubject {
  readonly requests: readonly WorstRequest[];
  /** Makes one small write as a second client. */
  readonly bystander: () => Promise<unknown>;
  readonly close: () => Promise<unknown>;
}

export interface Subject {
  readonly name: string;
  /** Starts four replicas with `processes.startReplicas`. With `tiny`, the requests may store less beforehand. */
  readonly start: (processes: Processes, tiny: boolean) => Promise<RunningSubject>;
}
