/** Polls the members while they fetch old blocks, and shows their progress. */
import { setTimeout as delay } from "node:timers/promises";
import type { AppClient } from "@narses/client";
import { blocksText, fetchersIn, unionOf, type Spread } from "@narses/runtime";
import { reportsOf, type ReplicaReport } from "../cluster/replica-report.ts";
import type { Task } from "../options.ts";
import { plural } from "../text.ts";

const POLL_MS = 250;

export interface Watched {
  /** The blocks that are not handed over, because nothing has arrived for the whole timeout. */
  readonly open: readonly Spread[];
  readonly reports: readonly ReplicaReport[];
  readonly hasWaited: boolean;
}

/** Describes what each member that is waited for is doing. */
export function fetchersText({ open, reports }: Pick<Watched, "open" | "reports">): string {
  const doing = (replica: number): string => {
    const status = reports[replica]?.status;
    if (status === undefined) return "does not answer";
    if (status.frozen === true) return "has a full disk";
    if (status.backfill === undefined) return "is catching up";
    return `still lacks ${plural(status.backfill.blocksLeft, "block")}`;
  };
  return fetchersIn(open)
    .map((replica) => `replica ${replica} ${doing(replica)}`)
    .join(", ");
}

/** Waits until `openIn` finds nothing, or until none of the members that it names has made progress for the timeout. */
export async function watchFetching(
  { client, signal, timeoutMs, report }: Task & { readonly client: AppClient },
  openIn: (reports: readonly ReplicaReport[]) => readonly Spread[],
): Promise<Watched> {
  const seen = new Map<number, { readonly verified: string; readonly bytes: number }>();
  let progressedMs = Date.now();
  for (let hasWaited = false; ; hasWaited = true) {
    const reports = await reportsOf(client, signal);
    const open = openIn(reports);
    for (const replica of fetchersIn(open)) {
      const status = reports[replica]?.status;
      if (status === undefined) continue;
      const verified = [status.transfer?.pagesHere, status.backfill?.blocksLeft].join();
      // A lying donor gains no time by sending the same parts of a large block again.
      const bytes = status.backfill?.nextBytes ?? 0;
      const before = seen.get(replica);
      if (before?.verified === verified && bytes <= before.bytes) continue;
      seen.set(replica, { verified, bytes });
      progressedMs = Date.now();
    }
    if (open.length === 0 || Date.now() - progressedMs > timeoutMs) return { open, reports, hasWaited };
    if (!hasWaited) report("note", `waiting until enough members hold ${blocksText(unionOf(open))}`);
    report("working", `handing the history over: ${fetchersText({ open, reports })}`);
    await delay(POLL_MS);
    signal.throwIfAborted();
  }
}
