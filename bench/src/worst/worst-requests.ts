/** Runs `bench worst`: it sends the most expensive valid requests, while a second client measures how long it waits. */
import { setTimeout as delay } from "node:timers/promises";
import type { BenchResult, Cell } from "@narses/lab";
import { KEY_VALUE_STORE, LEDGER, LOG } from "./applications.ts";
import { HEAP_MB, Processes, REPLICAS } from "./processes.ts";
import { CONSUL, ETCD, ZOOKEEPER } from "./services.ts";
import type { RunningSubject, Subject, WorstRequest } from "./subject.ts";

export const SUBJECTS: readonly Subject[] = [LOG, KEY_VALUE_STORE, LEDGER, ETCD, ZOOKEEPER, CONSUL];

const BYSTANDER_PAUSE_MS = 20;

interface Row {
  readonly answer: string;
  readonly tookMs: number;
  readonly waitMs: number;
  readonly viewChanges: number;
  readonly rssMb: number;
}

async function measure(processes: Processes, { bystander }: RunningSubject, request: WorstRequest): Promise<Row> {
  const viewChanges = (): Promise<number> =>
    processes.metric("narses_view_changes_total", "narses_view_rotations_total");
  const before = await viewChanges();
  await request.prepare?.();
  await bystander();
  const startedMs = performance.now();
  let tookMs: number | undefined;
  const watch = async (): Promise<number> => {
    let longestMs = 0;
    // The last write begins after the answer, so it also meets the work that the request has left behind.
    for (let isLast = false; !isLast; await delay(BYSTANDER_PAUSE_MS)) {
      isLast = tookMs !== undefined;
      const sentMs = performance.now();
      await bystander();
      longestMs = Math.max(longestMs, performance.now() - sentMs);
    }
    return longestMs;
  };
  const sending = request.send().finally(() => (tookMs = performance.now() - startedMs));
  const [answer, waitMs] = await Promise.all([sending, watch()]);
  if (processes.deaths > 0) throw new RangeError(`a process has died during "${request.name}"`);
  const rssMb = (await processes.metric("process_resident_memory_bytes")) / 1e6;
  return { answer, tookMs: tookMs ?? 0, waitMs, viewChanges: (await viewChanges()) - before, rssMb };
}

/** @throws RangeError if a process dies. */
export async function worstRequests(
  { tiny, only }: { readonly tiny: boolean; readonly only?: readonly string[] },
  progress: (text: string) => void,
): Promise<Pick<BenchResult, "summary" | "sections" | "metrics">> {
  const rows: Cell[][] = [];
  let longestMs = 0;
  let allViewChanges = 0;
  for (const subject of SUBJECTS.filter(({ name }) => only?.includes(name) ?? true)) {
    const processes = new Processes();
    let running: RunningSubject | undefined;
    try {
      running = await subject.start(processes, tiny);
      for (const request of running.requests) {
        const { answer, tookMs, waitMs, viewChanges, rssMb } = await measure(processes, running, request);
        progress(`${subject.name}, ${request.name}: ${answer}; the second client waited ${Math.round(waitMs)} ms`);
        rows.push([subject.name, request.name, answer, ...[tookMs, waitMs, viewChanges, rssMb].map(Math.round)]);
        longestMs = Math.max(longestMs, Math.round(waitMs));
        allViewChanges += viewChanges;
      }
    } finally {
      await running?.close();
      await processes.close();
    }
  }
  const table = {
    title: "The most expensive valid requests",
    columns: ["product", "request", "answer", "took ms", "second client's longest wait ms", "view changes", "RSS MB"],
    rows,
    note: `${REPLICAS} replicas share this machine. Each process has a heap of ${HEAP_MB} MB, and none has died. Rotations do not count as view changes.`,
  };
  return {
    summary: [table],
    sections: [],
    metrics: {
      "longest wait": { value: longestMs, unit: "ms", kind: "time", better: "lower" },
      "view changes": { value: allViewChanges, unit: "view changes", kind: "count", better: "lower" },
    },
  };
}
