/** Counts the timers that `upgrade` has scheduled, and those that they schedule in turn. They form a migration. */
import {
  clientId,
  NULL_DIGEST,
  requestId,
  type ClientId,
  type RequestId,
  type StateReader,
  type StateStore,
} from "@narses/core";
import { MIGRATION_KEY } from "../state/state-keys.ts";

/** The progress of the timers that the last `upgrade` has started. */
export interface Migration {
  /** The timers that have run since that upgrade, including the failed ones. */
  readonly ran: number;
  readonly failed: number;
  readonly pending: number;
}

/** These timers run with this identity, and so pass it on. No key has this hash, and nobody can sign with this key. */
export const MIGRATOR: { readonly client: ClientId; readonly publicKey: Uint8Array; readonly rid: RequestId } = {
  client: clientId(NULL_DIGEST),
  publicKey: new Uint8Array(32),
  rid: requestId(0),
};

type Writable = StateReader & Pick<StateStore, "put" | "delete">;

export function migrationIn(state: StateReader): Migration | undefined {
  const bytes = state.get(MIGRATION_KEY);
  if (bytes === undefined) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return { ran: view.getFloat64(0), failed: view.getFloat64(8), pending: view.getFloat64(16) };
}

/** The record has a fixed length, so that a timer can be counted even if the page is full. */
function write(state: Writable, { ran, failed, pending }: Migration): void {
  const view = new DataView(new ArrayBuffer(24));
  view.setFloat64(0, ran);
  view.setFloat64(8, failed);
  view.setFloat64(16, pending);
  state.put(MIGRATION_KEY, new Uint8Array(view.buffer));
}

/** Adds to the counts, if the timer belongs to a migration. */
export function countTimer(state: Writable, timer: { readonly client: ClientId }, added: Partial<Migration>): void {
  if (timer.client !== MIGRATOR.client) return;
  const { ran = 0, failed = 0, pending = 0 } = migrationIn(state) ?? {};
  write(state, {
    ran: ran + (added.ran ?? 0),
    failed: failed + (added.failed ?? 0),
    pending: pending + (added.pending ?? 0),
  });
}

/** Forgets what has run before an upgrade. Timers that are still pending count towards the new migration. */
export function restartCounts(state: Writable): void {
  const pending = migrationIn(state)?.pending;
  if (pending === 0) state.delete(MIGRATION_KEY);
  else if (pending !== undefined) write(state, { ran: 0, failed: 0, pending });
}
