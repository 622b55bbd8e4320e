/** The faults under which `narses bench faults` measures the service. A new fault needs a name and an entry. */
import { seqNum, type ClientId } from "@narses/core";
import { TAG } from "@narses/wire";
import type { Job } from "./jobs.ts";
import { packHostile } from "./packer.ts";
import type { CostReplica } from "./replica.ts";
import type { Setting } from "./setting.ts";
import type { CostWorld } from "./world.ts";

export interface Fault {
  /** The backup is the one whose turn as primary comes last. */
  readonly strikes: "primary" | "backup" | "all";
  readonly begin: (replica: CostReplica, world: CostWorld, all: readonly CostReplica[]) => void;
}

interface ListedFault extends Fault {
  /** It must fit above a plot. */
  readonly title: string;
  /** The protocols in which the fault can occur. The default is all. */
  readonly only?: readonly Setting["protocol"][];
  /** The operation of the clients, if the fault cannot harm plain bytes. */
  readonly job?: Job;
}

const BYZANTINE = ["pbft", "linear", "classic"] as const;
/** This delay stays just below the fixed limit of `proposalDelayTicksMax`. */
const LATE_MS = 450;
const COMPLAINT_INTERVAL_US = 100_000;
const CLAIMED_LAG_SLOTS = 30;

const is = (frame: Uint8Array, ...tags: readonly number[]): boolean => tags.includes(frame[1] ?? 0);

function syncSlowly(replica: CostReplica): void {
  replica.syncUs = 100_000;
}

/** While the replica leads, it ignores the chosen bundles until `ms` after a backup has relayed them. */
function awaitRelay(replica: CostReplica, ms: number, isChosen: (frame: Uint8Array) => boolean = () => true): void {
  replica.incoming = (from, frame, pass) => {
    if (!is(frame, TAG.BUNDLE) || !replica.leads || !isChosen(frame)) pass();
    else if (from === "peer") replica.process.after(1_000 * ms, pass);
  };
}

function starveOneClient(replica: CostReplica, { codec }: CostWorld): void {
  let victim: ClientId | undefined;
  awaitRelay(replica, LATE_MS, (frame) => {
    const decoded = codec.decodeClient(frame);
    if (!decoded.ok || decoded.value.type !== "request") return false;
    victim ??= decoded.value.bundle.client;
    return decoded.value.bundle.client === victim;
  });
}

function leaveOneOut(replica: CostReplica, { cluster }: CostWorld): void {
  const victim = cluster.replicas.at(replica.id - 1)?.id;
  replica.outgoing = (to, frame, pass) => {
    const isProposal = is(frame, TAG.PROPOSAL, TAG.COMPACT_PROPOSAL);
    const isWithheld = is(frame, TAG.VOTES, TAG.DECISION) || (isProposal && to === victim);
    if (!isWithheld || !replica.leads) pass(frame);
  };
}

function delayCertificates(replica: CostReplica): void {
  replica.outgoing = (_to, frame, pass) => {
    if (is(frame, TAG.PREPARED, TAG.COMMITTED) && replica.leads)
      replica.process.after(1_000 * LATE_MS, () => pass(frame));
    else pass(frame);
  };
}

function claimToLag(replica: CostReplica, { codec }: CostWorld): void {
  replica.outgoing = (_to, frame, pass) => {
    const decoded = is(frame, TAG.STATUS) ? codec.decodePeer(frame) : undefined;
    if (decoded?.ok !== true || decoded.value.type !== "status") return pass(frame);
    const executedSeq = seqNum(Math.max(0, decoded.value.status.executedSeq - CLAIMED_LAG_SLOTS));
    const status = { ...decoded.value.status, stableSeq: seqNum(0), executedSeq, slots: new Uint8Array(0) };
    pass(codec.encodePeer({ type: "status", status }));
  };
}

/** The replica blames every other primary, and is slow whenever it leads. */
function usurp(replica: CostReplica, { codec, cluster }: CostWorld): void {
  const isBackup = (): boolean => replica.status.active && !replica.leads;
  const complain = (): void => {
    replica.process.after(COMPLAINT_INTERVAL_US, complain);
    if (!isBackup()) return;
    const { view, active, primary, stableSeq, executedSeq } = replica.status;
    const viewChanges = new Uint8Array(Math.ceil(cluster.replicas.length / 8));
    viewChanges[primary >> 3] = 1 << (primary % 8);
    // It claims to hold the open slots, so that nobody repeats them.
    const slots = new Uint8Array(2 * cluster.parameters.pipelineDepth).fill(0b111);
    const status = { view, active, stableSeq, executedSeq, slots, viewChanges };
    const frame = codec.encodePeer({ type: "status", status });
    for (const { id } of cluster.replicas) replica.sendToPeer(id, frame);
  };
  // Its true STATUS would withdraw the complaint.
  replica.outgoing = (_to, frame, pass) => {
    if (!is(frame, TAG.STATUS) || !isBackup()) pass(frame);
  };
  awaitRelay(replica, LATE_MS);
  complain();
}

function stopOnPurpose({ core, name }: CostReplica, world: CostWorld): void {
  core
    .resign()
    .then(() => core.stop())
    .catch((error: unknown) => world.fail(name, error));
}

export type FaultName =
  | "crash"
  | "hang"
  | "planned-stop"
  | "slow-primary"
  | "stalling-primary"
  | "careful-primary"
  | "excluded-backup"
  | "starved-client"
  | "packing-primary"
  | "late-certificates"
  | "slow-backup"
  | "false-lag"
  | "usurper";

export const FAULTS: Readonly<Record<FaultName, ListedFault>> = {
  crash: { title: "The primary crashes", strikes: "primary", begin: (replica) => replica.exit() },
  hang: {
    title: "The primary hangs with open connections",
    strikes: "primary",
    begin: ({ process }) => process.kill(),
  },
  "planned-stop": { title: "The primary is stopped on purpose", strikes: "primary", begin: stopOnPurpose },
  "slow-primary": { title: "The primary's disk needs 100 ms for a sync", strikes: "primary", begin: syncSlowly },
  "stalling-primary": {
    title: `The primary serves only relayed requests, ${LATE_MS} ms late`,
    strikes: "primary",
    only: BYZANTINE,
    begin: (replica) => awaitRelay(replica, LATE_MS),
  },
  "careful-primary": {
    title: "The primary serves only relayed requests, 20 ms late",
    strikes: "primary",
    only: BYZANTINE,
    begin: (replica) => awaitRelay(replica, 20),
  },
  "excluded-backup": {
    title: "The primary casts no votes and leaves one backup out",
    strikes: "primary",
    only: ["pbft", "classic"],
    begin: leaveOneOut,
  },
  "starved-client": {
    title: "The primary stalls the requests of one client",
    strikes: "primary",
    only: BYZANTINE,
    begin: starveOneClient,
  },
  "packing-primary": {
    title: "The primary uses up each block's budget, and serves no claims",
    strikes: "primary",
    only: BYZANTINE,
    job: { units: 700 },
    begin: (replica, world) =>
      packHostile(replica, world, { invalidChange: true, replays: true, sessions: 100, claims: "instead" }),
  },
  "late-certificates": {
    title: `The primary sends its certificates ${LATE_MS} ms late`,
    strikes: "primary",
    only: ["linear"],
    begin: delayCertificates,
  },
  "slow-backup": { title: "A backup's disk needs 100 ms for a sync", strikes: "backup", begin: syncSlowly },
  "false-lag": {
    title: `A backup claims to be ${CLAIMED_LAG_SLOTS} slots behind`,
    strikes: "backup",
    only: BYZANTINE,
    begin: claimToLag,
  },
  usurper: {
    title: "A backup complains until it leads, and then stalls",
    strikes: "backup",
    only: BYZANTINE,
    begin: usurp,
  },
};
