/** Warms a cluster up, loads it in rounds, and reports the median and the range of each figure. */
import { CommandError, EXIT, refusalOf, type CommandContext } from "@narses/cli";
import type { Client } from "@narses/client";
import { sum } from "../complexity/index.ts";
import { generate, type Load, type LoadClient, type LoadReport } from "./generator.ts";
import { limitsOf, percent, watchMachine, type Limit, type MachineUse } from "./machine.ts";
import { haveOnePrimary, PATIENCE_MS, primaryOf, slowdownOf, type Processes } from "./processes.ts";
import type { Sample } from "./replica-process.ts";
import type { Target } from "./target.ts";

/** The warm-up checks its progress this often. */
const WARM_UP_STEP_MS = 500;
/** Refusals with more different codes than this are counted together. */
const CODES_MAX = 32;
const BACKLOG_NOTE_MS = 3_000;
/** A rate counts as reached from this share on. */
const REACHED = 0.9;

export interface Plan {
  readonly load: Omit<Load, "durationMs">;
  readonly rounds: number;
  readonly roundMs: number;
  /** The warm-up ends after this many slots or after `warmUpMs`, whichever comes first. */
  readonly warmUpSlots: number;
  readonly warmUpMs: number;
  readonly killsPrimary: boolean;
  /** A sweep of rates is meant to pass the point of saturation, so there an overload is a result and no failure. */
  readonly mayOverload: boolean;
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
  /** The frames between replicas, except STATUS. This and the next three are NaN for a cluster that already ran. */
  readonly messagesPerBatch: number;
  readonly viewChanges: number;
  /** The view changes that were not planned rotations. */
  readonly failedViews?: number;
  /** The resident memory of the largest replica. */
  readonly rssBytes: number;
  readonly machine: MachineUse;
  readonly limits: readonly Limit[];
  /** The latency of the first operation after the primary was killed, and the slots since the checkpoint then. */
  readonly pause?: Readonly<Record<"ms" | "slots", number>>;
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
    const problem =
      `${failed} operations got no result, so the figures would be wrong. ` +
      `If the cluster is overloaded, lower the load or raise --timeout. The first failure: ${firstFailure}`;
    throw new CommandError("BENCH_FAILED", EXIT.unreachable, problem, { failed });
  }
  if (shed > 0)
    throw new CommandError(
      "BENCH_FAILED",
      EXIT.unreachable,
      "the cluster or this machine cannot keep up; lower --rate, or list several rates to see where it saturates",
      { shed },
    );
}

/** A view change grows with the slots since the last checkpoint, so every cluster fails halfway to its next one. */
async function pauseAfterKill(
  processes: Processes,
  submit: () => Promise<number>,
): Promise<Record<"ms" | "slots", number>> {
  const { checkpointInterval } = processes.cluster.parameters;
  const halfway = checkpointInterval >> 1;
  let seq = await submit();
  // Timers and heartbeats take slots too, so an operation may never get exactly this one.
  const last = halfway + Math.ceil((seq - halfway) / checkpointInterval) * checkpointInterval;
  while (seq < last) seq = await submit();
  // A rotation may be under way.
  const killed = processes.kill(primaryOf(await processes.until("agree on a primary", haveOnePrimary)));
  const killedMs = performance.now();
  await killed;
  await submit();
  return { ms: performance.now() - killedMs, slots: seq % checkpointInterval };
}

function rateLimits({ load: { arrival }, roundMs }: Plan, reports: readonly LoadReport[]): Limit[] {
  if (arrival.type === "closed") return [];
  const due = (arrival.operationsPerSecond * reports.length * roundMs) / 1_000;
  const measured = sum(reports.map(({ operations }) => operations));
  // The last operation of a round is answered after its end, even without a queue.
  const seconds = sum(reports.map((one) => Math.max(roundMs / 1_000, one.seconds - one.latency.p50 / 1_000)));
  if (
    measured / seconds >= REACHED * arrival.operationsPerSecond &&
    reports.every(({ failed, shed }) => failed + shed === 0)
  )
    return [];
  const message =
    `The offered rate was not sustained, and the figures cover ${percent(measured / due)} of the operations that ` +
    "were due. The latency is that of a growing queue. Lower --rate, or add --clients.";
  return [{ code: "RATE_MISSED", message }];
}

/** Returns by how much a figure has grown at each replica. */
const grown = (before: readonly Sample[], after: readonly Sample[], of: (sample: Sample) => number): number[] =>
  after.length === 0 ? [NaN] : after.map((sample, i) => of(sample) - of(before[i] ?? sample));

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
    const late = "the load has ended, but operations are still unanswered; each may take until --timeout";
    const timer = setTimeout(() => output.progress(late, true), durationMs + BACKLOG_NOTE_MS);
    const report = await generate(clients, { ...plan.load, durationMs, signal }, nextUnit).finally(() =>
      clearTimeout(timer),
    );
    signal.throwIfAborted();
    if (!plan.mayOverload || report.operations === 0) requireAnswered(report);
    return report;
  };
  const warmUpEndMs = performance.now() + plan.warmUpMs;
  while (answers.slots < plan.warmUpSlots && performance.now() < warmUpEndMs) {
    output.progress(`warming up: ${answers.slots} of ${plan.warmUpSlots} slots`, answers.slots === 0);
    await run(WARM_UP_STEP_MS);
  }
  const warmUpSlots = answers.slots;
  answers.refused.clear();
  const { processes } = target;
  const sample = async (): Promise<readonly Sample[]> => (await processes?.sample()) ?? [];
  const first = await sample();
  const machineUse = watchMachine();
  const reports: LoadReport[] = [];
  const rounds: Round[] = [];
  let last = first;
  while (rounds.length < plan.rounds) {
    output.progress(`round ${rounds.length + 1} of ${plan.rounds}`, true);
    const before = last;
    const report = await run(plan.roundMs);
    last = await sample();
    reports.push(report);
    const { operations, seconds, latency } = report;
    rounds.push({
      operations,
      // At a fixed rate, the last answer can come well before the end of the round.
      operationsPerSecond: operations / Math.max(seconds, plan.roundMs / 1_000),
      p50Ms: latency.p50,
      p99Ms: latency.p99,
      maxMs: latency.max,
      cpuUs: sum(grown(before, last, ({ cpuUs }) => cpuUs)) / operations,
    });
  }
  const machine = machineUse(sum(grown(first, last, ({ cpuUs }) => cpuUs)));
  const limits = [...rateLimits(plan, reports), ...limitsOf(machine)];
  const slowdown = slowdownOf(processes?.cluster.replicas.length ?? 0);
  if (slowdown > 1)
    limits.push({
      code: "TIME_SLOWED",
      message: `${slowdown} replicas shared each core, so their timers ran ${slowdown} times slower.`,
    });
  const messages = sum(
    grown(first, last, ({ counters: { sent } }) => sum(Object.values(sent)) - sent.status - sent["block-report"]),
  );
  const measurement = {
    warmUpSlots,
    rounds,
    refused: Object.fromEntries(answers.refused),
    messagesPerBatch: messages / Math.max(...grown(first, last, ({ counters }) => counters.slotsExecuted)),
    viewChanges: Math.max(...grown(first, last, ({ counters }) => counters.viewChanges)),
    failedViews: Math.max(...grown(first, last, ({ counters }) => counters.viewChanges - (counters.rotations ?? 0))),
    rssBytes: processes === undefined ? NaN : Math.max(...last.map(({ rssBytes }) => rssBytes)),
    machine,
    limits,
  };
  if (!plan.killsPrimary || processes === undefined) return measurement;
  output.progress("killing the primary halfway between two checkpoints", true);
  const pause = await pauseAfterKill(processes, async () => {
    await clients[0]?.submit(nextUnit(0), PATIENCE_MS);
    return answers.lastSeq;
  });
  return { ...measurement, pause };
}
