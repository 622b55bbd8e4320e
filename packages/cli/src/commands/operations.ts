/** The `submit`, `query` and `read` commands, which work with any application. */
import { Option, type Command } from "commander";
import { visible } from "@narses/admin";
import type { AppClient, Submitted } from "@narses/client";
import { withConnection, type Connection } from "../connection.ts";
import { usage } from "../failure.ts";
import { inShell, parseJson } from "../json-argument.ts";
import { addClusterOptions, examples, type ClientFlags } from "../options.ts";
import { toJson } from "../output.ts";
import { addAppOption, appExample, appOf, type AppFlags, type Product } from "../product.ts";
import { newRetryKey, retryKeyOption, withRetryKey } from "../retry-key.ts";
import { argument, type Args, type CommandContext, type Runner } from "../context.ts";

interface SubmitFlags extends ClientFlags, AppFlags {
  readonly receipt?: string;
  readonly idempotencyKey?: string;
}

interface ReadFlags extends ClientFlags, AppFlags {
  readonly prefix?: boolean;
  readonly prove?: string;
  readonly withOtherKeys?: boolean;
}

interface QueryFlags extends ClientFlags, AppFlags {
  readonly consistency: "ordered" | "fast";
  readonly receipt?: string;
}

/**
 * Loads the application if `--app` is given. The client can then explain a schema error, where replicas name only the
 * field.
 */
const namedApp = async (product: Product, flags: AppFlags): ReturnType<typeof appOf> =>
  flags.app === undefined ? undefined : appOf(product, flags);

function submitOnce(
  { signal, output }: CommandContext,
  { client, epochs }: Connection,
  operation: unknown,
  chosen: string | undefined,
): Promise<Submitted> {
  const remembersKeys = (epochs.current.cluster.parameters.idempotencyMs ?? 0) > 0;
  if (chosen === undefined && !remembersKeys) return client.submit(operation, { signal });
  const idempotencyKey = chosen ?? newRetryKey();
  return withRetryKey(output, { idempotencyKey, isChosen: chosen !== undefined }, () =>
    client.submit(operation, { signal, idempotencyKey }),
  );
}

async function submit(context: CommandContext, args: Args, flags: SubmitFlags, product: Product): Promise<undefined> {
  const { signal, output } = context;
  const operation = parseJson(argument(args, 0), "OPERATION", inShell);
  if (flags.receipt !== undefined) (await import("../receipts/new-file.ts")).requireNewFile(flags.receipt);
  await withConnection(
    flags,
    { signal, note: output.note, app: await namedApp(product, flags) },
    async (connection) => {
      const done = await submitOnce(context, connection, operation, flags.idempotencyKey);
      const shown = { note: `block ${done.seq}`, fields: { blockHash: done.block } };
      await printCertified(context, done, { flags, product, epochs: connection.epochs, ...shown });
    },
  );
  return undefined;
}

interface Printing extends Pick<Connection, "epochs"> {
  readonly flags: ClientFlags & { readonly receipt?: string };
  readonly product: Product;
  /** Follows the result in the text. */
  readonly note: string;
  /** Follow the result and its block in the JSON. */
  readonly fields: object;
}

/** Prints a certified result, and saves its receipt if the user has asked for that. */
async function printCertified(
  { output }: CommandContext,
  { result, seq, receipt }: Submitted,
  { flags, product, epochs, note, fields }: Printing,
): Promise<void> {
  const [{ keepReceipt }, { clusterFileFor }] = await Promise.all([
    import("../receipts/receipt-file.ts"),
    import("../receipts/cluster-file-for.ts"),
  ]);
  const file = flags.receipt;
  const latest = epochs.file;
  const lost = file === undefined ? undefined : keepReceipt(file, receipt, latest);
  const isKept = file !== undefined && lost === undefined;
  const cluster = isKept ? await clusterFileFor(file, latest, flags, output) : undefined;
  const kept = isKept ? `\nreceipt in ${file}: ${product.name} verify receipt ${file} --cluster ${cluster}` : "";
  const text = `${toJson(result ?? null)}   ${output.style("dim", note)}${kept}`;
  output.result({ result: result ?? null, block: seq, ...fields, ...(isKept && { receipt: file }) }, text);
  if (lost !== undefined) throw lost;
}

async function query(context: CommandContext, args: Args, flags: QueryFlags, product: Product): Promise<undefined> {
  const { signal, output } = context;
  const question = parseJson(argument(args, 0), "QUESTION", inShell);
  if (flags.receipt !== undefined) {
    if (flags.consistency === "fast") throw usage("a fast read has no receipt; omit --consistency", "receipt");
    (await import("../receipts/new-file.ts")).requireNewFile(flags.receipt);
  }
  await withConnection(
    flags,
    { signal, note: output.note, app: await namedApp(product, flags) },
    async ({ client, epochs }) => {
      const answer = await client.query(question, { signal, consistency: flags.consistency });
      const { result, seq, consistency } = answer;
      const fallback = "fallback" in answer ? answer.fallback : undefined;
      const note = `as of block ${seq}, ${consistency}${fallback === undefined ? "" : ` (not fast: ${fallback})`}`;
      const fields = { consistency, ...(fallback !== undefined && { fallback }) };
      if (answer.consistency === "ordered")
        return printCertified(context, answer, { flags, product, epochs, note, fields });
      output.result(
        { result: result ?? null, block: seq, ...fields },
        `${toJson(result ?? null)}   ${output.style("dim", note)}`,
      );
    },
  );
  return undefined;
}

async function readRows(context: CommandContext, args: Args, flags: ReadFlags, product: Product): Promise<undefined> {
  if (flags.prove !== undefined) throw usage("--prove saves the proof of one key, so leave out --prefix", "prove");
  const { printRows } = await import("../look/state.ts");
  await printRows(context, argument(args, 0), flags, product);
  return undefined;
}

async function read(
  { signal, output }: CommandContext,
  args: Args,
  flags: ReadFlags,
  product: Product,
): Promise<undefined> {
  const key = argument(args, 0);
  const [{ readCurrent }, { requireNewFile }, { requireNoOtherKeys, saveStateReceipt }, { clusterFileFor }] =
    await Promise.all([
      import("@narses/client"),
      import("../receipts/new-file.ts"),
      import("../receipts/state-file.ts"),
      import("../receipts/cluster-file-for.ts"),
    ]);
  const file = flags.prove;
  if (file !== undefined) requireNewFile(file);
  await withConnection(flags, { signal, note: output.note }, async ({ client, epochs }) => {
    const proof = await readCurrent(client as AppClient, signal, (atLeastSeq) =>
      client.read(key, { atLeastSeq, signal }),
    );
    if (file !== undefined && flags.withOtherKeys !== true) requireNoOtherKeys(proof, epochs);
    if (file !== undefined) saveStateReceipt(file, proof, epochs.file);
    const cluster = file === undefined ? undefined : await clusterFileFor(file, epochs.file, flags, output);
    const { present, value, seq, timestampMs, signers } = proof;
    const kept =
      file === undefined ? "" : `\nproof in ${file}: ${product.name} verify state ${file} --cluster ${cluster}`;
    const age =
      `as of block ${seq} (${new Date(timestampMs).toISOString()}), ` +
      `proven by a checkpoint of replicas ${signers.join(", ")}`;
    const absent = key.endsWith("/")
      ? "there is no such key; --prefix lists the keys that begin so"
      : "there is no such key";
    const text = `${present ? visible(toJson(value)) : absent}   ${output.style("dim", age)}${kept}`;
    output.result(
      {
        key,
        present,
        value: value ?? null,
        block: seq,
        timestampMs,
        signers,
        ...(file !== undefined && { proof: file }),
      },
      text,
    );
  });
  return undefined;
}

export function registerOperations(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const submitCommand = program
    .command("submit <OPERATION>")
    .description("submit an operation, as JSON; prints what the state machine returned")
    .option("--receipt <FILE>", "save the receipt; it verifies offline with `verify receipt`")
    .option(
      "--idempotency-key <KEY>",
      "makes retries safe: a repeat with the same key gets the first result (default: a random key)",
      retryKeyOption,
    );
  runner.run(
    examples(addClusterOptions(submitCommand, { signs: true }), [
      `${name} submit '{"type": "add", "amount": 5}'`,
      `${name} submit '{"type": "add", "amount": 5}' --dir ${directory} --receipt first.receipt`,
    ]),
    (context, args, flags: SubmitFlags) => submit(context, args, flags, product),
  );
  addAppOption(submitCommand, product, false);
  const queryCommand = program
    .command("query <QUESTION>")
    .description("send a read-only query, as JSON; prints the state machine's answer")
    .option("--receipt <FILE>", "save the receipt, which proves only this answer")
    .addOption(
      new Option("--consistency <WHICH>", "both are linearizable; fast needs a cluster with fastReads")
        .choices(["ordered", "fast"])
        .default("ordered"),
    );
  runner.run(
    examples(addClusterOptions(queryCommand, { signs: true }), [
      `${name} query '{"type": "total"}'`,
      `${name} query '{"type": "total"}' --consistency fast --json`,
    ]),
    (context, args, flags: QueryFlags) => query(context, args, flags, product),
  );
  addAppOption(queryCommand, product, false);
  const readCommand = program
    .command("read <KEY>")
    .description("read the current value of one key of the replicated state, with a proof; or list rows")
    .option("--prefix", "list the rows whose keys begin with KEY, one per line; needs --app")
    .option("--prove <FILE>", "save the proof; it verifies offline with `verify state`")
    .option("--with-other-keys", "save the proof even if it shows other keys and their values");
  runner.run(
    examples(addClusterOptions(readCommand, { signs: true }), [
      `${name} read total --prove total.proof`,
      `${name} read claim/ --prefix${appExample(product)}`,
    ]),
    (context, args, flags: ReadFlags) => (flags.prefix === true ? readRows : read)(context, args, flags, product),
  );
  addAppOption(readCommand, product, false);
}
