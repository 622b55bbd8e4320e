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
}

/** The first bytes of a connection. Each frame is read once, however small the pieces are in which it arrives. */
class Opening {
  ack: Frame | undefined;
  headers: Frame | undefined;
  bytes: Buffer = Buffer.alloc(0);
  #space = Buffer.alloc(0);
  #nextFrame = PREFACE_BYTES;

  add(chunk: Buffer): void {
    const length = this.bytes.length + chunk.length;
    if (length > this.#space.length) this.#space = Buffer.concat([this.bytes, chunk], 2 * length);
    else chunk.copy(this.#space, this.bytes.length);
    this.bytes = this.#space.subarray(0, length);
    while (this.#nextFrame + FRAME_HEADER_BYTES <= length) {
      const start = this.#nextFrame;
      const end = start + FRAME_HEADER_BYTES + this.bytes.readUIntBE(start, 3);
      if (end > length) return;
      const [type, flags] = [this.bytes[start + 3], this.bytes[start + 4]];
      if (type === SETTINGS && flags === ACK) this.ack ??= { start, end };
      if (type === HEADERS) this.headers ??= { start, end };
      this.#nextFrame = end;
    }
  }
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
  const opening = new Opening();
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
    if (chunk !== null) opening.add(chunk);
    const { bytes, ack, headers } = opening;
    if (ack === undefined || (headers === undefined && isPatient)) {
      if (bytes.length > OPENING_BYTES_MAX) socket.destroy();
      return;
    }
    stop();
    if (headers !== undefined) replaceSlashes(bytes.subarray(headers.start + FRAME_HEADER_BYTES, headers.end));
    socket.unshift(Buffer.concat([bytes.subarray(0, ack.start), bytes.subarray(ack.end)]));
    onRepaired();
  }

  socket.once("close", stop);
  socket.on("readable", onReadable);
  socket.write(EMPTY_SETTINGS);
  onReadable();
}
