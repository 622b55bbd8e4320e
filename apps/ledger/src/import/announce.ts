/** Names the run of a file, compares the file with earlier ones, and describes it to the ledger before its first payment. */
import { createHash } from "node:crypto";
import type { SubmitOptions } from "narses";
import { CommandError, EXIT, refusalOf } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import { pipeline } from "../client/pipeline.ts";
import type { Payment } from "../csv/formats.ts";
import { escapedId } from "../csv/id-fault.ts";
import { isDerivedId } from "../csv/mapped-layout.ts";
import type { RunFile } from "../state-machine/operations.ts";
import type { RunAnswer } from "../state-machine/runs.ts";
import { dayOf, type Search } from "./findings.ts";
import { accountsIn, isIssuance, orderIdOf, shortDigest } from "./plan.ts";

/** A run and an id must fit into one idempotency key. */
const RUN_LENGTH_MAX = 48;
/** A table with ids may have a payer for each row, and this many of them are enough to find it again. */
const TABLE_PAYERS_MAX = 8;
const LINES_HASHED_AT_ONCE = 1_000;

/** @throws CommandError RUN_MISSING */
export function requireRun(name = ""): string {
  // A percent sign stays as it is, so that the printed name of a run names that same run.
  const run = name.split("%").map(escapedId).join("%");
  if (run !== "") return run.length <= RUN_LENGTH_MAX ? run : `${run.slice(0, 23)}~${shortDigest(run)}`;
  const text =
    "the file does not name its run; add --batch-id NAME, such as --batch-id 2027-01. " +
    "Use the same name whenever you import this file or a correction of it. Nothing was applied";
  throw new CommandError("RUN_MISSING", EXIT.usage, text, { field: "batch-id" });
}

/** Sorts the texts in place, and hashes them as the lines of one text. */
function digestOf(texts: string[]): string {
  const digest = createHash("sha256");
  texts.sort();
  for (let i = 0; i < texts.length; i += LINES_HASHED_AT_ONCE)
    digest.update((i === 0 ? "" : "\n") + texts.slice(i, i + LINES_HASHED_AT_ONCE).join("\n"));
  return digest.digest("hex").slice(0, 24);
}

export interface Examined extends RunAnswer {
  /** What the import tells the ledger about the file. */
  readonly announcements: readonly RunFile[];
}

/**
 * Asks every paying account what it knows of the run and the file, because an earlier import may have told any of them.
 * `willPayFrom` says whether the importing key owns an account, or is going to open it.
 */
export async function examineFile(
  payments: readonly Payment[],
  { reader, run, repeat, present }: Search,
  willPayFrom: (id: string) => boolean,
): Promise<Examined> {
  // The content leaves out ids, dates and texts, because a second export may change all of them.
  const content = digestOf(payments.map(({ from, to, asset, minor }) => [from, to, asset, minor].join(" ")));
  const ids = digestOf(payments.map((payment) => [payment.from, orderIdOf(payment)].join(" ")));
  const payers = new Set(payments.map(({ from }) => from));
  const withChangingIds = Map.groupBy(
    payments.filter(({ id, otherId }) => otherId !== undefined || isDerivedId(id)),
    ({ from }) => from,
  );
  const fileOf = (account: string): RunFile => {
    const derived = (withChangingIds.get(account) ?? []).map(({ id }) => id).filter(isDerivedId);
    return { account, run, confirmed: repeat, content, ids, withoutIds: digestOf(derived) };
  };
  // An issuance account cannot begin a run, so the payees stand in for a file that only issues money.
  const candidates = payers.values().every(isIssuance) ? accountsIn(payments) : payers;
  const accounts = [...candidates].filter((id) => !isIssuance(id) && willPayFrom(id)).sort();
  const answers = new Map<string, RunAnswer>();
  await reader.lookUp(
    accounts.filter((id) => present.has(id)),
    (id) => ({ type: "run", ...fileOf(id) }),
    (id, answer) => {
      if (answer.begun || answer.objection !== undefined) answers.set(id, answer);
    },
  );
  const known = accounts.flatMap((id) => answers.get(id) ?? []);
  const { objection } = known.find((answer) => answer.objection !== undefined) ?? {};
  return {
    announcements: accounts.filter((id, i) => i < TABLE_PAYERS_MAX || withChangingIds.has(id)).map(fileOf),
    begun: known.some(({ begun }) => begun),
    hasOtherIds: known.some(({ hasOtherIds }) => hasOtherIds),
    ...(objection !== undefined && { objection }),
  };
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
    `run ${run} paid orders of this file on ${dayOf(paidMs)}, long before the file was created, ` +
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
