/** Writes an image: the files as a disk could hold them after a power cut. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Random } from "./random.ts";
import type { Entry } from "./record.ts";
import { Folder, type File } from "./replay.ts";

export const PAGE_BYTES = 4_096;

function contentOf(changes: readonly Entry[]): Buffer {
  const bytes = Buffer.alloc(changes.reduce((most, { number, data }) => Math.max(most, number + data.length), 0));
  let length = 0;
  for (const { kind, number, data } of changes) {
    if (kind === "truncate") {
      bytes.fill(0, number);
      length = number;
    } else {
      data.copy(bytes, number);
      length = Math.max(length, number + data.length);
    }
  }
  return bytes.subarray(0, length);
}

const everything = (file: File): Buffer => contentOf(file.changes);
const onlySynced = (file: File): Buffer => contentOf(file.changes.slice(0, file.syncedChanges));

/** The file has its latest length, and each page has either its latest content or its synced one. */
function tornPages(file: File, random: Random): Buffer {
  const bytes = everything(file);
  const old = Buffer.concat([onlySynced(file)], bytes.length);
  for (let at = 0; at < bytes.length; at += PAGE_BYTES) {
    if (random(2) === 0) old.copy(bytes, at, at, at + PAGE_BYTES);
  }
  return bytes;
}

/** The unsynced changes have reached the disk in order, up to the end of some write or page. */
function prefix({ changes, syncedChanges }: File, random: Random): Buffer {
  const kept = changes.slice(0, syncedChanges + random(changes.length - syncedChanges + 1));
  const next = changes[kept.length];
  if (next?.kind === "write") {
    const end = next.number + random(next.data.length + 1);
    const length = end - (end % PAGE_BYTES) - next.number;
    if (length > 0) kept.push({ ...next, data: next.data.subarray(0, length) });
  }
  return contentOf(kept);
}

/** Each model says which names and which unsynced bytes survive. */
const MODELS = {
  synced: { names: "syncedNames", content: onlySynced },
  names: { names: "names", content: onlySynced },
  torn: { names: "names", content: tornPages },
  prefix: { names: "names", content: prefix },
  whole: { names: "names", content: everything },
} as const;

export type Model = keyof typeof MODELS;

export function writeImage(folder: Folder, path: string, model: Model, random: Random): void {
  const { names, content } = MODELS[model];
  mkdirSync(path, { mode: 0o700 });
  for (const [name, node] of folder[names]) {
    if (node instanceof Folder) writeImage(node, join(path, name), model, random);
    else writeFileSync(join(path, name), content(node, random), { mode: node.mode });
  }
}
