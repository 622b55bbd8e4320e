/**
 * Lets several systems take turns under one load. A machine's speed drifts within minutes, so only figures of the same
 * round are divided by each other. The waiting systems are suspended, so that each pays for its own background work.
 */
import { median } from "@narses/complexity/internal";
import type { LoadRequest } from "./load-spec.ts";
import { PeerCluster, type Peer, type PeerMeasurement } from "./peer.ts";
import type { Program } from "./program.ts";
import { CLIENTS, openStage, saturating, shapeOf, type Shape } from "./shapes.ts";
import { loadChild } from "./stage.ts";
import type { Variant } from "./variant.ts";

/** Code that runs once per slot needs about this many slots until the JIT compiler has optimised it. */
const WARM_UP_SLOTS = 4_000;
/** The other systems have no JIT compiler, so they get at most this warm-up. */
const PEER_WARM_UP_MS = 2_000;
/** The systems also warm up in turns. V8 shrinks the heap of a process that waits long, which makes it slower. */
const WARM_UP_TURNS = 10;

export interface TurnPlan {
  /** The longest warm-up. One operation at a time gets twice as long, to reach `WARM_UP_SLOTS`. */
  readonly warmUpMs: number;
  readonly measureMs: number;
}

export interface NamedLoad {
  readonly name: string;
  /** The cluster, and the load with which it is warmed up. */
  readonly shape: Shape;
  readonly clients: number;
  readonly inFlight: number;
}

const saturated = (name: string, shape: Shape): NamedLoad => ({
  name: `${name}, ${CLIENTS * shape.inFlight} in flight`,
  shape,
  clients: CLIENTS,
  inFlight: shape.inFlight,
});
export const SINGLE: NamedLoad = {
  name: "one at a time",
  shape: { ...shapeOf(4, 1, 128), inFlight: 8 },
  clients: 1,
  inFlight: 1,
};
export const ALONE: NamedLoad = saturated("each signed alone", shapeOf(4, 1, 128));
export const BUNDLED: NamedLoad = saturated("bundles of 100", shapeOf(4, 100, 128));

/** The figures of one turn. A figure that a system does not have is NaN. */
export type Turn = Readonly<Record<"rate" | "cpuUs" | "mainThreadUs" | "p50" | "p99" | "rssMb", number>>;

/** A running system. */
interface Contender {
  /** Takes one of the turns of the warm-up. */
  warmUp(): Promise<unknown>;
  turn(): Promise<Turn>;
  signal(signal: "SIGSTOP" | "SIGCONT"): void;
  close(): Promise<void>;
}

export type OpenContender = () => Promise<Contender>;

function turnOf(
  { load, operationsPerSecond, cpuPer100k = NaN, rssBytes = NaN }: PeerMeasurement,
  mainThreadUs = NaN,
): Turn {
  if (load.firstFailure !== undefined) throw new RangeError(`${load.failed} operations failed: ${load.firstFailure}`);
  const { p50, p99 } = load.latency;
  // One CPU second per 100,000 operations is 10 µs per operation.
  return { rate: operationsPerSecond, cpuUs: 10 * cpuPer100k, mainThreadUs, p50, p99, rssMb: rssBytes / 1e6 };
}

const requestOf = ({ shape, inFlight }: NamedLoad, durationMs: number): LoadRequest => ({
  ...saturating({ ...shape, inFlight }),
  durationMs,
});

export const narsesContender =
  (program: Program, load: NamedLoad, plan: TurnPlan, variant?: Variant): OpenContender =>
  async () => {
    const stage = await openStage(program, load.shape, load.clients, variant);
    const longestMs = (load.inFlight === 1 ? 2 : 1) * plan.warmUpMs;
    return {
      warmUp: () => stage.warmUp(saturating(load.shape), WARM_UP_SLOTS / WARM_UP_TURNS, longestMs / WARM_UP_TURNS),
      async turn() {
        const { usage, ...measured } = await stage.measure(requestOf(load, plan.measureMs));
        return turnOf({ ...measured, ...usage }, usage.mainThreadUs);
      },
      signal: (signal) => stage.signal(signal),
      close: () => stage.close(),
    };
  };

export const peerContender =
  (program: Program, load: NamedLoad, plan: TurnPlan, peer: Peer): OpenContender =>
  async () => {
    const child = loadChild(program);
    try {
      await child.ready;
      const cluster = await PeerCluster.open(peer, child, load.clients);
      return {
        warmUp: () => cluster.run(requestOf(load, Math.min(PEER_WARM_UP_MS, plan.warmUpMs) / WARM_UP_TURNS)),
        turn: async () => turnOf(await cluster.measure(requestOf(load, plan.measureMs))),
        signal: (signal) => cluster.signal(signal),
        close: () => cluster.close().finally(() => child.end()),
      };
    } catch (error) {
      await child.end();
      throw error;
    }
  };

/** The turns of each system, in the order of the rounds. */
export class Rounds {
  readonly turns: Map<string, Turn[]> = new Map();
  /** Why a system has dropped out, by its name. */
  readonly failures: Map<string, string> = new Map();

  /** Returns NaN if the system was not measured. */
  median(system: string, figure: keyof Turn): number {
    return median(this.turns.get(system)?.map((turn) => turn[figure]) ?? []);
  }

  /** Returns one ratio for each round, or none if either system was not measured. */
  ratios(system: string, baseline: string, figure: keyof Turn): readonly number[] {
    const others = this.turns.get(baseline);
    if (others === undefined) return [];
    return this.turns.get(system)?.map((turn, round) => turn[figure] / (others[round]?.[figure] ?? NaN)) ?? [];
  }
}

/** Starts all systems and measures them in rounds. A system that fails drops out, and the others continue. */
export async function takeTurns(
  systems: ReadonlyMap<string, OpenContender>,
  repeats: number,
  progress: (text: string) => void,
): Promise<Rounds> {
  const rounds = new Rounds();
  const running = new Map<string, Contender>();
  const attempt = async (name: string, step: () => Promise<unknown>): Promise<void> => {
    if (rounds.failures.has(name)) return;
    await step().catch((error: unknown) => {
      rounds.failures.set(name, String(error).slice(0, 300));
      rounds.turns.delete(name);
      progress(`  ${name} failed: ${String(error).slice(0, 300)}`);
    });
  };
  const alone = (name: string, step: () => Promise<unknown>): Promise<void> => {
    for (const [other, contender] of running) contender.signal(other === name ? "SIGCONT" : "SIGSTOP");
    return attempt(name, step);
  };
  try {
    for (const [name, open] of systems) {
      progress(`  starting ${name}`);
      await attempt(name, async () => {
        const contender = await open();
        running.set(name, contender);
        rounds.turns.set(name, []);
      });
    }
    progress("  warming up");
    for (let turn = 0; turn < WARM_UP_TURNS; turn++)
      for (const [name, contender] of running) await alone(name, () => contender.warmUp());
    for (let round = 0; round < repeats; round++) {
      progress(`  round ${round + 1} of ${repeats}`);
      // The order alternates, so that a steady drift favours no system.
      for (const [name, contender] of round % 2 === 0 ? running : [...running].reverse())
        await alone(name, async () => void rounds.turns.get(name)?.push(await contender.turn()));
    }
    return rounds;
  } finally {
    for (const contender of running.values()) await contender.close();
  }
}
