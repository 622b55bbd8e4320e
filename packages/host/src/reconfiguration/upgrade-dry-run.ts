/**
 * Answers the control call `rehearse`, a dry run of the state machine's `upgrade` on the live state. The writes are
 * hashed and discarded.
 *
 * The hashes are comparable only if all replicas run after the same slot. The caller therefore orders a cue, which is
 * an invalid reconfiguration that is rejected like any other, and each replica runs after that slot. A dry run is
 * neither replicated nor durable, so an `upgrade` that crashes a replica does not crash it again after a restart.
 */
import { behavioursOf, toHex, type Block, type Bundle, type ClusterConfig } from "@narses/core";
import type { ClusterChange, Epochs } from "@narses/client";
import * as z from "zod";
import { CallError, createTimeShare, type RecentReaders, type TimeShare } from "@narses/runtime";
import { appVersionIn, changeSchema, rehearseUpgrade, type Rehearsed, type Rehearsing } from "@narses/execution";
import { DRY_RUN_BURST_MS, DRY_RUN_SHARE, DRY_RUNS_MAX } from "../limits.ts";
import { within } from "../home/time-limit.ts";
import { authorisePreflight, authorisePreview } from "./preflight.ts";

export type Rehearsal = Rehearsed & {
  /** The block after which it ran. A preview names none. */
  readonly seq?: number | undefined;
  readonly ms: number;
};
export type RefusedTimers = NonNullable<Extract<Rehearsed, { digest: string }>["refusedTimers"]>;

export interface UpgradeDryRuns {
  /**
   * Returns the outcome for a cue, or null until the cue has been ordered. The first call registers the cue. Without
   * a cue, the call is one approver's preview, which runs at once.
   * @throws CallError, or `z.ZodError` for malformed parameters.
   */
  answer(params: unknown): Rehearsal | null;
  /** Call this after each block, while the state is still the state after that block. */
  executed(block: Block): void;
}

export interface DryRunOptions extends Omit<Rehearsing, "does" | "time"> {
  readonly epochs: Pick<Epochs, "current" | "clusterId">;
  readonly recentReaders: Pick<RecentReaders, "keys">;
  readonly self: number;
  /** A monotonic clock. */
  readonly nowMs: () => number;
  readonly wallMs: () => number;
}

const question = z.strictObject({ trial: changeSchema, cue: z.string().min(16).max(64).optional() });

const bundleWith = ({ batch }: Block, cue: string): Bundle | undefined =>
  batch?.bundles.find(({ operations }) =>
    operations.some(({ kind, payload }) => kind === "change" && Buffer.from(payload).includes(cue)),
  );

/** `partyOf` reads so little that only a loop of its own can take this long. */
const PARTY_TRIAL_MS = 5_000;
const withinPartyLimit = <T>(run: () => T): { readonly value: T } | undefined => within(PARTY_TRIAL_MS, run);

function requireTime({ waitMs }: TimeShare): void {
  if (waitMs <= 0) return;
  const problem = "a dry run of an upgrade pauses ordering, and the last one took a long time";
  throw new CallError("OVERLOADED", `${problem}: try again in ${Math.ceil(waitMs / 1_000)} s`);
}

export function createUpgradeDryRuns(options: DryRunOptions): UpgradeDryRuns {
  const { epochs, nowMs } = options;
  const time = createTimeShare(DRY_RUN_SHARE, DRY_RUN_BURST_MS, nowMs);
  const byCue = new Map<string, { readonly next: ClusterConfig; outcome: Rehearsal | null }>();
  // One administrator must not use up the time of the dry runs that a quorum has signed.
  const previewTime = createTimeShare(DRY_RUN_SHARE, DRY_RUN_BURST_MS, nowMs);
  function preview(trial: ClusterChange): Rehearsal {
    const { next, isOwn } = authorisePreview(epochs.current, options.self, trial);
    requireTime(previewTime);
    const { appVersion = appVersionIn(options.state), appHash } = next;
    const startedMs = nowMs();
    const parts = { ...options, does: behavioursOf(next.parameters), time: options.wallMs(), skipsUpgrade: !isOwn };
    const outcome = previewTime.run(() => rehearseUpgrade(parts, appVersion, appHash));
    return { ...outcome, ms: Math.round(nowMs() - startedMs) };
  }
  return {
    answer(params) {
      const { trial, cue } = question.parse(params);
      if (cue === undefined) return preview(trial);
      const known = byCue.get(cue);
      if (known !== undefined) return known.outcome;
      const next = authorisePreflight(epochs.current, trial);
      requireTime(time);
      byCue.set(cue, { next, outcome: null });
      for (const oldest of byCue.keys()) if (byCue.size > DRY_RUNS_MAX) byCue.delete(oldest);
      return null;
    },
    executed(block) {
      for (const [cue, wanted] of byCue) {
        const bundle = wanted.outcome === null ? bundleWith(block, cue) : undefined;
        if (bundle === undefined || time.waitMs > 0) continue;
        const { appVersion = appVersionIn(options.state), appHash, reads, admins } = wanted.next;
        const { seq, timestampMs } = block.header;
        const { cluster } = epochs.current;
        const known = {
          keys: [toHex(bundle.publicKey), ...(admins?.keys ?? []), ...cluster.clientKeys],
          recent: options.recentReaders.keys,
          seq,
          time: timestampMs,
          epochs: { clusterId: epochs.clusterId, current: cluster, next: wanted.next },
          within: withinPartyLimit,
        };
        const readers = reads === "application" ? known : undefined;
        const parts = { ...options, does: behavioursOf(wanted.next.parameters), time: timestampMs, readers };
        const startedMs = nowMs();
        wanted.outcome = {
          ...time.run(() => rehearseUpgrade(parts, appVersion, appHash)),
          seq,
          ms: Math.round(nowMs() - startedMs),
        };
      }
    },
  };
}
