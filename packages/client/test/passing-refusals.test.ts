/** A client that kept one replica's earlier refusal would never collect enough matching replies. */
import { encodeResult } from "@narses/wire";
import { expect, test } from "vitest";
import type { CheckedReply } from "../src/submit/reply.ts";
import { supersedes } from "../src/submit/tally.ts";

const refusal = (seq: number, code: string) =>
  ({
    reply: { header: { seq }, results: [encodeResult({ status: "not-executed", code, message: "" })] },
  }) as unknown as CheckedReply;

test.each(["OUT_OF_ORDER", "OUT_OF_WINDOW", "SESSION_UNKNOWN", "SESSION_FULL"])(
  "a later refusal that has used the request id replaces %s, and then stays",
  (passing) => {
    for (const code of ["WORK_DEFERRED", "IDEMPOTENCY_REPEATED", "STATE_FULL"]) {
      expect(supersedes(refusal(18, code), refusal(13, passing))).toBe(true);
      expect(supersedes(refusal(13, passing), refusal(18, code))).toBe(false);
      expect(supersedes(refusal(20, "ALREADY_EXECUTED"), refusal(18, code))).toBe(false);
    }
  },
);
