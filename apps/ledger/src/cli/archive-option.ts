/** The option `--archive` of the commands that read earlier payments. */
import { readArchive } from "@narses/admin";
import type { ClientFlags, Command, Connection } from "@narses/cli";
import type { Archive } from "../postings/chain.ts";

export interface ArchiveFlags extends ClientFlags {
  readonly archive?: string;
}

export const addArchiveOption = (command: Command): Command =>
  command.option(
    "--archive <DIR>",
    "read older blocks from this archive, for example those that the replicas have pruned",
  );

export const archiveOf = async ({ archive }: ArchiveFlags, { cluster }: Connection): Promise<Archive | undefined> =>
  archive === undefined ? undefined : readArchive(archive, cluster);
