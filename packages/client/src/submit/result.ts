/** Turns an accepted result into the value or the error that the caller receives. */
import { adviceOn, AppRejection, InvariantViolation, NarsesError } from "@narses/core";
import { decodeResult } from "@narses/wire";
import { EVICTED, inDoubt } from "./flight.ts";
import type { Submission, Submitted } from "./unit.ts";

/**
 * Resolves the submission with the value, or rejects it with APP_REJECTED, NOT_EXECUTED or IN_DOUBT. The error's `data`
 * holds the agreed code and the receipt.
 */
export function settleWithResult(
  submission: Pick<Submission, "resolve" | "reject">,
  bytes: Uint8Array,
  certified: Omit<Submitted, "result">,
  session: number,
): void {
  const { seq, block, receipt } = certified;
  const decoded = decodeResult(bytes);
  if (!decoded.ok) {
    // A correct replica signed these bytes, so the replicas and this client must disagree on the format.
    submission.reject(
      new InvariantViolation(`the certified result in block ${seq} is malformed: ${decoded.rejection.detail}`),
    );
    return;
  }
  const result = decoded.value;
  switch (result.status) {
    case "ok":
      submission.resolve({ result: result.value, receipt, seq, block });
      return;
    case "rejected": {
      const { code, message, data } = result;
      submission.reject(
        new NarsesError(
          "APP_REJECTED",
          `the state machine refused the operation in block ${seq}: ${code}: ${message}${adviceOn(code)}`,
          { code, message, data, ...certified },
        ),
      );
      return;
    }
    case "not-executed": {
      const { code, message } = result;
      if (code === EVICTED) return submission.reject(inDoubt(session, `according to block ${seq}`, { ...certified }));
      const text = `the operation was ordered in block ${seq} but not executed there: ${code}: ${message}`;
      submission.reject(new NarsesError("NOT_EXECUTED", text, { code, message, ...certified }));
      return;
    }
  }
}

/** The codes with which Narses itself refuses an operation or question of any application. */
export type BuiltInRefusalCode =
  | "OPERATION_INVALID"
  | "QUESTION_INVALID"
  | "VALUE_INVALID"
  | "RANGE_TOO_LONG"
  | "INDEX_DUPLICATE"
  | "INDEX_INCOMPLETE"
  | "RESULT_TOO_LARGE"
  | "WORK_EXCEEDED"
  | "BAD_OPERATION"
  | "ABANDONED"
  | "INTERNAL";

/** A refusal of the state machine, as it was thrown. */
export interface AppRefusal<Code extends string = string> {
  readonly code: Code | BuiltInRefusalCode;
  readonly message: string;
  readonly data: Readonly<Record<string, unknown>>;
}

/** Returns the refusal in an APP_REJECTED error, or in the error of a schema that the client checked itself. */
export function refusalIn(error: unknown): AppRefusal | undefined {
  const isAgreed = error instanceof NarsesError && error.code === "APP_REJECTED";
  if (!isAgreed && !(error instanceof AppRejection)) return undefined;
  const { code, message, data } = (isAgreed ? error.data : error) as AppRefusal;
  return { code, message, data };
}
