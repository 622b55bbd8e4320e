/** Turns failures into etcd's errors. Clients match on both the status code and the text. */
import { AppRejection, NarsesError } from "narses";
import { EtcdError } from "../protocol/service.ts";
import type { RefusalCode } from "../state-machine/refusals.ts";

export const STATUS = {
  UNKNOWN: 2,
  INVALID_ARGUMENT: 3,
  NOT_FOUND: 5,
  PERMISSION_DENIED: 7,
  RESOURCE_EXHAUSTED: 8,
  FAILED_PRECONDITION: 9,
  OUT_OF_RANGE: 11,
  UNIMPLEMENTED: 12,
  UNAVAILABLE: 14,
  UNAUTHENTICATED: 16,
} as const;

type Status = keyof typeof STATUS;

export const etcdError = (status: Status, text: string): EtcdError =>
  new EtcdError(STATUS[status], `etcdserver: ${text}`);

/** Clients do not repeat a write after this error, so it is also the answer if the outcome is unknown. */
export const timedOut = (): EtcdError => etcdError("UNAVAILABLE", "request timed out");
export const noLeader = (): EtcdError => etcdError("UNAVAILABLE", "no leader");
export const noSpace = (): EtcdError => etcdError("RESOURCE_EXHAUSTED", "mvcc: database space exceeded");
export const tooManyRequests = (): EtcdError => etcdError("RESOURCE_EXHAUSTED", "too many requests");

const REFUSALS: Readonly<Record<RefusalCode, Status>> = {
  BUSY: "UNAVAILABLE",
  IMPORTING: "UNAVAILABLE",
  NOT_IMPORTING: "FAILED_PRECONDITION",
  NOT_EMPTY: "FAILED_PRECONDITION",
  OTHER_SNAPSHOT: "FAILED_PRECONDITION",
  IMPORT_TOO_LARGE: "RESOURCE_EXHAUSTED",
  COMPARISON_TOO_WIDE: "INVALID_ARGUMENT",
  AUTH_TOO_LARGE: "RESOURCE_EXHAUSTED",
  KEY_NOT_FOUND: "INVALID_ARGUMENT",
  COMPACTED: "OUT_OF_RANGE",
  FUTURE_REVISION: "OUT_OF_RANGE",
  LEASE_NOT_FOUND: "NOT_FOUND",
  LEASE_EXISTS: "FAILED_PRECONDITION",
  PERMISSION_DENIED: "PERMISSION_DENIED",
  INVALID_TOKEN: "UNAUTHENTICATED",
  USER_EMPTY: "INVALID_ARGUMENT",
  USER_EXISTS: "FAILED_PRECONDITION",
  USER_NOT_FOUND: "FAILED_PRECONDITION",
  ROLE_EMPTY: "INVALID_ARGUMENT",
  ROLE_EXISTS: "FAILED_PRECONDITION",
  ROLE_NOT_FOUND: "FAILED_PRECONDITION",
  ROLE_NOT_GRANTED: "FAILED_PRECONDITION",
  PERMISSION_NOT_GRANTED: "FAILED_PRECONDITION",
  NO_ROOT_USER: "FAILED_PRECONDITION",
  NO_ROOT_ROLE: "FAILED_PRECONDITION",
  INVALID_AUTH_MANAGEMENT: "INVALID_ARGUMENT",
};

/** Returns the refusal behind an error, whether the replicas refused or a check on the mirror did. */
export function refusalIn(error: unknown): { readonly code: string; readonly message: string } | undefined {
  if (error instanceof AppRejection) return error;
  if (!(error instanceof NarsesError) || error.code !== "APP_REJECTED") return undefined;
  return { code: String(error.data["code"]), message: String(error.data["message"]) };
}

/** Returns etcd's error for a failure. An unexpected failure is returned as it is, and the server logs it. */
export function translate(error: unknown): unknown {
  const refused = refusalIn(error);
  if (refused?.code === "OPERATION_INVALID" || refused?.code === "WORK_EXCEEDED")
    return etcdError("INVALID_ARGUMENT", refused.message);
  if (refused !== undefined && Object.hasOwn(REFUSALS, refused.code))
    return etcdError(REFUSALS[refused.code as RefusalCode], refused.message);
  if (!(error instanceof NarsesError)) return error;
  switch (error.code) {
    case "TIMEOUT":
    case "IN_DOUBT":
    case "UNAVAILABLE":
      return timedOut();
    case "OVERLOADED":
      return "answerBytesMax" in error.data ? etcdError("RESOURCE_EXHAUSTED", error.message) : tooManyRequests();
    case "REQUEST_TOO_LARGE":
      return etcdError("INVALID_ARGUMENT", "request is too large");
    case "CLOSED":
      return etcdError("UNAVAILABLE", "server stopped");
    case "NOT_EXECUTED":
      return etcdError("UNAVAILABLE", error.message);
    default:
      return error;
  }
}

/** Like `translate`, for a stream that the service ends by itself. */
export function streamError(error: unknown): EtcdError {
  const translated = translate(error);
  return translated instanceof EtcdError ? translated : etcdError("UNAVAILABLE", (error as Error).message);
}
