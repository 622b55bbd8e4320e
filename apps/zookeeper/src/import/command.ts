/** `import`: fills an empty cluster from a running ZooKeeper, and reports what it could not copy. */
import { readFileSync } from "node:fs";
import { addressOption, type Address } from "@narses/coordination/gateway";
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
  type Connection,
  type Exit,
  type Runner,
} from "@narses/cli";
import { BUNDLE_RESERVE_BYTES } from "../protocol/frames.ts";
import { sizeOf } from "../state-machine/nodes.ts";
import { IMPORTED_NODES_MAX, type ImportedNode, type Operation, type Outcome } from "../state-machine/operations.ts";
import { ERROR } from "../state-machine/vocabulary.ts";
import { Source } from "./source.ts";
import { walk } from "./walk.ts";

/** An operation is sent before its nodes exceed this size. A larger node travels alone. */
const OPERATION_BYTES: number = 512 << 10;
/** The report names this many nodes that were not copied, and counts the rest. */
const LISTED_MAX = 1_000;
const PROGRESS_NODES = 10_000;

const REASONS: Readonly<Record<number, string>> = {
  [ERROR.BAD_ARGUMENTS]: "its path is too long",
  [ERROR.INVALID_ACL]: "its ACL has another scheme than world, digest or ip",
  [ERROR.NO_NODE]: "its parent was not copied",
  [ERROR.QUOTA_EXCEEDED]: "the quota is full; run `init` with a larger --quota-bytes",
};

interface Flags extends ClientFlags {
  readonly loginFile?: string;
}

class Report {
  nodes = 0;
  ephemerals = 0;
  missed = 0;
  readonly notCopied: { readonly path: string; readonly reason: string }[] = [];
  zxid = 0;
  /** ZooKeeper was written to while it was read, so the copy may mix older and newer nodes. */
  wasChanging = false;

  miss(path: string, reason: string): void {
    if (this.missed++ < LISTED_MAX) this.notCopied.push({ path, reason });
  }

  get isComplete(): boolean {
    return this.missed === 0 && !this.wasChanging;
  }

  get text(): string {
    return [
      `Imported ${plural(this.nodes, "node")}, and left out ${plural(this.ephemerals, "ephemeral node")}.`,
      `The tree is at zxid 0x${this.zxid.toString(16)}.`,
      "Containers and TTL nodes are ordinary nodes now, because ZooKeeper does not show clients the difference.",
      ...(this.wasChanging
        ? [
            "ZooKeeper had other writes or sessions meanwhile, so the copy may be inconsistent.",
            "Stop its clients, wait until their sessions have ended, and import into a new cluster.",
          ]
        : []),
      ...(this.missed > 0 ? [`Not copied, with everything below: ${plural(this.missed, "node")}`] : []),
      ...this.notCopied.map(({ path, reason }) => `  ${JSON.stringify(path)}: ${reason}`),
      ...(this.missed > 0 ? ["This import is finished. To copy those nodes too, import into a new cluster."] : []),
    ].join("\n");
  }
}

async function copy(
  { output, signal }: CommandContext,
  { client, epochs }: Connection,
  source: Source,
): Promise<Report> {
  const report = new Report();
  const submit = async (operation: Operation): Promise<Outcome> =>
    (await client.submit(operation, { signal })).result as Outcome;
  const nodeBytesMax = epochs.current.cluster.parameters.bundleBytesMax - BUNDLE_RESERVE_BYTES;
  const batch: ImportedNode[] = [];
  let bytes = 0;
  const send = async (): Promise<void> => {
    const nodes = batch.splice(0);
    bytes = 0;
    const { skipped = [] } = await submit({ type: "import-nodes", nodes });
    for (const [index, error] of skipped) report.miss(nodes[index]?.path ?? "", REASONS[error] ?? `error ${error}`);
    report.nodes += nodes.length - skipped.length;
    output.progress(`imported ${plural(report.nodes, "node")}`, report.nodes % PROGRESS_NODES < nodes.length);
  };
  const firstZxid = await source.newestZxid();
  await submit({ type: "import-begin" });
  try {
    for await (const visit of walk(source)) {
      if (visit.kind === "ephemeral") report.ephemerals++;
      else if (visit.kind === "unread") report.miss(visit.path, visit.reason);
      else if (sizeOf(visit.node) > nodeBytesMax)
        report.miss(visit.node.path, `it has over ${nodeBytesMax} bytes; raise the cluster's bundleBytesMax`);
      else {
        if (batch.length === IMPORTED_NODES_MAX || bytes + sizeOf(visit.node) > OPERATION_BYTES) await send();
        batch.push(visit.node);
        bytes += sizeOf(visit.node);
      }
    }
    await send();
    const zxid = await source.newestZxid();
    report.wasChanging = zxid !== firstZxid;
    report.zxid = (await submit({ type: "import-end", zxid })).zxid;
  } catch (error) {
    output.note("The import is not complete. Run the same command again to finish it.");
    throw error;
  }
  return report;
}

function loginsIn(path: string | undefined): readonly string[] {
  if (path === undefined) return [];
  const text = readFileSync(path, "utf8").replace(/^\ufeff/, "");
  const logins = text.split(/\r?\n/).filter((line) => line.trim() !== "");
  if (logins.length > 0 && logins.every((login) => login.includes(":"))) return logins;
  throw usage(`--login-file ${path}: each line must be USER:PASSWORD`, "login-file");
}

function addressIn(text: string): Address {
  try {
    return addressOption(text);
  } catch {
    throw usage(`${JSON.stringify(text)} is not the address of one ZooKeeper server, such as 10.0.0.5:2181`, "address");
  }
}

async function importTree(context: CommandContext, address: string, flags: Flags): Promise<Exit> {
  const { signal, output } = context;
  const logins = loginsIn(flags.loginFile);
  const source = new Source(addressIn(address), signal);
  try {
    await source.open(logins);
    const report = await withConnection(flags, { signal, note: output.note }, (connection) =>
      copy(context, connection, source),
    );
    output.result({ ...report }, report.text);
    return report.isComplete ? EXIT.ok : EXIT.input;
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    await source.close();
  }
}

export function addImport(command: Command, runner: Runner): void {
  const logins = "log in to ZooKeeper with the scheme digest; each line of FILE is USER:PASSWORD";
  addClusterOptions(command, { signs: true }).option("--login-file <FILE>", logins);
  examples(command, [
    "narses-zookeeper import 10.0.0.5:2181 --dir ./zookeeper",
    "narses-zookeeper import 10.0.0.5:2181 --dir ./zookeeper --login-file logins.txt",
  ]);
  runner.run(command, (context, args, flags: Flags) => importTree(context, argument(args, 0), flags));
}
