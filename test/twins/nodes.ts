/** The nodes of a Twins cluster: the replicas, and a second copy of some of them under the same key. */
import { replicaId, type LogRecord, type ReplicaId } from "@narses/core";
import { Disk } from "../../packages/simulator/src/engine/disk.ts";

export interface TwinsShape {
  readonly n: number;
  /** Replicas 0 … twinned − 1 exist twice. */
  readonly twinned: number;
  /** Whether the replicas use the view change of the paper. By default they use the compact one. */
  readonly classic?: boolean;
  /** A deliberate bug, for testing that the search finds it. */
  readonly bug?: Mutant;
}

export interface Mutant {
  /** The number of votes that the engines accept as a quorum, instead of the correct number. */
  readonly quorum?: number;
  /** The types of record that every disk loses whenever its node starts. */
  readonly forgets?: readonly LogRecord["type"][];
}

export interface Node {
  readonly index: number;
  readonly id: ReplicaId;
  readonly name: string;
  readonly twin: boolean;
}

/** Nodes 0 … n − 1 are the replicas. The remaining nodes are the second copies of the first `twinned` replicas. */
export function nodesOf({ n, twinned }: TwinsShape): readonly Node[] {
  return Array.from({ length: n + twinned }, (_, index) => {
    const id = index % n;
    return {
      index,
      id: replicaId(id),
      name: id < twinned ? `r${id}${index < n ? "a" : "b"}` : `r${id}`,
      twin: id < twinned,
    };
  });
}

/** The disks of all nodes, by index. They are the whole state between rounds. */
export type Disks = readonly Disk[];

export const freshDisks = (shape: TwinsShape): Disks => nodesOf(shape).map(() => new Disk());
