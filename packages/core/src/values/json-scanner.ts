/** Measures JSON before it is parsed. A parser spends far more time and memory on a value than on a byte. */

const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/** Follows the structure of one text in UTF-8, which may arrive in pieces. It does not check the syntax. */
export class JsonScanner {
  /** The most arrays and objects that were open at once. */
  depth = 0;
  /** The number of elements and members. An empty array or object counts as if it had one. */
  values = 0;
  #open = 0;
  #isInString = false;
  #isEscaped = false;

  /** `onOutermost` gets the offset of each bracket, colon and comma of the outermost array or object. */
  scan(bytes: Uint8Array, onOutermost?: (offset: number) => void): this {
    for (let offset = 0; offset < bytes.length; offset++) {
      const byte = bytes[offset];
      if (this.#isInString) {
        this.#isInString = this.#isEscaped || byte !== QUOTE;
        this.#isEscaped = !this.#isEscaped && byte === BACKSLASH;
        continue;
      }
      switch (byte) {
        case QUOTE:
          this.#isInString = true;
          break;
        case OPEN_ARRAY:
        case OPEN_OBJECT:
          this.#open++;
          this.values++;
          this.depth = Math.max(this.depth, this.#open);
          if (this.#open === 1) onOutermost?.(offset);
          break;
        case CLOSE_ARRAY:
        case CLOSE_OBJECT:
          if (this.#open === 1) onOutermost?.(offset);
          this.#open--;
          break;
        case COMMA:
        case COLON:
          if (byte === COMMA) this.values++;
          if (this.#open === 1) onOutermost?.(offset);
          break;
        default:
      }
    }
    return this;
  }
}
