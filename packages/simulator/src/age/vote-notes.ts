/**
 * Runs the production code that judges a replica's vote history, on a simulated superblock and vote marker. It fails the
 * run if that code invents a loss or misses one.
 */
import { VIEWS_PER_EPOCH, type Membership } from "@narses/client";
import { traitsOf, type Digest, type ReplicaId, type View, type VoteLog } from "@narses/core";
import { openVoteHistory, silentLogger, type Codec, type Mark, type VoteHistory } from "@narses/runtime";
import {
  createSuperblock,
  readSuperblock,
  superblockExists,
  SuperblockFile,
  updateSuperblock,
  type FileSystem,
} from "@narses/storage/portable";
import { Violation } from "../base/violation.ts";

export interface NotesStart<Log extends VoteLog> {
  readonly name: string;
  readonly self: ReplicaId;
  readonly membership: Membership;
  /** The view in which the epoch's engines begin. */
  readonly firstView: View;
  readonly files: FileSystem;
  /** The directory of the vote log, which `openLog` opens. */
  readonly votes: string;
  readonly openLog: (mustExist: boolean) => Promise<Log>;
  readonly codec: Pick<Codec, "encodeRecord" | "decodeRecord">;
  readonly nonce: Digest;
  /** Called before the marker is written. It throws if the process dies there. */
  readonly beforeMark: () => void;
  /** What the simulator knows: the disk has never lost anything, or it was wiped after a vote of this epoch. */
  readonly truth: "sound" | "wiped" | "unknown";
}

const HOME = "/";

function enterSuperblock({ files, self, membership }: NotesStart<VoteLog>): SuperblockFile {
  if (!superblockExists(files, HOME)) {
    const { clusterId } = membership;
    const block = { clusterId, replica: self, instance: 1, initialized: false, votesLost: false, view: undefined };
    createSuperblock(files, HOME, block);
    return new SuperblockFile(files, HOME, block);
  }
  const found = readSuperblock(files, HOME);
  const block = { ...found, instance: found.instance + 1 };
  updateSuperblock(files, HOME, block);
  return new SuperblockFile(files, HOME, block);
}

export class VoteNotes {
  /** The marker lies outside the data directory, so it survives a wipe and a restored backup. */
  #mark: Mark | undefined;
  /** A disk that is wiped before the key's first start takes no vote with it. */
  #hadVotedAtWipe = false;

  onWipe(): void {
    this.#hadVotedAtWipe = this.#mark !== undefined;
  }

  async open<Log extends VoteLog>(start: NotesStart<Log>): Promise<VoteHistory<Log>> {
    const { name, membership, files, votes, truth } = start;
    const { cluster } = membership;
    const superblock = enterSuperblock(start);
    const hasVoted = this.#mark !== undefined;
    const history = await openVoteHistory({
      current: {
        epoch: cluster.epoch,
        firstView: start.firstView,
        sharedFrom: membership.start.firstView + VIEWS_PER_EPOCH,
      },
      superblock,
      mark: this.#mark,
      writeMark: (marking) => {
        start.beforeMark();
        this.#mark = { path: "the marker", ...marking };
      },
      openLog: start.openLog,
      setLogAside: () => {
        for (const file of files.exists(votes) ? files.list(votes) : []) files.unlink(`${votes}/${file}`);
        files.syncDirectory(votes);
        return Promise.resolve("nowhere");
      },
      codec: start.codec,
      nonce: start.nonce,
      replicas: cluster.replicas.length,
      countsStarts: traitsOf(cluster).countsStarts,
      isNewMember: !hasVoted,
      // The operator confirms the loss of a data directory at once.
      rejoin: hasVoted && !superblock.initialized,
      logger: silentLogger,
    });
    const { lost } = history.memory;
    if (truth === "sound" && lost !== undefined) {
      const why = lost.why ?? "it takes its log for lost";
      throw new Violation("liveness", "vote-history", `${name} has lost no vote, but starts with amnesia: ${why}`);
    }
    const types = history.log.recovered.map((bytes) => start.codec.decodeRecord(bytes).type);
    if (
      truth === "wiped" &&
      this.#hadVotedAtWipe &&
      lost === undefined &&
      !types.includes("amnesia") &&
      !types.includes("lost")
    )
      throw new Violation("safety", "vote-history", `${name} has lost its votes of this epoch, and does not notice`);
    return history;
  }
}
