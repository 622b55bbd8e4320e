/** Maps errors to a code, a message and an exit status. Scripts rely on these, and they are documented for users. */
import { AppRejection } from "../application/application.ts";
import { InvariantViolation } from "./assert.ts";
import { NarsesError } from "./errors.ts";
import { AdminError } from "./admin-error.ts";

/** The exit statuses that all commands share. Scripts can rely on them. */
export const EXIT = {
  ok: 0,
  /** An unexpected failure, caused by a defect or by the operating system. */
  internal: 1,
  /** The command line has an unknown option, a missing argument or a malformed value. */
  usage: 2,
  /** A cluster file, key, port or data directory is wrong. */
  setup: 3,
  /** The application refused the operation, or part of an import. */
  refused: 4,
  /** Too few replicas are reachable, or no answer arrived in time. */
  unreachable: 5,
  /** A receipt, block or chain does not verify, or replicas disagree. */
  unverified: 6,
  /** A file to import has invalid lines, so nothing was applied. */
  input: 7,
  /** A signal stopped the command before it was done. */
  interrupted: 130,
} as const;

/** One of the exit statuses in `EXIT`. */
export type Exit = (typeof EXIT)[keyof typeof EXIT];

/**
 * A failure of the command itself, as opposed to one that a library reports. When a handler throws it, the program
 * prints its message and `code`, and exits with the status `exit`. With `--json`, it also prints `data`.
 */
export class CommandError extends Error {
  override readonly name = "CommandError";
  readonly code: string;
  readonly exit: Exit;
  readonly data: Readonly<Record<string, unknown>>;

  constructor(code: string, exit: Exit, message: string, data: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.code = code;
    this.exit = exit;
    this.data = data;
  }
}

/** Returns the abort reason for a signal that ends a command. */
export const interrupted = (signal: string): CommandError =>
  new CommandError("INTERRUPTED", EXIT.interrupted, `stopped by ${signal}`, { signal });

/** Returns the USAGE error for an invalid value on the command line. `field` names the option or argument. */
export const usage = (message: string, field: string): CommandError =>
  new CommandError("USAGE", EXIT.usage, message, { field });

/** An error in the form in which commands report it. With `--json`, it is printed as `{ "error": failure }`. */
export interface Failure {
  readonly code: string;
  readonly message: string;
  readonly exit: Exit;
  readonly data: Readonly<Record<string, unknown>>;
}

const EXIT_OF_CODE: Readonly<Record<NarsesError["code"], Exit>> = {
  CONFIG_INVALID: EXIT.setup,
  KEY_INVALID: EXIT.setup,
  KEY_PASSPHRASE: EXIT.setup,
  KEY_EXISTS: EXIT.setup,
  ACCESS_DENIED: EXIT.setup,
  READ_DENIED: EXIT.setup,
  PORT_IN_USE: EXIT.setup,
  DATA_DIR_LOCKED: EXIT.setup,
  DATA_DIR_FOREIGN: EXIT.setup,
  DATA_CORRUPT: EXIT.setup,
  DATA_VERSION: EXIT.setup,
  APP_VERSION: EXIT.setup,
  PLATFORM_UNSUPPORTED: EXIT.setup,
  DISK_FAILED: EXIT.setup,
  APP_NONDETERMINISTIC: EXIT.internal,
  NOT_CONNECTED: EXIT.unreachable,
  TIMEOUT: EXIT.unreachable,
  CLOSED: EXIT.unreachable,
  UNAVAILABLE: EXIT.unreachable,
  OVERLOADED: EXIT.unreachable,
  BLOCKS_MISSING: EXIT.unreachable,
  BLOCKS_PRUNED: EXIT.unreachable,
  CALL_FAILED: EXIT.unreachable,
  IN_DOUBT: EXIT.unreachable,
  REQUEST_TOO_LARGE: EXIT.refused,
  APP_REJECTED: EXIT.refused,
  NOT_EXECUTED: EXIT.refused,
  RECEIPT_INVALID: EXIT.unverified,
  EVIDENCE_INVALID: EXIT.unverified,
  SNAPSHOT_INVALID: EXIT.unverified,
  FRAME_INVALID: EXIT.unverified,
  PLAN_INVALID: EXIT.setup,
  CHANGE_INVALID: EXIT.setup,
  CHANGE_UNSAFE: EXIT.setup,
  CHANGE_UNSIGNED: EXIT.refused,
  CHANGE_EXPIRED: EXIT.refused,
  CHANGE_PENDING: EXIT.refused,
  CHANGE_VOID: EXIT.refused,
  CHANGE_WITHDRAWN: EXIT.refused,
  WITHDRAWALS_FULL: EXIT.refused,
  EPOCH_STALE: EXIT.setup,
  KEY_REUSED: EXIT.setup,
  NOT_READY: EXIT.setup,
  PROGRAM_OLD: EXIT.setup,
  RULES_OLD: EXIT.refused,
  DATA_MISSING: EXIT.setup,
  ARCHIVE_GAP: EXIT.setup,
  ARCHIVE_INVALID: EXIT.unverified,
  POSITION_INVALID: EXIT.setup,
  IDEMPOTENCY_CONFLICT: EXIT.refused,
  SIGNER_FAILED: EXIT.setup,
};

/** Libraries know no flags, so the command adds the flag that helps with these errors. */
const FLAG_HINTS: Readonly<Partial<Record<NarsesError["code"], string>>> = {
  KEY_PASSPHRASE: " (--passphrase-file FILE)",
  BLOCKS_MISSING: " (--from-replica)",
  BLOCKS_PRUNED: " (--from-replica)",
};

/** An application's refusal, without the receipt that proves it. */
export interface CommandRefusal {
  readonly code: string;
  readonly message: string;
  readonly seq: number;
  readonly data: Readonly<Record<string, unknown>>;
}

/** Returns the application's own code and message if `error` is a certified refusal, and otherwise undefined. */
export function refusalOf(error: unknown): CommandRefusal | undefined {
  if (!(error instanceof NarsesError) || error.code !== "APP_REJECTED") return undefined;
  const { code, message, seq, data } = error.data;
  const details = typeof data === "object" && data !== null ? (data as Readonly<Record<string, unknown>>) : {};
  return { code: String(code), message: String(message), seq: Number(seq), data: details };
}

type SystemError = Error & { readonly code?: string; readonly path?: string };

const REASON_HINTS: Readonly<Partial<Record<AdminError["reason"], string>>> = {
  preflight: ". To skip a current replica and count it as down, pass --without N",
  signer: " (--home HOME for a replica, --key FILE for an administrator)",
  pruned: " (--from N)",
};

/** One code can have two exit statuses: a wrong plan is a matter of setup until somebody tries to apply it. */
function adminFailure({ code, reason, message, data }: AdminError): Failure {
  if (reason === "option") {
    const option = String(data["field"]);
    const flag = { members: "member", addresses: "address" }[option] ?? option;
    return failureOf(usage(`--${flag}: ${message}`, flag));
  }
  const exit = reason === "refused" || reason === "unreachable" ? EXIT[reason] : EXIT_OF_CODE[code];
  return { code, message: message + (REASON_HINTS[reason] ?? ""), exit, data };
}

const SYSTEM_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or directory; correct the path",
  EISDIR: "is a directory, but a file is needed",
  ENOTDIR: "part of the path is not a directory; correct it",
  EACCES: "permission denied; check its owner and mode",
  EEXIST: "exists, and is not overwritten; choose another name",
  ENOSPC: "the disk is full",
};

function describeSystemError(error: SystemError): string {
  const known = SYSTEM_ERRORS[error.code ?? ""];
  return known === undefined || error.path === undefined ? error.message : `${error.path}: ${known}`;
}

/**
 * Converts any thrown value to the code, message and exit status that a command reports. An application's refusal keeps
 * its own code. An unexpected error becomes INTERNAL, with its stack trace as the message.
 */
export function failureOf(error: unknown): Failure {
  if (error instanceof CommandError)
    return { code: error.code, message: error.message, exit: error.exit, data: error.data };
  if (error instanceof AdminError) return adminFailure(error);
  const refusal = refusalOf(error);
  if (refusal !== undefined)
    return {
      code: refusal.code,
      message: refusal.message,
      exit: EXIT.refused,
      data: { seq: refusal.seq, ...refusal.data },
    };
  if (error instanceof NarsesError) {
    const { receipt: _receipt, ...data } = error.data;
    const hint = FLAG_HINTS[error.code] ?? "";
    return { code: error.code, message: error.message + hint, exit: EXIT_OF_CODE[error.code], data };
  }
  if (error instanceof AppRejection)
    // The client refused the operation before sending it.
    return { code: error.code, message: error.message, exit: EXIT.refused, data: error.data };
  if (error instanceof InvariantViolation)
    return { code: "INVARIANT", message: error.message, exit: EXIT.internal, data: {} };
  const system = error as SystemError;
  if (error instanceof Error && typeof system.code === "string")
    return { code: system.code, message: describeSystemError(system), exit: EXIT.setup, data: { path: system.path } };
  return {
    code: "INTERNAL",
    message: error instanceof Error ? (error.stack ?? error.message) : String(error),
    exit: EXIT.internal,
    data: {},
  };
}
