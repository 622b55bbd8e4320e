/** Turns failures into Consul's statuses and texts. */
import { NarsesError } from "narses";
import type { RefusalCode } from "../state-machine/work.ts";

/** The message is the body of the answer. */
export class ConsulError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export const badRequest = (message: string): ConsulError => new ConsulError(400, message);

export const unsupported = (what: string, advice?: string): ConsulError =>
  badRequest(`narses-consul does not support ${what}${advice === undefined ? "" : `; ${advice}`}`);

/** Clients look for this beginning, and then try again. */
export const noLeader = (detail: string): ConsulError => new ConsulError(500, `No cluster leader: ${detail}`);

const STATUS_OF_REFUSAL: Readonly<Record<RefusalCode | "WORK_EXCEEDED", number>> = {
  WORK_EXCEEDED: 413,
  INVALID: 400,
  FORBIDDEN: 403,
  BUSY: 429,
  FAILED: 500,
};

/** Returns the code with which the state machine has refused an operation. */
export const refusalIn = (error: unknown): unknown =>
  error instanceof NarsesError && error.code === "APP_REJECTED" ? error.data["code"] : undefined;

/** Returns undefined if the error is a defect. */
export function translate(error: unknown): ConsulError | undefined {
  if (error instanceof ConsulError) return error;
  if (!(error instanceof NarsesError)) return undefined;
  const refusal = refusalIn(error) as RefusalCode | undefined;
  if (refusal !== undefined) return new ConsulError(STATUS_OF_REFUSAL[refusal] ?? 500, String(error.data["message"]));
  if (error.code === "OVERLOADED") return new ConsulError(429, error.message);
  return error.code === "TIMEOUT" ? noLeader(error.message) : new ConsulError(500, error.message);
}
