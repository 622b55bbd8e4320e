/**
 * Measures the time from starting all replica processes together to the first committed operation. The client's process
 * is already running.
 */
import { rmSync } from "node:fs";
import { median, type Outcome } from "@narses/lab";
import { createHomes } from "./homes.ts";
import type { Child } from "./ipc.ts";
import type { LoadReport, LoadRequest, OpenRequest } from "./load-spec.ts";
import type { Program } from "./program.ts";
import type { BenchOptions } from "./shapes.ts";
import { loadChild, replicaChild } from "./stage.ts";

async function firstAnswerMs(program: Program, n: number): Promise<number> {
  const homes = await createHomes("narses", n, {});
  const load = loadChild(program);
  const replicas: Child[] = [];
  try {
    await load.ready;
    const startMs = performance.now();
    for (const [id, home] of homes.homes.entries()) {
      replicas.push(replicaChild(program, id, home));
    }
    await load.call("open", { cluster: homes.cluster, clients: 1, bundlesInFlight: 1 } satisfies OpenRequest);
    const request: LoadRequest = {
      arrival: { type: "closed", inFlight: 1 },
      unit: 1,
      payloadBytes: 128,
      durationMs: 60_000,
      operationsMax: 1,
    };
    await load.call<LoadReport>("run", request);
    return performance.now() - startMs;
  } finally {
    await Promise.all([load, ...replicas].map((child) => child.kill()));
    rmSync(homes.directory, { recursive: true, force: true });
  }
}

export async function startup({ program, tiny }: BenchOptions): Promise<Outcome> {
  const times: number[] = [];
  while (times.length < (tiny ? 1 : 3)) times.push(await firstAnswerMs(program, 4));
  const title = "From starting four PBFT replicas to the first committed operation";
  return { summary: [{ title, columns: ["starts", "median ms"], rows: [[times.length, median(times)]] }] };
}
