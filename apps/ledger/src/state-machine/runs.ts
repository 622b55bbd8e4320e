/**
 * Remembers the files that an account has begun to pay. That catches what the ids of orders cannot: a second export
 * under other names, and an edit of rows that have no ids. The digests come from the owner, and affect nobody else.
 */
import type { ApplyContext, AppReader } from "narses/client";
import { requireOwner, type Caller } from "./caller.ts";
import { RECENT_RUN_MS } from "./limits.ts";
import type { BeginRun, RunFile } from "./operations.ts";
import { putRun, putStrict, requireAccount, runOf, strictOf, UNDATED } from "./records.ts";
import { refuse } from "./refuse.ts";

export interface RunAnswer {
  /** Whether the account has begun a run of this name. */
  readonly begun: boolean;
  /** Whether that run has had only files with other ids. */
  readonly hasOtherIds: boolean;
  /** Why the account cannot pay this file. */
  readonly objection?: { readonly code: "RUN_CHANGED" | "RUN_REPEATED"; readonly message: string };
}

export function examineRun(store: AppReader, file: RunFile, time: number): RunAnswer {
  const { withoutIds, isSameFile, hasSameIds, alike } = runOf(store, file);
  const begun = withoutIds !== undefined;
  const known = { begun, hasOtherIds: begun && !hasSameIds };
  if (begun && withoutIds !== file.withoutIds) {
    const message = `account ${file.account} began run ${file.run} with other rows without ids than this file has`;
    return { ...known, objection: { code: "RUN_CHANGED", message } };
  }
  if (alike === undefined || isSameFile || file.confirmed) return known;
  if (alike.run !== file.run && time - alike.time >= RECENT_RUN_MS) return known;
  const message =
    `this file has the same accounts and amounts as run ${alike.run}, which was imported in block ${alike.seq}` +
    (alike.run === file.run ? " with other ids" : "");
  return { ...known, objection: { code: "RUN_REPEATED", message } };
}

export function beginRun(op: BeginRun, caller: Caller, { store, seq, time }: ApplyContext): RunAnswer {
  requireOwner(store, caller, requireAccount(store, op.account, "account"), "account");
  const { objection } = examineRun(store, op, time);
  if (objection !== undefined) refuse(objection.code, objection.message, { field: "run" });
  putRun(store, op, { seq, time });
  if (caller.behaviours.datesStrictness && strictOf(store)?.seq === UNDATED.seq) putStrict(store, { seq, time });
  return { begun: true, hasOtherIds: false };
}
