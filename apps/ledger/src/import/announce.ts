/** Names the run of a file in a strict ledger, and describes the file to the ledger before its first payment. */
import type { SubmitOptions } from "narses";
import { CommandError, EXIT, refusalOf } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Payment } from "../csv/formats.ts";
import { escapedId } from "../csv/id-fault.ts";
import { isDerivedId } from "../csv/mapped-layout.ts";
import type { RunFile } from "../state-machine/operations.ts";
import type { RunAnswer } from "../state-machine/runs.ts";
import { pipeline } from "./pipeline.ts";
import { BY_CONTENT, orderIdOf, shortDigest } from "./plan.ts";

/** A run and an id must fit into one idempotency key. */
const RUN_LENGTH_MAX = 48;
/** A table with ids may have a payer for each row, and this many of them are enough to find it again. */
const TABLE_PAYERS_MAX = 8;

/** @throws CommandError RUN_MISSING */
export function requireRun(batchId: string, messageId = ""): string {
  // A percent sign stays as it is, so that the printed name of a run names that same run.
  const run = (batchId === BY_CONTENT ? messageId : batchId).split("%").map(escapedId).join("%");
  if (run !== "") return run.length <= RUN_LENGTH_MAX ? run : `${run.slice(0, 23)}~${shortDigest(run)}`;
  const text =
    "this ledger is strict, and the file does not name its run; add --batch-id NAME, such as --batch-id 2027-01. " +
    "Use the same name whenever you import this file or a correction of it. Nothing was applied";
  throw new CommandError("RUN_MISSING", EXIT.usage, text, { field: "batch-id" });
}

const digestOf = (texts: readonly string[]): string => shortDigest(texts.toSorted().join("\n"));

/** The content leaves out ids, dates and texts, because a second export may change all of them. */
export function announcementsOf(
  payments: readonly Payment[],
  payers: readonly string[],
  names: Pick<RunFile, "run" | "confirmed">,
): readonly RunFile[] {
  const content = digestOf(payments.map(({ from, to, asset, minor }) => `${from} ${to} ${asset} ${minor}`));
  const ids = digestOf(payments.map((payment) => `${payment.from} ${orderIdOf(payment)}`));
  const byPayer = new Map<string, Payment[]>();
  for (const payment of payments) {
    const rows = byPayer.get(payment.from) ?? [];
    rows.push(payment);
    byPayer.set(payment.from, rows);
  }
  return payers.flatMap((account, position) => {
    const rows = byPayer.get(account) ?? [];
    const derived = rows.map(({ id }) => id).filter(isDerivedId);
    const hasFixedIds = derived.length === 0 && rows.every(({ otherId }) => otherId === undefined);
    if (hasFixedIds && position >= TABLE_PAYERS_MAX) return [];
    return [{ account, ...names, content, ids, withoutIds: digestOf(derived) }];
  });
}

const ADVICE = {
  RUN_REPEATED:
    "If it is a second export, import the first file again to finish that run. " +
    "If these payments are due once more, add --repeat",
  RUN_CHANGED:
    "Such rows, and those that share an id, cannot change within a run. " +
    "Import the original with --report-only to see what is paid, " +
    "and put only the unpaid or new rows into a new run. Add --repeat if one of them equals a paid row",
};

export function refuseRun({ code, message }: NonNullable<RunAnswer["objection"]>): never {
  throw new CommandError(code, EXIT.refused, `${message}. ${ADVICE[code]}. Nothing was paid`, { field: "batch-id" });
}

/** Some programs give every row a new id at each export, so the ledger cannot tell which of them it has paid. */
export function refuseNewIds(run: string): never {
  const text =
    `run ${run} began with other ids, and this file has none of its paid ones. ` +
    "Import the first file with --report-only to see what is paid. " +
    "Remove those rows from this file, and then add --repeat. Nothing was paid";
  throw new CommandError("RUN_REPEATED", EXIT.refused, text, { field: "batch-id" });
}

/** Some programs give every export the same MsgId, and next month's wages would pass for those that are paid. */
export function refuseReusedName(run: string, paidMs: number): never {
  const text =
    `run ${run} paid orders of this file on ${new Date(paidMs).toISOString().slice(0, 10)}, long before the file was created, ` +
    "so its MsgId may have been used again. If its payments are new, give them a name with --batch-id NAME. " +
    `If it corrects that run, pass --batch-id ${run}. Nothing was paid`;
  throw new CommandError("RUN_REPEATED", EXIT.refused, text, { field: "batch-id" });
}

/** @throws CommandError RUN_REPEATED or RUN_CHANGED, if another import has begun since this one looked. */
export async function announce(ledger: LedgerClient, files: readonly RunFile[], options: SubmitOptions): Promise<void> {
  const begin = async (file: RunFile): Promise<void> => {
    try {
      await ledger.submit({ type: "run.begin", ...file }, options);
    } catch (error) {
      const { code, message = "" } = refusalOf(error) ?? {};
      if (code === "RUN_REPEATED" || code === "RUN_CHANGED") refuseRun({ code, message });
      // The rows of an account that could not be opened get their own refusals.
      if (code !== "ACCOUNT_UNKNOWN") throw error;
    }
  };
  await pipeline(files, begin, { chunk: 250, chunksInFlight: 1, signal: options.signal });
}
