/**
 * Runs one simulation: it draws a plan, injects faults for a while, heals them and then waits for the cluster to
 * recover. `SimResult` describes how the run ended.
 */
import process from "node:process";
import { oldestVersionOf, replicaId, versionOf, type StateMachine } from "@narses/core";
import { actByAct } from "./adversaries/act-by-act.ts";
import { weightedPolicies, needsWholeReplica, POLICIES } from "./adversaries/index.ts";
import { Conspiracy } from "./adversaries/conspiracy.ts";
import { isStateMachine, type Application, type Invariant, type NextOperation } from "./application.ts";
import { diskId, policyId } from "./coverage/catalogue.ts";
import type { Counts } from "./coverage/coverage.ts";
import { watchPolicy } from "./coverage/watch-policy.ts";
import { isServed } from "./clients/habits.ts";
import type { DiskHealth } from "./disks/disk-health.ts";
import { EngineWorld } from "./engine/engine-world.ts";
import { isOn } from "./features/features.ts";
import { nothingSucceeded } from "./history/results.ts";
import { Nemesis, TROUBLES, type Trouble } from "./faults/nemesis.ts";
import {
  type FaultKind,
  livenessBudgetMs,
  OUTSTANDING_MAX,
  planRun,
  viewsBudget,
  votingBudgetMs,
  withByzantineReplicas,
  type RunPlan,
  type SimOptions,
} from "./options.ts";
import type { Random } from "./base/random.ts";
import { ReplicaWorld } from "./replica/replica-world.ts";
import { type FailureKind, Violation } from "./base/violation.ts";
import type { Counters, World } from "./world.ts";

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

/** The maximum number of events in a run. A longer run fails with a liveness violation instead of hanging. */
const EVENTS_MAX = 5_000_000;
/** The number of bundles that each client submits after healing, so that the cluster must show new progress. */
const PROBES = 2;
/** The number of bundles that each client submits at the end of a run with an upgrade. */
const UPGRADE_PROBES = 8;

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
 * const app = defineStateMachine<number, number>({
 *   apply(amount, { store }) {
 *     const total = ((store.get("total") as number | undefined) ?? 0) + amount;
 *     store.put("total", total);
 *     return total;
 *   },
 * });
 * const result = await simulate(app, { seed: 42, n: 4, faults: "crash", operation: (random) => random.int(1, 9) });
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

/** Simulates an application, and leaves it to the caller to warn if no operation succeeded. */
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
  /** The number of replicas. This is an alias of `n`, which wins if both are given. */
  readonly replicas?: number;
}

function applicationOf(
  app: unknown,
  { operation, genesis, invariant, upgrade }: Partial<AppOptions> = {},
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
    throw new RangeError("to simulate an upgrade, give the application an `oldestVersion` below its `version`");
  return { app, operation, genesis: genesis ?? null, invariant };
}

async function simulateWith(
  application: Application | undefined,
  options: SimOptions & Pick<AppOptions, "replicas">,
): Promise<SimResult> {
  const n = options.n ?? options.replicas;
  const asked: SimOptions = { ...options, ...(n !== undefined && { n }) };
  return runReplicas(planRun(application === undefined ? asked : withByzantineReplicas(asked)), application);
}

async function runReplicas(plan: RunPlan, application?: Application): Promise<SimResult> {
  // Enable the same features as `narses init`, so that an application can use all of them.
  const parameters = { ...plan.parameters, eventsOnce: true, ...(application !== undefined && { orderedKeys: true }) };
  const run = new Run(new ReplicaWorld({ ...plan, parameters }, application));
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
      this.recoveryMs = yield* run(world);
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

/** Creates the nodes, adversaries and clients. Returns one line for each faulty replica, with its kind of fault. */
function assemble(world: World): readonly string[] {
  const { plan } = world;
  const { n } = plan.quorums;
  const random = world.random.split("cast");
  const ids = Array.from({ length: n }, (_, id) => replicaId(id));
  // Half of the runs make the first primaries faulty, because a faulty primary does the most harm.
  const order = random.chance(0.5) || isOn(plan.features, "leases", 0) ? ids : random.shuffle(ids);
  const villains = new Set(order.slice(0, plan.byzantine));
  const conspiracy = new Conspiracy(
    random,
    ids.filter((id) => !villains.has(id)),
  );
  const cast: string[] = [];
  for (const id of ids) {
    if (!villains.has(id)) {
      world.addNode(id, "", "none");
      continue;
    }
    const fault = plan.faultyAs.length === 0 ? "liar" : random.pick(plan.faultyAs);
    if (fault !== "liar") {
      cast.push(`r${id}: ${fault}`);
      world.addNode(id, "", fault);
      continue;
    }
    const roles = drawRoles(world, random);
    cast.push(`r${id}: ${roles.join(", ")}`);
    const twins = roles.includes("twins") ? ["a", "b"] : [""];
    for (const suffix of twins) {
      const node = world.addNode(id, suffix, "liar");
      for (const role of roles) {
        if (role === "twins") continue;
        const powers = world.powersOf(node, conspiracy, `${node.name} ${role}`);
        node.policies.push(
          actByAct(
            watchPolicy(POLICIES[role](powers), () => world.coverage.sometimes(policyId(role))),
            powers.random,
          ),
        );
      }
    }
  }
  for (let i = 0; i < plan.clients; i++) world.addClient(undefined);
  for (const habit of plan.habits) world.addClient(habit);
  if (plan.changes !== undefined) world.addAdministrator();
  return cast;
}

function drawRoles({ plan, clientBytes }: World, random: Random): readonly RunPlan["policies"][number][] {
  const usable = weightedPolicies(
    plan.policies.filter((name) => clientBytes !== undefined || !needsWholeReplica(name)),
  );
  const first = random.pick(usable);
  const second = random.pick(usable);
  return first === second || random.chance(0.6) ? [first] : [first, second];
}

const TROUBLES_OF: Readonly<Record<FaultKind, readonly Trouble[]>> = {
  none: [],
  crash: ["lives", "moments"],
  network: ["links"],
  disk: ["disks", "lives", "moments"],
  clock: ["clocks", "links"],
  byzantine: [],
  all: TROUBLES,
};

/** @returns the virtual milliseconds from healing to convergence, or undefined if the plan does not check liveness. */
function* run(world: World): Generator<undefined, number | undefined> {
  const { plan, scheduler } = world;
  const chaosUs = plan.chaosMs * 1000;
  const nemesis = new Nemesis(world, {
    troubles: TROUBLES_OF[plan.faults],
    reordering: plan.faults === "byzantine",
    untilUs: chaosUs,
    wipes: plan.wipes,
    changes: plan.changes,
  });
  for (const node of world.nodes)
    scheduler.after(world.random.split(`boot ${node.name}`).int(0, plan.bootSpreadUs), () => node.start());
  nemesis.start();
  const load = { over: false };
  for (const client of world.clients) keepSubmitting(world, client.options.index, load);
  while (scheduler.now < chaosUs && scheduler.next(chaosUs)) {
    yield;
    checkEvents(world);
  }
  scheduler.now = Math.max(scheduler.now, chaosUs);
  nemesis.heal();
  if (!plan.liveness) return undefined;
  for (const client of world.clients)
    for (let i = 0; i < PROBES; i++) scheduler.after(i * 50_000, () => client.submit());
  scheduler.after(PROBES * 50_000, () => {
    load.over = true;
  });
  const recoveryMs = yield* settle(world, chaosUs, load);
  yield* untilAllVote(world);
  if (plan.upgrade === true) yield* useNewRules(world);
  return recoveryMs;
}

/** The upgrade may complete only after the load has ended, so the clients submit some more. */
function* useNewRules(world: World): Generator<undefined> {
  const { scheduler } = world;
  const load = { over: false };
  for (const client of world.clients) {
    keepSubmitting(world, client.options.index, load);
    for (let i = 0; i < UPGRADE_PROBES; i++) scheduler.after(i * 50_000, () => client.submit());
  }
  scheduler.after(UPGRADE_PROBES * 50_000, () => {
    load.over = true;
  });
  yield* settle(world, scheduler.now, load);
}

function keepSubmitting(world: World, index: number, load: { over: boolean }): void {
  const client = world.clients[index];
  if (client === undefined) return;
  const random = world.random.split(`load ${index}`);
  const meanUs = world.plan.thinkMeanMs * 1000;
  const retryUs = random.int(100_000, 400_000);
  let ordinal = 0;
  const submit = (): void => {
    world.scheduler.after(random.exponential(meanUs), () => {
      if (world.scheduler.now >= world.plan.chaosMs * 1000) return;
      // This draw is always true in a seeded run. A minimised scenario returns false to omit the bundle.
      const wanted = random.split(`bundle ${ordinal++}`).chance(1);
      if (wanted && client.waitingCount < OUTSTANDING_MAX) client.submit();
      submit();
    });
  };
  const retry = (): void => {
    world.scheduler.after(retryUs, () => {
      client.retransmit();
      if (!load.over || client.waitingCount > 0) retry();
    });
  };
  submit();
  retry();
}

/** Runs until every bundle of a correct client is answered and all correct replicas hold the same state. */
function* settle(world: World, healedUs: number, load: { readonly over: boolean }): Generator<undefined, number> {
  const { scheduler, plan } = world;
  const { book } = world;
  const budgetMs = (): number =>
    book.all.reduce((sum, { quorums, parameters }) => sum + livenessBudgetMs({ ...plan, quorums, parameters }), 0) *
    (book.isEnding ? 2 : 1);
  const atHealing = highestView(world);
  const viewsMax = viewsBudget(plan);
  for (;;) {
    if (load.over && unsettled(world).length === 0) return (scheduler.now - healedUs) / 1000;
    const highest = highestView(world);
    const views = changesOf(world, highest - Math.max(atHealing, book.ofView(highest).firstView));
    if (views > viewsMax) {
      const ms = Math.round((scheduler.now - healedUs) / 1000);
      throw new Violation(
        "liveness",
        "views",
        `the cluster went through ${views} views in the ${ms} ms since the faults ended, but the limit is ${viewsMax}`,
      );
    }
    // Run a batch of events between two checks, because a check costs more than an event.
    for (let i = 0; i < 50; i++) {
      if (!scheduler.next(healedUs + budgetMs() * 1000)) {
        throw new Violation(
          "liveness",
          "liveness",
          `the cluster has not converged ${budgetMs()} ms after the faults ended: ${unsettled(world).join("; ")}`,
        );
      }
      yield;
      checkEvents(world);
    }
  }
}

/**
 * Runs until all correct replicas are active in the same view and able to vote. Usually they already are when this
 * function is called.
 */
function* untilAllVote(world: World): Generator<undefined> {
  const budgetMs = votingBudgetMs(world.plan);
  const deadline = world.scheduler.now + budgetMs * 1000;
  for (;;) {
    const notVotingYet = notVoting(world);
    if (notVotingYet.length === 0) return;
    for (let i = 0; i < 50; i++) {
      if (!world.scheduler.next(deadline))
        throw new Violation(
          "liveness",
          "liveness",
          `${budgetMs} ms after all requests were served, some correct replicas still do not vote: ` +
            notVotingYet.join("; "),
        );
      yield;
      checkEvents(world);
    }
  }
}

function notVoting(world: World): readonly string[] {
  const view = highestView(world);
  return world.correct.flatMap((node) => {
    const status = node.status();
    if (status?.active === true && status.view === view && status.silence === undefined) return [];
    return [
      `${node.name} in v${status?.view}${status?.active === true ? "" : " inactive"} waits for ${status?.waitingFor.join(", ")}`,
    ];
  });
}

const highestView = (world: World): number => Math.max(0, ...world.correct.map((node) => node.status()?.view ?? 0));

/**
 * Converts a difference of views to a number of leader changes. With Raft and Multi-Paxos, a view number encodes both a
 * term (or ballot round) and its leader, so each term spans n views.
 */
const changesOf = ({ plan }: World, views: number): number =>
  plan.engine === undefined ? views : Math.floor(views / plan.quorums.n);

/** Describes everything that must still happen before the run has converged. The list is empty if nothing is left. */
function unsettled(world: World): readonly string[] {
  const pending = [...world.pending];
  for (const client of world.clients) {
    if (isServed(client.options.habit) && client.waitingCount > 0)
      pending.push(`client ${client.options.index} waits for ${client.waitingFor.join(", ")}`);
  }
  if (world.book.isEnding) pending.push(`epoch ${world.book.current.number} has not ended yet`);
  const late = world.correct.filter(({ epoch }) => epoch !== world.book.current.number);
  if (late.length > 0)
    pending.push(
      `some replicas have not entered epoch ${world.book.current.number}: ` +
        `${late.map(({ name, epoch }) => `${name} is in ${epoch ?? "none"}`).join(", ")}`,
    );
  const heads = new Set(world.correct.map((node) => node.head?.head));
  if (heads.size > 1)
    pending.push(
      "correct replicas have different last blocks: " +
        `${world.correct.map((node) => `${node.name} n${node.head?.seq}`).join(", ")}`,
    );
  if (pending.length === 0) return pending;
  for (const node of world.correct) {
    const status = node.status();
    if (status === undefined) continue;
    const at = `v${status.view}${status.active ? "" : " inactive"} h${status.stableSeq} n${status.executedSeq}`;
    pending.push(`${node.name}: ${at} waits for ${status.waitingFor.join(", ") || "nothing"}`);
  }
  return pending;
}

function checkEvents(world: World): void {
  if (world.failure !== undefined) throw world.failure;
  if (world.scheduler.events > EVENTS_MAX)
    throw new Violation("liveness", "liveness", `the run did not end within ${EVENTS_MAX} events`);
}
