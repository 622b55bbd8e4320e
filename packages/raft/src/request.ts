/** Forwards waiting requests to the leader or, at the leader, appends them to the log. It runs in every step. */
import type { Bundle } from "@narses/core";
import { batchBytes, considerRequests, handedOn, startQueue } from "@narses/crash";
import { lastOf, next } from "./log.ts";
import type { Entry } from "./messages.ts";
import { latest, post, type Replica } from "./state.ts";

export function routeRequests(r: Replica): void {
  if (r.leader === undefined) return;
  startQueue(r, r.view, r.role === "leader" ? inFlight(r) : []);
  if (r.role === "leader") propose(r);
  else for (const bundle of handedOn(r)) post(r, r.leader, { type: "forward", bundle });
}

/** Returns the entries that were proposed or inherited and are not executed yet. */
const inFlight = ({ log, executed }: Replica): readonly Entry[] => log.entries.slice(executed - log.base.seq);

function propose(r: Replica): void {
  // A new leader appends a null batch, because entries of earlier terms are decided only with an entry of its own term.
  if (r.first === undefined) r.first = add(r, undefined);
  if (r.handOver !== undefined) return;
  considerRequests(r, {
    open: () => inFlight(r),
    get last() {
      return lastOf(r.log).seq;
    },
    stable: latest(r).seq,
    batchBytes: () => batchBytes(r, r.peers.values(), r.config.quorums.strong),
    propose: (bundles) => void add(r, bundles),
  });
}

function add(r: Replica, bundles: readonly Bundle[] | undefined): Entry["seq"] {
  const entry: Entry = {
    seq: next(lastOf(r.log).seq),
    term: r.term,
    batch: bundles && r.tools.makeBatch(r.config.epoch, r.wallMs, bundles),
  };
  r.log.entries.push(entry);
  r.fresh.push(entry);
  return entry.seq;
}
