/**
 * Decides when two cluster states are equivalent for the rest of the search. Each disk is described by what a restart
 * reads from it (see `compact.ts`). Two states are equivalent if their descriptions differ only in the details below.
 * File names refer to the PBFT engine, and Q is the quorum size.
 *
 * Names and offsets that do not matter:
 * - The values of digests. Only equality and the null digest matter. A batch is described by the names of its bundles
 *   and by whether the state on disk has executed them. Every round brings a request that no disk knows.
 * - Which replicas signed a certificate, because it is equally valid with any signers. No check reads the view of a
 *   decision either.
 * - How many full rotations of the n primaries have passed. Views are relative to the lowest view of any node, rounded
 *   down to a multiple of n.
 * - How many checkpoints have passed. Slots are relative to the second-to-last stable checkpoint of the node that is
 *   furthest behind.
 * - Blocks that every node has executed durably, because no node can ask for them.
 *
 * History that no longer matters:
 * - The view of a proposal from before its node's current view. The node never votes for it again (`repeat` in
 *   repeat.ts, `checkPrepared` in vote.ts) and never shows it (`answerSlots` and `makeStatus` in status.ts). Any later
 *   proposal replaces it (`accept` in pre-prepare.ts, `restoreSlot` in recover.ts). Only the payload and the fact of
 *   the vote remain.
 * - A digest that was voted for, if no live record of any node names it. The live records are proposals of the node's
 *   current view, prepared certificates (also in a VIEW-CHANGE or an unsigned NEW-VIEW), slots of a NEW-VIEW, and
 *   decisions. A payload is served only by digest (`onFetchBatch` in fetch.ts), and a node asks only for digests from
 *   such records (`missingPayloads` in status.ts, `installProposal` in new-view.ts).
 * - The distance between the views of old prepared certificates. `selectProposals` in new-view.ts only compares the
 *   views within one slot. A new certificate of view w needs the PREPAREs of Q − 1 nodes that are in w (`checkPrepared`
 *   in vote.ts). Votes are kept only in memory, and views never decrease (`ask` and `begin` in synchroniser.ts). So no
 *   new certificate can arise for a view if fewer than Q − 1 replicas are in it or below it. For such a view only its
 *   order within the slot matters, and whether it is the node's current view (`repeat`, `makeStatus`).
 * - The part of a NEW-VIEW at or below the stable checkpoint of the node that is furthest behind. `installProposal` and
 *   `onStableProof` skip it.
 * - Most of a NEW-VIEW that every node has installed or passed. It is never sent again (`answerView` in status.ts,
 *   `onNewView`). After a restart its holder reads only the proposals that its own log lacks (`resendOwnMessages`) and the
 *   settled slots above its own stable checkpoint (`restoreView`). For lower slots, `checkHeader` in pre-prepare.ts
 *   refuses first.
 * - The base of a compact NEW-VIEW, once every node has executed it durably. Nobody then lacks it (`lacksBase` in
 *   state.ts) or needs its decisions.
 *
 * The numbering of a twin's two copies does not matter either. It only sets the order in which nodes take turns, and so
 * the order of messages (the other nodes answer whichever copy asks first). No such order is special. After each round
 * the copies are therefore renumbered by the contents of their disks, which merges states that differ only in this
 * numbering. Every partition of a state is still tried, and the state determines the one message order that is used on
 * each side.
 *
 * Correct replicas are NOT interchangeable. Their ids decide who leads each view, and whose VIEW-CHANGEs a new primary
 * picks.
 */
import type { Digest } from "@narses/core";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";
import { compact } from "./compact.ts";
import { type Certificate, describe, digest, type LocalState, type Part, slot, view, type Voted } from "./local.ts";

/** An id for each distinct local state. Two disks have the same id if a restart reads exactly the same from them. */
export type LocalId = number;

/** The size and parameters of the cluster. */
export interface SymmetryOptions {
  readonly n: number;
  /** Replicas 0 … twinned − 1 exist twice. Their second copies are nodes n … n + twinned − 1. */
  readonly twinned: number;
  /** The number of PREPAREs in a certificate, Q − 1. */
  readonly prepares: number;
  readonly checkpointInterval: number;
}

/** Values derived from the whole cluster state, against which each disk's description is normalised. */
interface Frame {
  /** The view that counts as zero. */
  readonly views: number;
  /** The slot that counts as zero. */
  readonly slots: number;
  /** The lowest block that any node may still need. */
  readonly needed: number;
  /** The stable checkpoint of the node that is furthest behind. */
  readonly low: number;
  /** No new certificate can arise in a view below this one. */
  readonly closed: number;
  /** No other node needs the NEW-VIEW of a view below this one. */
  readonly entered: number;
}

export interface Canonical {
  readonly locals: readonly LocalId[];
  readonly key: string;
  /** Bit i is set if the two copies of replica i were swapped. */
  readonly swapped: number;
}

interface Skeleton {
  readonly id: number;
  readonly digests: readonly Digest[];
}

/** Exchanges the copies of the replicas whose bits are set, in a list by node. */
export function swapCopies<T>(nodes: readonly T[], swapped: number, n: number): readonly T[] {
  const out = [...nodes];
  for (let id = 0; id + n < nodes.length; id++)
    if (((swapped >> id) & 1) === 1) [out[id], out[id + n]] = [nodes[id + n] as T, nodes[id] as T];
  return out;
}

export class Symmetry {
  private readonly options: SymmetryOptions;
  private readonly locals: LocalState[] = [];
  private readonly ids = new Map<string, LocalId>();
  private readonly skeletons = new Map<string, Skeleton>();
  private readonly skeletonIds = new Map<string, number>();

  constructor(options: SymmetryOptions) {
    this.options = options;
  }

  get size(): number {
    return this.locals.length;
  }

  local(id: LocalId): LocalState {
    return this.locals[id] as LocalState;
  }

  /** Compacts a node's disk and returns its id. All disks of one replica that a restart reads alike share an id. */
  intern(index: number, disk: Disk): LocalId {
    const local = describe(compact(disk));
    const text = `${index % this.options.n}|${local.text}`;
    let id = this.ids.get(text);
    if (id === undefined) {
      this.ids.set(text, (id = this.locals.length));
      this.locals.push(local);
    }
    return id;
  }

  /** Returns the state with its twins in canonical order, and its key. */
  canonical(state: readonly LocalId[]): Canonical {
    let best: Canonical = { locals: state, key: this.keyOf(state), swapped: 0 };
    for (let swapped = 1; swapped < 2 ** this.options.twinned; swapped++) {
      const locals = swapCopies(state, swapped, this.options.n);
      const key = this.keyOf(locals);
      if (key < best.key) best = { locals, key, swapped };
    }
    return best;
  }

  /** Clears the cache. Call it between rounds, because one round's entries are of little use in the next. */
  forget(): void {
    this.skeletons.clear();
  }

  /** Returns a key that is equal for equivalent states. */
  keyOf(state: readonly LocalId[]): string {
    const locals = state.map((id) => this.local(id));
    const frame = this.frameOf(locals);
    const skeletons = state.map((id, i) => this.skeleton(id, locals[i] as LocalState, frame));
    const names = new Map<Digest, number>();
    let out = "";
    for (const { id, digests } of skeletons) {
      out += `${id}:`;
      for (const one of digests) out += `${nameOf(names, one)},`;
    }
    const named = names.size;
    const orders = ordersOf(locals, frame.closed);
    for (const { certificates, voted } of locals) {
      out += "|";
      for (const { seq, view: of } of certificates) if (of < frame.closed) out += `${orders.get(seq)?.indexOf(of)},`;
      for (const one of namedVotes(voted, names, named)) {
        out += `;${one.seq - frame.slots}${one.open}${nameOf(names, one.digest)}`;
        for (const bundle of one.bundles) out += `,${nameOf(names, bundle)}`;
      }
    }
    return out;
  }

  private frameOf(locals: readonly LocalState[]): Frame {
    const { n, prepares, checkpointInterval } = this.options;
    const low = Math.min(...locals.map((local) => local.stableSeq));
    const lowest = Math.min(...locals.map((local) => local.view));
    return {
      views: Math.floor(lowest / n) * n,
      low,
      // Genesis differs from other checkpoints because it needs no proof. So later ones map to the first certified one.
      slots: low > checkpointInterval ? low - (low % checkpointInterval) - checkpointInterval : 0,
      needed: Math.min(...locals.map(({ disk }) => disk.snapshot.seq)) + 1,
      closed: closedBelow(locals, n, prepares),
      entered: Math.min(...locals.map((local) => (local.active ? local.view + 1 : local.view))),
    };
  }

  /**
   * Splits a local state into an id for its description without digests, and the list of those digests. `keyOf` adds
   * the earlier votes and the order of old certificates.
   */
  private skeleton(id: LocalId, local: LocalState, { views, slots, needed, low, closed, entered }: Frame): Skeleton {
    const key = `${id}|${views}|${slots}|${needed}|${low}|${closed}|${entered}`;
    let found = this.skeletons.get(key);
    if (found !== undefined) return found;
    const digests: Digest[] = [];
    const word = (part: Part): string => {
      if (typeof part === "string") return part;
      if (part.mark === "view") return `v${Number(part.value) - views}`;
      if (part.mark === "slot") return `n${Number(part.value) - slots}`;
      digests.push(part.value as Digest);
      return "d";
    };
    const words = local.parts.map(word);
    for (const part of newViewParts(local, low, entered)) words.push(word(part));
    if (local.base !== undefined && local.base >= needed) words.push("base", word(slot(local.base)));
    for (const certificate of local.certificates) words.push(...certificateParts(local, certificate, closed).map(word));
    const shape = `${Math.max(local.blocksFrom, needed) - slots}|${words.join(" ")}`;
    let number = this.skeletonIds.get(shape);
    if (number === undefined) this.skeletonIds.set(shape, (number = this.skeletonIds.size));
    this.skeletons.set(key, (found = { id: number, digests }));
    return found;
  }
}

/** Numbers digests in order of first appearance. */
function nameOf(names: Map<Digest, number>, one: Digest): number {
  let name = names.get(one);
  if (name === undefined) names.set(one, (name = names.size));
  return name;
}

/** Returns the votes whose digest has one of the first `named` numbers, sorted by slot and number. */
function namedVotes(voted: readonly Voted[], names: ReadonlyMap<Digest, number>, named: number): readonly Voted[] {
  const found = voted.filter((one) => (names.get(one.digest) ?? named) < named);
  return found.length < 2
    ? found
    : found.sort((a, b) => a.seq - b.seq || (names.get(a.digest) ?? 0) - (names.get(b.digest) ?? 0));
}

/** Returns the lowest view that Q − 1 replicas are in or below. For a twin, the copy that is further behind counts. */
function closedBelow(locals: readonly LocalState[], n: number, prepares: number): number {
  const byReplica: number[] = [];
  for (const [index, local] of locals.entries())
    byReplica[index % n] = Math.min(byReplica[index % n] ?? local.view, local.view);
  return byReplica.sort((a, b) => a - b)[Math.max(1, prepares) - 1] ?? 0;
}

/** Returns, for each slot, the certificates' views that are below `closed`, in ascending order. */
function ordersOf(locals: readonly LocalState[], closed: number): ReadonlyMap<number, readonly number[]> {
  const orders = new Map<number, number[]>();
  for (const { certificates } of locals) {
    for (const { seq, view: of } of certificates) {
      if (of >= closed) continue;
      const held = orders.get(seq);
      if (held === undefined) orders.set(seq, [of]);
      else if (!held.includes(of)) held.push(of);
    }
  }
  for (const views of orders.values()) views.sort((a, b) => a - b);
  return orders;
}

function newViewParts(
  { carried, settled, stableSeq, view: of, active, fresh }: LocalState,
  low: number,
  entered: number,
): Part[] {
  if (!active || fresh) return [];
  const useful = of >= entered;
  const floor = useful ? low : stableSeq;
  const parts: Part[] = ["settled", slot(Math.max(settled, floor))];
  for (const one of carried)
    if (one.seq > floor && (useful || one.lacks)) parts.push(slot(one.seq), digest(one.digest));
  return parts;
}

function certificateParts(
  local: LocalState,
  { where, seq, view: of, digest: named }: Certificate,
  closed: number,
): Part[] {
  const when = of >= closed ? view(of) : of === local.view ? "now" : "old";
  return [where, slot(seq), when, digest(named)];
}
