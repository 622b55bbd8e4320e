/**
 * Runs one simulation: it draws a plan, injects faults for a while, heals them and then waits for the cluster to
 * recover. `SimResult` describes how the run ended.
 */
import process from "node:process";
import { oldestVersionOf, versionOf, type StateMachine } from "@narses/core";
import { isStateMachine } from "@narses/rules";
import type { Application, Invariant, NextOperation } from "./application.ts";
import { diskId } from "./coverage/catalogue.ts";
import type { Counts } from "./coverage/coverage.ts";
import type { DiskHealth } from "./disks/disk-health.ts";
import { EngineWorld } from "./engine/engine-world.ts";
import { nothingSucceeded } from "./history/results.ts";
import { optionsFor, planRun, type RunPlan, type SimOptions } from "./options.ts";
import { ReplicaWorld } from "./replica/replica-world.ts";
import { type FailureKind, Violation } from "./base/violation.ts";
import type { Counters, World } from "./world.ts";
import { assemble } from "./cast.ts";
import { runPhases } from "./phases.ts";

export interface SimResult {
  readonly outcome: "ok" | FailureKind;
  /** The name of the oracle that failed the run. `detail` holds its message. Both are undefined on success. */
  readonly oracle: string | undefined;
  readonly detail: string | undefined;
  readonly plan: RunPlan;
  /** One line for each faulty replica, with its fault or its Byzantine policies. */
  readonly cast: readonly string[];
  readonly events: number;
  readonly virtualMs: number;
  /** The virtual time from healing to convergence. It is undefined if the run failed or did not check liveness. */
  readonly recoveryMs: number | undefined;
  /** The number of bundles that were answered, whether with results or with refusals. */
  readonly accepted: number;
  /** The number of executed operations by result, which is "ok" or the code of a refusal. */
  readonly results: Counts;
  /** The version of the application's rules at the end of the run. */
  readonly version: number | undefined;
  /** The number of reads that were answered without being ordered. */
  readonly reads: number;
  readonly counters: Readonly<Counters>;
  /** How often each protocol rule was used and each fault had an effect, by id in the coverage catalogue. */
  readonly coverage: Counts;
  readonly traceHash: string;
  readonly trace: readonly string[];
  /** The stack trace, if an exception ended the run. */
  readonly stack: string | undefined;
}

/**
 * Simulates a cluster of production replicas that runs the built-in counter application. The whole run happens in one
 * thread on virtual time. Every option that is not given is drawn from `options.seed`, and the same options give the
 * same trace.
 *
 * A failure inside the cluster never rejects the promise. The result reports it in `outcome` and `detail`.
 * @throws RangeError if an option is out of range.
 * @example
 * const result = await simulate({ seed: 42, n: 4, faults: "all" });
 * if (result.outcome !== "ok") throw new Error(result.detail);
 */
export function simulate(options: SimOptions): Promise<SimResult>;
/**
 * Simulates a cluster of production replicas that runs your state machine. Simulated clients submit the operations that
 * `options.operation` returns, while the simulator injects faults. Oracles check that the replicas agree and that the
 * clients' history is linearizable, which also exposes an application that is not deterministic.
 *
 * A failure inside the cluster never rejects the promise. The result reports it in `outcome` and `detail`. If no
 * operation succeeds, the process emits a warning. `assertSimulation` of `narses/testing` throws in both cases.
 * @throws TypeError if `app` has no `apply` function or `options.operation` is not a function.
 * @throws RangeError if an option is out of range.
 * @example
 * const result = await simulate(app, { seed: 42, operation });
 * if (result.outcome !== "ok") throw new Error(result.detail);
 */
export function simulate(app: StateMachine, options: AppOptions): Promise<SimResult>;
export async function simulate(first: StateMachine | SimOptions, second?: AppOptions): Promise<SimResult> {
  // An application passed without options must be reported as a mistake, and not be mistaken for options.
  if (second === undefined && !isStateMachine(first) && typeof first !== "function")
    return simulateWith(undefined, first);
  const result = await simulateQuietly(first, second);
  const warning =
    result.outcome === "ok" && result.version !== undefined ? nothingSucceeded(result.results) : undefined;
  if (warning !== undefined) process.emitWarning(`seed ${result.plan.seed}: ${warning}`);
  return result;
}

/** Simulates an application, and leaves it to the caller to warn. */
export function simulateQuietly(app: unknown, options: AppOptions | undefined): Promise<SimResult> {
  return simulateWith(applicationOf(app, options), options as AppOptions);
}

/** The options for simulating your own application. */
export interface AppOptions extends SimOptions {
  /** Returns the next operation of a client. */
  readonly operation: NextOperation;
  /**
   * The data passed to `app.genesis`, null by default. A function receives the public key of each simulated client, in
   * hex, and returns the data.
   */
  readonly genesis?: unknown;
  /** A rule that must hold after genesis, and after each operation, timer and upgrade. */
  readonly invariant?: Invariant | undefined;
  /** With `upgrade`, says that pending timers are meant to fail if the new schema refuses them, as `--fail-timers` does. */
  readonly failTimers?: boolean | undefined;
  /** The number of replicas. This is an alias of `n`, which wins if both are given. */
  readonly replicas?: number;
}

function applicationOf(
  app: unknown,
  { operation, genesis, invariant, upgrade, failTimers, clients }: Partial<AppOptions> = {},
): Application {
  if (!isStateMachine(app))
    throw new TypeError(
      "simulate needs a state machine, an object with a function `apply`: simulate(app, { seed, operation })",
    );
  if (typeof operation !== "function")
    throw new TypeError(
      "simulate needs options.operation, a function that gives a client's next operation: simulate(app, { seed, operation })",
    );
  if (upgrade === true && oldestVersionOf(app) === versionOf(app))
    throw new RangeError(
      "an upgrade needs two versions, so load a folder of rules files, or set an `oldestVersion` below the `version`",
    );
  if (typeof clients === "string")
    throw new TypeError(
      "`clients` is the number of simulated clients. To admit every key, pass parameters: { admitsByParty: false }",
    );
  return { app, operation, genesis: genesis ?? null, invariant, failTimers };
}

async function simulateWith(
  application: Application | undefined,
  options: SimOptions & Pick<AppOptions, "replicas">,
): Promise<SimResult> {
  const n = options.n ?? options.replicas;
  const asked: SimOptions = { ...options, ...(n !== undefined && { n }) };
  return runReplicas(planRun(application === undefined ? asked : optionsFor(application.app, asked)), application);
}

async function runReplicas(plan: RunPlan, application?: Application): Promise<SimResult> {
  const world = new ReplicaWorld(plan, application);
  if (plan.age !== undefined) await world.growOld(plan.age);
  const run = new Run(world);
  for (const step of run.steps()) {
    void step;
    // Let the promises that this event settled continue before the next event. None of them waits for real time or I/O.
    if (run.world.scheduler.takePromiseWork()) await settled();
  }
  return run.result();
}

/** Runs an existing plan. Recording and replaying a scenario use this function. */
export async function runPlan(
  plan: RunPlan,
  depth: "replica" | "engine",
  application?: Application,
): Promise<SimResult> {
  return depth === "engine" ? runEngines(plan) : runReplicas(plan, application);
}

function runEngines(plan: RunPlan): SimResult {
  if (plan.engine !== undefined)
    throw new RangeError(`the engine-only simulation supports only PBFT: run ${plan.engine} with whole replicas`);
  const run = new Run(new EngineWorld(plan));
  for (const step of run.steps()) void step;
  return run.result();
}

/**
 * Simulates a cluster of PBFT engines, each in a minimal runtime that passes messages as values. It is synchronous and
 * several times faster than {@link simulate}, but it does not exercise the production runtime, storage or wire format.
 * The result reports a failure inside the cluster in `outcome` and `detail`.
 * @throws RangeError if an option is out of range, or if `options.engine` is set.
 */
export function simulateEngine(options: SimOptions): SimResult {
  return runEngines(planRun(options));
}

/** Resolves once all pending promise callbacks of this thread have run. */
const settled = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

class Run {
  readonly world: World;
  private readonly cast: readonly string[];
  private failure: Violation | undefined;
  private recoveryMs: number | undefined;

  constructor(world: World) {
    this.world = world;
    this.cast = assemble(world);
  }

  /** Runs the simulation and yields after each event. */
  *steps(): Generator<undefined> {
    const { world } = this;
    try {
      this.recoveryMs = yield* runPhases(world);
      world.atEnd();
    } catch (error) {
      const failure =
        error instanceof Violation
          ? error
          : new Violation("crash", "simulator", error instanceof Error ? error.message : String(error), {
              cause: error,
            });
      this.failure = failure;
      world.note(undefined, `# ${failure.kind} (${failure.oracle}): ${failure.message}`);
    }
  }

  result(): SimResult {
    const { world, cast, failure, recoveryMs } = this;
    for (const { machine } of world.nodes) {
      for (const [fault, count] of Object.entries(machine?.disk.health.met ?? {}))
        if (count > 0) world.coverage.sometimes(diskId(fault as keyof DiskHealth["met"]));
    }
    const cause = failure?.cause;
    return {
      outcome: failure?.kind ?? "ok",
      oracle: failure?.oracle,
      detail: failure?.message,
      plan: world.plan,
      cast,
      events: world.scheduler.events,
      virtualMs: world.scheduler.now / 1000,
      recoveryMs,
      accepted: world.clients.reduce((sum, client) => sum + client.accepted, 0),
      results: world.report.results,
      version: world.report.version,
      reads: world.reads,
      counters: world.counters,
      coverage: world.coverage.all,
      traceHash: world.trace.hash,
      trace: world.trace.lines,
      stack: cause instanceof Error ? cause.stack : undefined,
    };
  }
}
