/** `statement` lists the payments of one account between two dates, from verified blocks. */
import { writeFileSync } from "node:fs";
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  argument,
  count,
  examples,
  plural,
  requireNewFile,
  table,
  usage,
  type Command,
  type CommandContext,
  type Output,
  type Runner,
} from "@narses/cli";
import { originOf } from "@narses/core";
import { readDate } from "../../csv/date.ts";
import { blocksOfAccount, type AccountBlock } from "../../postings/account-blocks.ts";
import { DAY_MS, statementOf, type Period, type Statement } from "../../postings/period.ts";
import { csvOf, type Balances, type Line } from "../../postings/statement.ts";
import type { AccountAnswer } from "../../state-machine/questions.ts";
import { addArchiveOption, archiveOf, type ArchiveFlags } from "../archive-option.ts";
import { withConnection } from "../connection.ts";

interface Flags extends ArchiveFlags {
  readonly from?: string;
  readonly to?: string;
  readonly csv?: string;
}

/** A longer table would only scroll past. */
const TABLE_LINES = 1_000;

function startOf(text: string, flag: string): number {
  if (readDate(text, "YYYY-MM-DD") === text) return Date.parse(text);
  throw usage(`--${flag} ${JSON.stringify(text)} must be a day of the calendar, in the form 2026-03-31`, flag);
}

function periodOf({ from, to }: Flags): Period {
  const fromMs = from === undefined ? -Infinity : startOf(from, "from");
  const untilMs = to === undefined ? Infinity : startOf(to, "to") + DAY_MS;
  if (fromMs >= untilMs) throw usage(`--from ${from} is after --to ${to}; swap them`, "from");
  return { fromMs, untilMs };
}

async function* withProgress(blocks: AsyncIterable<AccountBlock>, output: Output): AsyncGenerator<AccountBlock> {
  let read = 0;
  for await (const block of blocks) {
    const day = new Date(block.time).toISOString().slice(0, 10);
    if (++read % 100 === 0) output.progress(`read ${count(read)} blocks, back to ${day}`, read % 5_000 === 0);
    yield block;
  }
}

function tableOf(id: string, lines: readonly Line[]): string {
  if (lines.length === 0) return "There are no payments in this period.";
  const rows = lines
    .slice(0, TABLE_LINES)
    .map(({ timestampMs, seq, from, to, change, after, asset, reference, memo, ...order }) => [
      new Date(timestampMs).toISOString().slice(0, 19).replace("T", " "),
      String(seq),
      from === id ? to : from,
      change,
      after,
      asset,
      visible(
        [reference, memo, order.run && `run ${order.run}, id ${order.id}`]
          .filter((text) => text !== undefined)
          .join(" · "),
      ),
    ]);
  const columns = ["time (UTC)", "block", "with", "change", "balance", "asset", "text"].map((title) => ({
    title,
    right: ["block", "change", "balance"].includes(title),
  }));
  const left = lines.length - rows.length;
  return table(columns, rows) + (left === 0 ? "" : `\n… and ${plural(left, "more line")}; --csv FILE writes all`);
}

function describe(id: string, { opening, lines, closing }: Statement, csv: string | undefined): string {
  const amounts = (balances: Balances): string =>
    [...balances].map(([asset, balance]) => `${balance} ${asset}`).join(", ") || "nothing";
  const body = csv === undefined ? tableOf(id, lines) : `Wrote ${plural(lines.length, "line")} to ${visible(csv)}.`;
  return `${id} begins with ${amounts(opening)}.\n${body}\n${id} ends with ${amounts(closing)}.`;
}

async function run(
  { output, signal }: CommandContext,
  args: readonly (string | undefined)[],
  flags: Flags,
): Promise<undefined> {
  const id = argument(args, 0);
  const period = periodOf(flags);
  const { csv } = flags;
  if (csv !== undefined) requireNewFile(csv);
  await withConnection(flags, { throwawayKey: true, signal, note: output.note }, async (connection) => {
    const archive = await archiveOf(flags, connection);
    const { result, seq: last, block: hash } = await connection.ledger.prove({ type: "account", id }, { signal });
    const account = result as AccountAnswer;
    const blocks = blocksOfAccount(connection, account, { first: 1, last, hash, archive, signal });
    const statement = await statementOf(account, withProgress(blocks, output), period);
    const restored = originOf(connection.cluster) !== undefined;
    if (restored) output.note("the cluster was restored from a snapshot, and the payments before that are not listed");
    if (csv !== undefined) {
      const { strict } = (await connection.ledger.ask({ type: "summary" }, { signal })).result;
      writeFileSync(csv, csvOf(statement.lines, strict !== undefined), { flag: "wx", flush: true });
    }
    const value = {
      account: id,
      block: last,
      restored,
      opening: Object.fromEntries(statement.opening),
      closing: Object.fromEntries(statement.closing),
      lines: statement.lines.map(({ differs: _, after, ...line }) => ({
        ...line,
        amount: line.change.slice(1),
        balance: after,
      })),
    };
    output.result(value, describe(id, statement, csv));
  });
  return undefined;
}

export function addStatement(command: Command, runner: Runner): void {
  command
    .option("--from <DATE>", "the first day in UTC, such as 2026-03-01 (default: the ledger's first day)")
    .option("--to <DATE>", "the last day in UTC (default: up to the latest block)")
    .option("--csv <FILE>", "write the lines to this new file");
  runner.run(
    examples(addClusterOptions(addArchiveOption(command), { signs: true }), [
      "narses-ledger statement alice",
      "narses-ledger statement alice --from 2026-03-01 --to 2026-03-31 --csv march.csv --archive history",
    ]),
    run,
  );
}
