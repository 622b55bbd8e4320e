/**
 * The binary message in which a page sends a bundle on its WebSocket. All numbers are big-endian.
 *
 *   id u32, epoch u32, length of the token u16, token (UTF-8), bundle
 */

/** The largest bundle that a page sends on its WebSocket. A larger one would hold up the streams, so it goes over HTTP. */
export const SOCKET_BUNDLE_BYTES_MAX: number = 64 << 10;
const HEAD_BYTES = 10;

export interface BundleMessage {
  readonly id: number;
  /** The last epoch that the page has read. */
  readonly epoch: number;
  /** It is empty if the page has none. */
  readonly token: string;
  readonly bundle: Uint8Array;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function encodeBundleMessage({ id, epoch, token, bundle }: BundleMessage): Uint8Array {
  const tokenBytes = encoder.encode(token);
  const message = new Uint8Array(HEAD_BYTES + tokenBytes.length + bundle.length);
  const view = new DataView(message.buffer);
  view.setUint32(0, id);
  view.setUint32(4, epoch);
  view.setUint16(8, tokenBytes.length);
  message.set(tokenBytes, HEAD_BYTES);
  message.set(bundle, HEAD_BYTES + tokenBytes.length);
  return message;
}

/** @throws RangeError if the message is too short for its head, or its bundle is too large. */
export function decodeBundleMessage(message: Uint8Array): BundleMessage {
  const view = new DataView(message.buffer, message.byteOffset, message.length);
  const bundleAt = HEAD_BYTES + view.getUint16(8);
  if (bundleAt > message.length) throw new RangeError("the token is cut off");
  if (message.length - bundleAt > SOCKET_BUNDLE_BYTES_MAX) throw new RangeError("the bundle is too large");
  return {
    id: view.getUint32(0),
    epoch: view.getUint32(4),
    token: decoder.decode(message.subarray(HEAD_BYTES, bundleAt)),
    bundle: message.subarray(bundleAt),
  };
}
