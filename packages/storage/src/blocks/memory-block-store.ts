/** An in-memory block store for tests and the simulator. */
import { NarsesError, seqNum, type Block, type BlockGap, type BlockStore, type SeqNum } from "@narses/core";
import { checkNext } from "./block-value.ts";
import { checkPrunable, gapsAbove, inGap, withBelow, withGap, withoutLast } from "./gaps.ts";

export interface MemoryBlockStore extends BlockStore {
  /** Returns the store as a restart after a crash would find it, without the blocks stored since the last sync. */
  reopen(): MemoryBlockStore;
}

class MemoryBlocks implements MemoryBlockStore {
  readonly #blocks: Map<SeqNum, Block>;
  #durable: Map<SeqNum, Block>;
  #head: SeqNum | undefined;
  #gaps: readonly BlockGap[];
  #pruned: SeqNum | undefined;
  #closed = false;

  constructor(durable: Map<SeqNum, Block>, gaps: readonly BlockGap[], pruned?: SeqNum) {
    this.#blocks = new Map(durable);
    this.#durable = durable;
    this.#gaps = gaps;
    this.#pruned = pruned;
    this.#head = gaps.at(-1)?.last;
    for (const seq of durable.keys()) this.#head = this.#head === undefined || seq > this.#head ? seq : this.#head;
  }

  get gaps(): readonly BlockGap[] {
    return this.#gaps;
  }

  get pruned(): SeqNum | undefined {
    return this.#pruned;
  }

  get head(): SeqNum | undefined {
    return this.#head;
  }

  put(block: Block): void {
    this.#check();
    const { seq } = block.header;
    checkNext(seq, this.#head);
    this.#blocks.set(seq, block);
    if (this.#head === undefined || seq > this.#head) this.#head = seq;
  }

  get(seq: SeqNum): Promise<Block | undefined> {
    return Promise.resolve(this.#blocks.get(seq));
  }

  async skip(kept: SeqNum, head: SeqNum): Promise<void> {
    this.#gaps = gapsAbove(withGap(this.#gaps, kept, head), this.#pruned);
    for (const seq of this.#blocks.keys()) if (seq > kept) this.#blocks.delete(seq);
    this.#head = head;
    await this.sync();
  }

  async fill(blocks: readonly Block[]): Promise<void> {
    this.#check();
    for (const block of blocks) {
      const { seq } = block.header;
      const gaps = withoutLast(this.#gaps, seq);
      if (gaps === undefined) continue;
      this.#gaps = gaps;
      this.#blocks.set(seq, block);
      this.#durable.set(seq, block);
    }
  }

  async restore(blocks: readonly Block[]): Promise<void> {
    this.#check();
    for (const block of blocks) {
      const { seq } = block.header;
      if (seq !== this.#pruned) continue;
      this.#pruned = seq > 1 ? seqNum(seq - 1) : undefined;
      this.#blocks.set(seq, block);
      this.#durable.set(seq, block);
    }
  }

  async discard(seq: SeqNum): Promise<void> {
    this.#check();
    this.#gaps = gapsAbove(withBelow(this.#gaps, seq), this.#pruned);
    if (!inGap(this.#gaps, seq)) return;
    this.#blocks.delete(seq);
    this.#durable.delete(seq);
  }

  async prune(last: SeqNum, needed: ReadonlySet<SeqNum>): Promise<void> {
    this.#check();
    checkPrunable(last, this.#head);
    const pruned = seqNum(Math.max(this.#pruned ?? 0, last));
    for (const seq of [...this.#blocks.keys()])
      if (seq > 0 && seq <= pruned && !needed.has(seq)) this.#blocks.delete(seq);
    this.#pruned = pruned;
    this.#gaps = gapsAbove(this.#gaps, pruned);
    await this.sync();
  }

  async sync(): Promise<void> {
    this.#check();
    this.#durable = new Map(this.#blocks);
  }

  async close(): Promise<void> {
    if (!this.#closed) await this.sync();
    this.#closed = true;
  }

  reopen(): MemoryBlockStore {
    return new MemoryBlocks(this.#durable, this.#gaps, this.#pruned);
  }

  #check(): void {
    if (this.#closed) throw new NarsesError("CLOSED", "the block store was closed");
  }
}

export const memoryBlockStore = (): MemoryBlockStore => new MemoryBlocks(new Map(), []);
