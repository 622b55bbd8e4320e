/** Defines a sketch, which is a protocol as its paper gives it, without disks, encodings, clients or keys. */
import type { Quorums } from "../protocol/quorum.ts";

/** The fields that the benchmark reads in a sketch's message. A sketch may add any plain objects and arrays. */
export interface SketchMessage {
  readonly type: string;
  /** The view, round or epoch. The first one is 1. */
  readonly view: number;
  /** The value that the message is about. The page of a fork shows it. */
  readonly value?: string | undefined;
  /** Whether the message carries a whole batch, and not only its digest. */
  readonly hasBatch?: boolean;
  /** The number of signatures beside the sender's own, such as those of a certificate. */
  readonly signatures?: number;
}

/** Everything that one replica of a sketch can know and do. */
export interface SketchHost<M extends SketchMessage = SketchMessage> {
  /** The number of this replica, from 0 to n − 1. */
  readonly id: number;
  readonly sizes: Quorums;
  /** Returns the leader of a view. The leaders take turns, except that the search for forks chooses its own. */
  readonly leaderOf: (view: number) => number;
  /** Freezes and sends a message. "all" includes the sender, whose copy is free and arrives before any other event. */
  readonly send: (to: number | "all", message: M) => void;
  /** Calls back once, after a whole number of message delays. A timer cannot be cancelled. */
  readonly setTimer: (delays: number, callback: () => void) => void;
  /** Returns the name of a batch that nobody has proposed. Its latency counts from this call. */
  readonly newValue: () => string;
  /** Reports that a slot holds a value for good. Repeating a decision does nothing. */
  readonly decide: (slot: number, value: string) => void;
  /** Returns `truth` to an honest replica. A Byzantine one may get one of `lies`, which must need no forgery. */
  readonly mayLie: <T>(truth: T, lies: Iterable<T>) => T;
  /** Describes the replica's state on the page of a fork. The text completes "It …", as in "is locked on A1". */
  readonly show: (text: string) => void;
}

/**
 * Starts one replica of a protocol, and returns its message handler. `narses bench complexity` and `narses bench forks`
 * take a file that exports a sketch as its default. No real replica can run one.
 */
export type Sketch<M extends SketchMessage = SketchMessage> = (
  host: SketchHost<M>,
) => (from: number, message: M) => void;
