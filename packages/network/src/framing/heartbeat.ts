/**
 * The heartbeat frame, which is sent every few seconds alongside the messages. Its content is not trusted. The time and
 * the copied-key flag are only shown to operators, and dialling a reported address verifies the replica's key.
 *
 *   "beat/1"    6 bytes; no message begins with them
 *   flags       u8; bit 0: another live process uses the receiver's key
 *   time        u48, big-endian, Unix milliseconds
 *   addresses   JSON
 *
 * A process of release 0.1 drops the connection if it receives a heartbeat other than an empty frame. A process that
 * understands heartbeats signals this in its instance id, which release 0.1 only compares for equality.
 */
import { fromHex, RELEASES, toHex } from "@narses/core";
import { INSTANCE_BYTES } from "./hello.ts";
import {
  ADDRESS_BYTES_MAX,
  decodeAddresses,
  encodeAddresses,
  type AddressMap,
} from "../connections/moved-addresses.ts";

/** "beat/1" in hex. A random instance id of release 0.1 ends in these bytes with probability 2^-48. */
const MARK = "626561742f31";
const MARK_BYTES = fromHex(MARK);
const FIXED_BYTES = MARK_BYTES.length + 7;
export const HEARTBEAT_BYTES_MAX: number = FIXED_BYTES + ADDRESS_BYTES_MAX;

export interface Heartbeat {
  readonly wallMs: number;
  /** Two live processes use the key of the receiver. */
  readonly copied: boolean;
  /** The addresses of replicas that have moved. On its own link, a replica sends its own listen addresses instead. */
  readonly moved: AddressMap;
}

/** "rel/" in hex. The two numbers of a release follow it. */
const RELEASE_MARK = "72656c2f";

/** A process names its release in its instance id, which every release accepts. Four random bytes tell copies apart. */
export function newInstance(): string {
  const named = RELEASE_MARK + toHex(Uint8Array.from(RELEASES.at(-1)?.split(".") ?? [], Number));
  const randomBytes = INSTANCE_BYTES - named.length / 2 - MARK_BYTES.length;
  return named + toHex(crypto.getRandomValues(new Uint8Array(randomBytes))) + MARK;
}

/** Returns null for a client of a release up to 0.5, and for a replica of a release up to 0.6. */
export const releaseIn = (instance: string): string | null =>
  instance.startsWith(RELEASE_MARK) ? fromHex(instance.slice(RELEASE_MARK.length)).subarray(0, 2).join(".") : null;

/** Returns whether the process with this instance id understands heartbeats. */
export const takesHeartbeats = (instance: string): boolean => instance.endsWith(MARK);

export const isHeartbeat = (frame: Uint8Array): boolean =>
  frame[0] === MARK_BYTES[0] &&
  frame.length >= FIXED_BYTES &&
  frame.length <= HEARTBEAT_BYTES_MAX &&
  MARK_BYTES.every((byte, i) => frame[i] === byte);

export function encodeHeartbeat({ wallMs, copied, moved }: Heartbeat): Uint8Array {
  const encoded = encodeAddresses(moved);
  const bytes = new Uint8Array(FIXED_BYTES + encoded.length);
  const view = new DataView(bytes.buffer);
  const ms = Math.min(Math.max(0, Math.floor(wallMs)), 2 ** 48 - 1);
  bytes.set(MARK_BYTES);
  view.setUint8(6, copied ? 1 : 0);
  view.setUint16(7, Math.floor(ms / 2 ** 32));
  view.setUint32(9, ms % 2 ** 32);
  bytes.set(encoded, FIXED_BYTES);
  return bytes;
}

/** Returns undefined if the frame is not a heartbeat. Malformed addresses are ignored. */
export function decodeHeartbeat(bytes: Uint8Array): Heartbeat | undefined {
  if (!isHeartbeat(bytes)) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return {
    copied: (view.getUint8(6) & 1) === 1,
    wallMs: view.getUint16(7) * 2 ** 32 + view.getUint32(9),
    moved: decodeAddresses(bytes.subarray(FIXED_BYTES)),
  };
}
