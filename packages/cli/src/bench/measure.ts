/** Warms a cluster up, loads it in rounds, and reports the median and the range of each figure. */
import type { Client } from "@narses/client";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, refusalOf } from "../failure.ts";
import { generate, type Load, type LoadClient, type LoadReport } from "./generator.ts";
import type { Target } from "./target.ts";

/** The warm-up checks its progress this often. */
const WARM_UP_STEP_MS = 500;
/** Refusals with more different codes than this are counted together. */
const CODES_MAX = 32;

export interface Plan {
  readonly load: Omit<Load, "durationMs">;
  readonly rounds: number;
  readonly roundMs: number;
  /** The warm-up ends after this many slots or after `warmUpMs`, whichever comes first. */
  readonly warmUpSlots: number;
  readonly warmUpMs: number;
}

export interface Round {
  readonly operations: number;
  readonly operationsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** The CPU time of all replicas per operation. It is NaN for a cluster that already ran. */
  readonly cpuUs: number;
}

export interface Measurement {
  readonly warmUpSlots: number;
  readonly rounds: readonly Round[];
  /** The number of measured operations that the application refused, by code. */
  readonly refused: Readonly<Record<string, number>>;
}

/** Counts what the answers say. A refusal is an answer, because the cluster has ordered and executed the operation. */
class Answers {
  readonly refused = new Map<string, number>();
  firstSeq = Infinity;
  lastSeq = 0;

  get slots(): number {
    return Math.max(0, this.lastSeq - this.firstSeq + 1);
  }

  through(client: Client): LoadClient<unknown> {
    return {
      submit: async (operations, timeoutMs) => {
        for (const answer of await client.submitMany(operations, { timeoutMs }))
          this.#saw(answer.status === "fulfilled" ? answer.value.seq : this.#refusal(answer.reason));
      },
      resent: () => client.status().retransmissions,
      close: () => client.close(),
    };
  }

  #refusal(error: unknown): number {
    const refusal = refusalOf(error);
    if (refusal === undefined) throw error;
    const code = this.refused.has(refusal.code) || this.refused.size < CODES_MAX ? refusal.code : "(other codes)";
    this.refused.set(code, (this.refused.get(code) ?? 0) + 1);
    return refusal.seq;
  }

  #saw(seq: number): void {
    this.firstSeq = Math.min(this.firstSeq, seq);
    this.lastSeq = Math.max(this.lastSeq, seq);
  }
}

function requireAnswered({ failed, shed, firstFailure }: LoadReport): void {
  if (failed > 0) {
    const problem = `${failed} operations got no result, so the figures would be wrong. The first failure: ${firstFailure}`;
    throw new CommandError("BENCH_FAILED", EXIT.unreachable, problem, { failed });
  }
  if (shed > 0)
    throw new CommandError("BENCH_FAILED", EXIT.unreachable, "the cluster cannot keep up; lower --rate", { shed });
}

export async function measure(
  { output, signal }: CommandContext,
  target: Target,
  plan: Plan,
  nextOperation: (client: number, keys: readonly string[]) => unknown,
): Promise<Measurement> {
  const answers = new Answers();
  const clients = target.clients.map((client) => answers.through(client));
  const nextUnit = (client: number): unknown[] =>
    Array.from({ length: plan.load.unit }, () => nextOperation(client, target.keys));
  const run = async (durationMs: number): Promise<LoadReport> => {
    const report = await generate(clients, { ...plan.load, durationMs, signal }, nextUnit);
    signal.throwIfAborted();
    requireAnswered(report);
    return report;
  };
  const warmUpEndMs = performance.now() + plan.warmUpMs;
  while (answers.slots < plan.warmUpSlots && performance.now() < warmUpEndMs) {
    output.progress(`warming up: ${answers.slots} of ${plan.warmUpSlots} slots`, answers.slots === 0);
    await run(WARM_UP_STEP_MS);
  }
  const warmUpSlots = answers.slots;
  answers.refused.clear();
  const rounds: Round[] = [];
  while (rounds.length < plan.rounds) {
    output.progress(`round ${rounds.length + 1} of ${plan.rounds}`, true);
    const beforeUs = await target.cpuUs();
    const { operations, seconds, latency } = await run(plan.roundMs);
    rounds.push({
      operations,
      // At a fixed rate, the last answer can come well before the end of the round.
      operationsPerSecond: operations / Math.max(seconds, plan.roundMs / 1_000),
      p50Ms: latency.p50,
      p99Ms: latency.p99,
      maxMs: latency.max,
      cpuUs: ((await target.cpuUs()) - beforeUs) / operations,
    });
  }
  return { warmUpSlots, rounds, refused: Object.fromEntries(answers.refused) };
}
