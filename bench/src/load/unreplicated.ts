/** Measures the benchmarks' application without replication, in one process. */
import type { Cell, Outcome } from "@narses/lab";
import type { BaselineReport, BaselineRequest } from "./load-spec.ts";
import type { Program } from "./program.ts";
import { loadChild } from "./stage.ts";

const CASES = [
  ["in memory, not durable", 1, false],
  ["log synced for every operation", 1, true],
  ["log synced for every 100 operations", 100, true],
] as const;

export async function unreplicated(program: Program, durationMs: number): Promise<Outcome> {
  const child = loadChild(program);
  const rows: Cell[][] = [];
  try {
    await child.ready;
    for (const [name, unit, durable] of CASES) {
      const request: BaselineRequest = { payloadBytes: 128, unit, durable, durationMs };
      await child.call("baseline", { ...request, durationMs: durationMs / 4 });
      const { operations, seconds, cpuUs } = await child.call<BaselineReport>("baseline", request);
      rows.push([name, operations / seconds, cpuUs / operations]);
    }
  } finally {
    await child.kill();
  }
  const title = "The same application without replication, signatures, receipts and authenticated state";
  return { summary: [{ title, columns: ["storage", "operations/s", "CPU µs/operation"], rows }] };
}
