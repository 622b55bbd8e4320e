/** A plan that an approver has posted to the replicas, and that could still be applied. */
export interface WaitingPlan {
  /** Pass it to `cluster approve`, or to `fetchPlan`. */
  readonly id: string;
  /** The approvers that have signed it and have not withdrawn. */
  readonly signed: readonly string[];
  readonly expiresAtMs?: number | undefined;
}
