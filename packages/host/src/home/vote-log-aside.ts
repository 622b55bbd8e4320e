/** Moves a vote log that must not be used out of the way, and keeps it for inspection. */
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { NarsesError } from "@narses/core";
import type { DataDirectory } from "@narses/storage";

/**
 * Returns the log's new path. A missing log is no error.
 * @throws NarsesError DISK_FAILED
 */
export async function setVoteLogAside(directory: Pick<DataDirectory, "path" | "votes" | "instance">): Promise<string> {
  const aside = join(directory.path, `votes.damaged-${directory.instance}`);
  await rm(aside, { recursive: true, force: true });
  await rename(directory.votes, aside).catch((failure: unknown) => {
    if ((failure as { code?: unknown }).code === "ENOENT") return;
    throw new NarsesError(
      "DISK_FAILED",
      `cannot move the damaged vote log ${directory.votes} aside`,
      { path: directory.votes },
      { cause: failure },
    );
  });
  return aside;
}
