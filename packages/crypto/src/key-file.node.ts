/**
 * The Node version of `#key-file`, which reads and writes key files. It is synchronous, because it runs at start-up.
 */
import { randomBytes } from "node:crypto";
import {
  closeSync,
  constants,
  fstatSync,
  fsyncSync,
  linkSync,
  openSync,
  readSync,
  unlinkSync,
  writeSync,
} from "node:fs";
import { dirname } from "node:path";
import { fromHex, NarsesError, toHex } from "@narses/core";
import {
  describeKey,
  KEY_FILE_BYTES_MAX,
  KEY_FILE_VERSION,
  keyInvalid,
  openKeyFile,
  parseKeyFile,
  type CreateKeyOptions,
  type KeyFile,
  type KeyFileJson,
  type LoadKeyOptions,
} from "./key-file-format.ts";
import { decryptSeed, encryptSeed } from "./seed-encryption.ts";
import { generateSeed } from "./seeds.ts";

const codeOf = (error: unknown): string | undefined =>
  error instanceof Error ? (error as NodeJS.ErrnoException).code : undefined;
const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function writeDurably(path: string, text: string): void {
  const file = openSync(path, "wx", 0o600);
  try {
    const bytes = Buffer.from(text);
    for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Makes a directory's entries durable. Windows cannot open a directory and needs no such call. */
function syncDirectory(path: string): void {
  if (process.platform === "win32") return;
  const directory = openSync(path, constants.O_RDONLY);
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}

/**
 * Creates a file atomically with all of its content. It never replaces an existing file, because link(2) fails if the
 * name is taken.
 */
function createExclusively(path: string, text: string): void {
  const temporary = `${path}.${toHex(randomBytes(6))}.tmp`;
  try {
    writeDurably(temporary, text);
    linkSync(temporary, path);
  } finally {
    try {
      unlinkSync(temporary);
    } catch {
      // Ignore a failed cleanup, so that it does not hide an earlier error.
    }
  }
  syncDirectory(dirname(path));
}

/**
 * Creates a key file with mode 0600, and returns its seed and public keys. The seed is random unless one is given. An
 * existing file is never overwritten.
 *
 * @throws NarsesError KEY_EXISTS if the file exists, or DISK_FAILED if it cannot be written.
 * @throws RangeError if the seed does not have 32 bytes, or the passphrase is empty.
 * @example
 * const { seed, publicKey } = createKeyFile("alice.key", { kind: "client" });
 */
export function createKeyFile(path: string, options: CreateKeyOptions): KeyFile {
  const { kind, passphrase } = options;
  if (passphrase === "")
    throw new RangeError("the passphrase is empty: pass a non-empty one, or omit it for a file that is not encrypted");
  const key = describeKey(kind, options.seed ?? generateSeed());
  const { seed, ...names } = key;
  const secret = passphrase === undefined ? { seed: toHex(seed) } : { encrypted: encryptSeed(seed, passphrase) };
  const json: KeyFileJson = { version: KEY_FILE_VERSION, ...names, ...secret };
  try {
    createExclusively(path, `${JSON.stringify(json, undefined, 2)}\n`);
  } catch (cause) {
    if (codeOf(cause) === "EEXIST") {
      throw new NarsesError(
        "KEY_EXISTS",
        `key file ${path} exists and is never overwritten; give another name, or move it away first`,
        { path },
        { cause },
      );
    }
    throw new NarsesError(
      "DISK_FAILED",
      `key file ${path} cannot be written: ${reasonOf(cause)}; check the directory and its permissions`,
      { path },
      { cause },
    );
  }
  return key;
}

function readKeyFile(path: string): string {
  let file: number;
  try {
    // O_NONBLOCK keeps the process from hanging if the path is a pipe.
    file = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  } catch (cause) {
    if (codeOf(cause) === "ENOENT")
      throw keyInvalid(path, "there is no such file; create a key, or correct the path", cause);
    throw keyInvalid(path, `cannot be opened: ${reasonOf(cause)}; check its owner and permissions`, cause);
  }
  try {
    // Check the open file and not its path, so that the file cannot be swapped between the check and the read.
    const { mode, size, uid } = fstatSync(file);
    if ((mode & constants.S_IFMT) !== constants.S_IFREG)
      throw keyInvalid(path, "is not a regular file; correct the path");
    // A secret that an orchestrator mounts belongs to root, and this process reads it through its group. Group read
    // access is therefore allowed if another user owns the file.
    const forbidden = uid === process.getuid?.() ? 0o077 : 0o037;
    if (process.platform !== "win32" && (mode & forbidden) !== 0) {
      const octal = (mode & 0o777).toString(8).padStart(3, "0");
      const mounted =
        "for a mounted secret, set the mode to 0400, or to 0440 with a group that only this process is in";
      throw keyInvalid(path, `mode ${octal} lets other users read or change it; run: chmod 600 ${path} (${mounted})`);
    }
    if (size > KEY_FILE_BYTES_MAX)
      throw keyInvalid(
        path,
        `has ${size} bytes, more than the ${KEY_FILE_BYTES_MAX} a key file may have; correct the path`,
      );
    const bytes = Buffer.alloc(KEY_FILE_BYTES_MAX);
    let length = 0;
    for (let read = -1; read !== 0 && length < bytes.length; length += read)
      read = readSync(file, bytes, length, bytes.length - length, null);
    return bytes.toString("utf8", 0, length);
  } finally {
    closeSync(file);
  }
}

/**
 * Reads a key file, decrypts it if necessary, and returns its seed and public keys. It checks that the public keys
 * belong to the seed.
 *
 * @throws NarsesError KEY_INVALID if the file is missing, accessible to other users, damaged or edited.
 * @throws NarsesError KEY_PASSPHRASE if the file is encrypted and the passphrase is missing or wrong.
 * @example
 * const key = signingKeyFromSeed(loadKeyFile("alice.key").seed);
 * const client = await connect({ cluster: "cluster.json", key });
 */
export function loadKeyFile(path: string, options: LoadKeyOptions = {}): KeyFile {
  const file = parseKeyFile(path, readKeyFile(path));
  if ("seed" in file) return openKeyFile(path, file, fromHex(file.seed));
  if (options.passphrase === undefined)
    throw new NarsesError("KEY_PASSPHRASE", `key file ${path} is encrypted: give its passphrase`, { path });
  return openKeyFile(path, file, decryptSeed(path, file.encrypted, options.passphrase));
}
