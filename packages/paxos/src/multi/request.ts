/** Forwards waiting requests to the leader or, at the leader, proposes them. It runs in every step. */
import type { Batch } from "@narses/core";
import { batchBytes, considerRequests, handedOn, startQueue } from "@narses/crash";
import { next, put, votesAfter } from "./log.ts";
import { post, type Replica, stableSeq } from "./state.ts";

export function routeRequests(r: Replica): void {
  if (r.leader === undefined) return;
  startQueue(r, r.promised, r.role === "leader" ? [...votesAfter(r.log, r.executed)] : []);
  if (r.role !== "leader") for (const bundle of handedOn(r)) post(r, r.leader, { type: "forward", bundle });
  else
    considerRequests(r, {
      open: () => [...votesAfter(r.log, r.executed)],
      get last() {
        return r.log.last;
      },
      stable: stableSeq(r),
      batchBytes: () => batchBytes(r, r.peers.values(), r.sizes.decision),
      propose: (bundles) => propose(r, r.tools.makeBatch(r.config.epoch, r.wallMs, bundles)),
    });
}

function propose(r: Replica, batch: Batch): void {
  const vote = { seq: next(r.log.last), ballot: r.promised, batch };
  put(r.log, vote);
  r.fresh.push(vote);
}
