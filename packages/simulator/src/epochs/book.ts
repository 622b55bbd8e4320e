/**
 * Records the epochs that the correct replicas of a run have reached. An epoch's rules can be looked up by its number,
 * by a slot or by a view.
 */
import {
  epoch,
  seqNum,
  view,
  type Digest,
  type Epoch,
  type Parameters,
  type Quorums,
  type ReadRestriction,
  type SeqNum,
  type View,
} from "@narses/core";

export interface EpochRules {
  readonly number: Epoch;
  /** The last slot of the previous epoch. */
  readonly base: SeqNum;
  /** The hash of the block at `base`. */
  readonly root?: Digest | undefined;
  readonly firstView: View;
  readonly quorums: Quorums;
  readonly parameters: Parameters;
  /** The version of the application's rules that this epoch switches to. */
  readonly appVersion?: number | undefined;
  /** The keys that may read. It is undefined if anybody may. */
  readonly reads?: ReadRestriction | undefined;
  /** The names of the members' keys, by replica id. */
  readonly members: readonly string[];
}

export const firstEpoch = (quorums: Quorums, parameters: Parameters, members: readonly string[]): EpochRules => ({
  number: epoch(0),
  base: seqNum(0),
  firstView: view(0),
  quorums,
  parameters,
  members,
});

const sameParameters = (a: Parameters, b: Parameters): boolean =>
  (Object.keys({ ...a, ...b }) as (keyof Parameters)[]).every((name) => a[name] === b[name]);

/** Describes the differences between two epochs, for the trace. */
export function changesBetween(before: EpochRules, after: EpochRules): readonly string[] {
  const exchanged = after.members.filter(
    (key, memberId) => memberId < before.members.length && key !== before.members[memberId],
  ).length;
  return [
    ...(exchanged > 0 ? ["a replica is exchanged"] : []),
    ...(after.members.length > before.members.length ? ["one replica more"] : []),
    ...(after.members.length < before.members.length ? ["one replica fewer"] : []),
    ...(sameParameters(after.parameters, before.parameters) ? [] : ["other parameters"]),
  ];
}

export class EpochBook {
  private readonly epochs: EpochRules[];
  /** The last slot of each epoch, as reported by a correct replica. */
  private readonly ends = new Map<number, SeqNum>();

  constructor(first: EpochRules) {
    this.epochs = [first];
  }

  get first(): EpochRules {
    return this.epochs[0] as EpochRules;
  }

  /** The latest epoch that a replica has reached. */
  get current(): EpochRules {
    return this.epochs.at(-1) ?? this.first;
  }

  get all(): readonly EpochRules[] {
    return this.epochs;
  }

  of(number: number): EpochRules | undefined {
    return this.epochs[number];
  }

  /** Returns the rules of a node's epoch, or the latest rules if the node has not started one. */
  ofNode(number: number | undefined): EpochRules {
    return (number === undefined ? undefined : this.epochs[number]) ?? this.current;
  }

  /** Returns the rules of the epoch that contains a slot. */
  at(seq: number): EpochRules {
    return this.epochs.findLast(({ base }) => seq > base) ?? this.first;
  }

  /** Guesses the epoch of a view. The guess is wrong for a view that two epochs have, so no oracle may use it. */
  ofView(inView: number): EpochRules {
    return this.epochs.findLast(({ firstView }) => inView >= firstView) ?? this.first;
  }

  /** Records that a replica has reached an epoch. Returns false if the epoch was already known. */
  add(rules: EpochRules): boolean {
    if (rules.number < this.epochs.length) return false;
    this.epochs.push(rules);
    return true;
  }

  endOf(number: number): SeqNum | undefined {
    return this.ends.get(number) ?? this.epochs[number + 1]?.base;
  }

  end(number: number, seq: SeqNum): void {
    this.ends.set(number, seq);
  }

  /** True if the next epoch has been decided but no replica has entered it yet. */
  get isEnding(): boolean {
    return this.ends.has(this.current.number);
  }
}
