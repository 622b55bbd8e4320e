/**
 * Measures the latency of one operation at a time over a delayed network. It compares the message delays that an
 * operation waits for with the protocol's minimum.
 */
import type { Cell, Metric, Outcome } from "@narses/lab";
import { isInterrupted, runPart } from "../presets.ts";

const DELAYS_MS = [0, 50];
/**
 * Each cluster with its minimum number of message delays. PBFT needs request, pre-prepare, prepare, commit and reply.
 * Raft needs request, append, acknowledgement and reply.
 */
const CLUSTERS = [
  ["PBFT", "pbft, n = 4", 5],
  ["Raft", "raft, n = 3", 4],
] as const;

export async function distance(seconds: number): Promise<Outcome> {
  const rows: Cell[][] = [];
  const metrics: Record<string, Metric> = {};
  for (const delayMs of DELAYS_MS) {
    if (isInterrupted()) break;
    const line = `latency --engine pbft,raft --delay ${delayMs} --warm-up ${seconds} --rounds 1 --seconds ${seconds}`;
    const report = await runPart({ name: "distance", line });
    for (const [name, key, least] of CLUSTERS) {
      const p50 = report?.metrics[`${key}, latency`];
      if (p50 === undefined) continue;
      metrics[`${name}, ${delayMs} ms apart, p50`] = p50;
      // These clusters are not warm, so their own latency says nothing. Only what the delay adds is reported.
      const addedMs = p50.value - (metrics[`${name}, 0 ms apart, p50`]?.value ?? NaN);
      if (delayMs > 0) rows.push([name, delayMs, addedMs / (2 * delayMs), least / 2]);
    }
  }
  const table = {
    title: "One operation at a time, replicas and client apart",
    columns: ["cluster", "one-way delay, ms", "round trips", "protocol minimum"],
    rows,
    note: "The round trips are what the delay adds to the median latency, divided by twice the delay.",
  };
  return { summary: [table], metrics };
}
