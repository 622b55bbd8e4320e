/** Implements `block` and `timers --failed`, which print what happened in blocks. */
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { NarsesError, type StateMachine } from "@narses/core";
import { operationsOf, reportOf, saveBlock, type ChainReplay, type OperationReport } from "@narses/mirror";
import { hasFailed } from "@narses/wire";
import type { CommandContext } from "../context.ts";
import { usage } from "../failure.ts";
import { appOf, type Product } from "../product.ts";
import { count, plural } from "../table.ts";
import { FAILURES_BLOCKS, type LookFlags, type Wanted } from "./flags.ts";
import { withHistory, type History } from "./history.ts";
import { withReplay } from "./replay.ts";
import { operationText, timeText } from "./text.ts";

interface Shown {
  readonly block: number;
  readonly hash: string;
  readonly time: number;
  readonly operations: ReturnType<typeof operationsOf>;
}

interface Reading extends Pick<LookFlags, "snapshot" | "save"> {
  readonly history: History;
  readonly app?: StateMachine | undefined;
  readonly first: number;
  readonly last: number;
}

/** Calls `show` for each block. With `app`, it executes the blocks again, so that their parties and timers are known. */
function eachBlock(context: CommandContext, reading: Reading, show: (block: Shown) => void): Promise<void> {
  const { history, app, snapshot, save, first, last } = reading;
  const { epochs } = history;
  async function read(replay?: ChainReplay): Promise<void> {
    for await (const { block, hash } of history.blocks(first, last)) {
      const { seq, timestampMs: time } = block.header;
      const execution =
        replay && (await (save === undefined ? replay.next(block) : saveBlock(save, replay, block, epochs)));
      show({ block: seq, hash, time, operations: operationsOf(block, epochs.at(seq).cluster.parameters, execution) });
      if ((await context.output.drained?.(context.signal)) === false) return;
    }
  }
  return app === undefined ? read() : withReplay(context, { history, app, snapshot }, first, read);
}

async function appFor(product: Product, flags: LookFlags): Promise<StateMachine | undefined> {
  const app = await appOf(product, flags);
  const field = (["save", "snapshot"] as const).find((name) => flags[name] !== undefined);
  if (app === undefined && field !== undefined)
    throw usage(`--${field} executes blocks again, so add --app with the folder of the rules`, field);
  return app;
}

function requireNewFolder(folder: string): void {
  if (existsSync(folder)) throw usage(`${folder} exists and is not overwritten; give --save another name`, "save");
  if (!existsSync(dirname(folder))) throw usage(`there is no directory ${dirname(folder)}; make it first`, "save");
}

function seqOf(wanted: Wanted, { last, client }: History): number {
  const seq = wanted === "latest" ? Math.max(1, last) : wanted;
  if (seq <= last) return seq;
  const source = client === undefined ? "archive" : "cluster";
  throw new NarsesError("BLOCKS_MISSING", `there is no block ${seq} yet; the ${source} ends with block ${last}`, {
    seq,
    last,
  });
}

/** Returns what the blocks alone leave open, if anything. */
function caveatOf({ client, epochs }: History, { block, operations }: Shown): string | undefined {
  if (client === undefined) return "no signature covers the results in an archive; add --app to check them";
  const hasParties = epochs.at(block).cluster.parameters.admitsByParty === true;
  const hasTimers = operations.some(({ kind }) => kind === "timer");
  return hasParties || hasTimers ? "blocks name no parties and no timers; add --app to see them" : undefined;
}

export async function printBlocks(
  context: CommandContext,
  [from, to = from]: readonly [Wanted, Wanted | undefined],
  flags: LookFlags,
  product: Product,
): Promise<void> {
  const { output } = context;
  const { save } = flags;
  if (save !== undefined && from !== to) throw usage("--save takes one block, so leave out LAST", "save");
  if (save !== undefined) requireNewFolder(save);
  const app = await appFor(product, flags);
  await withHistory(context, flags, async (history) => {
    const [first, last] = [seqOf(from, history), seqOf(to, history)];
    if (last < first) throw usage(`block ${last} comes before block ${first}; name the earlier one first`, "LAST");
    let caveat: string | undefined;
    await eachBlock(context, { ...flags, history, app, first, last }, (shown) => {
      const operations = shown.operations.map(reportOf);
      const heading = output.style("bold", `block ${shown.block}  ${timeText(shown.time)}  hash ${shown.hash}`);
      const text = output.json ? "" : [heading, ...operations.map(operationText)].join("\n");
      output.result({ ...shown, operations, executed: app !== undefined, saved: save }, text);
      caveat ??= caveatOf(history, shown);
    });
    if (app === undefined && caveat !== undefined) output.note(caveat);
    if (save === undefined) return;
    const opening = `(await createTestBench(app, { block: ${JSON.stringify(save)} })).repeatBlock()`;
    output.note(
      `${save} holds the block and the whole state before it, so keep it secret. To repeat it:\n  ${opening}`,
    );
  });
}

const failuresIn = ({ operations }: Shown): readonly OperationReport[] =>
  operations.filter(({ kind, result }) => kind === "timer" && hasFailed(result)).map(reportOf);

/** Returns the first and the last block with a failed timer, so that only those between them are executed again. */
async function spanOfFailures(context: CommandContext, reading: Reading): Promise<Pick<Reading, "first" | "last">> {
  const span = { first: Infinity, last: 0 };
  await eachBlock(context, { ...reading, app: undefined }, (shown) => {
    if (failuresIn(shown).length > 0)
      Object.assign(span, { first: Math.min(span.first, shown.block), last: shown.block });
  });
  return span;
}

export async function printFailedTimers(context: CommandContext, flags: LookFlags, product: Product): Promise<void> {
  const { output } = context;
  const app = await appFor(product, flags);
  await withHistory(context, flags, async (history) => {
    const { last } = history;
    const first = flags.from === undefined ? Math.max(1, last - FAILURES_BLOCKS + 1) : seqOf(flags.from, history);
    const all = { ...flags, history, app, first, last };
    const reading = app === undefined || last === 0 ? all : { ...all, ...(await spanOfFailures(context, all)) };
    let failed = 0;
    const print = (shown: Shown): void => {
      for (const report of failuresIn(shown)) {
        output.result(report, `${timeText(report.time)}  ${operationText(report)}`);
        failed++;
      }
    };
    if (reading.first <= reading.last) await eachBlock(context, reading, print);
    const advice = failed > 0 && app === undefined ? "; add --app to see their ids and operations" : "";
    output.note(`${plural(failed, "timer")} failed in blocks ${count(first)} to ${count(last)}${advice}`);
  });
}
