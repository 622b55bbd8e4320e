/**
 * Frames between a client and a replica. A request is the bundle itself. The other frames are:
 *
 *   CALL         header, id u64, method length u8, method (printable ASCII), params to the end
 *   ANSWERS      see `answers.ts`
 *   REFUSED      header, bundle digest 32, code length u8, code (printable ASCII), detail (UTF-8) to the end
 *   EXECUTED     header, bundle digest 32, seq u64, leaf index u32
 *   CALL_RESULT  header, id u64, ok u8, value to the end
 */
import { FRAME_BYTES_MAX, NarsesError, type ClientMessage, type ReplicaToClientMessage } from "@narses/core";
import { readAnswers, writeAnswers } from "./answers.ts";
import { readBundle } from "./bundle.ts";
import { checkSize, readHeader, writeHeader, type Context } from "../binary/context.ts";
import { fromUtf8, utf8 } from "../binary/host.ts";
import { HEADER_BYTES, METHOD_BYTES_MAX, REFUSAL_CODE_BYTES_MAX, REFUSAL_DETAIL_BYTES_MAX } from "../limits.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import { readSingleReply } from "./single-reply.ts";
import { TAG } from "../binary/tags.ts";
import type { Writer } from "../binary/writer.ts";

const PRINTABLE = /^[\x21-\x7e]+$/;

/** A short name: length u8, then printable ASCII without spaces, at least one character. */
function writeName(w: Writer, what: string, name: string, bytesMax: number): void {
  if (!PRINTABLE.test(name) || name.length > bytesMax) {
    const allowed = `1 to ${bytesMax} printable ASCII characters without spaces`;
    throw new RangeError(`${what} must be ${allowed}, got ${JSON.stringify(name.slice(0, 80))}`);
  }
  w.u8(name.length);
  w.raw(utf8(name));
}

function readName(r: Reader, what: string, bytesMax: number): string {
  const length = r.count(what, r.u8(what), bytesMax, 1);
  const name = fromUtf8(r.take(what, length));
  if (name === undefined || !PRINTABLE.test(name))
    r.fail(what, "must be printable ASCII without spaces, at least one character");
  return name;
}

/** @throws NarsesError REQUEST_TOO_LARGE above the limit. */
function finishFrame(w: Writer, what: string, bytesMax: number): Uint8Array {
  const frame = w.finish();
  if (frame.length <= bytesMax) return frame;
  const bytes = frame.length;
  throw new NarsesError("REQUEST_TOO_LARGE", `${what} has ${bytes} bytes, the other side accepts at most ${bytesMax}`, {
    bytes,
    bytesMax,
  });
}

// ── client to replica ────────────────────────────────────────────────────────────────────────────────────────────

/**
 * @throws RangeError for a method name out of bounds; NarsesError REQUEST_TOO_LARGE for params above `bundleBytesMax`.
 */
export function encodeClient(c: Context, m: ClientMessage): Uint8Array {
  if (m.type === "request") return m.bundle.bytes;
  const w = c.writer.begin();
  writeHeader(w, TAG.CALL, c.clientEpoch);
  w.u64(m.id);
  writeName(w, "method", m.method, METHOD_BYTES_MAX);
  w.raw(m.params);
  return finishFrame(w, `call ${m.method}`, c.limits.call);
}

function readCall(r: Reader, c: Context): ClientMessage {
  checkSize(r, "call", c.limits.call);
  readHeader(r, c, TAG.CALL, "call", c.clientEpoch);
  const id = r.u64("call id");
  const method = readName(r, "call method", METHOD_BYTES_MAX);
  return { type: "call", id, method, params: r.take("call params", r.remaining) };
}

export function decodeClient(c: Context, frame: Uint8Array): Decoded<ClientMessage> {
  return decoding((): ClientMessage => {
    const tag = frame[1] ?? 0;
    if (tag === TAG.BUNDLE) {
      const r = new Reader(frame, "REQUEST_INVALID");
      checkSize(r, "request", c.limits.bundle, "FRAME_TOO_LARGE");
      return { type: "request", bundle: readBundle(r, c) };
    }
    const r = new Reader(frame);
    if (tag === TAG.CALL) return readCall(r, c);
    return r.fail("client frame", `type tag ${tag} of ${frame.length} bytes is not one from a client`);
  });
}

// ── replica to client ────────────────────────────────────────────────────────────────────────────────────────────

/** Encodes the detail and truncates it at a character boundary, so that it remains valid UTF-8. */
function cutDetail(detail: string): Uint8Array {
  const bytes = utf8(detail);
  let end = Math.min(bytes.length, REFUSAL_DETAIL_BYTES_MAX);
  while (end > 0 && ((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return bytes.subarray(0, end);
}

/**
 * @throws NarsesError REQUEST_TOO_LARGE when the frame would exceed FRAME_BYTES_MAX.
 * @throws RangeError for a refusal code that is not a short printable name.
 */
export function encodeToClient(c: Context, m: ReplicaToClientMessage): Uint8Array {
  const w = c.writer.begin();
  switch (m.type) {
    case "answers":
      writeHeader(w, TAG.ANSWERS, c.clientEpoch);
      writeAnswers(w, c, m.answers);
      break;
    case "refused":
      writeHeader(w, TAG.REFUSED, c.clientEpoch);
      w.digest(m.bundleDigest);
      writeName(w, "refusal code", m.code, REFUSAL_CODE_BYTES_MAX);
      w.raw(cutDetail(m.detail));
      break;
    case "executed":
      writeHeader(w, TAG.EXECUTED, c.clientEpoch);
      w.digest(m.bundleDigest);
      w.u64(m.seq);
      w.u32(m.leafIndex);
      break;
    case "call-result":
      writeHeader(w, TAG.CALL_RESULT, c.clientEpoch);
      w.u64(m.id);
      w.flag(m.ok);
      w.raw(m.value);
  }
  return finishFrame(w, m.type, FRAME_BYTES_MAX);
}

function readRefused(r: Reader): ReplicaToClientMessage {
  const bundleDigest = r.digest("refused bundle digest");
  const code = readName(r, "refused code", REFUSAL_CODE_BYTES_MAX);
  const length = r.count("refused detail", r.remaining, REFUSAL_DETAIL_BYTES_MAX, 1);
  const detail = fromUtf8(r.take("refused detail", length));
  if (detail === undefined) r.fail("refused detail", "is not UTF-8");
  return { type: "refused", bundleDigest, code, detail };
}

function readExecuted(r: Reader): ReplicaToClientMessage {
  return {
    type: "executed",
    bundleDigest: r.digest("executed bundle digest"),
    seq: r.seq64("executed seq", 1),
    leafIndex: r.u32("executed leaf index"),
  };
}

function readCallResult(r: Reader): ReplicaToClientMessage {
  const id = r.u64("call-result id");
  const ok = r.flag("call-result ok");
  return { type: "call-result", id, ok, value: r.take("call-result value", r.remaining) };
}

const REPLICA_FRAMES: ReadonlyMap<
  number,
  { readonly what: string; readonly read: (r: Reader, c: Context) => ReplicaToClientMessage }
> = new Map([
  [TAG.ANSWERS as number, { what: "answers", read: readAnswers }],
  [TAG.REPLY, { what: "reply", read: readSingleReply }],
  [TAG.REFUSED, { what: "refused", read: readRefused }],
  [TAG.EXECUTED, { what: "executed", read: readExecuted }],
  [TAG.CALL_RESULT, { what: "call-result", read: readCallResult }],
]);

export function decodeToClient(c: Context, frame: Uint8Array): Decoded<ReplicaToClientMessage> {
  return decoding(() => {
    const r: Reader = new Reader(frame);
    const tag = frame[1] ?? 0;
    const kind = REPLICA_FRAMES.get(tag);
    if (kind === undefined) r.fail("replica frame", `type tag ${tag} of ${frame.length} bytes is not one for a client`);
    checkSize(r, kind.what, FRAME_BYTES_MAX);
    readHeader(r, c, tag, kind.what, c.clientEpoch);
    const message = kind.read(r, c);
    r.finish(kind.what);
    return message;
  });
}

/** The largest value in a CALL_RESULT, in bytes. */
export const CALL_RESULT_BYTES_MAX: number = FRAME_BYTES_MAX - HEADER_BYTES - 9;
