/** Errors of the simulator's tools, as opposed to failures inside a simulated run. */
export type ToolErrorCode =
  | "WORKER_DIED" // A worker process exited without answering.
  | "STATE_INVALID" // A state file is damaged or belongs to another campaign.
  | "SCENARIO_INVALID" // A scenario file is damaged or has another format.
  | "APP_INVALID"; // The module named by `--app` lacks an export.

export class ToolError extends Error {
  override readonly name = "ToolError";
  readonly code: ToolErrorCode;

  /** `message` should state what happened, to which file, and what to do next. */
  constructor(code: ToolErrorCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}
