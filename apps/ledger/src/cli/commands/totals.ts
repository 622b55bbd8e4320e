/** `totals` prints the supply of every asset, and checks that its balances add up to zero. */
import {
  addClusterOptions,
  count,
  examples,
  EXIT,
  table,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Exit,
  type Runner,
} from "@narses/cli";
import { formatForPeople, formatMinor } from "../../amount.ts";
import { paidMeanwhile } from "../../postings/meanwhile.ts";
import { withConnection, type Connection } from "../connection.ts";

async function exactSum(connection: Connection, asset: string, signal: AbortSignal): Promise<bigint> {
  const { minor, pages } = await connection.ledger.sum(asset);
  return minor === 0n ? minor : minor + ((await paidMeanwhile(connection, pages, signal)).get(asset) ?? 0n);
}

async function totals(
  context: CommandContext,
  _args: readonly (string | undefined)[],
  flags: ClientFlags,
): Promise<Exit> {
  return withConnection(flags, { signal: context.signal, note: context.output.note }, async (connection) => {
    const { result, seq } = await connection.ledger.ask({ type: "summary" });
    const sums = await Promise.all(result.assets.map(({ code }) => exactSum(connection, code, context.signal)));
    const assets = result.assets.map((asset, i) => ({
      code: asset.code,
      supply: asset.supply,
      decimals: asset.decimals,
      sum: formatMinor(sums[i] ?? 0n, asset.decimals),
    }));
    const balanced = sums.every((sum) => sum === 0n);
    const rows = assets.map((asset) => [
      asset.code,
      formatForPeople(BigInt(asset.supply.replace(".", "")), asset.decimals),
      asset.sum,
    ]);
    const text = table(
      [{ title: "asset" }, { title: "in circulation", right: true }, { title: "sum of all balances", right: true }],
      rows,
    );
    const counts = `${count(result.accounts)} accounts, ${count(result.transfers)} payments, block ${seq}`;
    const verdict = balanced
      ? "the balances of every asset add up to zero: no money was created or lost"
      : "the balances do not add up to zero; find the block that broke them with: narses-ledger verify chain";
    context.output.result(
      { block: seq, accounts: result.accounts, members: result.members, transfers: result.transfers, balanced, assets },
      `${text}\n\n${counts}\n${verdict}`,
    );
    return balanced ? EXIT.ok : EXIT.unverified;
  });
}

export function addTotals(command: Command, runner: Runner): void {
  runner.run(
    examples(addClusterOptions(command, { signs: true }), ["narses-ledger totals", "narses-ledger totals --json"]),
    totals,
  );
}
