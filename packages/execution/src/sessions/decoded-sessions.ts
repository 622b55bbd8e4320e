/**
 * A cache of decoded sessions. An entry is valid only while the state holds the same bytes as the entry. The cache
 * therefore needs no invalidation when a session changes or is evicted, or when the whole state is replaced.
 */
import { bytesEqual, type StateReader } from "@narses/core";
import { SESSIONS_DECODED_MAX } from "../limits.ts";
import { decodeSession, type Session } from "./session.ts";
import { sessionKey, type SessionName } from "../state/state-keys.ts";

interface Decoded {
  readonly bytes: Uint8Array;
  readonly session: Session;
}

export class DecodedSessions {
  /** A session that is taken keeps its key, because deleting and adding it would make the map rebuild itself. */
  readonly #held = new Map<string, Decoded | undefined>();

  /**
   * Returns the session, or undefined if the state has none. The caller must not modify it.
   * @throws NarsesError DATA_CORRUPT if the record cannot be decoded.
   */
  read(state: StateReader, name: SessionName, window: number): Session | undefined {
    const key = sessionKey(name);
    const bytes = state.get(key);
    if (bytes === undefined) return undefined;
    const held = this.#held.get(key);
    if (held !== undefined && bytesEqual(held.bytes, bytes)) return held.session;
    const session = decodeSession(bytes, window);
    this.#hold(key, { bytes, session });
    return session;
  }

  /**
   * Like {@link read}, but removes the session from the cache. The caller may modify it and pass it to {@link keep}.
   */
  take(state: StateReader, name: SessionName, window: number): Session | undefined {
    const session = this.read(state, name, window);
    if (session !== undefined) this.#held.set(sessionKey(name), undefined);
    return session;
  }

  /** Caches a session that has just been written to the state. The caller must not modify it afterwards. */
  keep(state: StateReader, name: SessionName, session: Session): void {
    const key = sessionKey(name);
    const bytes = state.get(key);
    if (bytes !== undefined) this.#hold(key, { bytes, session });
  }

  #hold(key: string, { bytes, session }: Decoded): void {
    this.#held.set(key, { bytes: bytes.slice(), session });
    if (this.#held.size <= SESSIONS_DECODED_MAX) return;
    for (const oldest of this.#held.keys()) {
      this.#held.delete(oldest);
      return;
    }
  }
}
