/**
 * Answers diagnostic calls while the disk is full and the loop is frozen, so that an operator can find out why.
 *
 * `status`, `why` and `authenticate` neither step the engine nor write to disk. They bypass the loop, up to a bounded
 * number per tick. Every other frame waits in the inbox.
 */
import type { ClientConnection } from "@narses/core";
import { AUTHENTICATE_CALL } from "@narses/client";
import type { Codec, Control } from "../base/port.ts";
import type { Access } from "../access/access.ts";
import { FROZEN_CALLS_PER_TICK, FROZEN_CALL_BYTES_MAX } from "../limits.ts";

export interface FrozenCalls {
  /** Returns true if the frame was one of these calls and has been handled. */
  answer(connection: ClientConnection, frame: Uint8Array): boolean;
  tick(): void;
}

export interface FrozenCallsOptions {
  readonly codec: Pick<Codec, "decodeClient">;
  readonly control: Control;
  readonly access: Pick<Access, "mayRead">;
}

const METHODS: ReadonlySet<string> = new Set(["status", "why", AUTHENTICATE_CALL]);

export function createFrozenCalls({ codec, control, access }: FrozenCallsOptions): FrozenCalls {
  // Connections that may not read are counted apart, so they cannot use up the calls of those that may.
  const used = { readers: 0, strangers: 0 };
  return {
    answer(connection, frame) {
      const group = access.mayRead(connection) ? "readers" : "strangers";
      if (used[group] >= FROZEN_CALLS_PER_TICK || frame.length > FROZEN_CALL_BYTES_MAX) return false;
      used[group]++;
      const decoded = codec.decodeClient(frame);
      if (!decoded.ok || decoded.value.type !== "call" || !METHODS.has(decoded.value.method)) return false;
      control.call(connection, decoded.value);
      return true;
    },
    tick() {
      used.readers = 0;
      used.strangers = 0;
    },
  };
}
