/** The ordered operations of `narses dev`, which are replayed when the application changes or `dev` restarts. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { replaceFile } from "@narses/storage";
import { decodePayload, encodePayload } from "@narses/wire";

export interface Entry {
  readonly n: number;
  readonly operation: unknown;
  /** The name of the key that signed, unless it was the admin's. */
  readonly key?: string;
  /** Code of the refusal, if it was refused. */
  readonly refused?: string;
}

export const OPERATIONS_MAX = 10_000;
const BYTES_MAX = 16 << 20;

export class History {
  readonly #file: string;
  #entries: Entry[];
  #bytes: number;
  #next: number;
  /** The number of operations that did not fit. They will not be replayed. */
  lost = 0;

  /** Loads the history from `file`. A truncated last line is ignored. */
  constructor(file: string) {
    this.#file = file;
    const text = existsSync(file) ? readFileSync(file, "utf8") : "";
    this.#entries = text
      .split("\n")
      .flatMap(read)
      .sort((a, b) => a.n - b.n);
    this.#bytes = text.length;
    this.#next = (this.#entries.at(-1)?.n ?? -1) + 1;
  }

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** Reserves the position of an operation when it is submitted, because answers may arrive out of order. */
  reservePosition(): number {
    return this.#next++;
  }

  /** Returns false when there is no room. */
  add(entry: Entry): boolean {
    const line = lineOf(entry);
    if (this.#entries.length >= OPERATIONS_MAX || this.#bytes + line.length > BYTES_MAX) {
      this.lost++;
      return false;
    }
    this.#entries.push(entry);
    if (entry.n < (this.#entries.at(-2)?.n ?? -1)) this.#entries.sort((a, b) => a.n - b.n);
    this.#bytes += line.length;
    appendFileSync(this.#file, line);
    return true;
  }

  /** Replaces the history, for example with the outcomes of a replay. */
  replace(entries: readonly Entry[]): void {
    const text = entries.map(lineOf).join("");
    replaceFile(this.#file, text);
    this.#entries = [...entries];
    this.#bytes = text.length;
  }
}

/** JSON has no bytes, so an operation that has any is stored as its encoding, in base64. */
function lineOf(entry: Entry): string {
  let hasBytes = false;
  const text = JSON.stringify(entry, (_, value: unknown) => {
    hasBytes ||= value instanceof Uint8Array;
    return hasBytes ? undefined : value;
  });
  if (!hasBytes) return `${text}\n`;
  return `${JSON.stringify({ ...entry, operation: undefined, encoded: encodePayload(entry.operation).toBase64() })}\n`;
}

function read(line: string): readonly Entry[] {
  try {
    const { encoded, ...entry } = JSON.parse(line) as Partial<Entry> & { readonly encoded?: string };
    const decoded = encoded === undefined ? undefined : decodePayload(Uint8Array.fromBase64(encoded));
    if (decoded?.ok === true) Object.assign(entry, { operation: decoded.value });
    return typeof entry.n === "number" && "operation" in entry ? [entry as Entry] : [];
  } catch {
    return [];
  }
}
