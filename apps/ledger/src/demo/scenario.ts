/** The steps of the demo's scenario. They return what happened, and `main.ts` prints and checks the results. */
import { join } from "node:path";
import { assert, type ClusterConfig, type EngineName } from "narses";
import { collectReports, freePorts, saveReceipt, type ReplicaReport } from "@narses/cli";
import { openConnection, type Connection } from "../cli/connection.ts";
import type { ImportOptions } from "../import/importer.ts";
import type { ImportPlan } from "../import/plan.ts";
import { connectBanks, importDay, openAccounts, type Bank, type DayReport } from "./banks.ts";
import { foundLedger } from "./founding.ts";
import { SAMPLE_OPENING } from "./payment-day.ts";
import { ReplicaProcess } from "./replica-process.ts";
import { createPace, createWatch, type Watch } from "./watch.ts";

/** The engine and size of the cluster. The default is PBFT with four replicas. */
export interface ClusterShape {
  readonly engine: "pbft" | EngineName;
  readonly replicas: number;
}

/** The number of payments per bundle. Small bundles keep paced progress smooth, and large ones are faster. */
const CHUNK = { paced: 15, fullSpeed: 40 } as const;
/** The killed replica stays down until this fraction of the remaining payments is confirmed. */
const RESTART_AFTER = 0.1;
const CATCH_UP_MS = 60_000;
const TAKE_OVER_MS = 15_000;

export interface Events {
  /** Reports an event as one line. */
  happened(text: string): void;
  progress(done: number, total: number, reports: readonly ReplicaReport[]): void;
}

export interface Stage {
  readonly directory: string;
  readonly replicas: readonly ReplicaProcess[];
  /** The home directories of the replicas. */
  readonly homes: readonly string[];
  /** A second connection of the bank that issues EUR. */
  readonly main: Connection;
  readonly banks: readonly Bank[];
  /** A separate connection for status queries, so that they do not disturb the payments. */
  readonly observer: Connection;
  readonly cluster: ClusterConfig;
}

export interface Preparation {
  /** Called before the replicas start, so that the caller can stop them if it aborts. */
  onReplicas(replicas: readonly ReplicaProcess[]): void;
  readonly signal: AbortSignal;
  /**
   * Whether the replicas accept fault commands. They then also checkpoint every few seconds at the pace of `--serve`.
   */
  readonly staged?: boolean;
}

const STAGED = { checkpointInterval: 16, logWindow: 128 } as const;

export async function setStage(
  directory: string,
  { engine, replicas: n }: ClusterShape,
  { onReplicas, signal, staged = false }: Preparation,
): Promise<Stage> {
  const made = await foundLedger(directory, {
    engine,
    replicas: n,
    port: await freePorts(n),
    // Listing a visitor's key would take a reconfiguration. The ledger still lets only its members pay.
    clients: staged ? "open" : "listed",
    ...(staged && { parameters: STAGED }),
  });
  signal.throwIfAborted();
  const replicas = made.homes.map((home, i) => new ReplicaProcess(i, home, { staged }));
  onReplicas(replicas);
  await Promise.all(replicas.map((replica) => replica.start()));
  const flags = { dir: directory, timeout: 60 };
  const main = await openConnection(flags, { signal });
  const observer = await openConnection(flags, { anonymous: true, signal, timeouts: { callMs: 2_000 } });
  const banks = await connectBanks(made.founders, directory, signal).catch(async (error: unknown) => {
    await Promise.allSettled([main.close(), observer.close()]);
    throw error;
  });
  return { directory, replicas, homes: made.homes, main, banks, observer, cluster: main.cluster };
}

export interface Failover {
  readonly killed: number;
  readonly viewBefore: number;
  viewAfter: number;
  readonly confirmedAtKill: number;
  confirmedAtRestart: number;
}

export interface Played {
  readonly report: DayReport;
  readonly failover: Failover | undefined;
  readonly longestGapMs: number;
  /** When the last payment was confirmed, by `performance.now`. */
  readonly endedMs: number;
  readonly receiptFile: string;
  readonly receiptPayment: string;
}

/**
 * Waits until some replica has entered a view above `view`, and returns the reports. Payments that were in flight at
 * the kill may be confirmed before that.
 */
async function nextView(stage: Stage, view: number): Promise<readonly ReplicaReport[]> {
  const started = performance.now();
  for (;;) {
    const reports = await collectReports(stage.observer, 0);
    const entered = reports.some(
      (report) => report.status !== undefined && report.status.view > view && report.status.active,
    );
    if (entered || performance.now() - started > TAKE_OVER_MS) return reports;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

/** Kills the primary and restarts it a little later, while payments continue. */
async function failOverPrimary(
  stage: Stage,
  watch: Watch,
  {
    events,
    total,
    over,
    note,
  }: { readonly events: Events; readonly total: number; readonly over: AbortSignal; note(failover: Failover): void },
): Promise<void> {
  const reports = await collectReports(stage.observer, 0);
  const view = Math.max(...reports.map((report) => report.status?.view ?? 0));
  const primary = reports.find((report) => report.status?.view === view)?.status?.primary ?? 0;
  const victim = stage.replicas[primary];
  assert(victim !== undefined, `view ${view} has a primary among the replicas`);
  const failover: Failover = {
    killed: primary,
    viewBefore: view,
    viewAfter: view,
    confirmedAtKill: watch.count,
    confirmedAtRestart: 0,
  };
  watch.mark();
  const { pid } = victim;
  await victim.end("SIGKILL");
  events.happened(
    `replica ${primary}, the primary of view ${view}, was killed (SIGKILL, process ${String(pid)}) ` +
      `after ${failover.confirmedAtKill} payments`,
  );
  note(failover);
  const resume = watch.count + Math.floor((total - watch.count) * RESTART_AFTER);
  while (watch.count < resume) {
    if (over.aborted) return;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  const after = await nextView(stage, view);
  failover.viewAfter = Math.max(...after.map((report) => report.status?.view ?? 0));
  const next = after.find((report) => report.status?.view === failover.viewAfter)?.status?.primary;
  events.happened(
    `replica ${String(next)} is the primary of view ${failover.viewAfter}; ` +
      `payments paused for at most ${(watch.longestGapMs / 1_000).toFixed(2)} s and then resumed`,
  );
  failover.confirmedAtRestart = watch.count;
  await victim.start();
  events.happened(
    `replica ${primary} is back (process ${String(victim.pid)}), ` +
      `${watch.count - failover.confirmedAtKill} payments behind, and is catching up`,
  );
}

/**
 * Imports the payment day and kills the primary half-way through. `perSecond` limits the rate, unless it is undefined.
 */
export async function play(
  stage: Stage,
  plan: ImportPlan,
  options: { readonly perSecond: number | undefined; readonly events: Events; readonly signal: AbortSignal },
): Promise<Played> {
  const { events, perSecond } = options;
  const total = plan.payments.length;
  const now = (): number => performance.now();
  const watch = createWatch(now);
  let failover: Failover | undefined;
  let failingOver: Promise<void> | undefined;
  let failoverError: unknown;
  let receiptPayment = "";
  const receiptFile = join(stage.directory, "receipt.json");
  const over = new AbortController();
  let latest: readonly ReplicaReport[] = [];
  let rotatedView = 0;
  const takeReports = (reports: readonly ReplicaReport[]): void => {
    latest = reports;
    if (failingOver !== undefined) return; // A term may end just as its primary is killed, which is no routine.
    for (const { status } of reports) {
      if (status?.rotated !== true || !status.active || status.view <= rotatedView) continue;
      rotatedView = status.view;
      events.happened(
        `routine rotation: replica ${status.primary} takes its turn as the primary of view ${status.view}`,
      );
    }
  };
  const poll = setInterval(() => {
    collectReports(stage.observer, 0).then(takeReports, () => undefined);
  }, 250);
  try {
    await openAccounts(stage.main.ledger, stage.banks, plan);
    events.happened(
      `the banks have opened ${plan.accounts.length} accounts, and each was issued ${SAMPLE_OPENING} EUR`,
    );
    const importing: ImportOptions = {
      signal: options.signal,
      chunk: perSecond === undefined ? CHUNK.fullSpeed : CHUNK.paced,
      // With more in flight, the whole day could be ordered before the primary is killed.
      chunksInFlight: 1,
      onProgress: () => {
        watch.confirmed();
        const done = watch.count;
        events.progress(done, total, latest);
        if (done >= total / 2)
          failingOver ??= failOverPrimary(stage, watch, {
            events,
            total,
            over: over.signal,
            note: (it) => (failover = it),
          }).catch((error: unknown) => void (failoverError = error));
      },
      onPayment: (payment, { receipt }) => {
        // This picks a payment that the second primary ordered, to show that receipts still verify after a failover.
        if (receiptPayment !== "" || watch.count < total * 0.75) return;
        receiptPayment = payment.id;
        saveReceipt(receiptFile, receipt, stage.cluster);
      },
    };
    const report = await importDay(stage.banks, plan, (share) => ({
      ...importing,
      before: perSecond === undefined ? undefined : createPace(share * perSecond, now),
    }));
    const endedMs = now();
    await failingOver;
    if (failoverError !== undefined) throw failoverError;
    return { report, failover, endedMs, longestGapMs: watch.longestGapMs, receiptFile, receiptPayment };
  } finally {
    over.abort();
    clearInterval(poll);
  }
}

/** Waits until every replica has executed the same block, or until a timeout. Returns their reports in either case. */
export async function waitForAll(stage: Stage): Promise<readonly ReplicaReport[]> {
  const started = performance.now();
  for (;;) {
    const reports = await collectReports(stage.observer, 1_000);
    const heads = new Set(reports.map((report) => report.status?.seq ?? -1));
    const tookMs = performance.now() - started;
    if ((heads.size === 1 && !heads.has(-1)) || tookMs > CATCH_UP_MS) return reports;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
