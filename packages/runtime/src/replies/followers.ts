/**
 * Serves the control call `follow`, with which mirrors and block streams get each block as soon as it is executed. The
 * call waits for the next block, and the replica keeps nothing for a caller between calls. A slow caller therefore costs
 * no memory.
 */
import { seqNum, type Block, type BlockStore, type Digest, type Hasher } from "@narses/core";
import { FOLLOW_BLOCKS_MAX, type FollowAnswer, type FollowQuestion } from "@narses/client";
import type { ExecutedSlot } from "@narses/execution";
import { blockHash } from "@narses/wire";
import type { Codec } from "../base/port.ts";
import type { Scheduler } from "../base/scheduler.ts";
import { FOLLOW_ANSWER_BYTES, FOLLOW_HASHES_KEPT, FOLLOW_WAITS_MAX } from "../limits.ts";

export interface FollowersOptions {
  readonly epoch: number;
  readonly blocks: Pick<BlockStore, "get">;
  readonly codec: Pick<Codec, "encodeBlock">;
  readonly hasher: Hasher;
  readonly scheduler: Pick<Scheduler, "after">;
  /** Returns the last executed slot. */
  readonly head: () => number;
  /** Returns the error that explains why this replica does not have a block. */
  readonly missing: (seq: number) => Error;
}

export class Followers {
  readonly #options: FollowersOptions;
  /** The hashes of the latest blocks, by slot. */
  readonly #hashes = new Map<number, Digest>();
  /** The last block, which is what a caller that keeps up asks for. It is encoded at most once. */
  #last: { readonly block: Block; bytes?: Uint8Array } | undefined;
  readonly #waiting = new Set<() => void>();

  constructor(options: FollowersOptions) {
    this.#options = options;
  }

  executed({ block, hash }: ExecutedSlot): void {
    const { seq } = block.header;
    this.#hashes.set(seq, hash).delete(seq - FOLLOW_HASHES_KEPT);
    this.#last = { block };
    for (const wake of [...this.#waiting]) wake();
  }

  /** Forgets the blocks after the state was replaced, because their execution may have been wrong. */
  reset(): void {
    this.#hashes.clear();
    this.#last = undefined;
  }

  async answer({ after, full, waitMs }: FollowQuestion): Promise<FollowAnswer> {
    const { epoch, head } = this.#options;
    if (head() <= after && waitMs > 0 && this.#waiting.size < FOLLOW_WAITS_MAX) await this.#wait(after, waitMs);
    const hashes: string[] = [];
    const blocks: Uint8Array[] = [];
    const last = Math.min(head(), after + FOLLOW_BLOCKS_MAX);
    let bytesRead = 0;
    for (let seq = after + 1; seq <= last && bytesRead < FOLLOW_ANSWER_BYTES; seq++) {
      const known = full ? undefined : this.#hashes.get(seq);
      if (known !== undefined) {
        hashes.push(known);
        continue;
      }
      const block = this.#last?.block.header.seq === seq ? this.#last.block : await this.#stored(seq);
      if (block === undefined && seq > after + 1) break;
      if (block === undefined) throw this.#options.missing(seq);
      if (full) blocks.push(this.#encoded(block));
      else hashes.push(blockHash(this.#options.hasher, block.header));
      bytesRead += blocks.at(-1)?.length ?? block.batch?.bytes.length ?? 0;
    }
    return { epoch, head: head(), hashes, blocks };
  }

  #stored(seq: number): Promise<Block | undefined> {
    return this.#options.blocks.get(seqNum(seq));
  }

  /** The certificate is left out, because the caller relies on the hashes that other replicas report. */
  #encoded(block: Block): Uint8Array {
    const encode = (): Uint8Array => this.#options.codec.encodeBlock({ ...block, certificate: undefined });
    return this.#last?.block === block ? (this.#last.bytes ??= encode()) : encode();
  }

  #wait(after: number, ms: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        this.#waiting.delete(wake);
        timer.stop();
        resolve();
      };
      const wake = (): void => {
        if (this.#options.head() > after) end();
      };
      const timer = this.#options.scheduler.after(ms, end);
      this.#waiting.add(wake);
    });
  }
}
