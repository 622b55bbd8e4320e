/** A primary that packs its batches against its clients, from its own keys, from old bundles and in any order. */
import { acceptsPriorityRequests, type Bundle, type ClientId, type Operation } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { HostileKeys, jobOf } from "./hostile-keys.ts";
import type { CostReplica } from "./replica.ts";
import type { CostWorld } from "./world.ts";

export interface Packing {
  /** Each batch begins with invalid reconfigurations, each of which is priced at a whole budget. */
  readonly invalidChange?: boolean;
  /** Each batch repeats the first bundle that the primary has seen of each client. */
  readonly replays?: boolean;
  /** This many sessions of the primary need a whole budget in each batch. */
  readonly sessions?: number;
  /**
   * The primary sends a priority request itself: where no client does, or instead of the clients, whose own it drops.
   */
  readonly priority?: "beside" | "instead";
  /** Each batch repeats this many bundles with large kept results. They are copies of one, or all different. */
  readonly repeats?: { readonly count: number; readonly areCopies: boolean };
  /** The primary proposes this many blocks at once. */
  readonly depth?: number;
  /** The primary orders nothing of its clients, and keeps the backups busy. */
  readonly censors?: boolean;
  /** Without this, the primary's own bundles come first. */
  readonly shuffles?: boolean;
}

const INVALID_CHANGE: Operation = {
  kind: "change",
  payload: encodePayload({ config: "", signatures: Array.from({ length: 1_000 }, () => 0) }),
};
/** The state keeps a result of this size, so a repetition of its bundle has it too. */
const KEPT_BYTES = 32_000;
/** The primary submits a request to itself so often that the backups are never idle. */
const PROMPT_US = 200_000;

function packerOf(world: CostWorld, keys: HostileKeys, packing: Packing): CostReplica["pack"] {
  const { invalidChange, replays, sessions = 0, priority, repeats, censors, shuffles } = packing;
  const { workMax = 0, batchOperationsMax } = world.cluster.parameters;
  const whole = jobOf({ units: workMax - 200 });
  const random = world.random.split("packer");
  const firsts = new Map<ClientId, Bundle>();
  const large = (i: number): Bundle => keys.sign(`large ${i}`, jobOf({ units: 0, resultBytes: KEPT_BYTES }));
  const kept = Array.from({ length: repeats?.areCopies === true ? 1 : (repeats?.count ?? 0) }, (_, i) => large(i));
  let batches = 0;
  return (picked) => {
    const served = picked.filter(
      ({ claimsTurn }) => censors !== true && (priority !== "instead" || claimsTurn !== true),
    );
    const mayAskForPriority =
      priority !== undefined && acceptsPriorityRequests(world.cluster) && !served.some((one) => one.claimsTurn);
    const old = replays === true ? [...firsts.values()].filter((bundle) => !served.includes(bundle)) : [];
    for (const bundle of served)
      if (!firsts.has(bundle.client) && bundle.claimsTurn !== true) firsts.set(bundle.client, bundle);
    // The large results must first be executed, a few hundred in each batch.
    const repeated = Array.from({ length: repeats?.count ?? 0 }, (_, i) => kept[i % kept.length] ?? []).flat();
    const own = [
      ...(mayAskForPriority ? [keys.sign("claim", whole, true)] : []),
      // The second one is deferred, and uses up the rest of the reserve. Its key is new, so it never has priority.
      ...(invalidChange === true ? ["", batches].map((i) => keys.sign(`change ${i}`, INVALID_CHANGE)) : []),
      ...old,
      ...Array.from({ length: sessions }, (_, i) => keys.sign(`session ${i}`, whole)),
      ...repeated.slice(0, 300 * ++batches),
    ];
    const room = batchOperationsMax - served.reduce((sum, bundle) => sum + bundle.operationCount, 0);
    const batch = [...own.slice(0, room), ...served];
    return shuffles === true ? random.shuffle(batch) : batch;
  };
}

export function packHostile(replica: CostReplica, world: CostWorld, packing: Packing): void {
  const keys = new HostileKeys(world);
  const pack = packerOf(world, keys, packing);
  replica.pack = (picked) => {
    replica.noteAct();
    return pack(picked);
  };
  let prompts = 0;
  const prompt = (): void => {
    if (replica.leads) keys.deliver(replica, keys.sign(`prompt ${prompts++ % 64}`, jobOf({ units: 0 })));
    replica.process.after(PROMPT_US, prompt);
  };
  prompt();
  if (packing.depth === undefined) return;
  // Each request then gets a block of its own.
  Object.assign(replica.engineParameters, { pipelineDepth: packing.depth, batchDelayTicks: 0, batchOperationsMax: 1 });
  for (let i = 0; i < packing.depth; i++) keys.deliver(replica, keys.sign(`deep ${i}`, jobOf({ units: 200_000 })));
}

/**
 * Lets this many keys send priority requests without pause, each for a whole budget. Every key sends to replicas of its
 * own choice, so that their lines differ.
 */
export function floodWithPriorityRequests(world: CostWorld, replicas: readonly CostReplica[], count: number): void {
  const keys = new HostileKeys(world);
  const random = world.random.split("flood");
  const process = world.newProcess("flood");
  const whole = jobOf({ units: (world.cluster.parameters.workMax ?? 0) - 200 });
  const request = (key: number): void => {
    const bundle = keys.sign(`flood ${key}`, whole, true);
    for (const replica of random.chance(0.5) ? replicas : [random.pick(replicas)]) keys.deliver(replica, bundle);
    // All keys together ask for somewhat more than the cluster can serve.
    process.after(random.exponential(200_000 * count), () => request(key));
  };
  for (let key = 0; key < count; key++) request(key);
}
