/** Reads server-sent events, which a response and a stream of the WebSocket carry alike. */
import { NarsesError } from "@narses/core";

/** The longest line of an event stream that is accepted, in characters. */
const LINE_LENGTH_MAX = 4 << 20;

export type Fields = ReadonlyMap<string, string>;

/** Yields the fields of each event, and none for a comment. It drops an event that the end has cut off. */
export async function* serverSentEvents(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Fields> {
  const decoder = new TextDecoder();
  let rest = "";
  let fields = new Map<string, string>();
  for await (const chunk of chunks) {
    const lines = decoder.decode(chunk, { stream: true }).split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? "";
    for (const line of lines) {
      const [, name, value = ""] = /^(id|event|data): ?(.*)$/s.exec(line) ?? [];
      if (name !== undefined) fields.set(name, value);
      if (line !== "") continue;
      yield fields;
      fields = new Map();
    }
    if (rest.length > LINE_LENGTH_MAX)
      throw new NarsesError("FRAME_INVALID", `the gateway sent a line of more than ${LINE_LENGTH_MAX} characters`);
  }
}
