/** The pages of the admin endpoint, for each phase in the life of a replica's process. */
import type { Health, Metrics, ReplicaStatus, WhyReport } from "@narses/runtime";
import { jsonPage, probePage, textPage, type Page } from "@narses/gateway";

/** What a running replica instance reports. */
export interface Observed {
  health(): Health;
  status(): ReplicaStatus;
  why(): WhyReport;
  metrics(): Metrics;
}

const REASONS = {
  starting: "starting: the replica opens its stores, or moves to the next epoch",
  joining: "joining: the replica waits until a reconfiguration admits it",
  retired: "retired: the replica was removed from the cluster",
} as const;

/** The phases in which no replica instance runs. */
export type IdlePhase = keyof typeof REASONS;

/** Probes cannot hold a secret, so these pages tell everybody their verdict. Only an admitted client gets the details. */
export const PROBES: readonly string[] = ["/health", "/ready", "/live"];
/** These pages describe the replica in numbers. An endpoint that has no way to admit a client shows them to everybody. */
export const METRICS: readonly string[] = ["/metrics", "/voters"];
export const PAGES: readonly string[] = [...PROBES, "/status", "/why", ...METRICS];

/** Returns the part of a status that shows whether the cluster can spare a replica. */
const votersIn = ({ replica, n, quorum, voters, head, engine, peers }: ReplicaStatus): object => ({
  replica,
  n,
  quorum,
  voters,
  head: { seq: head.seq },
  engine: { name: engine.name, primary: engine.primary, statusRoundMs: engine.statusRoundMs },
  peers: peers.map((peer) => ({ replica: peer.replica, executedSeq: peer.executedSeq })),
});

function probe(path: string, replica: Observed | IdlePhase, isAdmitted: boolean): Page {
  const isIdle = typeof replica === "string";
  if (path === "/live") return probePage(true, { live: true, phase: isIdle ? replica : "running" });
  const found = isIdle ? { healthy: false, ready: false, reasons: [REASONS[replica]] } : replica.health();
  const { healthy, ready } = found;
  return probePage(path === "/ready" ? ready : healthy, isAdmitted ? found : { healthy, ready });
}

/** Answers for one of `PAGES`, or for "/". */
export async function answer(path: string, replica: Observed | IdlePhase, isAdmitted: boolean): Promise<Page> {
  if (path === "/") return jsonPage(200, { endpoints: PAGES });
  if (PROBES.includes(path)) return probe(path, replica, isAdmitted);
  if (typeof replica === "string") return jsonPage(503, { error: REASONS[replica], phase: replica });
  if (path === "/status") return jsonPage(200, replica.status());
  if (path === "/voters") return jsonPage(200, votersIn(replica.status()));
  if (path === "/why") return jsonPage(200, replica.why());
  const metrics = replica.metrics();
  return textPage(200, await metrics.render(), metrics.contentType);
}
