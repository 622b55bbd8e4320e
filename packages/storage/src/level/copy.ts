/** Opens a database that holds only a copy of the cluster's data, and rebuilds it if it is damaged. */
import { rmSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { damageOf, dataCorrupt, isDamage } from "../errors.ts";
import { replaceFile } from "../files/durable.ts";
import { attempt, joinPath } from "../files/file-system.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import { contentOf, namesIn } from "./files.ts";
import { openLock, refuseOpenDatabase } from "./open.ts";
import { dropTornLog } from "./torn-append.ts";

/** A mirror or a gateway's history rebuilds itself this often within a day. Further damage stops it. */
export const COPY_REBUILDS_PER_DAY_MAX = 3;
const DAY_MS = 24 * 3_600_000;
/** This file describes the damage until the repair has ended, so that a half-repaired copy is never used. */
const DAMAGED = "DAMAGED";
/** This file has a line with the time of each recent rebuild. */
const REBUILDS = "REBUILDS";

export interface Copy<Store> {
  readonly directory: string;
  open(): Promise<Store>;
  /** Makes the closed copy fit to open. It may be repeated after a crash at any point. */
  repair(damage: string): Promise<void>;
}

/** Opens a store whose last write a power cut may have torn. See {@link dropTornLog} for the stores that it suits. */
export async function openAfterCrash<Store>(
  directory: string,
  open: () => Promise<Store>,
  onTorn?: (error: NarsesError) => void,
): Promise<Store> {
  try {
    return await open();
  } catch (error) {
    if (!isDamage(error) || !dropTornLog(directory)) throw error;
    onTorn?.(error);
    return open();
  }
}

/**
 * `found` is the damage that the store has met while it was open, if any.
 * @throws NarsesError DATA_CORRUPT if the copy keeps failing, DATA_DIR_LOCKED or DISK_FAILED.
 */
export async function openCopy<Store>(copy: Copy<Store>, found?: NarsesError): Promise<Store> {
  const damage = found === undefined ? contentOf(copy.directory, DAMAGED)?.toString() : damageOf(found);
  if (damage !== undefined) await rebuild(copy, damage);
  try {
    return await openAfterCrash(copy.directory, copy.open);
  } catch (error) {
    if (!isDamage(error)) throw error;
    // A directory with other files, such as 20270101.log, only looks like a damaged database.
    if (!namesIn(copy.directory).some((name) => /^(CURRENT|MANIFEST-\d+)$/.test(name))) {
      const path = copy.directory;
      throw dataCorrupt(`${path} holds files, but no database`, "empty it, or choose another directory", { path });
    }
    return openCopy(copy, error);
  }
}

async function rebuild({ directory, repair }: Copy<unknown>, damage: string): Promise<void> {
  const marker = joinPath(directory, DAMAGED);
  const record = joinPath(directory, REBUILDS);
  const lock = await openLock(joinPath(directory, "repair-lock"));
  try {
    await refuseOpenDatabase(directory);
    attempt("writing", marker, () => replaceFile(marker, damage));
    const times = (contentOf(directory, REBUILDS)?.toString() ?? "").split("\n");
    const recent = times.filter((time) => Math.abs(Date.now() - Date.parse(time)) < DAY_MS);
    if (recent.length >= COPY_REBUILDS_PER_DAY_MAX) {
      const remedy =
        `this copy was rebuilt ${recent.length} times within a day, so its disk may be failing. ` +
        `Move it to another disk, delete ${record}, and start again`;
      throw dataCorrupt(damage, remedy, { path: directory });
    }
    await repair(damage);
    attempt("writing", record, () => {
      replaceFile(record, [...recent, new Date().toISOString(), ""].join("\n"));
      rmSync(marker);
      nodeFileSystem.syncDirectory(directory);
    });
  } finally {
    await lock.close();
  }
}
