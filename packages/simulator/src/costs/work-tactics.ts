/** How one party turns expensive work against the others, as a client or as a primary with a fast machine. */
import { requestId, type Bundle } from "@narses/core";
import { CostClient } from "./client.ts";
import { HostileKeys, jobOf } from "./hostile-keys.ts";
import type { Job } from "./jobs.ts";
import type { CostReplica } from "./replica.ts";
import type { Load } from "./setting.ts";
import { bundleIn, every, type Tactic } from "./tactics.ts";
import type { CostWorld } from "./world.ts";

/** This job nearly uses up the default budget. */
export const HEAVIEST: Job = { units: 249_000 };
/** No measured group of clients has this number. */
const INTRUDERS = 99;
const FAST = 0.01;
/** The party's own blocks keep the backups from suspecting it. */
const FILLER_MS = 400;
/** A full block has these bundles, whose operations stay within their allowance, and one that uses up the reserve. */
const FULL_BLOCK = { bundles: 7, operations: 250, job: { units: 400 }, last: { units: 240_000 } };

/** Adds correct clients that nobody measures. */
export const intrude =
  (load: Load): Tactic =>
  (replica, world, all) => {
    if (replica.id !== 0) return;
    for (let machine = 0; machine < load.clients; machine++) {
      const client = new CostClient(world, load, INTRUDERS, machine);
      client.onAnswer = () => replica.noteAct();
      client.start(all);
    }
  };

/** Sends the leader a bundle every `ms`, and waits for no answer. `next` returns the name of its key and its job. */
export const stream =
  (ms: number, next: (count: number) => readonly [key: string, job: Job]): Tactic =>
  (replica, world, all) => {
    if (replica.id !== 0) return;
    const keys = new HostileKeys(world);
    let count = 0;
    every({ process: world.newProcess("stream") }, ms, () => {
      const [key, job] = next(count++);
      keys.deliver(all.find(({ leads }) => leads) ?? replica, keys.sign(key, jobOf(job)));
    });
  };

/** A party serves well in the first view, because its own short term would use up the allowance for cutting another. */
const isInOffice = ({ leads, status }: CostReplica): boolean => leads && status.view > 0;

/**
 * While the replica is in office, it orders only the bundles that `pack` returns. It gets a block for each call of the returned
 * function, and executes it in next to no time.
 */
function monopolise(
  replica: CostReplica,
  world: CostWorld,
  pack: (keys: HostileKeys) => readonly Bundle[],
): () => void {
  const keys = new HostileKeys(world);
  const own = new Set<string>();
  Object.assign(replica, { slowness: FAST, syncUs: 0 });
  Object.assign(replica.engineParameters, { batchDelayTicks: 0 });
  replica.incoming = (_from, frame, pass) => {
    const bundle = bundleIn(world, frame);
    if (bundle === undefined || !isInOffice(replica) || own.has(bundle.client)) pass();
  };
  // The work is added behind the replica's own fair shares.
  replica.pack = (picked) => [...(isInOffice(replica) ? pack(keys) : []), ...picked];
  let prompts = 0;
  return () => {
    const prompt = keys.sign(`prompt ${prompts++ % 16}`, jobOf({ units: 0 }));
    own.add(prompt.client);
    keys.deliver(replica, prompt);
  };
}

/** While the replica leads, it keeps the fastest quorum busy with its own work, so that a slower replica falls behind. */
export function race(replica: CostReplica, world: CostWorld): void {
  const prompt = monopolise(replica, world, (keys) => [keys.sign("race", jobOf({ units: 20_000 }))]);
  every(replica, 5, () => {
    if (isInOffice(replica) && replica.core.status().pendingBundles < 12) prompt();
  });
}

/** While the replica leads, it censors. From `atMs` of its term on, it proposes as many full blocks as it can. */
export const leaveWork =
  (atMs: number): Tactic =>
  (replica, world) => {
    const key = world.cryptography.signingKey("loader");
    let used = 0;
    let sinceMs = world.nowMs;
    let promptedMs = -Infinity;
    const rows = (): Bundle => {
      const ids = { session: 0, ridFirst: requestId(used + 1), ackLow: used };
      used += FULL_BLOCK.operations;
      const operations = Array.from({ length: FULL_BLOCK.operations }, () => jobOf(FULL_BLOCK.job));
      return world.codec.makeBundle({ ...ids, key, operations });
    };
    const isLate = (): boolean => world.nowMs - sinceMs >= atMs;
    const prompt = monopolise(replica, world, (keys) => {
      if (!isLate()) return [];
      replica.noteAct();
      return [...Array.from({ length: FULL_BLOCK.bundles }, rows), keys.sign("last", jobOf(FULL_BLOCK.last))];
    });
    every(replica, 10, () => {
      if (!replica.leads) sinceMs = world.nowMs;
      const isDue = isLate() ? replica.core.status().pendingBundles < 8 : world.nowMs - promptedMs >= FILLER_MS;
      if (!isInOffice(replica) || !isDue) return;
      promptedMs = world.nowMs;
      prompt();
    });
  };
