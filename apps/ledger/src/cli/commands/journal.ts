/** `journal export` writes the whole ledger as a plain-text journal. */
import { closeSync, fsyncSync, ftruncateSync, openSync, rmSync, writeSync } from "node:fs";
import { clusterIdOf } from "narses";
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  argument,
  count,
  examples,
  EXIT,
  plural,
  requireNewFile,
  type Command,
  type CommandContext,
  type Exit,
  type Runner,
} from "@narses/cli";
import { readHistory } from "../../hledger/history.ts";
import { balancesText, entryText, headText } from "../../hledger/write.ts";
import type { Archive } from "../../postings/chain.ts";
import { addArchiveOption, archiveOf, type ArchiveFlags } from "../archive-option.ts";
import { PRODUCT } from "../product.ts";
import { withConnection, type Connection } from "../connection.ts";

/** Writes the whole journal. On failure, the file is removed. */
async function writeJournal(
  context: CommandContext,
  connection: Connection,
  file: string,
  archive: Archive | undefined,
): Promise<{ readonly transactions: number; readonly balances: number; readonly last: number }> {
  const { client, cluster } = connection;
  const { signal, output } = context;
  // The answer names the last block, and f + 1 replicas have signed it.
  const { result, seq: last, block: hash } = await client.query({ type: "assets" }, { signal });
  const { assets } = result as { readonly assets: readonly { readonly code: string; readonly decimals: number }[] };
  const decimals = new Map(assets.map(({ code, decimals: places }) => [code, places]));
  requireNewFile(file);
  const descriptor = openSync(file, "wx");
  try {
    let at = 0;
    let transactions = 0;
    const write = (text: string): void => {
      const bytes = Buffer.from(text);
      for (let done = 0; done < bytes.length;)
        done += writeSync(descriptor, bytes, done, bytes.length - done, at + done);
      at += bytes.length;
    };
    const begin = (): void => {
      ftruncateSync(descriptor, 0);
      [at, transactions] = [0, 0];
      write(headText(`ledger ${clusterIdOf(cluster)}, all that moved in blocks 1 to ${last}`, decimals));
    };
    const history = await readHistory(connection, begin, {
      last,
      hash,
      decimals,
      archive,
      scratchPrefix: `${file}.state-`,
      signal,
      onEntries: (entries, seq) => {
        if (entries.length > 0) write(entries.map((entry) => entryText(entry, decimals)).join(""));
        transactions += entries.length;
        if (seq % 100 === 0) output.progress(`read ${count(seq)} of ${count(last)} blocks`, seq % 1_000 === 0);
      },
    });
    write(balancesText(history.balances, { seq: last, timeMs: history.timeMs }, decimals));
    fsyncSync(descriptor);
    return { transactions, balances: history.balances.length, last };
  } catch (error) {
    rmSync(file, { force: true });
    throw error;
  } finally {
    closeSync(descriptor);
  }
}

async function exportJournal(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ArchiveFlags,
): Promise<Exit> {
  const file = argument(args, 0);
  requireNewFile(file);
  return withConnection(flags, { throwawayKey: true, signal: context.signal }, async (connection) => {
    const written = await writeJournal(context, connection, file, await archiveOf(flags, connection));
    const name = visible(file);
    const what =
      `${plural(written.transactions, "transaction")}, ` +
      `and ${plural(written.balances, "balance")} to check them against, up to block ${written.last}`;
    context.output.result({ file, ...written }, `${name}: ${what}; look at it with: hledger -f ${name} balance`);
    return EXIT.ok;
  });
}

export function addJournal(journal: Command, runner: Runner): void {
  const command = journal
    .command("export <FILE>")
    .description("export all movements of money as an hledger journal, with balance assertions that hledger checks");
  runner.run(
    examples(addClusterOptions(addArchiveOption(command), { signs: true }), [
      `${PRODUCT.name} journal export bank.journal`,
    ]),
    exportJournal,
  );
  journal.addHelpText("after", `\nTo import a journal: ${PRODUCT.name} import FILE`);
}
