/** Two tours about a request that one replica has prepared, and that loses its slot all the same. */
import { PbftStage, type PbftTraffic } from "@narses/scenarios";
import type { Cluster, Setup } from "./cluster.ts";
import { pbftCluster } from "./pbft.ts";

interface Play {
  readonly stage: PbftStage;
  readonly cluster: Cluster<PbftTraffic>;
  readonly chapter: (text: string) => void;
}

const playing =
  (script: (play: Play) => void): Setup["open"] =>
  () => {
    const stage = new PbftStage();
    const cluster = pbftCluster(stage);
    return { cluster, script: (chapter) => script({ stage, cluster, chapter }) };
  };

/** From now on, the network loses the chosen messages, and those across a cut. */
function lose({ stage, cluster }: Play, isLost: (kind: string, to: number) => boolean): void {
  stage.arrives = (flight) => cluster.faults.connects(flight) && !isLost(cluster.read(flight).kind, flight.to);
}

function prepareAlone(play: Play): void {
  const { stage, cluster, chapter } = play;
  chapter("r0 proposes A for slot 1. The PREPAREs reach only r3, so r3 alone prepares A.");
  lose(play, (kind, to) => kind === "PREPARE" && to !== 3);
  stage.submit("A", [0]);
  stage.deliver();
  chapter(
    "Now r3 is cut off, and request B arrives. The timers of r1 and r2 run out. None of the three VIEW-CHANGEs " +
      "reports A, so slot 1 is free in view 1.",
  );
  cluster.faults.cutOff.add(3);
  lose(play, (kind) => kind === "PREPARE" || kind === "FORWARD");
  stage.submit("B", [1]);
  stage.deliver();
  stage.fireTimer(1);
  stage.fireTimer(2);
  stage.deliver(() => stage.emitted("new-view").length > 0);
}

export const WHY_COMMIT: Setup = {
  name: "why-commit",
  label: "Why COMMIT?",
  title: "PBFT: a prepared request can still lose its slot",
  question: () => "No rival of a prepared request can be prepared in the same view. Why not execute it at once?",
  open: playing((play) => {
    const { stage, cluster, chapter } = play;
    prepareAlone(play);
    chapter("r1 proposes B for slot 1, and r0, r1 and r2 execute it. r3 still holds A as prepared in that slot.");
    lose(play, (kind) => kind === "FORWARD");
    stage.deliver();
    chapter("r3 is connected again. It has waited for COMMITs, so it can still give up A and execute B.");
    cluster.faults.cutOff.delete(3);
    stage.pass(() => stage.hasExecuted(3, "B"));
    chapter(
      "Answer: had r3 executed A when it prepared it, the cluster would have forked without any liar. A view change " +
        "can overlook one replica. Three COMMITs show that a quorum has prepared, and no view change overlooks that.",
    );
  }),
};

export const HIGHEST_VIEW: Setup = {
  name: "highest-view",
  label: "Two prepared",
  title: "PBFT: two requests are prepared for one slot",
  question: () => "The VIEW-CHANGEs can report different requests for one slot. Which must the next primary keep?",
  open: playing((play) => {
    const { stage, cluster, chapter } = play;
    prepareAlone(play);
    chapter("r0, r1 and r2 prepare B for slot 1 in view 1. The COMMITs reach only r1, so r1 alone executes B.");
    lose(play, (kind, to) => kind === "FORWARD" || (kind === "COMMIT" && to !== 1));
    stage.deliver();
    chapter("r1 crashes, and r3 is back. In the next view change, r3 reports A of view 0, and the others B of view 1.");
    cluster.faults.cutOff.delete(3);
    stage.crash(1);
    lose(play, (kind) => kind !== "COMPLAINT" && kind !== "VIEW-CHANGE");
    stage.fireTimer(0);
    stage.fireTimer(2);
    stage.deliver(() => stage.emitted("new-view").length > 1);
    lose(play, (kind) => kind === "FORWARD");
    stage.pass(() => stage.hasExecuted(3, "B"));
    chapter(
      "Answer: the request that was prepared in the highest view wins. Keeping A would have contradicted r1, which " +
        "has executed B. Nobody can have executed A in slot 1, because view 1 would then have kept it.",
    );
  }),
};
