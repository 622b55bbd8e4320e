/** The bounds of this package. Each comment states what happens when its bound is reached. */
/** A joining replica may read for this long after an approved preflight check of the reconfiguration that admits it. */
export const GUEST_MS: number = 60 * 60_000;

/** The most bytes of log lines that wait to be written. Further lines are dropped and counted. */
export const LOG_QUEUE_BYTES_MAX: number = 1 << 20;
/** The delay before a failed write to the log is retried. */
export const LOG_RETRY_MS = 1_000;
/** The delay before a write to a log with a slow reader is retried. A pipe accepts about 64 KiB each time. */
export const LOG_READER_MS = 20;
/** How long an exiting process waits for the log's reader to take the last lines. After that they are lost. */
export const LOG_END_MS = 3_000;

/** The most evidence files that are kept. Later evidence is only reported and counted. */
export const EVIDENCE_FILES_MAX = 64;
/** The maximum total size of the evidence files. Later evidence is only reported and counted. */
export const EVIDENCE_BYTES_MAX: number = 64 << 20;

/** The most connections to the admin endpoint. A further connection closes the oldest one. */
export const ADMIN_CONNECTIONS_MAX = 64;
/** The maximum size of a request's headers at the admin endpoint. A larger request gets status 431. */
export const ADMIN_HEADER_BYTES_MAX: number = 8 << 10;
/** The largest request body that the admin endpoint ignores. A larger one gets status 413. */
export const ADMIN_BODY_BYTES_MAX: number = 1 << 20;
/** How long the admin endpoint waits for a request, or keeps an idle connection, before it closes the connection. */
export const ADMIN_REQUEST_MS = 5_000;
/** The most requests over one connection to the admin endpoint. The connection is then closed. */
export const ADMIN_REQUESTS_PER_CONNECTION_MAX = 1_000;

/** The maximum total size of the vote log's segment files for an inspection. A larger log is refused. */
export const LOG_INSPECTION_BYTES_MAX: number = 1 << 30;
/** The most engine steps in a dry run on a vote log. A log that needs more is reported as contradicting itself. */
export const DRY_RUN_STEPS_MAX = 1_000_000;
/** How long a joining replica waits before it asks again, after no replica has given it the state. */
export const LEARN_REST_MS = 1_000;
/** In a preflight check, a replica that is not connected after this long counts as unreachable. */
export const PREFLIGHT_DIAL_MS = 8_000;
/** The most dry runs of an upgrade that are pending or remembered. A new one replaces the oldest. */
export const DRY_RUNS_MAX = 4;
/**
 * The share of a replica's time that dry runs of upgrades may take. `DRY_RUN_BURST_MS` is the burst allowed on top of
 * it. Further dry runs are refused with OVERLOADED.
 */
export const DRY_RUN_SHARE = 0.1;
export const DRY_RUN_BURST_MS = 2_000;
/**
 * How long spans may take to reach their collector, including retries, unless OTEL_EXPORTER_OTLP_TIMEOUT is set. Later
 * spans are dropped. An exiting process waits this long for its last spans.
 */
export const SPANS_TIMEOUT_MS = 2_000;

/** The share of the time that the background scrub spends on reading. It pauses for the rest. */
export const SCRUB_BUSY_SHARE = 0.1;
/** The scrub pauses after it has read for this long. */
export const SCRUB_SLICE_MS = 5;
/**
 * The pauses always allow this many bytes per second, and each read counts as at least `SCRUB_STEP_BYTES_MIN`. A busy
 * replica delays every read, and would otherwise hardly scrub.
 */
export const SCRUB_BYTES_PER_SECOND_MIN: number = 4 << 20;
export const SCRUB_STEP_BYTES_MIN: number = 16 << 10;
/** The delay between the start of a replica and its first scrub. */
export const SCRUB_FIRST_MS = 10_000;
/** During a pass, the scrub stores its place this often, so that it can go on there after a crash. */
export const SCRUB_PLACE_MS = 30_000;
/** After a pass, the scrub rests this many times as long as the pass took. */
export const SCRUB_REST_FACTOR = 20;
/** The shortest rest between two passes of the scrub. */
export const SCRUB_REST_MS_MIN = 60_000;
/** The longest rest between two passes of the scrub. */
export const SCRUB_REST_MS_MAX = 86_400_000;
/** How often a replica checks whether it has fetched everything that damage had cost it. */
export const REPAIR_POLL_MS = 100;
/** A running replica repairs its stores at most this often in an hour. It then stops with DATA_CORRUPT. */
export const REPAIRS_PER_HOUR_MAX = 10;
/** The plans that one approver can keep in a replica's mailbox. A further one displaces only one of its own. */
export const PLANS_PER_APPROVER_MAX = 8;
/** The most bytes of a plan in a mailbox, with its signatures. A larger plan travels as a file. */
export const PLAN_BYTES_MAX: number = 63 << 10;
