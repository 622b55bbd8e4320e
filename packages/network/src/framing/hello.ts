/**
 * The handshake frame. Each side sends it first on every stream, and the dialler begins. Noise has already
 * authenticated the keys. This frame checks that both sides use the same cluster, epoch and protocol. The layout of
 * version 1 is big-endian:
 *
 *   magic 4 · version u16 · role u8 · cluster id 32 · epoch u32 · replica u16 · instance 16 · suite length u8 · suite
 */
import { fromHex, isAfter, OLDEST_PEER, RELEASE, rejection, toHex, type Digest, type Rejection } from "@narses/core";
import { INSTANCE_BYTES, releaseIn } from "./instance.ts";

export const PROTOCOL_VERSION = 1;
export const REPLICA_PROTOCOL = "/narses/replica/1";
export const CLIENT_PROTOCOL = "/narses/client/1";

/** The largest handshake frame. */
export const HELLO_BYTES_MAX = 128;

const MAGIC = 0x4e_52_53_53; // "NRSS"
const FIXED_BYTES = 4 + 2 + 1 + 32 + 4 + 2 + INSTANCE_BYTES + 1;
/** The longest name of a signature suite in a handshake. A longer one is refused. */
const SUITE_BYTES_MAX = 32;
const NO_REPLICA = 0xffff;

export type Role = "replica" | "client";

export interface Hello {
  readonly version: number;
  readonly role: Role;
  readonly clusterId: Digest;
  readonly epoch: number;
  /** Sender's replica id; undefined for clients. */
  readonly replica: number | undefined;
  /** The id of the sending process in hex, which also names its release. */
  readonly instance: string;
  readonly signatureSuite: string;
}

export function encodeHello(hello: Hello): Uint8Array {
  const bytes = new Uint8Array(FIXED_BYTES + hello.signatureSuite.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, MAGIC);
  view.setUint16(4, hello.version);
  view.setUint8(6, hello.role === "replica" ? 1 : 2);
  bytes.set(fromHex(hello.clusterId), 7);
  view.setUint32(39, hello.epoch);
  view.setUint16(43, hello.replica ?? NO_REPLICA);
  bytes.set(fromHex(hello.instance), 45);
  view.setUint8(61, hello.signatureSuite.length);
  for (let i = 0; i < hello.signatureSuite.length; i++) bytes[FIXED_BYTES + i] = hello.signatureSuite.charCodeAt(i);
  return bytes;
}

type DecodedHello =
  { readonly ok: true; readonly hello: Hello } | { readonly ok: false; readonly rejection: Rejection };

const malformed = (detail: string): DecodedHello => ({
  ok: false,
  rejection: rejection("FRAME_MALFORMED", `handshake: ${detail}`),
});

export function decodeHello(bytes: Uint8Array): DecodedHello {
  if (bytes.length < 6) return malformed(`${bytes.length} bytes are too few`);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (view.getUint32(0) !== MAGIC) return malformed("magic number is wrong, so the peer is not a Narses process");
  const version = view.getUint16(4);
  // The layout of another version is unknown, so nothing more may be read.
  if (version !== PROTOCOL_VERSION) return malformed(`protocol version is ${version}, expected ${PROTOCOL_VERSION}`);
  if (bytes.length < FIXED_BYTES) return malformed(`${bytes.length} bytes are too few`);
  const role = view.getUint8(6);
  if (role !== 1 && role !== 2) return malformed(`role is ${role}`);
  const suiteBytes = view.getUint8(61);
  if (suiteBytes > SUITE_BYTES_MAX || bytes.length !== FIXED_BYTES + suiteBytes)
    return malformed(`length is ${bytes.length}`);
  const suite = bytes.subarray(FIXED_BYTES);
  if (!suite.every((byte) => byte > 0x20 && byte < 0x7f)) return malformed("signature suite is not printable");
  const replica = view.getUint16(43);
  return {
    ok: true,
    hello: {
      version,
      role: role === 1 ? "replica" : "client",
      clusterId: toHex(bytes.subarray(7, 39)) as Digest,
      epoch: view.getUint32(39),
      replica: replica === NO_REPLICA ? undefined : replica,
      instance: toHex(bytes.subarray(45, 61)),
      signatureSuite: String.fromCharCode(...suite),
    },
  };
}

const EPOCH_MARK_BYTES = 8;

/**
 * Encodes the mark that starts a new epoch on an existing connection. All later frames belong to that epoch. No message
 * begins with the magic number.
 *
 *   magic 4 · epoch u32
 */
export function encodeEpochMark(epoch: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(EPOCH_MARK_BYTES));
  view.setUint32(0, MAGIC);
  view.setUint32(4, epoch);
  return new Uint8Array(view.buffer);
}

/** Returns the epoch of an epoch mark, or undefined for any other frame. */
export function decodeEpochMark(frame: Uint8Array): number | undefined {
  if (frame.length !== EPOCH_MARK_BYTES) return undefined;
  const view = new DataView(frame.buffer, frame.byteOffset, frame.length);
  return view.getUint32(0) === MAGIC ? view.getUint32(4) : undefined;
}

function isTooOld({ instance }: Hello): boolean {
  const release = releaseIn(instance);
  return release === undefined || isAfter(OLDEST_PEER, release);
}

/**
 * Returns the handshake with which to answer `theirs`. A process that is too old has no way to receive a reason, but it
 * shows a signature suite that differs from its own. The advice therefore takes the place of the suite.
 */
export const answerTo = (theirs: Hello, own: Hello): Hello =>
  isTooOld(theirs) ? { ...own, signatureSuite: `upgrade-this-Narses-to-${RELEASE}` } : own;

/** Returns whether `theirs` comes from a replica of this cluster that is in a later epoch. */
export const isAhead = (own: Hello, theirs: Hello): boolean =>
  theirs.role === "replica" && theirs.clusterId === own.clusterId && theirs.epoch > own.epoch;

/**
 * Returns a rejection that names the mismatching field, or undefined if `theirs` is acceptable. `expected.replica` is
 * the replica that owns the connection's noise key.
 */
export function helloMismatch(
  own: Hello,
  theirs: Hello,
  expected: { readonly role: Role; readonly replica: number | undefined },
): Rejection | undefined {
  const differs = (field: string, got: unknown, want: unknown): Rejection =>
    rejection("SENDER_MISMATCH", `handshake: ${field} is ${String(got)}, expected ${String(want)}`);
  if (theirs.role !== expected.role) return differs("role", theirs.role, expected.role);
  if (isTooOld(theirs)) {
    const problem = `it runs a release of Narses before ${OLDEST_PEER}, which ${RELEASE} does not work with`;
    const advice = theirs.role === "client" ? "upgrade it" : "stop all replicas, and upgrade them together";
    return rejection("SENDER_MISMATCH", `handshake: ${problem}; ${advice}`);
  }
  if (theirs.signatureSuite !== own.signatureSuite)
    return differs("signature suite", theirs.signatureSuite, own.signatureSuite);
  // The epoch is checked before the cluster id, because it gives the more useful message.
  if (theirs.epoch !== own.epoch) return differs("epoch", theirs.epoch, own.epoch);
  if (theirs.clusterId !== own.clusterId) return differs("cluster id", theirs.clusterId, own.clusterId);
  if (theirs.replica !== expected.replica)
    return differs("replica id", theirs.replica ?? "absent", expected.replica ?? "absent");
  return undefined;
}
