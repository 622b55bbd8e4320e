/** `audit` checks the invariants of the ledger. */
import {
  addClusterOptions,
  examples,
  EXIT,
  plural,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Exit,
  type Runner,
} from "@narses/cli";
import { auditLedger } from "../../client/audit.ts";
import { paidMeanwhile } from "../../postings/meanwhile.ts";
import { INVARIANTS, type Invariant } from "../../state-machine/invariants.ts";
import { withConnection } from "../connection.ts";

async function audit(
  context: CommandContext,
  _args: readonly (string | undefined)[],
  flags: ClientFlags,
): Promise<Exit> {
  return withConnection(flags, { signal: context.signal, note: context.output.note }, async (connection) => {
    const result = await auditLedger(connection.ledger, (read) => paidMeanwhile(connection, read, context.signal));
    const lines = (Object.keys(INVARIANTS) as Invariant[]).map((invariant) => {
      const where = result.broken
        .filter((broken) => broken.invariant === invariant)
        .map(({ asset, account }) => (account === undefined ? asset : `${asset} of ${account}`));
      return (
        `${where.length === 0 ? "holds " : "BROKEN"}  ` +
        `${INVARIANTS[invariant]}${where.length === 0 ? "" : `: ${where.slice(0, 20).join(", ")}`}`
      );
    });
    const isSound = result.broken.length === 0;
    const advice = isSound ? "" : "\nfind the block that broke it with: narses-ledger verify chain";
    context.output.result(
      result,
      `${lines.join("\n")}\n\n${plural(result.accounts, "account")}, ` +
        `${plural(result.reservations, "reservation")}${advice}`,
    );
    return isSound ? EXIT.ok : EXIT.unverified;
  });
}

export function addAudit(command: Command, runner: Runner): void {
  runner.run(
    examples(addClusterOptions(command, { signs: true }), ["narses-ledger audit", "narses-ledger audit --json"]),
    audit,
  );
}
