/** Bounds the memory of the answers and events that the consumers of all streams have not taken yet. */
import { FairShare, type Caller } from "./fair-share.ts";
import type { Outlet } from "./outlet.ts";

/** The large writes that wait for their consumers take at most this much. The caller who has most then loses a stream. */
const GATEWAY_UNREAD_BYTES_MAX = 512 << 20;
/** A stream has one write at a time, so the number of streams bounds the writes up to this size. */
const FREE_BYTES = 8 << 10;

export class UnreadWrites {
  readonly #room = new FairShare(GATEWAY_UNREAD_BYTES_MAX);

  /** Works like `outlet.write`, but ends the stream if the text finds no room. Its consumer can resume. */
  async write(outlet: Outlet, caller: Caller, text: string): Promise<void> {
    if (text.length <= FREE_BYTES) return outlet.write(text);
    const release = this.#room.take(caller, text.length, outlet.drop);
    if (release === undefined) return outlet.drop();
    await outlet.write(text).finally(release);
  }
}
