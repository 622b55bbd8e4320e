/**
 * Lets the Go client of etcd 3.4 in when its endpoint is a URL. For calls such as `etcdctl endpoint status`, it sends the
 * whole URL as the `:authority` of HTTP/2. Node resets a stream whose authority has a slash, and has no option for that.
 *
 * So the slashes in a connection's first headers become hyphens before Node sees them. Both have Huffman codes of six
 * bits, so no length changes. Later calls refer to the repaired entry of the connection's header table.
 */
import type { Socket } from "node:net";

const PREFACE_BYTES = 24;
const FRAME_HEADER_BYTES = 9;
const HEADERS = 1;
const SETTINGS = 4;
const ACK = 1;
const EMPTY_SETTINGS = Buffer.of(0, 0, 0, SETTINGS, 0, 0, 0, 0, 0);

/** A client that has made no call after this long is handed over as it is. */
const FIRST_CALL_MS = 2_000;
/** A client must acknowledge the settings within this time, and within this many bytes. */
const ACK_MS = 60_000;
const OPENING_BYTES_MAX = 4 * 2 ** 20;

/** In HPACK, this byte begins a new value of `:authority`. The value's length follows. */
const NEW_AUTHORITY = 0x41;
/** The first 48 bits of "http://" and "https://" in HPACK's Huffman code, the same with hyphens, and the unused bits. */
const SCHEMES = [
  { slashes: 0x9d29aee30c00, hyphens: 0x9d29aee2cb00, spareBits: 7 },
  { slashes: 0x9d29ad171860, hyphens: 0x9d29ad171658, spareBits: 2 },
];
const SCHEME_BYTES = 6;

interface Frame {
  readonly start: number;
  readonly end: number;
  readonly type: number;
  readonly flags: number;
}

/** Returns the complete frames at the start of a connection. */
function framesOf(opening: Buffer): readonly Frame[] {
  const frames: Frame[] = [];
  for (let start = PREFACE_BYTES; start + FRAME_HEADER_BYTES <= opening.length; ) {
    const end = start + FRAME_HEADER_BYTES + opening.readUIntBE(start, 3);
    if (end > opening.length) break;
    frames.push({ start, end, type: opening.readUInt8(start + 3), flags: opening.readUInt8(start + 4) });
    start = end;
  }
  return frames;
}

function replaceSlashes(headers: Buffer): void {
  for (let at = 2; at + SCHEME_BYTES <= headers.length; at++) {
    if (headers[at - 2] !== NEW_AUTHORITY) continue;
    const found = headers.readUIntBE(at, SCHEME_BYTES);
    for (const { slashes, hyphens, spareBits } of SCHEMES) {
      const spare = found % 2 ** spareBits;
      if (found - spare === slashes) headers.writeUIntBE(hyphens + spare, at, SCHEME_BYTES);
    }
  }
}

/**
 * Reads a new HTTP/2 connection up to its first call, and puts the repaired bytes back. A client makes no call before
 * the server's settings, so this sends empty ones. It removes their acknowledgement, which Node would not expect.
 */
export function repairAuthority(socket: Socket, onRepaired: () => void): void {
  let opening = Buffer.alloc(0);
  let isPatient = true;
  const patience = setTimeout(() => {
    isPatient = false;
    onReadable();
  }, FIRST_CALL_MS);
  const deadline = setTimeout(() => socket.destroy(), ACK_MS);

  function stop(): void {
    clearTimeout(patience);
    clearTimeout(deadline);
    socket.off("readable", onReadable);
  }

  function onReadable(): void {
    const chunk = socket.read() as Buffer | null;
    if (chunk !== null) opening = Buffer.concat([opening, chunk]);
    const frames = framesOf(opening);
    const ack = frames.find(({ type, flags }) => type === SETTINGS && flags === ACK);
    const headers = frames.find(({ type }) => type === HEADERS);
    if (ack === undefined || (headers === undefined && isPatient)) {
      if (opening.length > OPENING_BYTES_MAX) socket.destroy();
      return;
    }
    stop();
    if (headers !== undefined) replaceSlashes(opening.subarray(headers.start + FRAME_HEADER_BYTES, headers.end));
    socket.unshift(Buffer.concat([opening.subarray(0, ack.start), opening.subarray(ack.end)]));
    onRepaired();
  }

  socket.once("close", stop);
  socket.on("readable", onReadable);
  socket.write(EMPTY_SETTINGS);
  onReadable();
}
