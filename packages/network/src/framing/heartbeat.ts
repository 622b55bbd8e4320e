/**
 * The heartbeat frame, which is sent every few seconds alongside the messages. Its content is not trusted. The time and
 * the copied-key flag are only shown to operators, and dialling a reported address verifies the replica's key.
 *
 *   "beat/1"    6 bytes; no message begins with them
 *   flags       u8; bit 0: another live process uses the receiver's key
 *   time        u48, big-endian, Unix milliseconds
 *   addresses   JSON
 */
import { fromHex } from "@narses/core";
import {
  ADDRESS_BYTES_MAX,
  decodeAddresses,
  encodeAddresses,
  type AddressMap,
} from "../connections/moved-addresses.ts";

/** "beat/1" in hex. */
const MARK_BYTES = fromHex("626561742f31");
const FIXED_BYTES = MARK_BYTES.length + 7;
export const HEARTBEAT_BYTES_MAX: number = FIXED_BYTES + ADDRESS_BYTES_MAX;

export interface Heartbeat {
  readonly wallMs: number;
  /** Two live processes use the key of the receiver. */
  readonly copied: boolean;
  /** The addresses of replicas that have moved. On its own link, a replica sends its own listen addresses instead. */
  readonly moved: AddressMap;
}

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
