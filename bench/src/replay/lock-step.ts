/**
 * Gives several replicas the same slots in short turns. A machine's speed drifts more slowly than that, so the ratios of
 * their CPU times hold on a busy machine too.
 */
import type { Counts } from "./counts.ts";
import type { Solo } from "./solo.ts";
import type { Slots, Workload } from "./workloads.ts";

const TURN_MS = 50;
const OPENING_PER_SLOT = 250;

/** A process that executes slots. */
export type Stepper = Pick<Solo, "replica" | "submit" | "settle">;

/** What one operation costs. */
export type Costs = Counts & { readonly cpuUs: number };

export function costsOf(before: Costs, after: Costs, operations: number): Costs {
  const each = (what: keyof Costs): number => (after[what] - before[what]) / operations;
  return {
    cpuUs: each("cpuUs"),
    hashes: each("hashes"),
    reads: each("reads"),
    syncs: each("syncs"),
    writtenBytes: each("writtenBytes"),
  };
}

export async function submitOpening(solo: Solo, { opening }: Workload): Promise<void> {
  for (let at = 0; at < opening.length; at += OPENING_PER_SLOT)
    await solo.submit(opening.slice(at, at + OPENING_PER_SLOT));
}

/** Returns the operations of the slot that begins with number `first`. */
const slotOf = (workload: Slots, first: number, end: number): readonly unknown[] =>
  Array.from({ length: Math.min(workload.perSlot, end - first) }, (_, i) => workload.operation(first + i));

/**
 * Executes the operations from `first` up to `end` on every replica. Only one bundle is in flight, so each bundle
 * becomes one slot. A replica is stopped while it waits, so that its background work falls into its own turns.
 */
export async function inLockStep(
  solos: readonly Stepper[],
  workload: Slots,
  first: number,
  end: number,
): Promise<void> {
  const turn = async (solo: Stepper, work: () => Promise<void>): Promise<void> => {
    for (const other of solos) other.replica.signal(other === solo ? "SIGCONT" : "SIGSTOP");
    await work();
  };
  const [leader, ...followers] = solos;
  try {
    for (let next = first; next < end && leader !== undefined;) {
      const slots: (readonly unknown[])[] = [];
      await turn(leader, async () => {
        for (
          const endMs = performance.now() + TURN_MS;
          next < end && performance.now() < endMs;
          next += workload.perSlot
        ) {
          const slot = slotOf(workload, next, end);
          slots.push(slot);
          await leader.submit(slot);
        }
      });
      for (const solo of followers)
        await turn(solo, async () => {
          for (const slot of slots) await solo.submit(slot);
        });
    }
  } finally {
    for (const solo of solos) solo.replica.signal("SIGCONT");
  }
}

/** Returns the costs on each replica, including the background work that the operations leave behind. */
export async function measureInLockStep(
  solos: readonly Stepper[],
  workload: Slots,
  first: number,
  end: number,
): Promise<readonly Costs[]> {
  const started = await Promise.all(solos.map(async (solo) => ({ solo, before: await solo.settle() })));
  await inLockStep(solos, workload, first, end);
  return Promise.all(started.map(async ({ solo, before }) => costsOf(before, await solo.settle(), end - first)));
}

/** Executes the operations on one replica. Two bundles are in flight, so that the client works while the replica does. */
export async function overlapped(solo: Solo, workload: Workload, first: number, end: number): Promise<void> {
  const submitFrom = async (start: number): Promise<void> => {
    for (let next = start; next < end; next += 2 * workload.perSlot) await solo.submit(slotOf(workload, next, end));
  };
  await Promise.all([submitFrom(first), submitFrom(first + workload.perSlot)]);
}
