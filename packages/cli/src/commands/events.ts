/** `events` prints the stream of events, which for `narses:log` are the messages. */
import type { AppClient, SubscribeOptions } from "@narses/client";
import type { Command } from "commander";
import { withConnection, type Connection } from "../connection.ts";
import type { CommandContext, Runner } from "../context.ts";
import { usage } from "../failure.ts";
import { addClusterOptions, examples, integerOption, type ClientFlags } from "../options.ts";
import { toJson } from "../output.ts";
import type { Product } from "../product.ts";

interface EventsFlags extends ClientFlags {
  readonly after?: string;
  readonly from?: number;
  readonly follow?: boolean;
  readonly receipts?: boolean;
}

async function startOf({ after, from }: EventsFlags): Promise<SubscribeOptions> {
  if (after === undefined) return { from: from ?? 1 };
  if (from !== undefined) throw usage("pass --after or --from, not both", "after");
  const { parseCursor } = await import("@narses/client");
  const cursor = parseCursor(after);
  if (cursor === undefined) throw usage("--after takes the id of an event, such as 7:0", "after");
  return { after: cursor };
}

async function print(
  context: CommandContext,
  connection: Connection,
  start: SubscribeOptions,
  flags: EventsFlags,
): Promise<void> {
  const { output } = context;
  const { cursorText } = await import("@narses/client");
  const { eventDocument, executedSeq, receiptDocument } = await import("@narses/gateway");
  const client = connection.client as AppClient;
  const end = flags.follow === true ? {} : { to: await executedSeq(connection) };
  for await (const event of await client.subscribe({ ...start, ...end, signal: context.signal })) {
    const isProven = flags.receipts === true && event.client !== undefined;
    const proof = isProven && receiptDocument(await client.receipt(event), client.epochs.file);
    output.result({ ...eventDocument(event), ...proof }, `${cursorText(event)}  ${toJson(event.event)}`);
    if ((await output.drained?.(context.signal)) === false) return;
  }
}

async function events(context: CommandContext, _args: unknown, flags: EventsFlags): Promise<undefined> {
  const { output, signal } = context;
  if (flags.receipts === true && !output.json) throw usage("--receipts needs --json", "receipts");
  const start = await startOf(flags);
  const opening = { signal, note: output.note, anonymous: true };
  try {
    await withConnection(flags, opening, (connection) => print(context, connection, start, flags));
  } catch (error) {
    // A signal is the ordinary way to end --follow.
    if (flags.follow !== true || !signal.aborted) throw error;
  }
  return undefined;
}

export function registerEvents(program: Command, runner: Runner, { name, directory }: Product): void {
  const command = program
    .command("events")
    .description("print the application's events in order, one per line; f + 1 replicas confirm each");
  addClusterOptions(command, { signs: true })
    .option("--after <ID>", "begin after this event, such as 7:0")
    .option("--from <BLOCK>", "begin with this block (default: 1)", integerOption(1, Number.MAX_SAFE_INTEGER))
    .option("--follow", "keep waiting for new events, instead of ending at the last block")
    .option("--receipts", "with --json, make each line a receipt that `verify receipt` checks offline");
  runner.run(
    examples(command, [`${name} events --dir ${directory}`, `${name} events --after 7:0 --follow --json`]),
    events,
  );
}
