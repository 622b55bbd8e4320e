/** The text form of a position in the stream of events: "7:0" is the first event of block 7, and "7" its end. */

/** A position in the stream of events. An `index` of Infinity stands for the end of the block. */
export interface EventCursor {
  readonly seq: number;
  readonly index: number;
}

/**
 * Reads a cursor such as "7:0" or "7". Returns undefined for any other text.
 *
 * @example
 * const after = parseCursor("7:0"); // { seq: 7, index: 0 }
 */
export function parseCursor(text: string): EventCursor | undefined {
  const [, seq, index] = /^(\d{1,15})(?::(\d{1,9}))?$/.exec(text) ?? [];
  return seq === undefined ? undefined : { seq: Number(seq), index: index === undefined ? Infinity : Number(index) };
}

/**
 * Writes the position of an event as text.
 *
 * @example
 * for await (const event of events) console.log(cursorText(event)); // 7:0
 */
export const cursorText = ({ seq, index }: EventCursor): string => (index === Infinity ? `${seq}` : `${seq}:${index}`);
