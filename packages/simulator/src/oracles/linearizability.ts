/**
 * Checks at the end of the run that the clients' history is linearizable in the order of the agreed log. A reference
 * executor that shares no code with the replicas replays the log. Every answer must equal the replay's result for that
 * operation.
 */
import { behavioursOf, DEFAULT_PARAMETERS, type Parameters } from "@narses/core";
import { namesParty } from "@narses/execution";
import type { Application } from "../application.ts";
import type { EpochBook } from "../epochs/book.ts";
import { checkAgainstLog, type Replayed } from "../history/log-check.ts";
import {
  type AgreedSlot,
  deferredOf,
  idleOf,
  type Mistake,
  operationId,
  replayApplication,
  requestIds,
} from "../history/reference.ts";
import { Violation } from "../base/violation.ts";
import { clientHistory } from "./client-history.ts";
import { fail, type Oracle } from "./oracle.ts";
import { DEFERRED } from "../replica/executed-block.ts";

/** Replays the log on the counter of the minimal runtime. */
function replayCounter(log: ReadonlyMap<number, AgreedSlot>): ReadonlyMap<string, Replayed<string>> {
  const replayed = new Map<string, Replayed<string>>();
  for (let seq = 1; log.has(seq); seq++) {
    const slot = log.get(seq);
    for (const [bundleIndex, bundle] of (slot?.batch?.bundles ?? []).entries()) {
      for (const rid of bundle.operations[0]?.kind === "change" ? [] : requestIds(bundle)) {
        const id = operationId(bundle, rid);
        if (!replayed.has(id) && slot?.idle[bundleIndex]?.has(rid) !== true)
          replayed.set(id, { position: replayed.size, output: String(replayed.size + 1) });
      }
    }
  }
  return replayed;
}

function violationOf({ of, id, error }: Mistake): Violation {
  const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  if (of === "invariant")
    return new Violation("safety", "invariant", `the invariant is broken after ${id} (${what})`, { cause: error });
  const detail =
    of === "upgrade"
      ? `the upgrade to ${id} failed (${what}), so the old rules stayed in force`
      : `apply failed on operation ${id} (${what}), ` +
        "so its writes were undone and the client got INTERNAL. To refuse an operation, throw an AppRejection";
  return new Violation("crash", "application", detail, { cause: error });
}

/** What the replay of the agreed log found out about the application. */
export interface ApplicationReport {
  /** The number of executed operations by result, which is "ok" or the code of a refusal. */
  readonly results: Record<string, number>;
  version?: number | undefined;
}

/**
 * @param now returns the virtual time.
 * @param base the slot after which the run begins.
 * @param application the application of whole replicas, or undefined for the counter of the minimal runtime.
 */
export function linearizabilityOracle(
  now: () => number,
  application?: Application,
  { bundleOperationsMax }: Pick<Parameters, "bundleOperationsMax"> = DEFAULT_PARAMETERS,
  {
    book,
    report = { results: {} },
    base = 0,
  }: {
    readonly book?: EpochBook;
    readonly report?: ApplicationReport | undefined;
    readonly base?: number | undefined;
  } = {},
): Oracle {
  const { history, onSubmitted, onAccepted } = clientHistory("linearizability", now);
  const log = new Map<number, AgreedSlot>();
  return {
    name: "linearizability",
    onSubmitted,
    onAccepted,
    onExecuted: (_replica, { header, batch, results }) => {
      if (log.has(header.seq)) return;
      const parameters = book?.at(header.seq).parameters;
      log.set(header.seq, {
        batch,
        header,
        workMax: parameters?.workMax || Infinity,
        admitsByParty: parameters?.admitsByParty === true,
        namesParty: parameters !== undefined && namesParty(parameters),
        saltsTimers: parameters !== undefined && behavioursOf(parameters).itemisesResults,
        letsUpgradeSchedule: parameters !== undefined && behavioursOf(parameters).letsUpgradeSchedule,
        idle: results.map(idleOf),
        deferred: results.map(deferredOf),
      });
    },
    atEnd: () => {
      for (const { base: last, appVersion } of book?.all ?? []) {
        const first = log.get(last + 1);
        if (first !== undefined) log.set(last + 1, { ...first, upgradeTo: appVersion });
      }
      const { replayed, mistake, version } =
        application === undefined
          ? { replayed: replayCounter(log), mistake: undefined, version: undefined }
          : replayApplication(log, application, bundleOperationsMax, base);
      report.version = version;
      for (const { output } of replayed.values()) {
        if (output === DEFERRED) continue;
        const result = output.startsWith("!") ? output.slice(1) : "ok";
        report.results[result] = (report.results[result] ?? 0) + 1;
      }
      if (mistake !== undefined) throw violationOf(mistake);
      const found = checkAgainstLog(history.entries, replayed, (a, b) => a === b);
      if (found !== undefined) fail("linearizability", found);
    },
  };
}
