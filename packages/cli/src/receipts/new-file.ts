/**
 * Writes new files for proofs that cannot be obtained twice. A test write checks beforehand that the file can be
 * created.
 */
import { randomUUID } from "node:crypto";
import { closeSync, fsyncSync, lstatSync, openSync, rmSync, writeSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { CommandError, EXIT } from "../failure.ts";

/** The write call. Tests replace it to simulate a disk that fills up. */
export type Write = (descriptor: number, bytes: Uint8Array, offset: number) => number;

const PROBLEMS: Readonly<Record<string, (file: string) => string>> = {
  ENOENT: (file) => `there is no directory ${dirname(file)}`,
  ENOTDIR: (file) => `${dirname(file)} is not a directory`,
  EACCES: (file) => `permission denied in ${dirname(file)}`,
  EROFS: () => "the disk is read-only",
  ENOSPC: () => "the disk is full",
  EDQUOT: () => "the quota of this user is used up",
  ENAMETOOLONG: () => "the name is too long",
};

function unwritable(file: string, error: unknown): CommandError {
  const { code = "INTERNAL", message } = error as NodeJS.ErrnoException;
  if (code === "EEXIST")
    return new CommandError("FILE_EXISTS", EXIT.usage, `${file} exists and is not overwritten; choose another name`, {
      field: "receipt",
      file,
    });
  return new CommandError(code, EXIT.setup, `${file} cannot be written: ${PROBLEMS[code]?.(file) ?? message}`, {
    field: "receipt",
    file,
    path: file,
  });
}

/** The probe is larger than most receipts, so writing it detects a full disk. */
const PROBE = Buffer.alloc(32 << 10, " ");

/**
 * Checks that the file can be created, and leaves no file behind. Call it before the operation whose proof the file
 * will hold.
 * @throws CommandError with the reason why the file cannot be created.
 */
export function requireNewFile(file: string): void {
  if (isTaken(file)) throw unwritable(file, { code: "EEXIST" });
  // A power cut can bring the probe back, so it must not have the name of the real file.
  const probe = join(dirname(file), `.probe-${randomUUID()}`);
  make(file, (descriptor) => writeWhole(descriptor, PROBE, writeSync), probe);
  rmSync(probe);
}

function isTaken(file: string): boolean {
  try {
    lstatSync(file);
    return true;
  } catch (error) {
    const namesFile = file !== "" && !file.endsWith("/") && !file.endsWith(sep);
    if (namesFile && (error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw unwritable(file, namesFile ? error : { code: "EISDIR", message: "that is not the name of a file" });
  }
}

/**
 * Writes the whole text to a new file and syncs it. On failure, it leaves no partial file.
 * @throws CommandError FILE_EXISTS, or with the code of the file system.
 */
export function writeNewFile(file: string, text: string, write: Write = writeSync): void {
  make(file, (descriptor) => {
    writeWhole(descriptor, Buffer.from(text), write);
    fsyncSync(descriptor);
  });
}

export function writeWhole(descriptor: number, bytes: Uint8Array, write: Write): void {
  for (let at = 0; at < bytes.length;) at += write(descriptor, bytes, at);
}

/** Creates and fills `path`. An error names `file`. */
function make(file: string, fill: (descriptor: number) => void, path: string = file): void {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "wx");
    fill(descriptor);
    closeSync(descriptor);
  } catch (error) {
    if (descriptor !== undefined) discard(descriptor, path);
    throw unwritable(file, error);
  }
}

function discard(descriptor: number, file: string): void {
  try {
    closeSync(descriptor);
  } catch {
    // The original failure may have been the close itself.
  }
  rmSync(file, { force: true });
}
