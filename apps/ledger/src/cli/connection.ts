/** A client of the ledger, opened from command line options. */
import {
  openConnection as open,
  refusalOf,
  type ClientFlags,
  type CommandContext,
  type Connection as ClusterConnection,
  type Opening,
} from "@narses/cli";
import { NarsesError, rulesOld } from "@narses/core";
import { LedgerClient } from "../client/ledger-client.ts";
import type { Rules } from "../state-machine/rules.ts";

export interface Connection extends ClusterConnection {
  readonly ledger: LedgerClient;
}

/** The client's own advice speaks of any application's parties, and a ledger admits its members. */
function explainDenial(error: unknown): unknown {
  if (!(error instanceof NarsesError) || error.code !== "ACCESS_DENIED" || error.data["by"] !== "application")
    return error;
  const key = String(error.data["publicKey"]);
  const advice = `Use the key of a member, or let the admins run: narses-ledger member set ${key} --role member`;
  return new NarsesError(error.code, `this key belongs to no party or member of the ledger. ${advice}`, error.data);
}

/**
 * Connects, giving up after `--timeout` seconds. The caller must close the connection, or the process will not exit.
 */
export async function openConnection(flags: ClientFlags, opening: Opening = {}): Promise<Connection> {
  const connection = await open(flags, opening).catch((error: unknown) => {
    throw explainDenial(error);
  });
  return { ...connection, ledger: new LedgerClient(connection.client) };
}

/** Today's rules know everything that this program sends, so an unknown type or field means older rules. */
function explainRules(error: unknown): unknown {
  const refusal = refusalOf(error);
  const isUnknown =
    refusal?.code === "OPERATION_INVALID" &&
    (refusal.data["field"] === "type" || /^operation\.\w+ is not a known field$/.test(refusal.message));
  return isUnknown ? rulesOld("this request", { seq: refusal.seq, ...refusal.data }) : error;
}

/** Returns the version of the rules in force. */
export async function rulesOfLedger(ledger: LedgerClient): Promise<number> {
  try {
    return (await ledger.ask({ type: "approvals" })).result.rules ?? 2;
  } catch (error) {
    // Rules 1 do not know this question.
    if (refusalOf(error)?.code !== "OPERATION_INVALID") throw error;
    return 1;
  }
}

/** @throws NarsesError RULES_OLD unless the ledger follows at least these rules, which `what` needs. */
export async function requireRules(ledger: LedgerClient, least: Rules, what: string): Promise<void> {
  if ((await rulesOfLedger(ledger)) < least) throw rulesOld(what);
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
    throw explainDenial(explainRules(error));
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
