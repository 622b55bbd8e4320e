/** What a sick or lying replica does in a run with costs. faults.ts names and combines these tactics. */
import { seqNum, type Bundle, type ClientId, type Digest } from "@narses/core";
import { TAG } from "@narses/wire";
import { HostileKeys, jobOf } from "./hostile-keys.ts";
import type { CostReplica } from "./replica.ts";
import type { CostWorld } from "./world.ts";

export type Tactic = (replica: CostReplica, world: CostWorld, all: readonly CostReplica[]) => void;

/** This delay stays just below `proposalDelayTicksMax`. */
export const LATE_MS = 450;
export const CLAIMED_LAG_SLOTS = 30;
const COMPLAINT_INTERVAL_MS = 100;
/** The holes fill most of the pipeline, and each one closes just before the request timer ends. */
const HOLES = { count: 6, closeMs: 850, proposeMs: 5 };
const DECOYS = { count: 64, serveMs: 200, paddingBundles: 18, paddingBytes: 7_500 };
/** Backups relay a large bundle late, so it waits long under a correct primary. */
const FRAMING = { intervalMs: 400, bytes: 10_000 };
/** This delay stays just below the new-view timer of a rotation. */
const NEW_VIEW_LATE_MS = 850;
const NOTHING = jobOf({ units: 0 });

const is = (frame: Uint8Array, ...tags: readonly number[]): boolean => tags.includes(frame[1] ?? 0);

export function every({ process }: Pick<CostReplica, "process">, ms: number, act: () => void): void {
  const again = (): void => {
    process.after(1_000 * ms, again);
    act();
  };
  again();
}

export function bundleIn({ codec }: CostWorld, frame: Uint8Array): Bundle | undefined {
  const decoded = is(frame, TAG.BUNDLE) ? codec.decodeClient(frame) : undefined;
  return decoded?.ok === true && decoded.value.type === "request" ? decoded.value.bundle : undefined;
}

export const together =
  (...tactics: readonly Tactic[]): Tactic =>
  (replica, world, all) => {
    for (const tactic of tactics) tactic(replica, world, all);
  };

export function crash(replica: CostReplica): void {
  replica.noteAct();
  replica.exit();
}

export function hang(replica: CostReplica): void {
  replica.noteAct();
  replica.process.kill();
}

export const syncIn =
  (ms: number): Tactic =>
  (replica) => {
    replica.syncUs = 1_000 * ms;
    replica.onSync = () => replica.noteAct();
  };

/** While the replica leads, it takes each request `ms` late. */
export const delayBy =
  (ms: number): Tactic =>
  (replica) => {
    replica.incoming = (_from, frame, pass) => {
      if (!is(frame, TAG.BUNDLE) || !replica.leads) return pass();
      replica.noteAct();
      replica.process.after(1_000 * ms, pass);
    };
  };

/** While the replica leads, it ignores the chosen bundles until `ms` after a backup has relayed them. */
export function awaitRelay(
  replica: CostReplica,
  ms: number,
  isChosen: (frame: Uint8Array) => boolean = () => true,
): void {
  replica.incoming = (from, frame, pass) => {
    if (!is(frame, TAG.BUNDLE) || !replica.leads || !isChosen(frame)) return pass();
    replica.noteAct();
    if (from === "peer") replica.process.after(1_000 * ms, pass);
  };
}

export function starveOneClient(replica: CostReplica, world: CostWorld): void {
  let victim: ClientId | undefined;
  awaitRelay(replica, LATE_MS, (frame) => {
    const client = bundleIn(world, frame)?.client;
    victim ??= client;
    return client === victim;
  });
}

export function leaveOneOut(replica: CostReplica, { cluster }: CostWorld): void {
  const victim = cluster.replicas.at(replica.id - 1)?.id;
  replica.outgoing = (to, frame, pass) => {
    const isProposal = is(frame, TAG.PROPOSAL, TAG.COMPACT_PROPOSAL);
    const isWithheld = is(frame, TAG.VOTES, TAG.DECISION) || (isProposal && to === victim);
    if (!isWithheld || !replica.leads) pass(frame);
    else replica.noteAct();
  };
}

export function delayCertificates(replica: CostReplica): void {
  replica.outgoing = (_to, frame, pass) => {
    if (!is(frame, TAG.PREPARED, TAG.COMMITTED) || !replica.leads) return pass(frame);
    replica.noteAct();
    replica.process.after(1_000 * LATE_MS, () => pass(frame));
  };
}

export function claimToLag(replica: CostReplica, { codec }: CostWorld): void {
  replica.outgoing = (_to, frame, pass) => {
    const decoded = is(frame, TAG.STATUS) ? codec.decodePeer(frame) : undefined;
    if (decoded?.ok !== true || decoded.value.type !== "status") return pass(frame);
    const executedSeq = seqNum(Math.max(0, decoded.value.status.executedSeq - CLAIMED_LAG_SLOTS));
    const status = { ...decoded.value.status, stableSeq: seqNum(0), executedSeq, slots: new Uint8Array(0) };
    replica.noteAct();
    pass(codec.encodePeer({ type: "status", status }));
  };
}

/** The replica blames the chosen primaries, and casts no votes under them, so that the others ask for a view change too. */
export const blame =
  (isChosen: (primary: number) => boolean): Tactic =>
  (replica, { codec, cluster }) => {
    const isBlaming = (): boolean => replica.status.active && !replica.leads && isChosen(replica.status.primary);
    const { outgoing } = replica;
    every(replica, COMPLAINT_INTERVAL_MS, () => {
      if (!isBlaming()) return;
      const { view, active, primary, stableSeq, executedSeq } = replica.status;
      const viewChanges = new Uint8Array(Math.ceil(cluster.replicas.length / 8));
      viewChanges[primary >> 3] = 1 << (primary % 8);
      // It claims to hold the open slots, so that nobody repeats them.
      const slots = new Uint8Array(2 * cluster.parameters.pipelineDepth).fill(0b111);
      const status = { view, active, stableSeq, executedSeq, slots, viewChanges };
      const frame = codec.encodePeer({ type: "status", status });
      for (const { id } of cluster.replicas) replica.sendToPeer(id, frame);
    });
    // Its true STATUS would withdraw the complaint.
    replica.outgoing = (to, frame, pass) => {
      if (!is(frame, TAG.STATUS, TAG.VOTES) || !isBlaming()) outgoing(to, frame, pass);
    };
  };

export const complain: Tactic = blame(() => true);

export function stopOnPurpose(replica: CostReplica, world: CostWorld): void {
  const { core, name } = replica;
  replica.noteAct();
  core
    .resign()
    .then(() => core.stop())
    .catch((error: unknown) => world.fail(name, error));
}

/** While the replica leads, it proposes each request at once, but behind slots of its own that it sends late. */
export function leaveHoles(replica: CostReplica, world: CostWorld): void {
  const { process, outgoing } = replica;
  const keys = new HostileKeys(world);
  const closesAtMs = new Map<Digest | undefined, number>();
  let openedMs = -Infinity;
  Object.assign(replica.engineParameters, { batchDelayTicks: 0 });
  replica.incoming = (_from, frame, pass) => {
    const bundle = bundleIn(world, frame);
    if (bundle === undefined || !replica.leads || closesAtMs.has(bundle.digest)) return pass();
    if (world.nowMs >= openedMs + HOLES.count * HOLES.closeMs) {
      openedMs = world.nowMs;
      for (let i = 0; i < HOLES.count; i++) {
        const filler = keys.sign("filler", NOTHING);
        closesAtMs.set(filler.digest, openedMs + (i + 1) * HOLES.closeMs);
        process.after(1_000 * i * HOLES.proposeMs, () => keys.deliver(replica, filler));
      }
    }
    process.after(1_000 * Math.max(0, openedMs + HOLES.count * HOLES.proposeMs - world.nowMs), pass);
  };
  replica.outgoing = (to, frame, pass) => {
    const decoded = is(frame, TAG.PROPOSAL) ? world.codec.decodePeer(frame) : undefined;
    if (decoded?.ok !== true || decoded.value.type !== "pre-prepare") return outgoing(to, frame, pass);
    const waitMs = (closesAtMs.get(decoded.value.batch.bundles[0]?.digest) ?? 0) - world.nowMs;
    if (waitMs <= 0) return pass(frame);
    replica.noteAct();
    process.after(1_000 * waitMs, () => pass(frame));
  };
}

/** While the replica leads, it orders only padding and its own decoys, which are the oldest requests at the backups. */
export function serveDecoys(replica: CostReplica, world: CostWorld, all: readonly CostReplica[]): void {
  const keys = new HostileKeys(world);
  const padding = jobOf({ units: 0, pad: "x".repeat(DECOYS.paddingBytes) });
  const served = new Set<Digest>();
  let line: Bundle[] = [];
  replica.incoming = (_from, frame, pass) => {
    const bundle = bundleIn(world, frame);
    // It still serves the requests that are older than the decoys.
    const isCensoring = replica.leads && line.length > 0 && line.length < DECOYS.count - 1;
    const isHeld = isCensoring || line.some(({ digest }) => digest === bundle?.digest);
    if (bundle === undefined || !isHeld || served.has(bundle.digest)) pass();
    // Holding back a decoy harms nobody.
    else if (bundle.client !== line[0]?.client) replica.noteAct();
  };
  every(replica, DECOYS.serveMs, () => {
    if (!replica.leads) {
      line = [];
      return;
    }
    if (line.length === 0) {
      line = Array.from({ length: DECOYS.count }, () => keys.sign("decoy", NOTHING));
      for (const other of all) if (other !== replica) for (const decoy of line) keys.deliver(other, decoy);
    }
    const pads = Array.from({ length: DECOYS.paddingBundles }, (_, i) => keys.sign(`pad ${i}`, padding));
    for (const bundle of [...line.splice(0, 1), ...pads]) {
      served.add(bundle.digest);
      keys.deliver(replica, bundle);
    }
  });
}

/** The party's client makes every other primary look slow, by sending its requests only to the backups. */
export function frameOthers(replica: CostReplica, world: CostWorld, all: readonly CostReplica[]): void {
  const keys = new HostileKeys(world);
  const large = jobOf({ units: 0, pad: "x".repeat(FRAMING.bytes) });
  every(replica, FRAMING.intervalMs, () => {
    if (replica.leads) return;
    const bundle = keys.sign("framer", large);
    for (const other of all) if (other !== replica && !other.leads) keys.deliver(other, bundle);
  });
}

/** The replica never ends a term by itself. */
export function cling({ engineParameters }: CostReplica): void {
  Object.assign(engineParameters, { proposalDelayTicksMax: 0 });
}

/** The replica casts no votes while another one leads. */
export function abstain(replica: CostReplica): void {
  const { outgoing } = replica;
  replica.outgoing = (to, frame, pass) => {
    if (!is(frame, TAG.VOTES) || replica.leads) outgoing(to, frame, pass);
  };
}

/** The replica begins its views as late as it can. Its other frames wait too, so that the backups drop none of them. */
export function beginLate(replica: CostReplica, world: CostWorld): void {
  const { outgoing } = replica;
  let { view } = replica.status;
  let beginsMs = 0;
  replica.outgoing = (to, frame, pass) => {
    const isOwnNewView = is(frame, TAG.NEW_VIEW, TAG.COMPACT_NEW_VIEW) && replica.status.primary === replica.id;
    if (isOwnNewView && replica.status.view > view) {
      view = replica.status.view;
      beginsMs = world.nowMs + NEW_VIEW_LATE_MS;
    }
    if (world.nowMs >= beginsMs) outgoing(to, frame, pass);
    else replica.process.after(1_000 * (beginsMs - world.nowMs), () => outgoing(to, frame, pass));
  };
}

/** The replica orders as it should, but sends its clients only outcomes. No other replica can notice that. */
export const withholdResults: Tactic = (replica, { codec }) => {
  replica.forClient = (frame) => {
    const decoded = codec.decodeToClient(frame);
    if (!decoded.ok || decoded.value.type !== "answers" || decoded.value.answers.replies.length === 0) return frame;
    replica.noteAct();
    return codec.encodeToClient({ type: "answers", answers: { ...decoded.value.answers, replies: [] } });
  };
};
