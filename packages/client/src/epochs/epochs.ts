/**
 * Tracks the epochs of a cluster, starting from its first cluster file. The replicas of each epoch sign a link that
 * proves the next configuration. Anyone who holds the first file can verify the links without trusting their source.
 */
import { InvariantViolation, NarsesError, typoHint, type ClusterConfig, type Digest } from "@narses/core";
import type { EpochStart } from "@narses/membership";
import { createMembership, type Membership } from "../cluster/membership.ts";
import { configOf, provenFirst, provenLink, rememberedFile, startOf, type ProvenEpoch } from "./proven-epochs.ts";

/**
 * Returns the membership of the epoch named in the header of `bytes`, so that they are verified with that epoch's keys.
 * @throws the errors of the `Epochs` constructor.
 */
export const membershipOf = (cluster: ClusterConfig, bytes: Uint8Array): Membership => new Epochs(cluster).in(bytes);

/** Returns the epoch in the header of encoded bytes, or -1 if they are too short to have one. */
const epochNamedIn = (bytes: Uint8Array): number =>
  bytes.length < 6 ? -1 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(2);

/** `Epochs` sets `end` in place, so that code which already holds the membership sees it too. */
type OpenMembership = Omit<Membership, "end"> & { end?: EpochStart | undefined };

/** The verified chain of a cluster's epochs, from the first to the latest known. */
export class Epochs {
  /** The epoch with which the cluster was created. */
  readonly first: Membership;
  /** The links in base64. Each one ends the epoch with the same index. */
  #links: string[];
  #proven: ProvenEpoch[];
  #last: ProvenEpoch;
  /** The memberships by index. Most epochs of an old cluster are never asked for, so each is made on first use. */
  readonly #memberships = new Map<number, OpenMembership>();
  #file: ClusterConfig | undefined;

  /**
   * Builds the chain of epochs from a cluster file, and verifies each of its `links` that this process has not
   * verified before.
   *
   * @throws NarsesError CONFIG_INVALID if the cluster file is invalid, or RECEIPT_INVALID if a link does not verify.
   * @example
   * const epochs = new Epochs(parseClusterFile(text));
   * console.log(epochs.current.cluster.epoch, epochs.current.replicas);
   */
  constructor({ links = [], ...founded }: ClusterConfig) {
    this.first = createMembership(founded);
    this.#memberships.set(0, this.first);
    const first = provenFirst(this.first);
    // A subclass must get to check every epoch.
    const known = this.check === undefined ? rememberedFile(first, links) : undefined;
    this.#links = known?.links ?? [];
    this.#proven = known?.epochs ?? [first];
    this.#last = this.#proven.at(-1) ?? first;
    if (known !== undefined) {
      this.#endAt(0, known.epochs[1]);
      return;
    }
    this.#file = this.first.cluster;
    try {
      for (const link of links) this.#append(link);
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "RECEIPT_INVALID") throw error;
      const problem = `links[${this.#links.length}] of the cluster file is damaged or forged, so get another copy of it`;
      throw new NarsesError(error.code, `${problem}: ${error.message}${typoHint(founded)}`, error.data, {
        cause: error,
      });
    }
    if (links.length > 0) first.chain.lastFile = { links: this.#links, epochs: this.#proven };
  }

  /** The cluster id. It comes from the first epoch and never changes. */
  get clusterId(): Digest {
    return this.first.clusterId;
  }

  /** The number of known epochs, including the current one. */
  get count(): number {
    return this.#proven.length;
  }

  /** The latest known epoch. */
  get current(): Membership {
    return this.#membershipAt(this.#links.length) ?? this.first;
  }

  /** Returns the epoch with this number, or undefined if it is not known. */
  of(epoch: number): Membership | undefined {
    return this.#membershipAt(epoch - this.first.cluster.epoch);
  }

  #membershipAt(index: number): Membership | undefined {
    const proven = this.#proven[index];
    const made = this.#memberships.get(index);
    if (made !== undefined || proven === undefined) return made;
    const next = this.#proven[index + 1];
    const membership = createMembership(configOf(proven, this.first.cluster.genesis), {
      first: this.first,
      start: startOf(proven),
      end: next && startOf(next),
      previous: () => this.#membershipAt(index - 1),
    });
    this.#memberships.set(index, membership);
    return membership;
  }

  /**
   * Returns the epoch named in the header of `bytes`. If that epoch is unknown, it returns the latest one, whose codec
   * then rejects the bytes.
   */
  in(bytes: Uint8Array): Membership {
    return this.of(epochNamedIn(bytes)) ?? this.current;
  }

  /** Returns whether the header of `bytes` names an epoch after the latest known one. */
  isAhead(bytes: Uint8Array): boolean {
    return epochNamedIn(bytes) > this.current.cluster.epoch;
  }

  /** Returns the epoch that ordered this slot, according to the known links. */
  at(seq: number): Membership {
    let low = 0;
    let high = this.#links.length;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (seq > (this.#proven[middle]?.start.seq ?? Infinity)) low = middle;
      else high = middle - 1;
    }
    return this.#membershipAt(low) ?? this.first;
  }

  /**
   * The first configuration together with all known links. This cluster file alone is enough to find the current
   * replicas and to verify the receipts of every known epoch.
   */
  get file(): ClusterConfig {
    this.#file ??= { ...this.first.cluster, links: [...this.#links] };
    return this.#file;
  }

  /**
   * Returns the links that lead from `epoch` to the latest known epoch, in order. The list ends early once it has
   * `enoughBytes`.
   */
  linksAfter(epoch: number, enoughBytes: number = Infinity): readonly Uint8Array[] {
    const links: Uint8Array[] = [];
    let bytes = 0;
    for (let index = Math.max(0, epoch - this.first.cluster.epoch); bytes < enoughBytes; index++) {
      const text = this.#links[index];
      if (text === undefined) break;
      const link = Uint8Array.fromBase64(text);
      links.push(link);
      bytes += link.length;
    }
    return links;
  }

  /**
   * Verifies a link, adds the epoch that it proves, and returns that epoch.
   * @throws NarsesError RECEIPT_INVALID if the link does not follow from the latest known epoch.
   * @throws NarsesError CONFIG_INVALID if it is valid, but this release cannot read the epoch that it proves.
   */
  add(link: Uint8Array): Membership {
    // Other chains that were built from the same file share these lists.
    this.#links = this.#links.slice();
    this.#proven = this.#proven.slice();
    this.#append(link.toBase64());
    return this.current;
  }

  #append(link: string): void {
    const { text, next } = provenLink(this.#last, link);
    this.check?.(configOf(next, this.first.cluster.genesis));
    this.#endAt(this.#links.length, next);
    this.#links.push(text);
    this.#proven.push(next);
    this.#last = next;
    this.#file = undefined;
  }

  /** A membership that is made later gets its end at once. */
  #endAt(index: number, next: ProvenEpoch | undefined): void {
    const made = this.#memberships.get(index);
    if (made !== undefined) made.end = next && startOf(next);
  }

  /** A subclass can throw here, so that an epoch is not added. */
  protected check?(next: ClusterConfig): void;

  /**
   * Adds the link if it leads to the next epoch. If it ends an earlier epoch, checks that it agrees with the known
   * link.
   * @throws NarsesError RECEIPT_INVALID, with the check "contradiction" for a valid link to another history.
   */
  adopt(link: Uint8Array): void {
    const epoch = epochNamedIn(link);
    const index = epoch - this.first.cluster.epoch;
    const before = this.#proven[index];
    const end = this.#proven[index + 1]?.start;
    if (before === undefined || end === undefined) {
      this.add(link);
      return;
    }
    const { start } = provenLink(before, link.toBase64()).next;
    if (start.root === end.root) return;
    const ends = `block ${end.seq} (${end.root}) and block ${start.seq} (${start.root})`;
    const message = `the keys of epoch ${epoch} have signed two ends of it, ${ends}, so one of the links is forged`;
    throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", epoch: epoch + 1 });
  }

  /**
   * Adds the unknown links of a list, in order, and returns whether any were new. The list starts with the link that
   * ends the epoch `after`.
   * @throws the errors of `add`.
   */
  follow(links: readonly Uint8Array[], after: number): boolean {
    const known = this.current.cluster.epoch - after;
    if (known < 0)
      throw new InvariantViolation(`links after epoch ${after} cannot follow epoch ${this.current.cluster.epoch}`);
    const fresh = links.slice(known);
    for (const link of fresh) this.add(link);
    return fresh.length > 0;
  }
}
