/** Implements the `archive` command. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Epochs } from "@narses/client";
import { NarsesError, replicaId, toHex } from "@narses/core";
import { followFile } from "@narses/host";
import { lockDataDirectory, type DataDirectory } from "@narses/storage";
import {
  archiveKey,
  archiveOpener,
  type ArchiveWriter,
  clusterFileIn,
  epochsOf,
  fetchNew,
  replicaToAsk,
  reportArchived,
  saveEpochs,
} from "@narses/admin";
import { withConnection } from "../connection.ts";
import { CommandError, EXIT, failureOf, usage } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import type { CommandContext } from "../context.ts";
import { count } from "../table.ts";

export interface ArchiveFlags extends ClientFlags {
  readonly follow?: boolean;
  readonly every: number;
  readonly from?: number;
}

/** How long to wait for each further replica once a weak quorum (f + 1) is connected. */
const STRAGGLERS_MS = 3_000;
const LOCK = ".lock";

/** The archive that this command has locked. */
interface Target {
  readonly directory: string;
  readonly epochs: Epochs;
  readonly open: () => ArchiveWriter;
}

/** Locks the archive with a data directory lock, which is released however the process ends. */
async function lock(directory: string, { clusterId }: Epochs): Promise<DataDirectory> {
  const names = existsSync(directory) && !existsSync(join(directory, LOCK)) ? readdirSync(directory) : [];
  const foreign = names.find((name) => name !== "cluster.json" && name !== "lost+found");
  if (foreign !== undefined && !names.some((name) => name.endsWith(".blocks"))) {
    throw new CommandError(
      "CONFIG_INVALID",
      EXIT.setup,
      `${directory} is not an archive and contains other files (${foreign}); pass a new or an empty directory`,
      { directory },
    );
  }
  return lockDataDirectory(join(directory, LOCK), { clusterId, replica: replicaId(0) }).catch((error: unknown) => {
    if (!(error instanceof NarsesError && error.code === "DATA_DIR_LOCKED")) throw error;
    throw new CommandError(
      error.code,
      EXIT.setup,
      `another \`archive\` writes to ${directory} (process ${String(error.data["pid"])}); only one may write at a time`,
      error.data,
    );
  });
}

/**
 * Runs one round. It connects with the archive's own cluster file, because the replicas in the user's file may all have
 * been replaced.
 */
function runRound(
  { output, signal }: CommandContext,
  { directory, epochs, open }: Target,
  flags: ArchiveFlags,
): Promise<void> {
  return withConnection(
    { ...flags, cluster: clusterFileIn(directory) },
    { anonymous: true, replicasNeeded: 1, signal },
    async ({ client, epochs: live }) => {
      const replicas: number[] = [];
      const quorums = (): Epochs["current"]["quorums"] => live.current.quorums;
      while (replicas.length < quorums().n && !signal.aborted) {
        const untilMs = Date.now() + (replicas.length < quorums().weak ? flags.timeout * 1_000 : STRAGGLERS_MS);
        const replica = await replicaToAsk(client, { wanted: undefined, asked: replicas, untilMs }).catch(
          () => undefined,
        );
        if (replica === undefined) break;
        replicas.push(replica);
      }
      if (live.count > epochs.count) {
        followFile(epochs, live.file, "the cluster");
        saveEpochs(directory, epochs);
      }
      const onBlock = (seq: number, last: number): void => {
        if (seq % 20 === 0)
          output.progress(`fetched block ${count(seq)} of ${count(last)}`, seq % 10_000 === 0 && seq > 0);
      };
      await fetchNew({ onBlock, onProblem: output.note, signal, client, epochs, replicas, open });
      const seq = Math.max(0, open().next - 1);
      await reportArchived(client, { clusterId: epochs.clusterId, key: archiveKey(directory), seq });
    },
  );
}

/** Repeats rounds until the signal or a permanent failure. A transient failure is reported once while it lasts. */
async function follow(context: CommandContext, target: Target, flags: ArchiveFlags): Promise<void> {
  const { output, signal } = context;
  let reportedCode: string | undefined;
  output.note(`archiving into ${target.directory} every ${flags.every} s, until stopped`);
  while (!signal.aborted) {
    try {
      await runRound(context, target, flags);
      if (reportedCode !== undefined) output.note("the archive is up to date again");
      reportedCode = undefined;
    } catch (error) {
      if (signal.aborted) return;
      const { code, exit } = failureOf(error);
      if (exit !== EXIT.unreachable) throw error;
      if (code !== reportedCode) output.fail(error);
      reportedCode = code;
    }
    await pause(flags.every * 1_000, undefined, { signal }).catch(() => undefined); // The signal ended the pause.
  }
}

export async function archive(context: CommandContext, directory: string, flags: ArchiveFlags): Promise<undefined> {
  const epochs = await epochsOf(directory, await readCluster(flags));
  const held = await lock(directory, epochs);
  try {
    const open = archiveOpener(directory, epochs, flags.from);
    const { first, next: before } = open();
    if (first !== (flags.from ?? first))
      throw usage(
        `${directory} begins at block ${first}, and --from cannot change that: omit --from, or pass another directory`,
        "from",
      );
    saveEpochs(directory, epochs);
    const key = toHex(archiveKey(directory).publicKey);
    const advice = `To make a replica keep its blocks until this archive has them, add "archive": "${key}" to keepBlocks`;
    if (flags.follow === true) context.output.note(advice);
    await (flags.follow === true ? follow : runRound)(context, { directory, epochs, open }, flags);
    const { next } = open();
    const holds =
      next === first ? "no block yet" : `blocks ${first} to ${next - 1}, ${count(next - before)} of them new`;
    context.output.result(
      { directory, first, last: next === first ? null : next - 1, added: next - before, key },
      `${directory} holds ${holds}\n${advice}`,
    );
  } finally {
    await held.release();
  }
  return undefined;
}
