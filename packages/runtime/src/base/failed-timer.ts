import type { FailedTimer } from "@narses/execution";
import { adviceOn } from "@narses/core";

/** The id and the message may hold a user's text, so they are quoted. */
export const failedTimerText = ({ id, seq, code, message }: FailedTimer): string =>
  `a timer of the application has failed, and does not run again unless an operation sets it: in block ${seq}, ` +
  `${JSON.stringify(id)} ended with ${JSON.stringify(`${code}: ${message}`)}${adviceOn(code)}`;
