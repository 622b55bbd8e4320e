/** Asks the state machine what operators should know. A failure here must never cost a replica its status. */
import {
  atOnce,
  describeError,
  type Application,
  type ClusterConfig,
  type Notice,
  type StateReader,
} from "@narses/core";
import { appVersionIn, membershipOf, readInPlace, type Executor, type FailedTimer } from "@narses/execution";
import { failedTimerText } from "../base/failed-timer.ts";
import { checkedLimit } from "./limit-use.ts";

/** The most notices in a status. The last one then counts those that are left out. */
const NOTICES_MAX = 200;
/** The most characters of a notice. A longer text is cut. */
const TEXT_LENGTH_MAX = 1_000;

interface NoticeSources {
  readonly app: Application;
  readonly cluster: ClusterConfig;
  readonly clusterId: string;
  readonly state: StateReader;
  readonly executor: Pick<Executor, "head">;
  readonly execution?: { readonly lastFailedTimer?: FailedTimer | undefined };
  readonly wallMs: () => number;
}

/** In an idle cluster, the old rules would otherwise go on asking for a plan that has been applied. */
function awaitedRules({ appVersion }: ClusterConfig, state: StateReader): readonly Notice[] {
  if (appVersion === undefined || appVersionIn(state) >= appVersion) return [];
  const text =
    `version ${appVersion} of the rules is approved, and begins with the next operation. Until then, the other notices ` +
    "describe the old rules. If this notice stays after an operation, the upgrade has failed, and the log says why";
  return [{ kind: "warning", text }];
}

function ask({ app, cluster, clusterId, state, executor, execution, wallMs }: NoticeSources): readonly Notice[] {
  const timer = execution?.lastFailedTimer;
  const own: readonly Notice[] = timer === undefined ? [] : [{ kind: "warning", text: failedTimerText(timer) }];
  if (typeof app.notices !== "function") return bounded(own);
  const { seq, timestampMs } = executor.head.header;
  // The agreed time stands still in an idle cluster, where a notice would otherwise never lapse.
  const place = { seq, time: Math.max(timestampMs, wallMs()) };
  const membership = membershipOf(cluster, clusterId);
  try {
    const all = readInPlace(
      (context) => atOnce(app.notices?.({ ...context, membership }), "notices must be synchronous"),
      { state, ordered: false, place },
    );
    return bounded([...own, ...awaitedRules(cluster, state), ...(all ?? [])]);
  } catch (error) {
    return bounded([
      ...own,
      { kind: "warning", text: `the state machine failed to list its notices: ${describeError(error)}` },
    ]);
  }
}

function bounded(all: readonly Notice[]): readonly Notice[] {
  const kept = all.slice(0, all.length > NOTICES_MAX ? NOTICES_MAX - 1 : NOTICES_MAX);
  const rest = all.slice(kept.length);
  if (rest.length > 0) {
    const kind = rest.some((notice) => notice.kind === "pending") ? "pending" : "warning";
    kept.push({ kind, text: `${rest.length} more notices are not shown` });
  }
  return kept.map(({ kind, text, parties, limit }) => ({
    kind,
    text: text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX - 1).replace(/\p{Cs}$/u, "")}…` : text,
    ...(parties !== undefined && { parties }),
    ...(checkedLimit(limit) !== undefined && { limit: checkedLimit(limit) }),
  }));
}

/** Any reader may ask for the status, so the notices are computed at most once per block and second. */
export function createNotices(sources: NoticeSources): () => readonly Notice[] | undefined {
  let cached: { readonly moment: string; readonly notices: readonly Notice[] } | undefined;
  return () => {
    if (typeof sources.app.notices !== "function" && sources.execution?.lastFailedTimer === undefined) return undefined;
    const moment = `${sources.executor.head.hash} ${Math.floor(sources.wallMs() / 1_000)}`;
    if (cached?.moment !== moment) cached = { moment, notices: ask(sources) };
    return cached.notices;
  };
}
