/** The ledger's check for the `drill` command, which tests whether the books of a restored ledger balance. */
import type { Client } from "narses";
import { CommandError, count, EXIT } from "@narses/cli";
import { LedgerClient } from "../client/ledger-client.ts";

/** @throws CommandError UNBALANCED when the balances of an asset do not add up to zero. */
export async function examineLedger(client: Client): Promise<readonly (readonly [name: string, value: string])[]> {
  const ledger = new LedgerClient(client);
  const { result } = await ledger.ask({ type: "summary" });
  for (const { code } of result.assets) {
    const { minor } = await ledger.sum(code);
    if (minor === 0n) continue;
    throw new CommandError(
      "UNBALANCED",
      EXIT.unverified,
      `the balances in ${code} add up to ${minor} minor units, not to zero: do not rely on this snapshot`,
      { code },
    );
  }
  const supply = result.assets.map((asset) => `${asset.supply} ${asset.code}`).join(", ");
  return [
    ["totals", `${supply === "" ? "no asset" : supply} in circulation; all balances add up to zero`],
    ["accounts", `${count(result.accounts)}, ${count(result.transfers)} payments`],
  ];
}
