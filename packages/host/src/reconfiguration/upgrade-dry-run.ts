/**
 * Answers the control call `rehearse`, a dry run of the state machine's `upgrade` on the live state. The writes are
 * hashed and discarded.
 *
 * The hashes are comparable only if all replicas run after the same slot. The caller therefore orders a cue, which is
 * an invalid reconfiguration that is rejected like any other, and each replica runs after that slot. A dry run is
 * neither replicated nor durable, so an `upgrade` that crashes a replica does not crash it again after a restart.
 */
import type { Block } from "@narses/core";
import type { Epochs } from "@narses/client";
import * as z from "zod";
import { CallError, createTimeShare } from "@narses/runtime";
import { changeSchema, rehearseUpgrade, type Rehearsed, type Rehearsing } from "@narses/execution";
import { DRY_RUN_BURST_MS, DRY_RUN_SHARE, DRY_RUNS_MAX } from "../limits.ts";
import { authorisePreflight } from "./preflight.ts";

export type Rehearsal = Rehearsed & { readonly seq: number; readonly ms: number };

export interface UpgradeDryRuns {
  /**
   * Returns the outcome for a cue, or null until the cue has been ordered. The first call registers the cue.
   * @throws CallError, or `z.ZodError` for malformed parameters.
   */
  answer(params: unknown): Rehearsal | null;
  /** Call this after each block, while the state is still the state after that block. */
  executed(block: Block): void;
}

export interface DryRunOptions extends Rehearsing {
  readonly epochs: Pick<Epochs, "current">;
  /** A monotonic clock. */
  readonly nowMs: () => number;
}

const question = z.strictObject({ trial: changeSchema, cue: z.string().min(16).max(64) });

const orders = ({ batch }: Block, cue: string): boolean =>
  batch?.bundles.some(({ operations }) =>
    operations.some(({ kind, payload }) => kind === "change" && Buffer.from(payload).includes(cue)),
  ) === true;

export function createUpgradeDryRuns(options: DryRunOptions): UpgradeDryRuns {
  const { epochs, nowMs } = options;
  const time = createTimeShare(DRY_RUN_SHARE, DRY_RUN_BURST_MS, nowMs);
  const byCue = new Map<
    string,
    { readonly version: number; readonly hash: string | undefined; outcome: Rehearsal | null }
  >();
  return {
    answer(params) {
      const { trial, cue } = question.parse(params);
      const known = byCue.get(cue);
      if (known !== undefined) return known.outcome;
      const { appVersion: version = 1, appHash: hash } = authorisePreflight(epochs.current, trial);
      if (time.waitMs > 0)
        throw new CallError(
          "OVERLOADED",
          "a dry run of an upgrade pauses ordering, and the last one took a long " +
            `time: try again in ${Math.ceil(time.waitMs / 1_000)} s`,
        );
      byCue.set(cue, { version, hash, outcome: null });
      for (const oldest of byCue.keys()) if (byCue.size > DRY_RUNS_MAX) byCue.delete(oldest);
      return null;
    },
    executed(block) {
      for (const [cue, wanted] of byCue) {
        if (wanted.outcome !== null || !orders(block, cue) || time.waitMs > 0) continue;
        const startedMs = nowMs();
        wanted.outcome = {
          ...time.run(() => rehearseUpgrade(options, wanted.version, wanted.hash)),
          seq: block.header.seq,
          ms: Math.round(nowMs() - startedMs),
        };
      }
    },
  };
}
