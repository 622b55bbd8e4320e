/** Opens the vote log of a simulated replica, and finds out what its engine must know about lost votes. */
import type { Digest, LogRecord, Memory, ReplicaId, View } from "@narses/core";
import type { Codec, VoteHistory } from "@narses/runtime";
import { openVoteLog, SEGMENT_BYTES_MIN, type FileSystem, type SegmentedVoteLog } from "@narses/storage/portable";
import type { VoteNotes } from "../age/vote-notes.ts";
import { ReplicaDisk } from "../disks/replica-disk.ts";
import type { NodeEpochs } from "../epochs/node-epochs.ts";

export interface HistoryStart {
  readonly name: string;
  readonly self: ReplicaId;
  readonly epochs: NodeEpochs;
  readonly firstView: View;
  readonly codec: Codec;
  readonly files: FileSystem;
  /** The last epoch whose vote log was opened on this disk. */
  readonly openedIn: number;
  /** Only a replica of an aged run has notes. The simulator tells any other replica of a lost disk. */
  readonly notes: VoteNotes | undefined;
  /** True if the replica's disk suffers no damage. */
  readonly isCorrect: boolean;
  readonly salt: () => number;
  readonly nonce: () => Digest;
  /** Called before the marker is written. It throws if the process dies there. */
  readonly beforeMark: () => void;
}

export interface NodeHistory extends Partial<Pick<VoteHistory, "noteView" | "onOpened">> {
  readonly log: SegmentedVoteLog;
  readonly memory: (records: readonly LogRecord[]) => Memory;
}

export async function openNodeHistory(start: HistoryStart): Promise<NodeHistory> {
  const { epochs, files, notes, salt, nonce } = start;
  const votes = ReplicaDisk.votesOf(epochs.number);
  const openLog = (mustExist: boolean): Promise<SegmentedVoteLog> =>
    openVoteLog({ directory: votes, segmentBytes: SEGMENT_BYTES_MIN, files, mustExist, salt });
  if (notes === undefined) {
    const memory = (records: readonly LogRecord[]): Memory => {
      const forgot = epochs.forgot && !records.some(({ type }) => ["amnesia", "lost"].includes(type));
      return { nonce: nonce(), ...(forgot && { lost: { view: undefined } }) };
    };
    return { log: await openLog(start.openedIn >= epochs.number), memory };
  }
  const truth = start.isCorrect && !epochs.wasWiped ? "sound" : epochs.forgot ? "wiped" : "unknown";
  const history = await notes.open({
    ...start,
    membership: epochs.known.current,
    votes,
    openLog,
    nonce: nonce(),
    truth,
  });
  return { ...history, memory: () => history.memory };
}
