/** Tells the latest view change step by step, from the replicas' reports and from the messages that they traced. */
import type { Arrow, ClusterView, ReplicaView } from "../src/gateway/api.ts";
import { capitalised, listed } from "./words.ts";

export interface ViewChangeStory {
  readonly kind: "rotation" | "failover" | "waiting";
  readonly title: string;
  readonly steps: readonly string[];
  /** The messages of this view change. There are none if the replicas do not trace. */
  readonly arrows: readonly Arrow[];
}

type Views = Pick<ClusterView, "engine" | "n" | "quorum" | "view" | "primary"> & {
  readonly replicas: readonly Pick<ReplicaView, "replica" | "view" | "active" | "rotated">[];
};

/** A replica that returns later is sent the new view again. Such late messages would squeeze the diagram. */
const LATE_MS = 2_000;

function arrowsOf(view: number, all: readonly Arrow[]): readonly Arrow[] {
  const own = all.filter((arrow) => arrow.view === view && ["view-change", "new-view"].includes(arrow.type));
  const beganMs = ({ sentMs, receivedMs }: Arrow): number => sentMs ?? receivedMs ?? 0;
  const lastMs = Math.min(...own.filter(({ type }) => type === "new-view").map(beganMs)) + LATE_MS;
  return own
    .filter((arrow) => beganMs(arrow) <= lastMs)
    .map((arrow) => ((arrow.receivedMs ?? 0) > lastMs ? { ...arrow, receivedMs: undefined } : arrow));
}

function sendersOf(arrows: readonly Arrow[], type: string): readonly number[] {
  const senders = new Set(arrows.filter((arrow) => arrow.type === type).map(({ from }) => from));
  return [...senders].sort((a, b) => a - b);
}

/** Views can be skipped, so the former primary is named only if the page has seen it. */
function causeOf({ n, view }: Views, formerView: number, isRotation: boolean): string {
  if (isRotation) return "The primary's term ended. The replicas take turns, so that a slow primary cannot stay.";
  if (formerView >= view) return "The replicas gave up on their primary.";
  return `The replicas gave up on replica ${formerView % n}, the primary of view ${formerView}.`;
}

function pbftSteps({ quorum, view, primary }: Views, arrows: readonly Arrow[], ended: boolean): readonly string[] {
  const senders = sendersOf(arrows, "view-change");
  const who = senders.length === 0 ? "The replicas" : capitalised(listed(senders));
  const asked = `${who} asked for view ${view} and reported the batches prepared so far.`;
  if (!ended) return [asked, `Payments wait until a primary has collected ${quorum} such requests.`];
  return [
    asked,
    `Replica ${primary} collected ${quorum} such requests and announced the new view. ` +
      "Every batch that may have been committed keeps its place, so no payment is lost.",
  ];
}

function electionSteps({ quorum, primary }: Views, ended: boolean): readonly string[] {
  return [
    "The replicas had no working primary, so they began an election.",
    ended
      ? `Replica ${primary} won the votes of ${quorum} replicas. It keeps every committed batch, so no payment is lost.`
      : `Payments wait until a candidate has the votes of ${quorum} replicas.`,
  ];
}

/**
 * Returns undefined if there is nothing to tell. `formerView` is the view that the page saw before, or else the current
 * one. A change that the page has not seen is told only if its messages are still known.
 */
export function viewChangeStory(
  cluster: Views,
  all: readonly Arrow[],
  formerView: number,
): ViewChangeStory | undefined {
  const { engine, view, primary } = cluster;
  const inView = cluster.replicas.filter((replica) => replica.view === view);
  if (view === 0 || inView.length === 0) return undefined;
  const ended = inView.some(({ active }) => active === true);
  const arrows = arrowsOf(view, all);
  if (ended && view === formerView && arrows.length === 0) return undefined;
  const isRotation = inView.some(({ rotated }) => rotated === true);
  const name = isRotation ? "Routine rotation" : "View change";
  return {
    kind: isRotation ? "rotation" : ended ? "failover" : "waiting",
    title: ended ? `${name}: replica ${primary} took over in view ${view}` : `${name}: waiting for view ${view}`,
    steps:
      engine === "pbft"
        ? [causeOf(cluster, formerView, isRotation), ...pbftSteps(cluster, arrows, ended)]
        : electionSteps(cluster, ended),
    arrows,
  };
}
