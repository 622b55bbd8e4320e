/**
 * Reads the files that a user names. Every limit is checked before or while the file is read, so a wrong file costs
 * little, even if it is a pipe without an end. This entry loads no LevelDB.
 */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { JsonScanner } from "@narses/core";

/** No file of Narses nests its JSON half as deeply. */
const FILE_DEPTH_MAX = 160;
/** A JSON file may have one value for this many bytes of its limit. A parsed value takes about as much memory. */
const BYTES_PER_VALUE = 32;
const PIECE_BYTES = 1 << 20;

/** Makes the error for a file that is refused. `problem` is a clause that follows the name of the file. */
export type Refuse = (problem: string) => Error;

const asRangeError: Refuse = (problem) => new RangeError(problem);

const sizeText = (bytes: number): string => (bytes >= 1 << 20 ? `${bytes >> 20} MiB` : `${bytes >> 10} KiB`);

function readPieces(path: string, bytesMax: number, refuse: Refuse, check?: (piece: Uint8Array) => void): Buffer {
  const tooLarge = (): Error => refuse(`is larger than ${sizeText(bytesMax)}, the limit for such a file`);
  const file = openSync(path, "r");
  try {
    const stats = fstatSync(file);
    // Reading a directory fails with an error that names no path.
    if (stats.isDirectory()) throw Object.assign(new TypeError(`${path} is a directory`), { code: "EISDIR", path });
    if (stats.size > bytesMax) throw tooLarge();
    let bytes = Buffer.allocUnsafeSlow(stats.size + 1);
    let length = 0;
    for (;;) {
      // A pipe has no size, and a file can grow.
      if (length === bytes.length) bytes = Buffer.concat([bytes], Math.min(2 * length + PIECE_BYTES, bytesMax + 1));
      const count = readSync(file, bytes, length, Math.min(PIECE_BYTES, bytes.length - length), null);
      if (count === 0) return bytes.subarray(0, length);
      check?.(bytes.subarray(length, length + count));
      length += count;
      if (length > bytesMax) throw tooLarge();
    }
  } finally {
    closeSync(file);
  }
}

/** @throws the error of `refuse` if the file has more than `bytesMax` bytes, or the error of the file system. */
export const readInputFile = (path: string, bytesMax: number, refuse: Refuse = asRangeError): Buffer =>
  readPieces(path, bytesMax, refuse);

/** Works like `readInputFile`, and also refuses JSON whose parsing would be costly. It removes a byte order mark. */
export function readJsonText(path: string, bytesMax: number, refuse: Refuse = asRangeError): string {
  const scanner = new JsonScanner();
  const valuesMax = bytesMax / BYTES_PER_VALUE;
  const bytes = readPieces(path, bytesMax, refuse, (piece) => {
    if (piece.includes(0)) throw refuse("is not JSON: it has a zero byte, as a binary file or UTF-16 does");
    const { depth, values } = scanner.scan(piece);
    if (depth > FILE_DEPTH_MAX) throw refuse(`is nested too deeply, beyond ${FILE_DEPTH_MAX} levels`);
    if (values > valuesMax) throw refuse(`has more than ${valuesMax} values, the limit for such a file`);
  });
  return new TextDecoder().decode(bytes);
}

/** Parses the text of `readJsonText`. It also refuses a text that is not JSON. */
export function readJsonFile(path: string, bytesMax: number, refuse: Refuse = asRangeError): unknown {
  const text = readJsonText(path, bytesMax, refuse);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw refuse(`is not JSON: ${(error as Error).message}`);
  }
}
