/** Bounds how long one primary can keep the operation of a correct client waiting. */
import { TICK_MS } from "@narses/core";
import { Violation } from "../base/violation.ts";
import type { Wait } from "./service.ts";
import type { CostWorld } from "./world.ts";

/** The three attempts of an operation, and the replacement of a primary, may take this many request timeouts. */
const TIMEOUTS = 10;
/** Each attempt may find two pipelines ahead of it, and a priority request may be passed for two more. */
const PIPELINES = 8;
/** The fullest block of these runs takes less, so a longer time without a block counts as further blocks. */
const BLOCK_MS_MAX = 2_000;
const POLL_MS = 250;

/** Returns the blocks that were executed in a period. */
function blocksBetween({ blocksMs }: CostWorld, fromMs: number, untilMs: number): number {
  const executed = blocksMs.filter((atMs) => fromMs < atMs && atMs <= untilMs).length;
  return Math.max(executed, Math.floor((untilMs - fromMs) / BLOCK_MS_MAX));
}

/**
 * Runs on until the operations are answered.
 * @throws Violation if an operation has waited longer than the manual allows, since its call or the last new view.
 */
export async function awaitAnswers(world: CostWorld, waits: readonly Wait[], blocksAhead: number): Promise<void> {
  const { replicas, parameters, f } = world.cluster;
  const timeoutsMs = TIMEOUTS * parameters.requestTimeoutTicks * TICK_MS;
  const blocks = PIPELINES * parameters.pipelineDepth + replicas.length + blocksAhead;
  for (;;) {
    // At most f primaries in a row are faulty, so further views excuse nothing.
    const viewsMs = [...world.viewsEntered.values()].slice(0, f).map(({ atMs }) => atMs);
    for (const { fromMs, untilMs } of waits) {
      const endMs = Math.min(untilMs, world.nowMs);
      const sinceMs = Math.max(fromMs, ...viewsMs.filter((atMs) => atMs < endMs));
      if (blocksBetween(world, sinceMs + timeoutsMs, endMs) <= blocks) continue;
      const problem = `an operation has waited more than ${timeoutsMs} ms plus ${blocks} blocks under one primary`;
      throw new Violation("liveness", "wait", problem);
    }
    if (waits.every(({ untilMs }) => untilMs < Infinity)) return;
    await world.run(POLL_MS);
  }
}
