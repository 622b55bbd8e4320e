/** A position in a text that arrives in pieces. Only the text near that position is in memory. */
import { lineFeedsIn } from "./problem.ts";

export class Cursor {
  /** The part of the text that is loaded. Positions refer to it, and `load` changes them. */
  text = "";
  at = 0;
  line = 1;
  readonly #pieces: Iterator<string>;

  constructor(pieces: Iterable<string>) {
    this.#pieces = pieces[Symbol.iterator]();
  }

  /** Loads `length` characters ahead, or the rest if that is shorter. Returns false at the end of the text. */
  load(length: number): boolean {
    while (this.text.length - this.at < length) {
      const next = this.#pieces.next();
      if (next.done === true) break;
      this.text = this.text.slice(this.at) + next.value;
      this.at = 0;
    }
    return this.at < this.text.length;
  }

  moveTo(position: number): void {
    this.line += lineFeedsIn(this.text, this.at, position);
    this.at = position;
  }

  /** Moves behind the next such character. Returns false if there is none. */
  pass(character: string): boolean {
    while (this.load(1)) {
      const found = this.text.indexOf(character, this.at);
      this.moveTo(found < 0 ? this.text.length : found + 1);
      if (found >= 0) return true;
    }
    return false;
  }
}
