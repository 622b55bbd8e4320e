/** The options that the administrative functions share. */
import { invalidOption, unawaited } from "@narses/core";

export interface Progress {
  /** `working` repeats during a long task. `epoch` means that the client has entered a new epoch. */
  readonly kind: "note" | "warning" | "working" | "epoch";
  readonly message: string;
}

/** The options of the functions that talk to replicas. */
export interface AdminOptions {
  /** Cancels the call, which then rejects with the signal's reason. A change that was submitted may still take effect. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: Progress) => void;
  /** How long to wait for a replica that makes no progress. The default is 30 seconds. */
  readonly timeoutMs?: number;
}

export interface ChangeOptions extends AdminOptions {
  /** Replicas that count as down, whatever they report. Name a faulty replica here if its answers block a change. */
  readonly without?: readonly number[];
}

export interface Task {
  readonly signal: AbortSignal;
  readonly timeoutMs: number;
  readonly report: (kind: Progress["kind"], message: string) => void;
}

/** A misspelt `dryRun` must not change the cluster, and many programs run without a type check. */
export function refuseUnknown(given: object, known: readonly string[]): void {
  const unknown = Object.keys(given).find((name) => !known.includes(name));
  if (unknown !== undefined) throw invalidOption(unknown, `there is no option "${unknown}"; use ${known.join(", ")}`);
}

/** `own` names the function's further options. */
export function taskOf(options: AdminOptions, own: readonly string[]): Task {
  refuseUnknown(options, [...own, "signal", "onProgress", "timeoutMs", "without"]);
  const { signal = new AbortController().signal, timeoutMs = 30_000, onProgress } = options;
  signal.throwIfAborted();
  if (!(timeoutMs > 0)) throw invalidOption("timeoutMs", `timeoutMs must be a positive number, but is ${timeoutMs}`);
  return { signal, timeoutMs, report: (kind, message) => unawaited(onProgress?.({ kind, message })) };
}
