/** Describes a replica's state for `status` and `why`, both as data and as plain sentences. */
import type { Batch, Digest, EngineStatus, PeerClaim, ReplicaId, SeqNum, SlotStatus, View } from "@narses/core";
import { NULL_DIGEST, primaryOf, seqNum } from "@narses/core";
import { SLOTS_SHOWN_MAX } from "./limits.ts";
import type { CrashPeer, CrashReplica } from "./state.ts";
import { refusedTimeText } from "./time.ts";

/** The parts of a status that depend on the engine's log and election. */
export interface EngineDetails {
  readonly view: View;
  readonly stableSeq: SeqNum;
  /** The number of slots in the log that are not executed. */
  readonly openSlots: number;
  /** The slots in the log that are not decided, in ascending order. */
  readonly undecided: readonly { readonly seq: SeqNum; readonly batch: Batch | undefined }[];
  /** The name of the phase in which those slots are. */
  readonly phase: SlotStatus["phase"];
  /** The number of replicas that must hold a slot to decide it. */
  readonly quorum: number;
  /** Returns the replicas that the leader knows to hold a slot. */
  readonly holdersOf: (seq: SeqNum) => Iterable<ReplicaId>;
  /** The election timeout. It is undefined if the replica may not stand for election. */
  readonly electionTicks: number | undefined;
  /** What the election and the log wait for. Each item completes the words "the replica waits for". */
  readonly waitingFor: readonly string[];
}

export function statusOf(r: CrashReplica, details: EngineDetails): EngineStatus {
  const { view, stableSeq, electionTicks } = details;
  return {
    view,
    active: r.leader !== undefined,
    primary: r.leader ?? primaryOf(view, r.config.quorums.n),
    stableSeq,
    executedSeq: r.executed,
    highWatermark: seqNum(Math.min(stableSeq + r.config.parameters.logWindow, r.lastSlot ?? Infinity)),
    pendingBundles: r.waiting.size,
    openSlots: details.openSlots,
    waitingFor: waitingFor(r).concat(details.waitingFor),
    slots: details.undecided
      .slice(0, SLOTS_SHOWN_MAX)
      .map(({ seq, batch }) => slotOf(r, details, seq, batch?.digest ?? NULL_DIGEST)),
    ...(r.role !== "leader" &&
      electionTicks !== undefined && {
        timer: { name: "election", view, ticksLeft: Math.max(0, r.timerTick + electionTicks - r.tick) },
      }),
    ...(r.amnesia && { silence: { cause: "amnesia" as const, reason: amnesiaText(r) } }),
    ...(r.role === "leader" && { peers: [...r.peers].map(([replica, peer]) => progressOf(r, replica, peer)) }),
  };
}

const ascending = (ids: Iterable<ReplicaId>): readonly ReplicaId[] => [...ids].sort((a, b) => a - b);

/** Describes an undecided slot. The leader waits for a quorum, and a follower waits for the leader. */
function slotOf(r: CrashReplica, details: EngineDetails, seq: SeqNum, digest: Digest): SlotStatus {
  const { phase } = details;
  if (r.role !== "leader")
    return { seq, digest, phase, have: [], missing: r.leader === undefined ? [] : [r.leader], needed: 1 };
  const have = ascending(details.holdersOf(seq));
  const missing = ascending([r.self, ...r.peers.keys()]).filter((id) => !have.includes(id));
  return { seq, digest, phase, have, missing, needed: details.quorum };
}

/** Returns the leader's view of a follower. Its progress is the highest decided slot that it has acknowledged. */
const progressOf = (r: CrashReplica, replica: ReplicaId, { match, voter, fetching }: CrashPeer): PeerClaim => ({
  replica,
  executedSeq: match < r.commit ? match : r.commit,
  ...(!voter && !fetching && { mute: "amnesia" }),
});

/** Explains why a replica with amnesia does not vote. The text follows the replica's name in a sentence. */
function amnesiaText(r: CrashReplica): string {
  if (r.blank) return "has no data of its own, and is asking the other replicas whether it may have voted before";
  const silent = ascending([...r.peers.keys()].filter((id) => !r.reminders.has(id)));
  const withAmnesia = ascending([...r.reminders].flatMap(([id, { voter }]) => (voter ? [] : [id])));
  const obstacles = [
    ...silent.map((id) => `replica ${id} has not answered`),
    ...withAmnesia.map((id) => `replica ${id} has lost its vote history too`),
  ];
  return (
    "does not remember all of its votes: it follows the leader, and votes again when every other replica has " +
    `reported its position${obstacles.length === 0 ? "" : ` (${obstacles.join(", ")})`}`
  );
}

function waitingFor(r: CrashReplica): readonly string[] {
  const items: string[] = [];
  if (r.amnesia) items.push(`the other replicas: it ${amnesiaText(r)}`);
  if (r.transfer !== undefined)
    items.push(
      `the state as of checkpoint ${r.transfer.seq} from peers: it has executed up to slot ${r.executed}, ` +
        "and the leader's log no longer reaches back that far",
    );
  const refused = refusedTimeText(r, r.commit);
  if (refused !== undefined) items.push(refused);
  return items;
}
