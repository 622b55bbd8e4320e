/** Converts between bytes and base64 in Node and in a browser. */

interface NodeBuffer {
  from(text: string, encoding: "base64"): Uint8Array & { toString(encoding: "base64"): string };
  from(memory: ArrayBufferLike, offset: number, length: number): { toString(encoding: "base64"): string };
}

/** Node converts the megabytes of an old cluster's links many times faster than the loops below. */
const native = (globalThis as { readonly Buffer?: unknown }).Buffer as NodeBuffer | undefined;
/** A call takes only so many arguments. */
const CHUNK_BYTES = 8_192;

export function toBase64(bytes: Uint8Array): string {
  if (native !== undefined) return native.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");
  let binary = "";
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES));
  return btoa(binary);
}

/** @throws DOMException if the text is not base64. */
export function fromBase64(text: string): Uint8Array {
  const decoded = native?.from(text, "base64");
  // Node skips what is not base64, so only an exact text takes this path. The copy leaves Node's shared pool.
  if (decoded?.toString("base64") === text) return new Uint8Array(decoded);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
