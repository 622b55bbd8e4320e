/** Defines the answers to a query. Each answer reports its consistency and its slot. */
import { adviceOn, NarsesError, seqNum, type ReplicaId, type SeqNum } from "@narses/core";
import { decodeResult } from "@narses/wire";
import type { Agreed } from "./fast-read.ts";
import type { Submitted } from "../submit/unit.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";

/** The options of `query`. */
export interface QueryOptions extends SubmitOptions {
  /**
   * How the question is answered. Both ways are linearizable.
   * - "ordered" (default): the question is ordered like an operation, and the answer has a receipt.
   * - "fast": the answer takes two message delays and has no receipt. The client falls back to an ordered read if the
   *   cluster has no fast reads, or if a failure or a concurrent write prevents agreement.
   */
  readonly consistency?: "ordered" | "fast";
}

/** The answer to a question that was ordered like an operation. It has a receipt. */
export interface OrderedAnswer extends Submitted {
  /** Distinguishes this answer from a `FastAnswer`. */
  readonly consistency: "ordered";
  /** The reason why a requested fast read fell back to an ordered one. */
  readonly fallback?: string;
}

/** The answer to a question that the replicas answered without ordering it. It has no receipt. */
export interface FastAnswer {
  /** The value that the state machine returned. */
  readonly result: unknown;
  /** Distinguishes this answer from an `OrderedAnswer`. */
  readonly consistency: "fast";
  /** The highest slot after which the answering replicas agree on the result. */
  readonly seq: SeqNum;
  /** The replicas that agree, in ascending order: at least a quorum with PBFT, and the leader with Raft or Paxos. */
  readonly replicas: readonly ReplicaId[];
}

/** The answer to a query of either consistency. */
export type Answered = OrderedAnswer | FastAnswer;

/**
 * Decodes the agreed result of a fast read.
 * @throws NarsesError APP_REJECTED if the replicas agree that the state machine refuses the question.
 */
export function fastAnswer({ result: bytes, seq, replicas }: Agreed): FastAnswer {
  const decoded = decodeResult(bytes);
  if (!decoded.ok)
    throw new NarsesError("FRAME_INVALID", `the replicas agreed on a malformed result: ${decoded.rejection.detail}`, {
      replicas,
    });
  const result = decoded.value;
  if (result.status === "ok") return { result: result.value, consistency: "fast", seq: seqNum(seq), replicas };
  const { code, message } = result;
  const data = result.status === "rejected" ? result.data : {};
  throw new NarsesError(
    "APP_REJECTED",
    `the state machine refused the question after slot ${seq}: ${code}: ${message}${adviceOn(code)}`,
    { code, message, data, seq, consistency: "fast" },
  );
}
