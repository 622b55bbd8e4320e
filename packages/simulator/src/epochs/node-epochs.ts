/**
 * Tracks the epochs that one replica knows and the last epoch in which its key voted. A real replica keeps the same
 * information in files.
 */
import { toHex, type ClusterConfig, type ReplicaId } from "@narses/core";
import { Epochs } from "@narses/client";
import type { ReplicaDisk } from "../disks/replica-disk.ts";

export interface EpochsOwner {
  readonly id: ReplicaId;
  readonly publicKey: Uint8Array;
  readonly founded: ClusterConfig;
}

export class NodeEpochs {
  known: Epochs;
  private readonly owner: EpochsOwner;
  private readonly disk: Pick<ReplicaDisk, "links">;
  /**
   * The last epoch in which this key voted. A real replica stores it outside the data directory, so it survives a wipe.
   */
  private lastVotedEpoch = 0;
  /** The value of `lastVotedEpoch` when the disk was lost. */
  private lostVotesEpoch: number | undefined;

  constructor(owner: EpochsOwner, disk: Pick<ReplicaDisk, "links">) {
    this.owner = owner;
    this.disk = disk;
    this.known = new Epochs(owner.founded);
  }

  /** The number of the latest known epoch. */
  get number(): number {
    return this.known.count - 1;
  }

  /** Loads the known epochs from the disk. */
  open(): Epochs {
    this.known = new Epochs(this.owner.founded);
    for (const link of this.disk.links) this.known.add(link);
    return this.known;
  }

  /** Makes all known links durable. */
  store(): void {
    const { links } = this.disk;
    links.push(...this.known.linksAfter(links.length));
  }

  get isMember(): boolean {
    return this.isIn(this.number);
  }

  /** True if the replica was a member of an earlier epoch and is not a member of the latest one. */
  get hasLeft(): boolean {
    return (
      !this.isMember &&
      Array.from({ length: this.known.count }, (_, number) => number).some((number) => this.isIn(number))
    );
  }

  private isIn(number: number): boolean {
    return this.known.of(number)?.cluster.replicas[this.owner.id]?.publicKey === toHex(this.owner.publicKey);
  }

  /** Records that the replica votes in the latest known epoch. */
  recordVoting(): void {
    this.lastVotedEpoch = Math.max(this.lastVotedEpoch, this.number);
  }

  recordDiskLoss(): void {
    this.lostVotesEpoch = this.lastVotedEpoch;
  }

  get wasWiped(): boolean {
    return this.lostVotesEpoch !== undefined;
  }

  /** True if votes of the current epoch may have been lost. Votes from earlier epochs no longer apply. */
  get forgot(): boolean {
    return this.lostVotesEpoch !== undefined && this.lostVotesEpoch >= this.number;
  }
}
