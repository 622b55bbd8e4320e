/** `import`: fills an empty cluster from a snapshot of etcd. It reads the whole file before it changes anything. */
import { open } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import type { Client, ClusterConfig } from "narses";
import {
  addClusterOptions,
  argument,
  count,
  examples,
  integerOption,
  plural,
  readCluster,
  refusalOf,
  withConnection,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import type { AuthChange, Operation, Outcome } from "../state-machine/operations.ts";
import { asRoot, authChangesOf } from "./accounts.ts";
import { keyOperations, leaseOperations, sizeOf } from "./operations.ts";
import { invalidSnapshot, readSnapshot, type Snapshot } from "./snapshot.ts";
import { checkTarget } from "./target.ts";

const OPERATIONS_IN_FLIGHT = 4;
/** A bundle needs this much besides the key and the value. */
const BUNDLE_OVERHEAD_BYTES = 4_096;
const RECORDS_PER_TURN = 10_000;
/** A snapshot cannot show whether etcd went on writing, so the import skips more revisions than clients can have seen. */
const BUMP_DEFAULT = 1_000_000_000;
const BUMP_MAX = 2 ** 46;

interface Flags extends ClientFlags {
  readonly bumpRevision: number;
  readonly skipHashCheck?: boolean;
}

interface Contents {
  readonly keys: number;
  readonly bytes: number;
  readonly leaseIds: ReadonlySet<bigint>;
  readonly authChanges: readonly AuthChange[];
}

/** @throws CommandError if a record is damaged, or if the cluster cannot hold the keys, users or roles. */
async function survey(
  context: CommandContext,
  snapshot: Snapshot,
  path: string,
  cluster: ClusterConfig,
): Promise<Contents> {
  const authChanges = authChangesOf(snapshot.accounts, path);
  const keyBytesMax = cluster.parameters.bundleBytesMax - BUNDLE_OVERHEAD_BYTES;
  const found = { keys: 0, bytes: 0, leaseIds: new Set(Array.from(snapshot.leases(), ({ ID }) => ID)) };
  let records = 0;
  for (const stored of snapshot.keys()) {
    if (++records % RECORDS_PER_TURN === 0) {
      context.output.progress(`checking ${path}: ${plural(found.keys, "key")}`, false);
      await setImmediate();
      context.signal.throwIfAborted();
    }
    if (stored === undefined) continue;
    if (sizeOf(stored) > keyBytesMax) {
      const name = JSON.stringify(Buffer.from(stored.key.subarray(0, 200)).toString());
      const problem = `holds the key ${name} of ${count(sizeOf(stored))} bytes, but ${count(keyBytesMax)} is the limit`;
      throw invalidSnapshot(path, `${problem}; shrink or delete the key, and save the snapshot again`);
    }
    found.keys++;
    found.bytes += sizeOf(stored);
  }
  return { ...found, authChanges };
}

async function submitAll(
  operations: Iterable<Operation>,
  submit: (operation: Operation) => Promise<unknown>,
): Promise<void> {
  // The workers share one generator. A worker that fails closes it, which stops the others.
  const work = async (): Promise<void> => {
    for (const operation of operations) await submit(operation);
  };
  await Promise.all(Array.from({ length: OPERATIONS_IN_FLIGHT }, work));
}

/** An interrupted import may have added a user or a role already. Every other change can be repeated. */
function ignoreExisting(error: unknown): void {
  const code = refusalOf(error)?.code;
  if (code !== "USER_EXISTS" && code !== "ROLE_EXISTS") throw error;
}

async function transfer(
  { output, signal }: CommandContext,
  client: Client,
  snapshot: Snapshot,
  { keys, leaseIds, authChanges, revision }: Contents & { readonly revision: number },
): Promise<Outcome> {
  let done = 0;
  const tenths = (): number => Math.floor((10 * done) / keys);
  const submit = async (operation: Operation): Promise<Outcome> => {
    const { result } = await client.submit(operation, { signal });
    if (operation.type === "import-keys") {
      const before = tenths();
      done += operation.keys.length;
      output.progress(`imported ${count(done)} of ${plural(keys, "key")}`, tenths() > before);
    }
    return result as Outcome;
  };
  await submit({ type: "import-begin", snapshot: snapshot.hash });
  try {
    for (const change of authChanges) await submit(asRoot(change)).catch(ignoreExisting);
    await submitAll(leaseOperations(snapshot), submit);
    await submitAll(keyOperations(snapshot, leaseIds), submit);
    return await submit({ type: "import-end", revision });
  } catch (error) {
    output.note("The import is not complete. Run the same command again to finish it.");
    throw error;
  }
}

function report({ output }: CommandContext, snapshot: Snapshot, contents: Contents, outcome: Outcome): void {
  const { users, roles, isEnabled } = snapshot.accounts;
  const { keys, bytes, leaseIds } = contents;
  const { revision, noSpace = false } = outcome;
  const lines = [
    `Imported ${plural(keys, "key")} and ${plural(leaseIds.size, "lease")} from revision ${snapshot.revision}.`,
    `The store is at revision ${revision}. Earlier revisions count as compacted, so watchers list again.`,
  ];
  const accounts = `${plural(users.length, "user")} and ${plural(roles.length, "role")}`;
  if (contents.authChanges.length > 0)
    lines.push(`Imported ${accounts}. Authentication was ${isEnabled ? "enabled" : "off"} in etcd, and stays so.`);
  if (noSpace) lines.push("The store is over its quota, and refuses writes until you delete keys and compact.");
  const imported = { keys, bytes, leases: leaseIds.size, snapshotRevision: snapshot.revision, revision, noSpace };
  output.result({ ...imported, users: users.length, roles: roles.length, authEnabled: isEnabled }, lines.join("\n"));
}

async function importSnapshot(context: CommandContext, path: string, flags: Flags): Promise<undefined> {
  const { signal, output } = context;
  const cluster = await readCluster(flags);
  const file = await open(path);
  try {
    const snapshot = await readSnapshot(file, path, { skipHashCheck: flags.skipHashCheck, signal });
    const contents = await survey(context, snapshot, path, cluster);
    const revision = snapshot.revision + flags.bumpRevision;
    const outcome = await withConnection(flags, { signal, note: output.note }, async (connection) => {
      const needs = { path, bytes: contents.bytes, hasAccounts: contents.authChanges.length > 0 };
      await checkTarget(connection, needs, signal);
      return transfer(context, connection.client, snapshot, { ...contents, revision });
    });
    report(context, snapshot, contents, outcome);
  } finally {
    await file.close();
  }
  return undefined;
}

export function addImport(command: Command, runner: Runner): void {
  const bump = "skip N revisions, so that none goes back if etcd went on writing after the snapshot";
  addClusterOptions(command, { signs: true })
    .option("--bump-revision <N>", bump, integerOption(0, BUMP_MAX), BUMP_DEFAULT)
    .option("--skip-hash-check", "accept a file without a hash, such as a copy of member/snap/db");
  examples(command, ["narses-etcd import snapshot.db --dir ./etcd"]);
  runner.run(command, (context, args, flags: Flags) => importSnapshot(context, argument(args, 0), flags));
}
