/** Defines the control calls with which a client follows the log and learns how far it must follow before a read. */
import { NarsesError } from "@narses/core";

/** Waits for the blocks after a slot, and returns their hashes or the blocks themselves. */
export const FOLLOW_CALL = "follow";
/** Returns `{ epoch, mark }`. A state that includes the marks of a quorum includes every acknowledged write. */
export const MARK_CALL = "mark";

/** The most blocks or hashes in one answer to `follow`. */
export const FOLLOW_BLOCKS_MAX = 128;
/** The longest time for which `follow` waits for a block, in milliseconds. */
export const FOLLOW_WAIT_MS_MAX = 5_000;

export interface FollowQuestion {
  /** The answer begins with the block after this slot. */
  readonly after: number;
  /** If true, the answer has blocks. Otherwise it has hashes. */
  readonly full: boolean;
  readonly waitMs: number;
}

export interface FollowAnswer {
  readonly epoch: number;
  /** The replica's last executed slot. */
  readonly head: number;
  readonly hashes: readonly string[];
  /** The encoded blocks, without their certificates. */
  readonly blocks: readonly Uint8Array[];
}

/** Returns the answer if it has the right shape. Its content is still unverified. */
export function followAnswerOf(value: unknown): FollowAnswer | undefined {
  const { epoch, head, hashes, blocks } = (value ?? {}) as Partial<Record<keyof FollowAnswer, unknown>>;
  const isList = (list: unknown, isItem: (item: unknown) => boolean): boolean =>
    Array.isArray(list) && list.length <= FOLLOW_BLOCKS_MAX && list.every(isItem);
  const isValid =
    Number.isSafeInteger(epoch) &&
    Number.isSafeInteger(head) &&
    isList(hashes, (hash) => typeof hash === "string" && hash.length === 64) &&
    isList(blocks, (block) => block instanceof Uint8Array);
  return isValid ? (value as FollowAnswer) : undefined;
}

/** Returns the code with which a replica refused a call, or undefined if the call failed in another way. */
export function refusalCodeOf(error: unknown): unknown {
  return error instanceof NarsesError ? (error.data["answer"] as { code?: unknown } | null)?.code : undefined;
}
