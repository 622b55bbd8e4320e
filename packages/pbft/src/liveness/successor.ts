/** Chooses the next view. A replica that cannot lead is skipped, because its turn would cost a timeout in every cycle. */
import type { View } from "@narses/core";
import { primaryOf, view as toView } from "@narses/core";
import type { Peer } from "../state/types.ts";
import { n, type Replica } from "../state/state.ts";

/** A peer lags if it has not reported a slot that executed here this many status intervals ago. It reports every 10. */
const LAG_INTERVALS = 30;

export function successorTick(r: Replica): void {
  if (r.tick - r.reached.tick >= LAG_INTERVALS * r.config.parameters.statusIntervalTicks)
    r.reached = { older: r.reached.newer, newer: r.executed, tick: r.tick };
}

/** Returns the next view whose primary is connected, keeps up and has no amnesia. At most f views are skipped. */
export function nextView(r: Replica, hasAmnesia: (peer: Peer) => boolean): View {
  const { f } = r.config.quorums;
  const absent = [...r.peers.values()].filter(
    ({ connected, reportedExecuted }) => connected === false || reportedExecuted < r.reached.older,
  );
  for (let next = toView(r.view + 1); next <= r.view + 1 + f; next = toView(next + 1)) {
    const peer = r.peers.get(primaryOf(next, n(r)));
    if (peer === undefined) return next;
    // If more than f peers seem absent, the fault is in this replica's own links.
    const isAbsent = absent.length <= f && absent.includes(peer);
    if (!isAbsent && !hasAmnesia(peer)) return next;
  }
  return toView(r.view + 1);
}
