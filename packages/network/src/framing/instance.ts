/**
 * The instance id, by which a process names itself in the handshake:
 *
 *   "rel/" 4 · major u8 · minor u8 · random 4 · "beat/1" 6
 *
 * The random bytes tell a restarted process from a slow one. The oldest peer sends heartbeats only if it finds the
 * last mark.
 */
import { fromHex, RELEASE, toHex } from "@narses/core";

export const INSTANCE_BYTES = 16;

const RELEASE_MARK = "72656c2f";
const HEARTBEAT_MARK = "626561742f31";
const RANDOM_BYTES = 4;

export function newInstance(): string {
  const release = Uint8Array.from(RELEASE.split("."), Number);
  const random = crypto.getRandomValues(new Uint8Array(RANDOM_BYTES));
  return RELEASE_MARK + toHex(release) + toHex(random) + HEARTBEAT_MARK;
}

/** Returns the release that an instance id names, if it names one. */
export function releaseIn(instance: string): string | undefined {
  if (!instance.startsWith(RELEASE_MARK)) return undefined;
  return fromHex(instance.slice(RELEASE_MARK.length)).subarray(0, 2).join(".");
}
