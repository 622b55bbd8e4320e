/**
 * The stable codes of `NarsesError`, which reports a local failure with a code, a readable message and data.
 *
 * Other failures use other types:
 * - Bad input from a peer is a {@link Rejection} value.
 * - A broken invariant is an {@link InvariantViolation}.
 * - Misuse by the caller is a TypeError or RangeError.
 */
export const ERROR_CODES = [
  "CONFIG_INVALID", // a cluster file, parameter or option is wrong; `field` names it
  "KEY_INVALID", // a key file is damaged, encrypted with another passphrase, or of another replica
  "KEY_PASSPHRASE", // the key file is encrypted and no passphrase, or a wrong one, was given
  "KEY_EXISTS", // a key file of that name exists, and is not overwritten
  "PORT_IN_USE", // the listen address is taken
  "DATA_DIR_LOCKED", // a live process holds the data directory
  "DATA_DIR_FOREIGN", // the data directory belongs to another cluster or replica
  "DATA_CORRUPT", // a file failed a checksum somewhere other than at its end
  "DATA_VERSION", // the data directory was written by another format version
  "APP_VERSION", // the state was made by another version of the state machine; nothing is executed
  "PLATFORM_UNSUPPORTED", // a native part that replicas need has no build for this platform
  "DISK_FAILED", // write or fsync failed; the replica stops (never retried)
  "NOT_CONNECTED", // too few replicas are reachable
  "TIMEOUT", // too few matching answers arrived in time
  "CLOSED", // the client or replica was closed
  "UNAVAILABLE", // the replica is fetching its state from others; another one may answer
  "OVERLOADED", // a bounded queue is full
  "REQUEST_TOO_LARGE", // an operation or bundle exceeds its size limit
  "EVIDENCE_INVALID", // an evidence file proves nothing against anyone
  "RECEIPT_INVALID", // a receipt, block or chain does not verify
  "SNAPSHOT_INVALID", // a snapshot is damaged or is not the certified state; `data.part` names the part
  "APP_REJECTED", // the state machine refused the operation
  "APP_NONDETERMINISTIC", // the determinism guard caught the state machine; `data.hazards` lists the causes
  // The operation was not executed. `data.code` gives the reason, such as a request id that is already used.
  "NOT_EXECUTED",
  // Before the answer arrived, the session was evicted or a reconfiguration made the bundle too large. The operation
  // executed at most once and will not execute later. Check the state before submitting it again. From
  // `connectGateway` it means that no receipt settles the operation, and the gateway can still have it executed.
  "IN_DOUBT",
  "ACCESS_DENIED", // the cluster restricts reading, and its replicas do not admit the client's key
  "READ_DENIED", // the key may submit and ask, but `mayRead` does not let it see blocks, state, events or others' receipts
  "BLOCKS_MISSING", // the replica has not fetched that block yet after a state transfer
  "BLOCKS_PRUNED", // the replica has pruned that block
  "CALL_FAILED", // a replica answered a control call with an error
  "FRAME_INVALID", // the bytes are not a valid message
  "PLAN_INVALID", // a plan is malformed, or belongs to another cluster
  "CHANGE_INVALID", // the next configuration breaks a rule
  "CHANGE_UNSAFE", // the reconfiguration could stop the cluster, or prevent further ones
  "CHANGE_UNSIGNED", // the plan lacks a signature
  "CHANGE_EXPIRED", // the plan has expired
  "CHANGE_PENDING", // another reconfiguration is decided and has not taken effect yet
  "CHANGE_VOID", // a later step of a plan cannot follow, because another plan has begun the current epoch
  "CHANGE_WITHDRAWN", // too many signers have withdrawn from the plan
  "WITHDRAWALS_FULL", // the cluster stores no further withdrawal of this signer in this epoch
  "EPOCH_STALE", // the plan is not for the next epoch
  "KEY_REUSED", // a joining replica has a key that the cluster has used before
  "NOT_READY", // the preflight check failed; `data.objections` lists the problems
  "PROGRAM_OLD", // a replica's program cannot follow the plan
  "RULES_OLD", // the cluster's rules lack what the request needs; `cluster plan --upgrade` plans today's rules
  "DATA_MISSING", // the directory holds no blocks
  "ARCHIVE_GAP", // the replicas have pruned blocks that the archive lacks
  "ARCHIVE_INVALID", // a file of the archive is damaged or missing
  "POSITION_INVALID", // a stored position belongs to another cluster, or lies beyond the last block
  "IDEMPOTENCY_CONFLICT", // the idempotency key was first used for another operation
  "SIGNER_FAILED", // an asynchronous signer failed, hung or gave a wrong signature; nothing was sent
] as const;

/** The stable code of a `NarsesError`. */
export type ErrorCode = (typeof ERROR_CODES)[number];

/** A local failure, with a stable `code`, a readable message and `data`. */
export class NarsesError extends Error {
  override readonly name = "NarsesError";
  /** The stable code. Branch on it, because the message may change between releases. */
  readonly code: ErrorCode;
  /** Details of the failure, such as the file, field or replica. The keys depend on the code. */
  readonly data: Readonly<Record<string, unknown>>;

  /**
   * Creates an error with a stable `code`. `message` should state what happened, to which replica, file or field, and
   * what to do next.
   */
  constructor(
    code: ErrorCode,
    message: string,
    data: Readonly<Record<string, unknown>> = {},
    options?: { cause?: unknown },
  ) {
    super(message, options);
    this.code = code;
    this.data = data;
  }
}

/** Returns the stack of an error, or the text of whatever else was thrown. It never throws. */
export function describeError(error: unknown): string {
  try {
    if (error instanceof NarsesError) return `${error.code}: ${error.stack ?? error.message}`;
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  } catch {
    return "an error that has no text";
  }
}
