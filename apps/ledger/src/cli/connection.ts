/** A client of the ledger, opened from command line options. */
import type { QueryOptions } from "narses";
import {
  CommandError,
  EXIT,
  openConnection as open,
  refusalOf,
  type ClientFlags,
  type CommandContext,
  type Connection as ClusterConnection,
  type Opening,
} from "@narses/cli";
import { LedgerClient } from "../client/ledger-client.ts";
import { SWITCH_RULES } from "../state-machine/notices.ts";
import type { ApprovalsAnswer } from "../state-machine/questions.ts";

export interface Connection extends ClusterConnection {
  readonly ledger: LedgerClient;
}

/**
 * Connects, giving up after `--timeout` seconds. The caller must close the connection, or the process will not exit.
 */
export async function openConnection(flags: ClientFlags, opening: Opening = {}): Promise<Connection> {
  const connection = await open(flags, opening);
  return { ...connection, ledger: new LedgerClient(connection.client) };
}

/** Explains a refusal by a ledger that is still on the rules of release 0.1, and tells the user how to upgrade it. */
function explainRules(error: unknown): unknown {
  const refusal = refusalOf(error);
  // The latest rules know everything that this program sends, so an unknown type or field means older rules.
  const isUnknown =
    refusal?.code === "OPERATION_INVALID" &&
    (refusal.data["field"] === "type" || /^operation\.\w+ is not a known field$/.test(refusal.message));
  if (!isUnknown) return error;
  const advice = `Once every replica runs this release, plan, sign and apply: ${SWITCH_RULES}`;
  // The refusal lists the types that the ledger knows, and release 0.1 had no reservations.
  if (/reserv/.test(refusal.message.split("must be one of")[1] ?? ""))
    return new CommandError(
      "RULES_OLD",
      EXIT.refused,
      `the rules of this ledger do not support this request. ${advice}`,
      { seq: refusal.seq, ...refusal.data },
    );
  const text =
    "this ledger still follows the rules of release 0.1, which do not support this request. " +
    `${advice}. For rules 2 alone, an admin can run: narses-ledger upgrade`;
  return new CommandError("RULES_OLD", EXIT.refused, text, { seq: refusal.seq, ...refusal.data });
}

/** @throws CommandError RULES_OLD unless the ledger follows rules 3. */
export async function requireThirdRules(ledger: LedgerClient): Promise<ApprovalsAnswer> {
  const { result } = await ledger.ask({ type: "approvals" });
  if (result.rules !== undefined) return result;
  const problem = "this ledger still follows rules 2, which do not support this request";
  const advice = `Once every replica runs this release, plan, sign and apply: ${SWITCH_RULES}`;
  throw new CommandError("RULES_OLD", EXIT.refused, `${problem}. ${advice}`, {});
}

/** Returns the version of the rules in force. */
export async function rulesOfLedger(ledger: LedgerClient, options: QueryOptions = {}): Promise<number> {
  try {
    return (await ledger.ask({ type: "approvals" }, options)).result.rules ?? 2;
  } catch (error) {
    // Rules 1 do not know this question.
    if (refusalOf(error)?.code !== "OPERATION_INVALID") throw error;
    return 1;
  }
}

/** @throws CommandError RULES_OLD unless the ledger follows rules 6, which `what` needs. */
export async function requireSixthRules(ledger: LedgerClient, what: string): Promise<void> {
  if ((await rulesOfLedger(ledger)) >= 6) return;
  const advice = `Once every replica runs this release, plan, sign and apply: ${SWITCH_RULES}`;
  throw new CommandError("RULES_OLD", EXIT.refused, `${what} needs rules 6. ${advice}`, {});
}

/** Opens a connection, runs `use` and always closes the connection. */
export async function withConnection<T>(
  flags: ClientFlags,
  opening: Opening,
  use: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(flags, opening);
  try {
    return await use(connection);
  } catch (error) {
    throw explainRules(error);
  } finally {
    await connection.close();
  }
}

/** Runs a command that signs with the user's key, and that succeeds unless `use` throws. */
export const withLedger = (
  { signal, output }: CommandContext,
  flags: ClientFlags,
  use: (connection: Connection) => Promise<void>,
): Promise<undefined> => withConnection(flags, { signal, note: output.note }, use).then(() => undefined);
