/**
 * The port through which the vote log and the superblock reach a disk. Production uses {@link nodeFileSystem}. Tests
 * and the simulator use {@link MemoryFileSystem}, which lets them decide what a crash loses.
 *
 * The port is synchronous, because a vote must be durable before the event loop continues. When the disk fails, a
 * method throws an error with a `code` such as ENOSPC or EIO.
 */
import { NarsesError } from "@narses/core";

export interface File {
  /**
   * Writes all `buffers` consecutively from `position`. This is one system call unless the kernel makes a short write.
   */
  write(buffers: readonly Uint8Array[], position: number): void;
  /** Returns the number of bytes read, which is less than requested only at the end of the file. */
  read(target: Uint8Array, position: number): number;
  /** Calls fdatasync, which makes all earlier writes and the file's size durable. */
  sync(): void;
  /** Does the same as `sync` without blocking the event loop. */
  syncInBackground?(): Promise<void>;
  size(): number;
  close(): void;
}

export interface FileSystem {
  /**
   * Opens a file for reading and writing. "create" makes it with mode 0600, and fails with EEXIST if it exists.
   * "existing" fails with ENOENT if it does not exist.
   */
  open(path: string, mode: "create" | "existing"): File;
  /** Renames a file, replacing `to`. The new name is durable after {@link syncDirectory}. */
  rename(from: string, to: string): void;
  unlink(path: string): void;
  exists(path: string): boolean;
  /** Returns the names in a directory, in no particular order. */
  list(directory: string): readonly string[];
  /** Creates a directory and its parents with mode 0700. An existing directory is not an error. */
  makeDirectory(path: string): void;
  /** Calls fsync on a directory, which makes the names in it durable. */
  syncDirectory(path: string): void;
}

/** Returns the `code` of a system error, such as "ENOSPC", or undefined. */
export function errnoOf(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/** Returns whether a read has failed as it does on a bad sector, or on a checksum of the file system. */
export const isUnreadable = (error: unknown): boolean => ["EIO", "EBADMSG"].includes(errnoOf(error) ?? "");

/**
 * Builds a DISK_FAILED error with `errno`, `operation` and `path` in its data. The caller must stop, and never retry.
 */
export function diskFailed(
  operation: string,
  path: string,
  error: unknown,
  errno: string | undefined = errnoOf(error),
): NarsesError {
  const full = errno === "ENOSPC" || errno === "EDQUOT";
  const advice = full
    ? "free space on the disk, then start again"
    : "check the disk; Narses does not retry a failed access";
  const text = error instanceof Error ? error.message : String(error);
  const data = { errno, operation, path };
  return new NarsesError("DISK_FAILED", `${operation} of ${path} failed (${text}): ${advice}`, data, { cause: error });
}

export const joinPath = (directory: string, name: string): string => `${directory}/${name}`;

/** Makes the name of `path` durable by syncing its parent directory. */
export function syncParent(files: FileSystem, path: string): void {
  const cut = path.replace(/(?<!\/)\/+$/, "").lastIndexOf("/");
  files.syncDirectory(cut < 0 ? "." : path.slice(0, cut) || "/");
}

/** Runs `body`, and converts errors of the operating system to DISK_FAILED. Other errors pass through. */
export function attempt<T>(operation: string, path: string, body: () => T): T {
  try {
    return body();
  } catch (error) {
    throw error instanceof NarsesError || errnoOf(error) === undefined ? error : diskFailed(operation, path, error);
  }
}
