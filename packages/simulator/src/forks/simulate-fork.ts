/**
 * Draws a fork, checks that it is reported in time, and repairs it as the runbook does. The usual oracles assume one
 * chain, so they do not run here.
 */
import { setImmediate as settled } from "node:timers/promises";
import { replicaId } from "@narses/core";
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { planRun } from "../options.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import { ForkWorld, type Deviation } from "./fork-world.ts";

const CASTS = [
  { n: 4, deviants: 1, liars: 0 },
  { n: 4, deviants: 2, liars: 0 },
  { n: 7, deviants: 1, liars: 1 },
  { n: 3, deviants: 1, liars: 0, engine: "raft" },
] as const;
const NOTICE_US = 2_000_000;
const PATIENCE_US = 60_000_000;
const SUBMIT_US = 100_000;
const UNKNOWN = /not known/;

export interface ForkRun {
  readonly cast: (typeof CASTS)[number];
  readonly deviation: Deviation;
  /** The time from the first differing block to the last report of it. */
  readonly noticedMs: number;
}

function failure(detail: string): Violation {
  return new Violation("liveness", "forks", detail);
}

/** Lets a client submit until `isDone` holds. @throws Violation if that takes longer than `limitUs`. */
async function runUntil(world: ForkWorld, what: string, limitUs: number, isDone: () => boolean): Promise<void> {
  const { scheduler, clients } = world;
  const endUs = scheduler.now + limitUs;
  while (!isDone()) {
    if (scheduler.now > endUs) throw failure(`it took more than ${limitUs / 1_000} ms until ${what}`);
    for (const client of clients) {
      if (client.waitingCount === 0) client.submit();
      else client.retransmit();
    }
    const untilUs = scheduler.now + SUBMIT_US;
    while (scheduler.next(untilUs)) if (scheduler.takePromiseWork()) await settled();
    scheduler.now = untilUs;
    if (world.failure !== undefined) throw world.failure;
  }
}

function namesFork(node: ReplicaNode, world: ForkWorld): boolean {
  const fork = node.report()?.fork;
  return fork?.isFirst === true && fork.seq === world.split?.seq && !UNKNOWN.test(fork.operation);
}

/** Gives the replica the right program and an empty disk. */
async function repair(world: ForkWorld, node: ReplicaNode): Promise<void> {
  world.deviants.delete(node);
  node.crash("kill");
  node.wipe();
  world.onExit(node);
  await runUntil(world, `${node.name} votes again`, PATIENCE_US, () => {
    const status = node.report();
    return status !== undefined && status.engine.silence === undefined && status.head.seq >= (world.split?.seq ?? 0);
  });
}

/** @throws Violation if the fork is noticed late, by the wrong replicas, or outlasts the repair. */
export async function simulateFork(seed: number): Promise<ForkRun> {
  const random = new Random(`fork ${seed}`);
  const cast = random.pick(CASTS);
  const deviation: Deviation = { fromSeq: random.int(1, 20), of: random.pick(["result", "state"] as const) };
  const parameters = { checkpointInterval: 64, logWindow: 128, heartbeatTicks: 0 };
  const plan = planRun({ ...cast, seed, faults: "none", changes: 0, oracles: [], parameters });
  const world = new ForkWorld(plan, deviation);
  const nodes = Array.from({ length: cast.n }, (_, id) => world.addNode(replicaId(id), "", "none") as ReplicaNode);
  const shuffled = random.shuffle(nodes);
  const deviants = shuffled.slice(0, cast.deviants);
  for (const node of deviants) world.deviants.add(node);
  // Any policy makes a replica report false hashes.
  for (const liar of shuffled.slice(cast.deviants, cast.deviants + cast.liars))
    liar.policies.push({ name: "false hashes" });
  const client = world.addClient(undefined);
  for (const node of nodes) node.start();

  await runUntil(world, "the programs differ", PATIENCE_US, () => world.split !== undefined);
  const contradicted = cast.deviants === 2 ? nodes : deviants;
  const lateUs = world.scheduler.now - (world.split?.atUs ?? 0);
  await runUntil(world, "the fork is reported", NOTICE_US - lateUs, () =>
    contradicted.every((node) => namesFork(node, world)),
  );
  const noticedMs = (world.scheduler.now - (world.split?.atUs ?? 0)) / 1_000;

  for (const node of deviants) await repair(world, node);
  const { accepted } = client;
  await runUntil(world, "all replicas serve again", PATIENCE_US, () => {
    const isWhole = nodes.every((node) => node.report()?.fork === undefined);
    return isWhole && new Set(nodes.map((node) => node.head?.head)).size === 1 && client.accepted > accepted;
  });
  // In a crash cluster one peer is enough for doubt, until the others have reported too.
  const wronged =
    "engine" in cast ? undefined : [...world.forked].find((node) => !contradicted.some((one) => one === node));
  if (wronged !== undefined) throw failure(`${wronged.name} runs the right program, but has stopped signing`);
  return { cast, deviation, noticedMs };
}
