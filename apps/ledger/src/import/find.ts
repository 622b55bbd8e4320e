/** Decides which rows of a file are paid, which must not be paid, and whether the file as a whole may be imported. */
import type { Payment } from "../csv/formats.ts";
import { refuseNewIds, refuseReusedName, refuseRun, type Examined } from "./announce.ts";
import { noFindings, openRows, type Findings, type Search } from "./findings.ts";
import { findPaidBeforeStrict } from "./history/before-strict.ts";
import { findInOtherRuns, recentSince } from "./other-runs.ts";
import { findInRun } from "./paid-rows.ts";
import { movesSupply } from "./plan.ts";

const NO_ISSUANCE = "this row would create or destroy money; the asset's issuer allows that with --issue";

interface Judging {
  readonly examined: Examined;
  /** When the file says that it was created, if the file itself names the run. */
  readonly namedMs: number | undefined;
  readonly reportOnly: boolean;
  readonly issue: boolean;
}

/** @throws CommandError RUN_REPEATED or RUN_CHANGED, unless every row is settled. */
export async function findRows(payments: readonly Payment[], search: Search, judging: Judging): Promise<Findings> {
  const { run, repeat } = search;
  const { examined, namedMs, reportOnly, issue } = judging;
  const found = noFindings();
  // A new run has paid no order, so those rows need no questions.
  const isNew = !reportOnly && examined.announcements.length > 0 && !examined.begun;
  await findInRun(isNew ? payments.filter(movesSupply) : payments, search, found);
  const stale = found.paid.values().find(({ timeMs }) => timeMs < recentSince(namedMs));
  if (stale !== undefined) refuseReusedName(run, stale.timeMs);
  const sharesNoOrder = found.paid.size + found.refused.size === 0;
  await findPaidBeforeStrict(openRows(payments, found), search, found);
  for (const payment of issue || reportOnly ? [] : openRows(payments, found).filter(movesSupply))
    found.refused.set(payment, { payment, code: "ACCOUNT_RESERVED", message: NO_ISSUANCE });
  const open = openRows(payments, found);
  if (open.length === 0) return found;
  // A report is refused too, because it would call rows unpaid that were paid under other names.
  if (examined.objection !== undefined) refuseRun(examined.objection);
  if (sharesNoOrder && !repeat && examined.hasOtherIds) refuseNewIds(run);
  await findInOtherRuns(open, search, found);
  return found;
}
