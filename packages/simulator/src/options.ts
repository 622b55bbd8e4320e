/** Defines the options of a run and turns them into a plan. Every option that is not given is drawn from the seed. */
import {
  CATCH_UP_TICKS_MAX,
  DEFAULT_PARAMETERS,
  faultsTolerated,
  isSwitchedOn,
  oldestVersionOf,
  quorums,
  rulesAt,
  SWITCHES,
  todaysSwitches,
  type Application,
  type EngineName,
  type Parameters,
  type Quorums,
} from "@narses/core";
import { describeAge, type Age } from "./age/age.ts";
import { SESSION_WINDOW } from "./engine/app.ts";
import type { Fault } from "./faults/budget.ts";
import { describeTerrain, drawTerrain, type Terrain } from "./faults/terrain.ts";
import { type Habit, HABITS } from "./clients/habits.ts";
import {
  COMPACT_POLICY_NAMES,
  LINEAR_POLICY_NAMES,
  POLICY_NAMES,
  OTHER_MODE_POLICY_NAMES,
  type PolicyName,
} from "./adversaries/index.ts";
import type { OracleName } from "./oracles/index.ts";
import { CLOCK_SKEW_MS_MAX, describeFeatures, type FeaturePlan } from "./features/features.ts";
import { Random } from "./base/random.ts";

export const FAULT_KINDS = ["none", "crash", "network", "disk", "clock", "byzantine", "all"] as const;
/** The kind of faults that a run injects. `all` combines the other kinds. */
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface SimOptions {
  readonly seed: number | string;
  /** A simulation always has the rules of a new cluster, so this changes nothing. */
  readonly profile?: "current";
  /**
   * The ordering engine. The default is PBFT. With "raft" and "paxos", f is 0 and only clients may misbehave.
   * A run of the engine alone does not support this option.
   */
  readonly engine?: EngineName;
  /** The number of replicas, from 1 to 13. */
  readonly n?: number;
  readonly f?: number;
  readonly faults?: FaultKind;
  /**
   * The number of faulty replicas. If `faults` is "byzantine", "disk", "clock" or "all", the default is f minus
   * `wipes`, and otherwise it is 0. More than f is a negative control, in which safety may break.
   */
  readonly byzantine?: number;
  /** The policies that Byzantine replicas choose from. "twins" runs a replica twice under the same key. */
  readonly policies?: readonly (PolicyName | "twins")[];
  /** The number of correct replicas that lose their disk once and rejoin. Each counts against the fault budget. */
  readonly wipes?: number;
  /** The number of reconfigurations to attempt (of members, keys or parameters). By default it is drawn. */
  readonly changes?: number;
  /** Upgrades your application from its `oldestVersion` to its `version`, with a reconfiguration during the faults. */
  readonly upgrade?: boolean;
  /** With "application", `mayRead` of your application decides which clients may use the cluster. */
  readonly reads?: "application";
  /** The number of mirrors that follow whole replicas of the built-in counter. The replicas then prune old blocks. */
  readonly mirrors?: number;
  /** The virtual time during which faults are injected. After it, all faults heal. */
  readonly chaosMs?: number;
  readonly clients?: number;
  /**
   * Adds one misbehaving client per entry, on top of `clients`. By default the list is drawn if `faults` is "byzantine"
   * or "all", and is otherwise empty.
   */
  readonly habits?: readonly Habit[];
  readonly mergeVotes?: boolean;
  /** Whether to use real Ed25519 signatures. By default one run in a hundred does. */
  readonly realCrypto?: boolean;
  /**
   * These replace the drawn parameters, and the switches that a new cluster gets. With `compactViewChange: false`, the
   * run has the classic view change of the paper. `admitsByParty` is on for an application that begins with `partyOf`.
   */
  readonly parameters?: Partial<Parameters>;
  /** The number of final trace lines to keep in the result. The default is 0. */
  readonly traceLines?: number;
  /** Whether to check progress after healing. By default it is checked if the faults stay within the budget. */
  readonly liveness?: boolean;
  /**
   * The oracles that check the run. The default is all of them. A negative control selects a single oracle. The
   * engine's own invariants are always checked.
   */
  readonly oracles?: readonly OracleName[];
}

/** The options of a run after every random choice has been made. */
export interface RunPlan {
  readonly seed: string;
  readonly engine?: EngineName;
  readonly quorums: Quorums;
  readonly faults: FaultKind;
  readonly byzantine: number;
  readonly policies: readonly (PolicyName | "twins")[];
  readonly wipes: number;
  /** The number of reconfigurations to attempt. It is absent if there are none. */
  readonly changes?: number;
  readonly upgrade?: true;
  /** Present if the application decides in every epoch which keys may read, with `partyOf` or with `mayRead`. */
  readonly reads?: "application";
  /** The number of mirrors. It is absent if there are none. */
  readonly mirrors?: number;
  /** The features that the command line drew for each epoch. It is absent from the plans of `planRun`. */
  readonly features?: FeaturePlan;
  /** How old the cluster is when the run begins. Only the command line asks for it. */
  readonly age?: Age;
  readonly chaosMs: number;
  readonly clients: number;
  /** One misbehaving client per entry, on top of `clients`. */
  readonly habits: readonly Habit[];
  readonly mergeVotes: boolean;
  readonly realCrypto: boolean;
  readonly parameters: Parameters;
  readonly traceLines: number;
  readonly liveness: boolean;
  readonly oracles?: readonly OracleName[];
  /** The kinds of fault from which each faulty replica draws its own. */
  readonly faultyAs: readonly Exclude<Fault, "none">[];
  /**
   * If true, frames travel as byte streams through the real framing, and connections can break. Otherwise each frame
   * travels separately. This applies only to whole replicas.
   */
  readonly streams: boolean;
  /** The maximum fraction by which a timer clock runs fast or slow. */
  readonly driftMax: number;
  /** All replicas start within this time of each other. */
  readonly bootSpreadUs: number;
  /** The mean pause between two bundles of a client. */
  readonly thinkMeanMs: number;
  readonly operationsMax: number;
  /** The mean times to sync the log, to execute a slot and to make a checkpoint durable. */
  readonly syncMeanUs: number;
  readonly executionMeanUs: number;
  readonly checkpointMeanUs: number;
  readonly clockSkewMaxMs: number;
  /** Distances, narrow links and slow machines. Only some runs with faults have them. */
  readonly terrain?: Terrain;
  /** Creates the root source of randomness for the given path. If it is absent, the run uses a seeded generator. */
  readonly randomOf?: (path: string) => Random;
}

const N_MAX = 13;
/** The fault kinds in which a replica may lose its whole disk. */
const WIPING: ReadonlySet<FaultKind> = new Set(["crash", "disk", "all"]);

const FAULTY_AS: Readonly<Record<FaultKind, readonly Exclude<Fault, "none">[]>> = {
  none: [],
  crash: [],
  network: [],
  disk: ["amnesiac", "rotten"],
  clock: ["skewed"],
  byzantine: ["liar"],
  all: ["liar", "liar", "liar", "amnesiac", "rotten", "skewed"],
};

/**
 * Turns options into a complete plan without running it. Every option that is not given is drawn from the seed, so the
 * same options always give the same plan.
 * @throws RangeError if an option is out of range.
 */
export function planRun(options: SimOptions): RunPlan {
  refuseOtherProfile(options.profile);
  const seed = String(options.seed);
  const random = new Random(`seed ${seed}`).split("options");
  const { engine } = options;
  const n = options.n ?? random.pick(engine === undefined ? [1, 2, 3, 4, 4, 4, 4, 5, 6, 7, 7] : [1, 3, 3, 3, 4, 5, 5]);
  if (!Number.isSafeInteger(n) || n < 1 || n > N_MAX)
    throw new RangeError(`n must be an integer from 1 to ${N_MAX}, got ${n}`);
  const f = options.f ?? (engine === undefined ? faultsTolerated(n) : 0);
  if (engine !== undefined && f !== 0)
    throw new RangeError(`f must be 0 with ${engine}, which tolerates no Byzantine replicas, got ${f}`);
  // With a crash-tolerant engine, as many replicas may lose their disk as may crash.
  const losable = engine === undefined ? f : n - quorums(n, f).strong;
  const faults = options.faults ?? random.pick(FAULT_KINDS);
  const hostile = faults === "byzantine" || faults === "all";
  const hasFaultyReplicas = hostile || faults === "disk" || faults === "clock";
  const wipes =
    options.wipes ??
    (losable > 0 && options.byzantine === undefined && WIPING.has(faults) && random.split("wipes").chance(0.3) ? 1 : 0);
  const byzantine = options.byzantine ?? (hasFaultyReplicas ? Math.max(0, f - wipes) : 0);
  if (!Number.isSafeInteger(byzantine) || byzantine < 0 || byzantine > n)
    throw new RangeError(`byzantine must be an integer from 0 to n = ${n}, got ${byzantine}`);
  const isLinear = options.parameters?.linear === true;
  if (isLinear && engine !== undefined) throw new RangeError(`linear mode is for PBFT, and not for ${engine}`);
  const drawn = drawParameters(random.split("parameters"), hostile);
  const given = { ...drawn, ...todaysSwitches(engine), ...(isLinear && { fastReads: false }), ...options.parameters };
  const parameters = withoutIdleSwitches(given);
  // A reconfiguration needs a quorum, which is not guaranteed when the faults exceed the budget.
  const wanted = options.changes ?? random.split("changes").pick([0, 0, 1, 2, 3]);
  const changes = byzantine + wipes > losable ? 0 : Math.max(wanted, options.upgrade === true ? 1 : 0);
  const terrain = faults === "none" ? undefined : drawTerrain(random.split("terrain"), n);
  return {
    seed,
    ...(engine !== undefined && { engine }),
    quorums: quorums(n, f),
    faults,
    byzantine,
    policies: options.policies ?? defaultPolicies(parameters),
    wipes,
    ...(changes > 0 && { changes }),
    ...(options.upgrade === true && { upgrade: true }),
    ...(options.reads !== undefined && { reads: options.reads }),
    ...((options.mirrors ?? 0) > 0 && { mirrors: options.mirrors ?? 0 }),
    chaosMs: options.chaosMs ?? random.int(1_000, 3_000),
    clients: options.clients ?? random.int(1, 3),
    habits: options.habits ?? (hostile ? drawHabits(random.split("habits")) : []),
    mergeVotes: options.mergeVotes ?? random.chance(0.7),
    realCrypto: options.realCrypto ?? random.split("cryptography").chance(0.01),
    parameters:
      engine === undefined
        ? parameters
        : withLeases(random.split("leases"), {
            ...parameters,
            fastReads: false,
            largeBundleBytes: parameters.bundleBytesMax,
          }),
    traceLines: options.traceLines ?? 0,
    liveness: options.liveness ?? (byzantine <= f && byzantine + wipes <= losable),
    ...(options.oracles !== undefined && { oracles: options.oracles }),
    faultyAs: FAULTY_AS[faults],
    streams: random.split("streams").chance(0.5),
    driftMax: random.split("drift").pick(faults === "none" ? [0] : [0, 0.001, 0.1]),
    bootSpreadUs: random.split("boot").pick(faults === "none" ? [20_000] : [20_000, 20_000, 500_000]),
    thinkMeanMs: random.int(20, 120),
    operationsMax: random.int(1, 4),
    // In a run without faults, disks and execution keep up with the load, so any view change points to a problem.
    syncMeanUs: random.pick(faults === "none" ? [20, 100] : [20, 100, 1_000, 10_000]),
    executionMeanUs: random.pick(faults === "none" ? [0, 50] : [0, 50, 1_000, 20_000]),
    checkpointMeanUs: random.pick(faults === "none" ? [200, 5_000] : [200, 5_000, 50_000, 300_000, 2_000_000]),
    clockSkewMaxMs: random.pick([0, 10, 1_000, CLOCK_SKEW_MS_MAX]),
    ...(terrain !== undefined && { terrain }),
  };
}

/** @throws RangeError unless the option `profile` is absent or "current". Other rules must not be ignored silently. */
export function refuseOtherProfile(profile: unknown): void {
  if (profile === undefined || profile === "current") return;
  throw new RangeError(
    `a simulation has the rules of a new cluster, so remove the profile ${JSON.stringify(profile)}; ` +
      "to simulate other values, pass `parameters` to `simulate`",
  );
}

/** A configuration leaves out a switch while it is off. */
function withoutIdleSwitches(parameters: Parameters): Parameters {
  const kept = { ...parameters };
  for (const { name, current } of SWITCHES) if (current !== undefined && !isSwitchedOn(kept, name)) delete kept[name];
  return kept;
}

const defaultPolicies = ({ linear, compactViewChange }: Parameters): RunPlan["policies"] => [
  ...POLICY_NAMES,
  ...(linear === true ? LINEAR_POLICY_NAMES : []),
  ...(compactViewChange === true ? COMPACT_POLICY_NAMES : []),
  ...OTHER_MODE_POLICY_NAMES,
  "twins",
];

/** Returns the switches that every epoch keeps. */
function lastingSwitches(parameters: Parameters): Partial<Parameters> {
  const lasting = SWITCHES.filter(
    ({ current, isFixedAtCreation }) => isFixedAtCreation === true || current !== undefined,
  );
  const on = lasting.filter(({ name }) => isSwitchedOn(parameters, name));
  return Object.fromEntries(on.map(({ name }) => [name, parameters[name]]));
}

/** Enables leader leases in half of the runs whose timeouts allow them, unless `leaseTicks` is given. */
function withLeases(random: Random, { leaseTicks, ...parameters }: Parameters): Parameters {
  const { statusIntervalTicks, requestTimeoutTicks: most } = parameters;
  const least = 2 * statusIntervalTicks + CATCH_UP_TICKS_MAX + 1;
  const ticks = leaseTicks ?? (least <= most && random.chance(0.5) ? random.int(least, most) : 0);
  return ticks === 0 ? parameters : { ...parameters, leaseTicks: ticks };
}

/** Adjusts the options for a user's application. */
export const optionsFor = (app: Application, options: SimOptions): SimOptions =>
  withByzantineReplicas(withAdmission(app, options));

/** Like a new cluster beyond loopback, a run admits by party if the application's first rules have `partyOf`. */
function withAdmission(app: Application, options: SimOptions): SimOptions {
  const rules = rulesAt(app, oldestVersionOf(app));
  const { admitsByParty = rules.partyOf !== undefined } = options.parameters ?? {};
  const judge = admitsByParty ? "partyOf" : "mayRead";
  if (!admitsByParty && options.reads === undefined) return options;
  if (rules[judge] === undefined)
    throw new RangeError(`these options let ${judge} decide who reads, so add that function to the application`);
  return {
    ...options,
    reads: "application",
    parameters: { ...options.parameters, ...(admitsByParty && { admitsByParty }) },
  };
}

/** If the user asks for Byzantine faults and the drawn cluster is too small to have any, it gets four replicas. */
function withByzantineReplicas(options: SimOptions): SimOptions {
  const { n, byzantine, faults } = options;
  return n === undefined && byzantine === undefined && faults === "byzantine" && planRun(options).quorums.f === 0
    ? { ...options, n: 4 }
    : options;
}

/** Draws the misbehaving clients. Half of the runs have none, and the others have one or two. */
const drawHabits = (random: Random): readonly Habit[] =>
  Array.from({ length: random.pick([0, 0, 0, 1, 1, 2]) }, () => random.pick(HABITS));

/**
 * Draws the parameters of the next epoch. Parameters that affect the meaning of operations, or that clients rely on,
 * stay the same.
 */
export function drawNextParameters(
  random: Random,
  current: Parameters,
  { faults, engine, parameters }: RunPlan,
): Parameters {
  const { bundleBytesMax, largeBundleBytes, sessionWindow, checkpointInterval: before } = current;
  const drawn = drawParameters(random, faults === "byzantine" || faults === "all");
  // Choose an interval with which the checkpoints of both epochs soon coincide.
  const checkpointInterval = random.pick([before, before, 1, before <= 10 ? 2 * before : before]);
  const logWindow = checkpointInterval * random.int(2, 4);
  const next = {
    ...drawn,
    checkpointInterval,
    logWindow,
    pipelineDepth: random.int(1, Math.max(1, Math.floor(logWindow / 2))),
    bundleBytesMax,
    largeBundleBytes,
    sessionWindow: Math.max(sessionWindow, drawn.sessionWindow),
    ...lastingSwitches(current),
    ...(parameters.admitsByParty === true && { admitsByParty: true }),
    // A run that began with roots at checkpoints sometimes switches them off, and may switch them on again.
    ...(parameters.checkpointRoots === true && random.split("roots").chance(0.6) && { checkpointRoots: true }),
  };
  // A run that began in linear mode sometimes leaves it, and may return to it.
  if (parameters.linear === true && random.split("linear").chance(0.7))
    return { ...next, linear: true, fastReads: false };
  if (engine === undefined) return next;
  // The clock drift of a run is safe for leases only if the run began with leases.
  const leases = parameters.leaseTicks === undefined ? { leaseTicks: 0 } : {};
  return withLeases(random, { ...next, ...leases, fastReads: false });
}

/** A threshold for large bundles. A bundle of one operation is smaller, and a bundle of several is larger. */
const LARGE_BYTES = 160;

function drawParameters(random: Random, hostile: boolean): Parameters {
  const { rotationCheckpoints, timestampDelayMs } = DEFAULT_PARAMETERS;
  const checkpointInterval = random.int(1, 10);
  const logWindow = checkpointInterval * random.int(2, 4);
  const requestTimeoutTicks = random.int(20, 50);
  const bundleBytesMax = 1 << 13; // Large enough for a configuration of 13 replicas.
  return {
    checkpointInterval,
    logWindow,
    pipelineDepth: random.int(1, Math.max(1, Math.floor(logWindow / 2))),
    batchBytesMax: 1 << 16,
    batchOperationsMax: random.pick([4, 16, 2_000]),
    batchDelayTicks: random.pick([0, 0, 1, 3]),
    bundleBytesMax,
    bundleOperationsMax: 4,
    pendingBundlesMax: random.pick([6, 256, 256]),
    largeBundleBytes: random.split("large bundles").pick([0, LARGE_BYTES, bundleBytesMax, bundleBytesMax]),
    sessionWindow: random.split("sessions").pick([SESSION_WINDOW, 4_096]),
    sessionsMax: 8_192,
    requestTimeoutTicks,
    disconnectTimeoutTicks: random.int(5, Math.min(15, requestTimeoutTicks)),
    viewChangeTimeoutTicks: random.int(15, 40),
    backoffExponentMax: random.int(2, 4),
    statusIntervalTicks: random.int(3, 10),
    ...drawPrimaryMonitoring(random.split("watch"), hostile),
    rotationCheckpoints,
    timestampDelayMs,
    // This covers the largest clock skew that `planRun` draws, so no correct proposal is refused.
    timestampPrecisionMs: CLOCK_SKEW_MS_MAX,
    fastReads: random.chance(0.25),
  };
}

/**
 * Draws the parameters for monitoring the primary. They are strict if the primary may be Byzantine, so that a slow,
 * unfair or idle primary is detected within a short run.
 */
function drawPrimaryMonitoring(
  random: Random,
  hostile: boolean,
): Pick<Parameters, "proposalDelayTicksMax" | "overtakenBundlesMax" | "heartbeatTicks"> {
  const { proposalDelayTicksMax, overtakenBundlesMax, heartbeatTicks } = DEFAULT_PARAMETERS;
  if (!hostile) return { proposalDelayTicksMax, overtakenBundlesMax, heartbeatTicks };
  return {
    proposalDelayTicksMax: random.pick([3, 10, proposalDelayTicksMax]),
    overtakenBundlesMax: random.pick([2, 16, overtakenBundlesMax]),
    heartbeatTicks: random.pick([0, 30, 30]),
  };
}

/** The budget for liveness allows each view this many request timeouts. */
const PATIENCE_FACTOR = 8;

/** The maximum number of outstanding bundles per client. */
export const OUTSTANDING_MAX = 8;

/** Returns the number of checkpoints needed to order all outstanding bundles, at one bundle per slot. */
const checkpointsDue = ({ clients, habits, parameters }: RunPlan): number =>
  Math.ceil(((clients + habits.length) * OUTSTANDING_MAX) / parameters.checkpointInterval);

/** The assumed maximum time for a quorum to store a checkpoint, as a multiple of one disk's mean time. */
export const SLOWEST_DISK = 3;

/**
 * Returns the virtual milliseconds that the cluster may take after healing to answer every bundle and converge. The
 * budget is the sum of:
 * - 2 × (f + 2) views at the longest timeouts, where each view takes a request timer and then a new-view timer;
 * - the time to fetch missed slots;
 * - the time to store checkpoints, because a full log window blocks progress until a checkpoint is durable.
 */
export function livenessBudgetMs(plan: RunPlan): number {
  const {
    parameters: p,
    quorums: { f },
  } = plan;
  const viewMs = (PATIENCE_FACTOR * p.requestTimeoutTicks + p.viewChangeTimeoutTicks) * 10 * 2 ** p.backoffExponentMax;
  const catchUpMs = 100 * p.statusIntervalTicks * 10;
  return (
    2 * (f + 2) * viewMs + catchUpMs + Math.floor((checkpointsDue(plan) * SLOWEST_DISK * plan.checkpointMeanUs) / 1_000)
  );
}

/**
 * Returns how long a correct replica may remain unable to vote after all requests are served. The budget allows f + 3
 * view changes on its behalf. Each takes two request timeouts, plus the sixty that `pbft` waits once an idle
 * cluster has changed its view many times.
 */
export function votingBudgetMs({ parameters: p, quorums: { f } }: RunPlan): number {
  return (f + 3) * (62 * p.requestTimeoutTicks + p.viewChangeTimeoutTicks * 2 ** p.backoffExponentMax) * 10;
}

/**
 * Returns the maximum number of views after healing. The first term allows for faulty primaries and for timeouts that
 * start too short and double several times. The second term allows for a disk that takes longer than a request timeout
 * to store a checkpoint, because every primary is then suspected while the log window is full. A cluster that needs
 * more views is deposing its primaries without cause.
 */
export function viewsBudget(plan: RunPlan): number {
  const {
    quorums: { f },
    checkpointMeanUs,
    parameters: p,
  } = plan;
  return 16 * (f + 2) + checkpointsDue(plan) * Math.floor(checkpointMeanUs / (p.requestTimeoutTicks * 10_000));
}

/** Returns a readable summary of a plan, as lines of text: the cluster, its faults, clients, parameters and timings. */
export function describePlan(plan: RunPlan): readonly string[] {
  const {
    quorums: { n, f },
    parameters: p,
    engine,
  } = plan;
  const of = engine === undefined ? "" : `${engine}, `;
  const hostile = plan.habits.length === 0 ? "" : ` (and misbehaving clients: ${plan.habits.join(", ")})`;
  return [
    `seed ${plan.seed}: ${of}n = ${n}, f = ${f}, faults ${plan.faults}, ${plan.byzantine} Byzantine${plan.wipes === 0 ? "" : `, ${plan.wipes} lose their disk`}` +
      (plan.changes === undefined ? "" : `, up to ${plan.changes} reconfigurations`),
    `${plan.clients} clients${hostile}, a bundle every ${plan.thinkMeanMs} ms each, faults for ${plan.chaosMs} ms`,
    `checkpoint interval ${p.checkpointInterval}, log window ${p.logWindow}, pipeline depth ${p.pipelineDepth}, ` +
      `votes ${plan.mergeVotes ? "merged" : "one per frame"}, status every ${p.statusIntervalTicks} ticks`,
    `request timeout ${p.requestTimeoutTicks} ticks, new-view timeout ${p.viewChangeTimeoutTicks} ticks, backoff up to 2^${p.backoffExponentMax}`,
    `mean times: sync ${plan.syncMeanUs} µs, execution ${plan.executionMeanUs} µs, ` +
      `checkpoint ${plan.checkpointMeanUs} µs; clock skew up to ${plan.clockSkewMaxMs} ms`,
    ...(plan.age === undefined ? [] : [describeAge(plan.age)]),
    ...(plan.terrain === undefined ? [] : [describeTerrain(plan.terrain)]),
    ...(p.leaseTicks === undefined ? [] : [`leases of ${p.leaseTicks} ticks: a client sends unordered reads`]),
    ...(engine === undefined && p.compactViewChange !== true ? ["the run begins with the classic view change"] : []),
    ...(p.linear === true ? ["linear mode: the primary collects the votes and relays certificates"] : []),
    ...(p.checkpointRoots === true ? ["the state is hashed only at checkpoints"] : []),
    ...(p.fastReads ? ["fast reads: clients wait for a quorum of answers, and replicas forward decisions"] : []),
    ...(plan.reads === undefined ? [] : [`${p.admitsByParty === true ? "partyOf" : "mayRead"} admits the clients`]),
    ...(plan.features === undefined ? [] : describeFeatures(plan.features)),
    ...(plan.oracles === undefined ? [] : [`only these oracles check the run: ${plan.oracles.join(", ")}`]),
    `the cluster must converge within ${livenessBudgetMs(plan)} ms after the faults end`,
  ];
}
