/** Warms systems up until their cost per operation is level. Only the measured costs decide, and no clock is read. */

export const WARM_UP_TURN_MS = 1_000;

/**
 * The fewest turns for a new cluster. A JIT compiler works in steps, between which the cost looks level. Under PBFT,
 * each replica must also have been the primary. A term lasts about five turns, because a pause counts for a second.
 */
export const COLD_TURNS = { pbft: 30, jit: 18, compiled: 6 } as const;

const TOLERANCE = 0.05;
/** A warm system still takes a turn this often. V8 shrinks the heap of a process that waits long, which slows it. */
const WAITING_ROUNDS = 10;

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Returns whether the last third of the turns cost as much as the third before it, within the tolerance. */
export function isLevel(costs: readonly number[]): boolean {
  const third = Math.floor(costs.length / 3);
  if (third < 2) return false;
  return Math.abs(mean(costs.slice(-third)) / mean(costs.slice(-2 * third, -third)) - 1) <= TOLERANCE;
}

export interface WarmUp {
  readonly name: string;
  /** The cost of an operation in each turn. */
  readonly costs: readonly number[];
  readonly wasLevel: boolean;
}

/**
 * Gives the systems turns until each has been level, or for `turnsMax` rounds. Systems with the same fewest turns end
 * together, so that two releases get the same warm-up. `turn` returns the cost, or undefined if the system has failed.
 */
export async function warmUp(
  fewestTurns: ReadonlyMap<string, number>,
  turnsMax: number,
  turn: (name: string) => Promise<number | undefined>,
): Promise<readonly WarmUp[]> {
  const systems = new Set(
    [...fewestTurns].map(([name, fewest]) => ({ name, fewest, costs: [] as number[], wasLevel: false })),
  );
  for (let round = 1; round <= turnsMax; round++) {
    const cold = [...systems].filter(({ wasLevel }) => !wasLevel);
    if (cold.length === 0) break;
    for (const system of systems) {
      const isWaiting = !cold.some(({ fewest }) => fewest === system.fewest);
      if (isWaiting && round % WAITING_ROUNDS !== 0) continue;
      const cost = await turn(system.name);
      if (cost === undefined) systems.delete(system);
      else system.costs.push(cost);
      system.wasLevel ||= round >= system.fewest && isLevel(system.costs);
    }
  }
  return [...systems];
}
