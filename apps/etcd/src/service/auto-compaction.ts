/**
 * Compacts the history on etcd's schedule. The gateway sends ordinary compactions, so it needs the same right as for a
 * client's. It goes by its own timer, which no primary can hurry.
 */
import type { Logger } from "narses";
import { ROOT } from "../state-machine/accounts.ts";
import type { Backend } from "./backend.ts";
import { refusalIn } from "./errors.ts";

const REVISION_INTERVAL_MS = 300_000;
/** A longer retention is still compacted this often. */
const PERIODIC_INTERVAL_MS = 3_600_000;
const SAMPLES_PER_INTERVAL = 10;

/** How much history stays. */
export type Retention = { readonly ms: number } | { readonly revisions: number };

interface Schedule {
  readonly tickMs: number;
  /** The ticks from a successful compaction to the next. */
  readonly restTicks: number;
  /** Takes the newest revision at each tick, and returns the oldest that must stay, or 0. */
  boundAt(revision: number): number;
}

function scheduleOf(retention: Retention): Schedule {
  if ("revisions" in retention)
    return { tickMs: REVISION_INTERVAL_MS, restTicks: 1, boundAt: (revision) => revision - retention.revisions };
  const tickMs = Math.ceil(Math.min(retention.ms, PERIODIC_INTERVAL_MS) / SAMPLES_PER_INTERVAL);
  const samples: number[] = [];
  return {
    tickMs,
    restTicks: SAMPLES_PER_INTERVAL,
    boundAt: (revision) => (samples.push(revision) > Math.ceil(retention.ms / tickMs) ? (samples.shift() ?? 0) : 0),
  };
}

/** Returns a function that stops it. */
export function compactAutomatically(backend: Backend, retention: Retention, logger: Logger): () => void {
  const { tickMs, restTicks, boundAt } = scheduleOf(retention);
  let resting = 0;
  let isRunning = false;
  async function tick(): Promise<void> {
    const meta = backend.readLocal((_store, own) => own);
    const revision = boundAt(meta.revision);
    if (--resting > 0 || isRunning || revision <= Math.max(1, meta.compactRevision)) return;
    isRunning = true;
    await backend
      .submit({ type: "compact", caller: { name: ROOT, loginRevision: null }, revision })
      .finally(() => (isRunning = false));
    resting = restTicks;
    logger.info({ revision }, "the gateway has compacted the history");
  }
  function report(error: unknown): void {
    const code = refusalIn(error)?.code;
    // Another gateway was first.
    if (code === "COMPACTED") return;
    const advice =
      code === "PERMISSION_DENIED" ? 'give this party the right "compact" with `grants plan`' : "it is tried again";
    logger.warn({ code }, `an automatic compaction failed (${(error as Error).message}); ${advice}`);
  }
  const timer = setInterval(() => void tick().catch(report), tickMs);
  return () => clearInterval(timer);
}
