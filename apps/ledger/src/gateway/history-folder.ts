/**
 * Chooses and opens the folder of a gateway's history. Its name begins with the cluster id, so a restored cluster gets
 * a new folder and leaves the old one alone. Gateways that run at the same time each take the first free folder.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NarsesError } from "narses";
import { CommandError, EXIT } from "@narses/cli";
import { openRecords, type RecordStore } from "@narses/storage";
import { admitLoss, History } from "./history.ts";

/** The number of gateways that can keep their histories in one directory at the same time. */
const GATEWAYS_MAX = 64;
/** LevelDB maps each open file into memory, so this limit keeps the gateway's memory steady. It is LevelDB's lowest. */
const OPEN_FILES = 74;
const VERSION = 1;
const READ_ONLY: ReadonlySet<unknown> = new Set(["EROFS", "EACCES", "EPERM", "ENOENT", "ENOTDIR"]);

export interface FolderOptions {
  /** The directory that holds the folders of the histories. */
  readonly state: string;
  /** If true, a temporary directory is used when `state` is read-only. */
  readonly mayBeTemporary?: boolean;
  readonly note: (text: string) => void;
}

export interface OpenHistory {
  readonly history: History;
  readonly close: () => Promise<void>;
}

function refusal(code: string, directory: string, problem: string): CommandError {
  const message = `${directory} ${problem}; move it away so that the gateway reads the blocks again, or pass another --state`;
  return new CommandError(code, EXIT.setup, message, { directory });
}

async function requireOwn(records: RecordStore, clusterId: string): Promise<void> {
  const wanted = JSON.stringify({ version: VERSION, clusterId });
  const [stored = wanted] = await records.get(["format"]);
  const found = JSON.parse(stored) as { version: number; clusterId: string };
  if (found.version !== VERSION) throw refusal("DATA_VERSION", records.directory, "was written by a later release");
  if (found.clusterId !== clusterId)
    throw refusal("DATA_DIR_FOREIGN", records.directory, `holds the history of cluster ${found.clusterId}`);
  await records.write(new Map([["format", wanted]]));
}

/** Returns undefined if another gateway uses the folder. */
async function openFolder(
  folder: string,
  clusterId: string,
  note: FolderOptions["note"],
): Promise<OpenHistory | undefined> {
  // The history shows every payment, so it stays away from other users and out of commits.
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(join(folder, ".gitignore"), "*\n");
  const afterLoss = async (intact: RecordStore, damage: string): Promise<void> => {
    await admitLoss(intact);
    note(`warning: ${damage}. The gateway keeps the intact part of its history, and reads all blocks again`);
  };
  let records: RecordStore | undefined;
  try {
    records = await openRecords(folder, { openFilesMax: OPEN_FILES, afterLoss });
    for (;;) {
      try {
        await requireOwn(records, clusterId);
        const history = await History.open(records);
        return { history, close: () => history.close() };
      } catch (error) {
        if (records.damage === undefined) throw error;
        records = await records.reopen();
      }
    }
  } catch (error) {
    await records?.close();
    if (error instanceof CommandError) throw error;
    const { code, message } = error as NarsesError;
    if (code === "DATA_DIR_LOCKED") return undefined;
    if (code === "DATA_CORRUPT") throw new CommandError(code, EXIT.setup, message, { directory: folder });
    const problem = `the history in ${folder} cannot be opened (${message}); repair the disk, or pass another --state`;
    throw new CommandError("DISK_FAILED", EXIT.setup, problem, { directory: folder });
  }
}

async function openIn(clusterId: string, { state, note }: FolderOptions): Promise<OpenHistory> {
  const own = clusterId.slice(0, 16);
  for (let number = 1; number <= GATEWAYS_MAX; number++) {
    const opened = await openFolder(join(state, `${own}-${number}`), clusterId, note);
    if (opened === undefined) continue;
    const other = readdirSync(state).find((name) => /^[0-9a-f]{16}-\d+$/.test(name) && !name.startsWith(own));
    if (other !== undefined)
      note(`${join(state, other)} holds the history of another cluster; this gateway neither reads nor changes it`);
    return opened;
  }
  const message = `${GATEWAYS_MAX} gateways already use ${state}; give this one another directory with --state`;
  throw new CommandError("DATA_DIR_LOCKED", EXIT.setup, message, { directory: state });
}

/** A container with a read-only file system may have no writable place but /dev/shm. */
function temporaryDirectory(): string | undefined {
  for (const parent of [tmpdir(), "/dev/shm"]) {
    try {
      return mkdtempSync(join(parent, "narses-statements-"));
    } catch {
      continue;
    }
  }
  return undefined;
}

/** @throws CommandError DATA_DIR_FOREIGN, DATA_DIR_LOCKED, DATA_VERSION or DISK_FAILED. */
export async function openHistory(clusterId: string, options: FolderOptions): Promise<OpenHistory> {
  const { state, mayBeTemporary = false, note } = options;
  try {
    return await openIn(clusterId, options);
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const problem = `the gateway cannot write to ${state} (${code}); pass a writable directory as --state`;
    const temporary = mayBeTemporary && READ_ONLY.has(code) ? temporaryDirectory() : undefined;
    if (temporary === undefined) throw new CommandError("DISK_FAILED", EXIT.setup, problem, { directory: state });
    note(`warning: ${problem}. For now the history is temporary, so every start reads all blocks again`);
    const { history, close } = await openIn(clusterId, { state: temporary, note });
    return { history, close: () => close().finally(() => rmSync(temporary, { recursive: true, force: true })) };
  }
}
