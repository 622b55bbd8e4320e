/** The superblock of a directory that this process holds. Every change is durable on return. */
import type { Digest, ReplicaId, View } from "@narses/core";
import type { FileSystem } from "./files/file-system.ts";
import { updateSuperblock, type Superblock } from "./superblock.ts";

export class SuperblockFile {
  /** The directory that holds the superblock. */
  readonly path: string;
  readonly #files: FileSystem;
  #block: Superblock;

  /** `block` is what the file holds now. */
  constructor(files: FileSystem, path: string, block: Superblock) {
    this.#files = files;
    this.path = path;
    this.#block = block;
  }

  get clusterId(): Digest {
    return this.#block.clusterId;
  }

  get replica(): ReplicaId {
    return this.#block.replica;
  }

  get instance(): number {
    return this.#block.instance;
  }

  get initialized(): boolean {
    return this.#block.initialized;
  }

  get votesLost(): boolean {
    return this.#block.votesLost;
  }

  get inheritedAmnesia(): boolean {
    return this.#block.inheritedAmnesia === true;
  }

  get view(): View | undefined {
    return this.#block.view;
  }

  get epoch(): number | undefined {
    return this.#block.epoch;
  }

  markInitialized(view?: View): void {
    if (!this.#block.initialized) this.#update({ initialized: true, view });
  }

  markVotesLost(): void {
    if (!this.#block.votesLost) this.#update({ votesLost: true });
  }

  markAmnesiaInherited(): void {
    this.#update({ inheritedAmnesia: true });
  }

  /** An unknown view stays unknown, because the forgotten view may have been higher than this one. */
  noteView(view: View): void {
    const known = this.#block.view;
    if (known !== undefined && view > known) this.#update({ view });
  }

  noteEpoch(epoch: number, view: View | undefined): void {
    const changesView = view !== this.#block.view;
    if (changesView || epoch !== this.#block.epoch) this.#update({ epoch, view, inheritedAmnesia: this.#keeps(epoch) });
  }

  beginEpoch(view: View): void {
    this.#update({ votesLost: false, inheritedAmnesia: false, view });
  }

  /** Inherited amnesia belongs to one epoch. */
  #keeps(epoch: number): boolean {
    return this.inheritedAmnesia && epoch === (this.#block.epoch ?? epoch);
  }

  #update(change: Partial<Superblock>): void {
    const block = { ...this.#block, ...change };
    updateSuperblock(this.#files, this.path, block);
    this.#block = block;
  }
}
