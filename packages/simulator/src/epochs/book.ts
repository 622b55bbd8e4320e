/**
 * Records the epochs that the correct replicas of a run have reached. An epoch's settings can be looked up by its
 * number, by a slot or by a view.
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

export interface EpochSettings {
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

export const firstEpoch = (quorums: Quorums, parameters: Parameters, members: readonly string[]): EpochSettings => ({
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
export function changesBetween(before: EpochSettings, after: EpochSettings): readonly string[] {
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
  private readonly epochs: EpochSettings[];
  /** The last slot of each epoch, as reported by a correct replica. */
  private readonly ends = new Map<number, SeqNum>();

  constructor(first: EpochSettings) {
    this.epochs = [first];
  }

  get first(): EpochSettings {
    return this.epochs[0] as EpochSettings;
  }

  /** The latest epoch that a replica has reached. */
  get current(): EpochSettings {
    return this.epochs.at(-1) ?? this.first;
  }

  get all(): readonly EpochSettings[] {
    return this.epochs;
  }

  of(number: number): EpochSettings | undefined {
    return this.epochs[number];
  }

  /** Returns the settings of a node's epoch, or the latest settings if the node has not started one. */
  ofNode(number: number | undefined): EpochSettings {
    return (number === undefined ? undefined : this.epochs[number]) ?? this.current;
  }

  /** Returns the settings of the epoch that contains a slot. */
  at(seq: number): EpochSettings {
    return this.epochs.findLast(({ base }) => seq > base) ?? this.first;
  }

  /** Guesses the epoch of a view. The guess is wrong for a view that two epochs have, so no oracle may use it. */
  ofView(inView: number): EpochSettings {
    return this.epochs.findLast(({ firstView }) => inView >= firstView) ?? this.first;
  }

  /** Records that a replica has reached an epoch. Returns false if the epoch was already known. */
  add(settings: EpochSettings): boolean {
    if (settings.number < this.epochs.length) return false;
    this.epochs.push(settings);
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
