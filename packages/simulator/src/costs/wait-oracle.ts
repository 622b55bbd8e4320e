/** Bounds how long one primary can keep the operation of a correct client waiting. */
import { TICK_MS } from "@narses/core";
import { Violation } from "../base/violation.ts";
import type { Wait } from "./service.ts";
import type { CostWorld } from "./world.ts";

/** The three attempts of an operation, and the replacement of a primary, may take this many request timeouts. */
const TIMEOUTS = 10;
/** Each attempt may find two pipelines ahead of it, and a claim may be passed for two more. */
const PIPELINES = 8;
/** A block of these runs takes at most this long. */
const BLOCK_MS = 400;
const POLL_MS = 250;

/**
 * Runs on until the operations are answered.
 * @throws Violation if an operation has waited longer than the manual allows, since its call or the last new view.
 */
export async function awaitAnswers(world: CostWorld, waits: readonly Wait[], blocksAhead: number): Promise<void> {
  const { replicas, parameters } = world.cluster;
  const blocks = PIPELINES * parameters.pipelineDepth + replicas.length + blocksAhead;
  const boundMs = TIMEOUTS * parameters.requestTimeoutTicks * TICK_MS + blocks * BLOCK_MS;
  for (;;) {
    const viewsMs = [...world.viewsEntered.values()].map(({ atMs }) => atMs);
    // At most f primaries in a row are faulty, so further views excuse nothing.
    const excusesMs = viewsMs.slice(0, world.cluster.f);
    for (const { fromMs, untilMs } of waits) {
      const endMs = Math.min(untilMs, world.nowMs);
      const waitedMs = endMs - Math.max(fromMs, ...excusesMs.filter((atMs) => atMs < endMs));
      if (waitedMs > boundMs)
        throw new Violation("liveness", "wait", `an operation has waited more than ${boundMs} ms under one primary`);
    }
    if (waits.every(({ untilMs }) => untilMs < Infinity)) return;
    await world.run(POLL_MS);
  }
}
