/**
 * Splits a message of the WebSocket into its envelope and its body. The envelope is small and names the caller, like the
 * headers of a request. The body stays unparsed until that caller has passed the guard.
 */
import { JsonScanner } from "@narses/core";

/** The room in a message for what stands around the body of a request. */
export const ENVELOPE_BYTES: number = 16 << 10;
/** An envelope has a colon and a comma for each of its few fields. */
const PUNCTUATION_MAX = 64;

export interface Message {
  readonly type: unknown;
  readonly id: number;
  readonly path?: unknown;
  readonly token?: unknown;
  readonly removed?: unknown;
  readonly body?: Uint8Array;
}

/** Returns where the value of the field `body` starts and ends, if the message has one. */
function bodyRangeOf(data: Buffer): readonly [start: number, end: number] | undefined {
  const offsets: number[] = [];
  new JsonScanner().scan(data, (offset) => {
    offsets.push(offset);
    if (offsets.length > PUNCTUATION_MAX) throw new RangeError("the message has too many fields");
  });
  for (let i = 0; i + 2 < offsets.length; i += 2) {
    const [before, colon, after] = offsets.slice(i, i + 3) as [number, number, number];
    if (data.toString("utf8", before + 1, colon).trim() === '"body"') return [colon + 1, after];
  }
  return undefined;
}

/** @throws SyntaxError or RangeError if the envelope breaks the protocol. */
export function messageOf(data: Buffer): Message {
  const range = bodyRangeOf(data);
  const body = range && data.subarray(...range);
  if (data.length - (body?.length ?? 0) > ENVELOPE_BYTES) throw new RangeError("the envelope is too large");
  const envelope =
    range === undefined
      ? data.toString()
      : `${data.toString("utf8", 0, range[0])}null${data.toString("utf8", range[1])}`;
  const { type, id, path, token, removed } = JSON.parse(envelope) as Message;
  if (!Number.isInteger(id) || id < 0 || id >= 2 ** 32) throw new RangeError("a message needs the id of its stream");
  return { type, id, path, token, removed, ...(body !== undefined && { body }) };
}
