/** The gateway's error responses. Each has an HTTP status, a code, a message and the field that it concerns. */
import {
  CommandError,
  EXIT,
  failureOf,
  refusalOf,
  unawaited,
  type ClusterConfig,
  type Exit,
  type NarsesError,
  type Receipt,
} from "@narses/core";
import { receiptText } from "./receipts.ts";

/** An error that a route throws to answer with this HTTP status and `{ error: { code, message, field } }`. */
export class HttpError extends Error {
  readonly status: number;
  readonly code: string;
  readonly field: string | undefined;
  /** Further headers of the response. */
  readonly headers: Record<string, string> = {};

  constructor(status: number, code: string, message: string, field?: string) {
    super(message);
    this.status = status;
    this.code = code;
    this.field = field;
  }

  /** Adds a header to the response, and returns the error. */
  withHeader(name: string, value: string): this {
    this.headers[name] = value;
    return this;
  }
}

export const invalidRequest = (message: string, field: string): HttpError =>
  new HttpError(400, "REQUEST_INVALID", message, field);

const STATUS_OF_CODE: Readonly<Record<string, number>> = {
  FRAME_INVALID: 400,
  RECEIPT_INVALID: 400,
  POSITION_INVALID: 409,
  RULES_OLD: 409,
  BLOCKS_PRUNED: 410,
  REQUEST_TOO_LARGE: 413,
  OPERATION_INVALID: 422,
  QUESTION_INVALID: 422,
  CALL_FAILED: 502,
  OVERLOADED: 503,
  NOT_CONNECTED: 503,
  UNAVAILABLE: 503,
  CLOSED: 503,
  BLOCKS_MISSING: 503,
  IN_DOUBT: 503,
  NOT_EXECUTED: 503,
  ACCESS_DENIED: 503,
  READ_DENIED: 503,
  TIMEOUT: 504,
};
const STATUS_OF_EXIT: Readonly<Partial<Record<Exit, number>>> = {
  [EXIT.refused]: 422,
  [EXIT.unreachable]: 503,
  [EXIT.setup]: 503,
};

export interface ErrorAnswer {
  readonly status: number;
  readonly error: Readonly<Record<string, unknown>>;
}

export interface ErrorContext {
  /** Returns the cluster file, without which a refusal gets no receipt. */
  readonly cluster?: () => Promise<ClusterConfig>;
  /** The HTTP status for refusal codes of the application. All other refusals are 422. */
  readonly refusalStatus: Readonly<Record<string, number>>;
  /** Receives the text of an unexpected error. It may contain paths, so the client does not get it. */
  readonly note: (text: string) => void;
}

const fieldOf = ({ field }: { readonly field?: unknown }): { readonly field?: string } =>
  typeof field === "string" ? { field } : {};

/** Converts an error to a response. A refusal that the replicas agreed on includes its receipt. */
export async function answerTo(error: unknown, { cluster, refusalStatus, note }: ErrorContext): Promise<ErrorAnswer> {
  if (error instanceof HttpError)
    return { status: error.status, error: { code: error.code, message: error.message, ...fieldOf(error) } };
  const { code, message, exit, data } = failureOf(error);
  const described = { code, message, ...fieldOf(data), data };
  const refusal = refusalOf(error);
  if (refusal !== undefined) {
    // The refusal of a fast read has no receipt.
    const proof = (error as NarsesError).data["receipt"] as Receipt | undefined;
    const receipt = proof && cluster && receiptText(proof, await cluster());
    const status = Object.hasOwn(refusalStatus, code) ? refusalStatus[code] : undefined;
    return { status: status ?? 422, error: { ...described, seq: refusal.seq, receipt } };
  }
  const status = error instanceof CommandError ? (STATUS_OF_EXIT[exit] ?? 500) : STATUS_OF_CODE[code];
  if (status !== undefined) return { status, error: described };
  unawaited(note(message));
  const hidden = "the gateway failed; see its standard error output for the cause";
  return { status: 500, error: { code: "INTERNAL", message: hidden } };
}
