/**
 * Lets several systems take turns under one load. A machine's speed drifts within minutes, so only figures of the same
 * round are divided by each other.
 */
import { setTimeout as delay } from "node:timers/promises";
import { byLength } from "../presets.ts";
import type { LoadRequest } from "./load-spec.ts";
import { RATIO_ROUNDS } from "./ratios.ts";
import { Rounds, type Turn } from "./rounds.ts";
import type { BenchOptions } from "./shapes.ts";
import type { Measurement } from "./stage.ts";
import { WARM_UP_TURN_MS, warmUp } from "./warm-up.ts";

/** A cluster that was suspended runs its overdue timers in this time, before its turn begins. */
const RESUME_MS = 30;
const TINY_TURN_MS = 300;

/** A running system with its clients. */
export interface Contender {
  /** One of `COLD_TURNS`. */
  readonly coldTurns: number;
  /** Replaces the clients. A system that has no gateway connects them directly. */
  connect(clients: number, throughGateway?: boolean): Promise<void>;
  measure(request: LoadRequest): Promise<Measurement>;
  signal(signal: "SIGSTOP" | "SIGCONT"): void;
  close(): Promise<void>;
}

export interface TurnPlan {
  readonly name: string;
  /** The load of one measured turn. */
  readonly request: LoadRequest;
  /** The clusters have had no other load. A later load needs only half of their `coldTurns`. */
  readonly isFirst: boolean;
  /** Suspends the waiting clusters, which would otherwise finish their background work outside their own turns. */
  readonly runsAlone: boolean;
  /** The number of new clients. By default, the clusters keep theirs. */
  readonly clients?: number;
  /** Each client stands for users with keys of their own, behind a gateway. */
  readonly throughGateway?: boolean;
}

function turnOf({ load, usage }: Measurement): Turn {
  if (load.firstFailure !== undefined) throw new RangeError(`${load.failed} operations failed: ${load.firstFailure}`);
  const { serversUs, clientUs, mainThreadUs, rssBytes } = usage;
  return {
    rate: load.operations / load.seconds,
    cpuUs: serversUs + clientUs,
    serversUs,
    mainThreadUs,
    p50: load.latency.p50,
    p99: load.latency.p99,
    rssMb: Math.max(...rssBytes) / 1e6,
    totalRssMb: rssBytes.reduce((sum, bytes) => sum + bytes, 0) / 1e6,
  };
}

/** Where the operating system does not report the CPU time of other processes, the elapsed time stands in for it. */
const costOf = ({ cpuUs, rate }: Turn): number => (Number.isNaN(cpuUs) ? 1e6 / rate : cpuUs);

/** Warms the systems up and measures them in rounds. A system that fails drops out, and the others continue. */
export async function takeTurns(
  systems: ReadonlyMap<string, Contender>,
  { name: load, request, isFirst, runsAlone, clients, throughGateway }: TurnPlan,
  options: BenchOptions,
): Promise<Rounds> {
  const rounds = new Rounds(load);
  const attempt = async <T>(name: string, step: (system: Contender) => Promise<T>): Promise<T | undefined> => {
    const system = systems.get(name);
    if (system === undefined || rounds.failures.has(name)) return undefined;
    for (const other of systems.values()) other.signal(runsAlone && other !== system ? "SIGSTOP" : "SIGCONT");
    await delay(RESUME_MS);
    return step(system).catch((error: unknown) => {
      rounds.failures.set(name, String(error));
      rounds.turns.delete(name);
      options.progress(`${load}: ${name} failed: ${String(error).slice(0, 300)}`);
      return undefined;
    });
  };
  const takeTurn = (name: string, ms: number): Promise<Turn | undefined> =>
    attempt(name, (system) =>
      system.measure({ ...request, durationMs: options.tiny ? TINY_TURN_MS : ms }).then(turnOf),
    );

  const names = [...systems.keys()];
  if (clients !== undefined)
    for (const name of names) await attempt(name, (system) => system.connect(clients, throughGateway));

  options.progress(`${load}: warming up`);
  const fewestTurns = new Map([...systems].map(([name, { coldTurns }]) => [name, isFirst ? coldTurns : coldTurns / 2]));
  rounds.warmUps = await warmUp(fewestTurns, byLength(options, 1, 3, isFirst ? 90 : 45), async (name) => {
    const turn = await takeTurn(name, WARM_UP_TURN_MS);
    return turn && costOf(turn);
  });
  for (const { name, costs, wasLevel } of rounds.warmUps)
    options.progress(`${load}: ${name} was ${wasLevel ? "level" : "not level"} after turn ${costs.length}`);

  const repeats = byLength(options, 1, 3, options.baseline === undefined ? 3 : RATIO_ROUNDS);
  for (let round = 0; round < repeats; round++) {
    // The order is fixed, so that every system waits equally long between its turns.
    for (const name of names) {
      const turn = await takeTurn(name, request.durationMs);
      if (turn !== undefined) rounds.turns.set(name, [...(rounds.turns.get(name) ?? []), turn]);
    }
  }
  return rounds;
}
