/**
 * Tracks the epochs of a cluster, starting from its first cluster file. The replicas of each epoch sign a link that
 * proves the next configuration. Anyone who holds the first file can verify the links without trusting their source.
 */
import { bytesEqual, InvariantViolation, NarsesError, type ClusterConfig, type Digest } from "@narses/core";
import { blockHash, epochKey, restrictedEpochKey } from "@narses/wire";
import { hasher, verifyStateProof } from "@narses/crypto";
import { describe, invalid } from "../verify/invalid.ts";
import { createMembership, type Membership } from "../cluster/membership.ts";
import { decodeNextEpoch, type EpochStart, type NextEpoch } from "@narses/membership/internal";
import { typoHint } from "@narses/core/internal";
import { checkWitnesses, provenValue } from "../verify/witnesses.ts";

const toBase64 = (bytes: Uint8Array): string => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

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

/**
 * Verifies the link that ends the epoch `before`, and returns what it proves.
 * @throws NarsesError RECEIPT_INVALID if the link does not verify.
 */
function checkLink(link: Uint8Array, before: Membership): { readonly start: EpochStart; readonly next: NextEpoch } {
  const { epoch } = before.cluster;
  const decoded = before.codec.decodeEpochLink(link);
  if (!decoded.ok) throw invalid("the link to the next epoch", "encoding", describe(decoded.rejection));
  const { header, proof } = decoded.value;
  checkWitnesses(decoded.value, before, before.quorums.strong);
  const copy = verifyStateProof(hasher, header.stateRoot, restrictedEpochKey(epoch + 1), proof);
  const value = copy.ok ? copy.value : provenValue(header, epochKey(epoch + 1), proof);
  const next = value === undefined ? undefined : decodeNextEpoch(value);
  if (next?.from !== header.seq || next.config.epoch !== epoch + 1) {
    throw invalid("the link to the next epoch", "sequence", `epoch ${epoch} does not end with block ${header.seq}`);
  }
  return { next, start: { seq: next.from, root: blockHash(hasher, header), firstView: next.firstView, header } };
}

/** The verified chain of a cluster's epochs, from the first to the latest known. */
export class Epochs {
  /** The epoch with which the cluster was created. */
  readonly first: Membership;
  readonly #links: Uint8Array[] = [];
  readonly #epochs: OpenMembership[];
  #file: ClusterConfig;

  /**
   * Builds the chain of epochs from a cluster file, and verifies each of its `links`.
   *
   * @throws NarsesError CONFIG_INVALID if the cluster file is invalid, or RECEIPT_INVALID if a link does not verify.
   * @example
   * const epochs = new Epochs(parseClusterFile(text));
   * console.log(epochs.current.cluster.epoch, epochs.current.replicas);
   */
  constructor({ links = [], ...founded }: ClusterConfig) {
    this.first = createMembership(founded);
    this.#epochs = [this.first];
    this.#file = this.first.cluster;
    try {
      for (const link of links) this.add(fromBase64(link));
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "RECEIPT_INVALID") throw error;
      const problem = `links[${this.#links.length}] of the cluster file is damaged or forged, so get another copy of it`;
      throw new NarsesError(error.code, `${problem}: ${error.message}${typoHint(founded)}`, error.data, {
        cause: error,
      });
    }
  }

  /** The cluster id. It comes from the first epoch and never changes. */
  get clusterId(): Digest {
    return this.first.clusterId;
  }

  /** The number of known epochs, including the current one. */
  get count(): number {
    return this.#epochs.length;
  }

  /** The latest known epoch. */
  get current(): Membership {
    return this.#epochs.at(-1) ?? this.first;
  }

  /** Returns the epoch with this number, or undefined if it is not known. */
  of(epoch: number): Membership | undefined {
    return this.#epochs[epoch - this.first.cluster.epoch];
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
    return this.#epochs.findLast(({ start }) => seq > start.seq) ?? this.first;
  }

  /**
   * The first configuration together with all known links. This cluster file alone is enough to find the current
   * replicas and to verify the receipts of every known epoch.
   */
  get file(): ClusterConfig {
    return this.#file;
  }

  /** Returns the links that lead from `epoch` to the latest known epoch, in order. */
  linksAfter(epoch: number): readonly Uint8Array[] {
    return this.#links.slice(Math.max(0, epoch - this.first.cluster.epoch));
  }

  /**
   * Verifies a link, adds the epoch that it proves, and returns that epoch.
   * @throws NarsesError RECEIPT_INVALID if the link does not follow from the latest known epoch.
   * @throws NarsesError CONFIG_INVALID if it is valid, but this release cannot read the epoch that it proves.
   */
  add(link: Uint8Array): Membership {
    const before: OpenMembership = this.current;
    const { next, start } = checkLink(link, before);
    const config = { ...next.config, genesis: this.first.cluster.genesis };
    this.check?.(config);
    const membership = { ...createMembership(config, { first: this.first, start }), previous: before };
    before.end = start;
    this.#links.push(link);
    this.#epochs.push(membership);
    this.#file = { ...this.first.cluster, links: [...(this.#file.links ?? []), toBase64(link)] };
    return membership;
  }

  /** A subclass can throw here, so that an epoch is not added. */
  protected check?(next: ClusterConfig): void;

  /**
   * Adds the link if it leads to the next epoch. If it ends an earlier epoch, checks that it agrees with the known
   * link.
   * @throws NarsesError RECEIPT_INVALID, with the check "contradiction" for a valid link to another history.
   */
  adopt(link: Uint8Array): void {
    const before = this.in(link);
    const {
      cluster: { epoch },
      end,
    } = before;
    if (end === undefined) {
      this.add(link);
      return;
    }
    const [known = link] = this.linksAfter(epoch);
    if (bytesEqual(link, known)) return;
    const { start } = checkLink(link, { ...before, end: undefined });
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
