/** Replays a record into a tree of files, which knows what has been synced and what has not. */
import { basename, dirname } from "node:path";
import type { Entry } from "./record.ts";

export class File {
  readonly mode: number;
  /** All writes and truncations. The first `syncedChanges` of them are durable. */
  readonly changes: Entry[] = [];
  syncedChanges = 0;
  /** The folder in which the file was created, until its first sync has ended. */
  newIn: Folder | undefined;

  constructor(mode: number, folder: Folder) {
    this.mode = mode;
    this.newIn = folder;
  }

  /** Returns the function that ends the sync. As on ext4 and XFS, syncing a new file also keeps its name. */
  beginSync(): () => void {
    const { length } = this.changes;
    const endFolderSync = this.newIn?.beginSync();
    return () => {
      this.syncedChanges = Math.max(this.syncedChanges, length);
      this.newIn = undefined;
      endFolderSync?.();
    };
  }
}

export class Folder {
  readonly names = new Map<string, File | Folder>();
  syncedNames: ReadonlyMap<string, File | Folder> = new Map();
  #lastBegun = 0;
  #lastEnded = 0;

  /** Returns the function that ends the sync. A folder's own name becomes durable only through its parent. */
  beginSync(): () => void {
    const names = new Map(this.names);
    const sync = ++this.#lastBegun;
    return () => {
      if (sync < this.#lastEnded) return;
      this.#lastEnded = sync;
      this.syncedNames = names;
    };
  }
}

function find(root: Folder, path: string): File | Folder {
  const found = path === "/" ? root : parentOf(root, path).names.get(basename(path));
  if (found === undefined) throw new RangeError(`the record uses ${path}, but has not created it`);
  return found;
}

const parentOf = (root: Folder, path: string): Folder => find(root, dirname(path)) as Folder;

export function replay(entries: readonly Entry[]): Folder {
  const root = new Folder();
  const inodes = new Map<bigint, File | Folder>();
  const syncsByThread = new Map<number, () => void>();
  for (const entry of entries) {
    const { kind, path, inode, number } = entry;
    const opened = (): File | Folder => inodes.get(inode) ?? find(root, path);
    switch (kind) {
      case "create":
      case "make-folder": {
        const parent = parentOf(root, path);
        const made = parent.names.get(basename(path)) ?? (kind === "create" ? new File(number, parent) : new Folder());
        parent.names.set(basename(path), made);
        inodes.set(inode, made);
        break;
      }
      case "write":
      case "truncate":
        (opened() as File).changes.push(entry);
        break;
      case "sync-begin":
        syncsByThread.set(number, opened().beginSync());
        break;
      case "sync-end":
        syncsByThread.get(number)?.();
        break;
      case "rename":
      case "link": {
        const from = entry.data.toString();
        parentOf(root, path).names.set(basename(path), find(root, from));
        if (kind === "rename") parentOf(root, from).names.delete(basename(from));
        break;
      }
      case "remove":
        parentOf(root, path).names.delete(basename(path));
        break;
      case "acknowledge":
        break;
    }
  }
  return root;
}
