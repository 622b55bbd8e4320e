/** Drives a run through its phases: faults under load, healing, and the wait until the cluster has converged. */
import { isServed } from "./clients/habits.ts";
import { Nemesis, TROUBLES, type Trouble } from "./faults/nemesis.ts";
import {
  type FaultKind,
  livenessBudgetMs,
  SLOWEST_DISK,
  OUTSTANDING_MAX,
  viewsBudget,
  votingBudgetMs,
} from "./options.ts";
import { Violation } from "./base/violation.ts";
import type { World } from "./world.ts";

/** The maximum number of events in a run. A longer run fails with a liveness violation instead of hanging. */
const EVENTS_MAX = 5_000_000;
/** The number of bundles that each client submits after healing, so that the cluster must show new progress. */
const PROBES = 2;
/** The number of bundles that each client submits at the end of a run with an upgrade. */
const UPGRADE_PROBES = 8;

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
export function* runPhases(world: World): Generator<undefined, number | undefined> {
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

/**
 * Returns the time for the checkpoints that the slowest replica has still to write. The budget counts only the slots
 * of the scripted clients, and only the disks of a quorum, so it is extended once by this much.
 */
function backlogUs({ correct, book, plan }: World): number {
  const heads = correct.flatMap(({ head }) => head?.seq ?? []);
  const slots = Math.max(0, Math.max(...heads) - Math.min(...heads));
  return Math.ceil(slots / book.current.parameters.checkpointInterval) * SLOWEST_DISK * plan.checkpointMeanUs;
}

const headSeqs = ({ correct }: World): readonly number[] => correct.map(({ head }) => head?.seq ?? 0);

/**
 * Heartbeats can cause checkpoints faster than the disks write them, so that the last blocks never coincide. It then
 * suffices that every replica has passed the last slot with work.
 */
function chasesHeartbeats(world: World, servedSeq = Infinity): boolean {
  const { heartbeatTicks, checkpointInterval } = world.book.current.parameters;
  const intervalUs = heartbeatTicks * checkpointInterval * 10_000;
  return intervalUs > 0 && intervalUs < world.plan.checkpointMeanUs && Math.min(...headSeqs(world)) > servedSeq;
}

/** Runs until every bundle of a correct client is answered and all correct replicas hold the same state. */
function* settle(world: World, healedUs: number, load: { readonly over: boolean }): Generator<undefined, number> {
  const { scheduler, plan } = world;
  const { book } = world;
  const budgetMs = (): number =>
    book.all.reduce((sum, { quorums, parameters }) => sum + livenessBudgetMs({ ...plan, quorums, parameters }), 0) *
    (book.isEnding ? 2 : 1);
  let graceUs: number | undefined;
  /** The highest slot at the moment when nothing was left to order. */
  let servedSeq: number | undefined;
  const atHealing = { epoch: latestEpoch(world), view: highestView(world) };
  const viewsMax = viewsBudget(plan);
  for (;;) {
    const isAllServed = load.over && unserved(world).length === 0;
    if (isAllServed && differentHeads(world).length === 0) return (scheduler.now - healedUs) / 1000;
    servedSeq = isAllServed ? (servedSeq ?? Math.max(...headSeqs(world))) : undefined;
    const epoch = latestEpoch(world);
    const since = Math.max(epoch === atHealing.epoch ? atHealing.view : 0, book.ofNode(epoch).firstView);
    const views = changesOf(world, highestView(world) - since);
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
      if (!scheduler.next(healedUs + budgetMs() * 1000 + (graceUs ?? 0))) {
        if (graceUs === undefined) {
          graceUs = backlogUs(world);
          continue;
        }
        if (chasesHeartbeats(world, servedSeq)) return (scheduler.now - healedUs) / 1000;
        throw new Violation(
          "liveness",
          "liveness",
          `the cluster has not converged ${budgetMs()} ms after the faults ended: ${stallText(world)}`,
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

const latestEpoch = ({ correct }: World): number => Math.max(0, ...correct.map(({ epoch }) => epoch ?? 0));

/** Returns the highest view in the latest epoch. An earlier epoch may have had higher ones. */
function highestView(world: World): number {
  const epoch = latestEpoch(world);
  return Math.max(0, ...world.correct.map((node) => (node.epoch === epoch ? (node.status()?.view ?? 0) : 0)));
}

/**
 * Converts a difference of views to a number of leader changes. With Raft and Multi-Paxos, a view number encodes both a
 * term (or ballot round) and its leader, so each term spans n views.
 */
const changesOf = ({ plan }: World, views: number): number =>
  plan.engine === undefined ? views : Math.floor(views / plan.quorums.n);

/** Describes the work that the cluster has still to do. The list is empty if nothing is left. */
function unserved(world: World): readonly string[] {
  const pending = [...world.pending];
  for (const client of world.clients) {
    // The built-in counter admits every client, but a user's application may not.
    const isStranger = world.plan.reads !== undefined && client.isDenied;
    if (isServed(client.options.habit) && !isStranger && client.waitingCount > 0)
      pending.push(`client ${client.options.index} waits for ${client.waitingFor.join(", ")}`);
  }
  if (world.book.isEnding) pending.push(`epoch ${world.book.current.number} has not ended yet`);
  const late = world.correct.filter(({ epoch }) => epoch !== world.book.current.number);
  if (late.length > 0)
    pending.push(
      `some replicas have not entered epoch ${world.book.current.number}: ` +
        `${late.map(({ name, epoch }) => `${name} is in ${epoch ?? "none"}`).join(", ")}`,
    );
  return pending;
}

function differentHeads({ correct }: World): readonly string[] {
  if (new Set(correct.map((node) => node.head?.head)).size <= 1) return [];
  return [
    `correct replicas have different last blocks: ${correct.map((node) => `${node.name} n${node.head?.seq}`).join(", ")}`,
  ];
}

/** Describes a run that has not converged, with what each replica waits for. */
function stallText(world: World): string {
  const pending = [...unserved(world), ...differentHeads(world)];
  for (const node of world.correct) {
    const status = node.status();
    if (status === undefined) continue;
    const at = `v${status.view}${status.active ? "" : " inactive"} h${status.stableSeq} n${status.executedSeq}`;
    pending.push(`${node.name}: ${at} waits for ${status.waitingFor.join(", ") || "nothing"}`);
  }
  return pending.join("; ");
}

function checkEvents(world: World): void {
  if (world.failure !== undefined) throw world.failure;
  if (world.scheduler.events > EVENTS_MAX)
    throw new Violation("liveness", "liveness", `the run did not end within ${EVENTS_MAX} events`);
}
