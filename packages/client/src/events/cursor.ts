/** The text form of a position in the stream of events: "7:0" is the first event of block 7, and "7" its end. */

/** A position in the stream of events. An `index` of Infinity stands for the end of the block. */
export interface EventCursor {
  readonly seq: number;
  readonly index: number;
  /**
   * Tells the events of a restored cluster from those before the restore. It is empty in a cluster that was never
   * restored. A position without this field is taken to belong to whichever cluster gets it.
   */
  readonly history?: string;
}

/**
 * Reads a cursor such as "7:0", "7" or "7:0@3fa1c29e07b4d658". Returns undefined for any other text.
 *
 * @example
 * const after = parseCursor("7:0"); // { seq: 7, index: 0 }
 */
export function parseCursor(text: string): EventCursor | undefined {
  const [, seq, index, history = ""] = /^(\d{1,15})(?::(\d{1,9}))?(?:@([0-9a-f]{16}))?$/.exec(text) ?? [];
  if (seq === undefined) return undefined;
  return inHistory({ seq: Number(seq), index: index === undefined ? Infinity : Number(index) }, history);
}

/** An empty history is not enumerable, so that the positions of a cluster that was never restored keep their form. */
export const inHistory = <Position extends EventCursor>(position: Position, history: string): Position =>
  Object.defineProperty(position, "history", { value: history, enumerable: history !== "" });

/**
 * Writes the position of an event as text.
 *
 * @example
 * for await (const event of events) console.log(cursorText(event)); // 7:0
 */
export function cursorText({ seq, index, history = "" }: EventCursor): string {
  const place = index === Infinity ? `${seq}` : `${seq}:${index}`;
  return history === "" ? place : `${place}@${history}`;
}
