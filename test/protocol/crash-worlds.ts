/**
 * `pnpm sim:crash [FIRST] [SEEDS]` simulates many clusters of Raft and Multi-Paxos. Every run has crashes, pauses, bad
 * links and lost disks. Restored old disks, reconfigurations and leases occur in every combination.
 */
import { ENGINES } from "../../packages/crash/test/engines.ts";
import { runSeed } from "../../packages/crash/test/nemesis.ts";

const [first = 1, seeds = 20_000] = process.argv.slice(2).map(Number);
if (!Number.isSafeInteger(first) || !Number.isSafeInteger(seeds))
  throw new TypeError("pass the first seed and the number of seeds, for example: pnpm sim:crash 1 20000");

for (const [name, adapter] of ENGINES) {
  let failed = 0;
  let slots = 0;
  for (let seed = first; seed < first + seeds; seed++) {
    const has = (bit: number): boolean => ((seed >> bit) & 1) === 1;
    try {
      slots += runSeed(adapter, seed, {
        backups: has(0),
        changes: has(1) ? 0.02 : 0,
        leases: has(2),
        losses: has(3) ? "many" : "few",
      }).oracles.history.length;
    } catch (error) {
      failed++;
      process.exitCode = 1;
      process.stdout.write(`${name}: ${String(error)}; repeat: pnpm sim:crash ${seed} 1\n`);
    }
    const done = seed - first + 1;
    if (done % 5_000 === 0 || done === seeds)
      process.stdout.write(`${name}: ${done} seeds, ${failed} failed, ${slots} slots\n`);
  }
}
