/**
 * Collects the reply records of one slot and writes them to the state once, at the slot's end, because several bundles
 * may share a record. A record that does not fit in the state is skipped, since kept results only help retransmissions.
 */
import type { Bundle, StateReader, StateStore } from "@narses/core";
import { piece } from "@narses/core";
import { findReply, putReply, replyBytes, type KeptReply } from "./reply-record.ts";
import { keptRecord, type Session } from "./session.ts";
import { replyKey, sessionReplies, type SessionName } from "../state/state-keys.ts";

/** A growing record. Only the first `length` bytes of the buffer are in use. */
interface Growing {
  bytes: Uint8Array;
  length: number;
}

/** Describes where the reply of an executed bundle is stored. */
export interface Keeping {
  /** The state key of the record. */
  readonly key: string;
  /** True if the reply is appended to the existing record, and false if it replaces that record. */
  readonly follows: boolean;
  readonly reply: KeptReply;
}

const SPARE_BYTES = 512;

export class SlotReplies {
  readonly #state: StateReader;
  readonly #records = new Map<string, Growing>();

  constructor(state: StateReader) {
    this.#state = state;
  }

  /** Returns the results that are kept for exactly this bundle, if any. */
  find(session: Session, bundle: Bundle): KeptReply | undefined {
    const record = keptRecord(session, bundle.ridFirst);
    if (record === undefined) return undefined;
    const key = replyKey(bundle, record.ridFirst);
    const own = this.#records.get(key);
    const bytes = own === undefined ? this.#state.get(key) : own.bytes.subarray(0, own.length);
    return bytes === undefined ? undefined : findReply(bytes, bundle.digest);
  }

  keep({ key, follows, reply }: Keeping): void {
    const before = follows ? (this.#records.get(key) ?? this.#held(key)) : undefined;
    const record = before ?? { bytes: new Uint8Array(0), length: 0 };
    const length = record.length + replyBytes(reply.results);
    if (length > record.bytes.length) {
      const larger = piece(record.length === 0 ? length : 2 * length + SPARE_BYTES);
      larger.set(record.bytes.subarray(0, record.length));
      record.bytes = larger;
    }
    putReply(record.bytes, record.length, reply);
    record.length = length;
    this.#records.set(key, record);
  }

  #held(key: string): Growing | undefined {
    const bytes = this.#state.get(key);
    return bytes === undefined ? undefined : { bytes, length: bytes.length };
  }

  /** Forgets a record that was deleted from the state. */
  drop(key: string): void {
    this.#records.delete(key);
  }

  /** Forgets all records of an evicted session. */
  dropAll(name: SessionName): void {
    const prefix = sessionReplies(name);
    for (const key of this.#records.keys()) if (key.startsWith(prefix)) this.#records.delete(key);
  }

  /**
   * Writes the collected records at the end of the slot.
   * @throws a failure of the state store.
   */
  write(state: StateStore): void {
    for (const [key, { bytes, length }] of this.#records) {
      try {
        state.put(key, bytes.subarray(0, length));
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
      }
    }
  }
}
