/** `export`: writes a data directory from which ZooKeeper starts. It reads a mirror, so it trusts no single replica. */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { AnswerBuilder } from "@narses/coordination/gateway";
import { follow, NarsesError } from "narses";
import {
  addClusterOptions,
  argument,
  examples,
  EXIT,
  plural,
  usage,
  withConnection,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import type { ZooKeeperMirror } from "../service/backend.ts";
import { createZooKeeperApp } from "../state-machine/app.ts";
import { metaOf } from "../state-machine/work.ts";
import { writeSnapshot } from "./snapshot.ts";

interface Report {
  readonly nodes: number;
  readonly ephemerals: number;
  readonly sessions: number;
  readonly zxid: number;
}

async function save(mirror: ZooKeeperMirror, path: string, signal: AbortSignal): Promise<Report> {
  await mirror.sync({ signal });
  const file = openSync(path, "wx", 0o600);
  const builder = new AnswerBuilder();
  try {
    return await builder.read(mirror, function* (store) {
      const { zxid, ephemerals, sessions, isImporting } = metaOf(store);
      if (isImporting)
        throw new NarsesError("CONFIG_INVALID", "an import is in progress; finish it with narses-zookeeper import");
      const nodes = yield* writeSnapshot(store, (bytes) => {
        signal.throwIfAborted();
        writeFileSync(file, bytes);
      });
      fsyncSync(file);
      return { nodes, ephemerals, sessions, zxid };
    });
  } finally {
    builder.release();
    closeSync(file);
  }
}

function syncDirectory(path: string): void {
  if (process.platform === "win32") return; // Windows cannot open a directory.
  const directory = openSync(path, "r");
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}

/** ZooKeeper's own folder appears last, so it never holds a part of a snapshot. */
async function fill({ signal, output }: CommandContext, directory: string, flags: ClientFlags): Promise<Report> {
  const [dir, unfinished] = [join(directory, "mirror"), join(directory, "unfinished")];
  const report = await withConnection(flags, { signal, note: output.note }, async ({ cluster, key }) => {
    const mirror = await follow({
      cluster,
      key,
      app: createZooKeeperApp(),
      dir,
      startMs: 1_000 * flags.timeout,
      signal,
    });
    return save(mirror, unfinished, signal).finally(() => mirror.close());
  });
  rmSync(dir, { recursive: true });
  mkdirSync(join(directory, "version-2"));
  renameSync(unfinished, join(directory, "version-2", `snapshot.${report.zxid.toString(16)}`));
  for (const folder of [join(directory, "version-2"), directory, dirname(directory)]) syncDirectory(folder);
  return report;
}

export function addExport(command: Command, runner: Runner): void {
  addClusterOptions(command, { signs: true });
  examples(command, ["narses-zookeeper export ./data --dir ./zookeeper"]);
  runner.run(command, async (context, args, flags: ClientFlags) => {
    const directory = argument(args, 0);
    // ZooKeeper would mix the snapshot with the logs of an earlier tree.
    if (existsSync(directory)) throw usage(`${directory} exists already; name a new directory`, "directory");
    mkdirSync(directory, { mode: 0o700 });
    const report = await fill(context, directory, flags).catch((error: unknown) => {
      rmSync(directory, { recursive: true, force: true });
      throw error;
    });
    const { nodes, ephemerals, sessions, zxid } = report;
    const lines = [
      `Exported ${plural(nodes, "node")} at zxid 0x${zxid.toString(16)}, and left out ${plural(ephemerals, "ephemeral node")}.`,
      sessions === 0
        ? `Give each ZooKeeper server a copy of ${directory} as its dataDir.`
        : `The tree has ${plural(sessions, "open session")}, whose later writes the copy lacks. Stop the clients, and export again.`,
    ];
    context.output.result({ directory, ...report }, lines.join("\n"));
    // The copy stays, so that a party which keeps a session open cannot stop the others from leaving.
    return sessions === 0 ? EXIT.ok : EXIT.input;
  });
}
