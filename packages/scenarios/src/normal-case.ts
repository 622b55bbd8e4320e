/** A scenario in which four PBFT replicas order one request under a correct primary. */
import { executors, preparedInFirstView } from "./pbft-findings.ts";
import { chart, names } from "./pbft-format.ts";
import { type Envelope, PbftStage, REPLICAS, SIZES } from "./pbft-stage.ts";
import { CLIENT } from "./stage.ts";
import { type Part, type Scenario, text } from "./story.ts";

/** Orders request A while the backups in `down` are down. */
export function order(down: readonly number[] = [], stage: PbftStage = new PbftStage()): PbftStage {
  for (const id of down) stage.crash(id);
  stage.submit("A", [0]);
  stage.deliver();
  return stage;
}

const replies = (stage: PbftStage): readonly Envelope[] => stage.arrivals.filter(({ to }) => to === CLIENT);

/** Returns the message delays until the client has f + 1 replies, or undefined if it never has. */
export const delaysUntilAnswer = (stage: PbftStage): number | undefined => replies(stage)[SIZES.weak - 1]?.delays;

/** Counts the proposals and votes that the replicas delivered to each other. */
export const messagesBetweenReplicas = (stage: PbftStage): number =>
  stage.arrivals.filter(({ message }) => message.type === "pre-prepare" || message.type === "votes").length;

function withBackupsDown(): Part {
  const rows = [[], [3], [2, 3]].map((down) => {
    const stage = order(down);
    return [down.length, preparedInFirstView(stage).length, executors(stage).length, replies(stage).length];
  });
  return { type: "table", columns: ["backups down", "backups that prepare", "backups that execute", "replies"], rows };
}

function tell(): readonly Part[] {
  const stage = order();
  const executed = REPLICAS.filter((id) => stage.hasExecuted(id, "A"));
  return [
    text(
      `There are ${SIZES.n} replicas, and f = ${SIZES.f} of them may lie. In view 0, r0 is the primary and the others`,
      "are backups. The client c sends request A. What does it take to execute A?",
    ),
    text("1. Every replica is up. The chart leaves out the routine STATUS messages:"),
    chart(stage.arrivals),
    text(
      "The primary proposes a slot for A in a PRE-PREPARE. Each backup repeats what it heard in a PREPARE. A replica",
      `that holds the proposal and ${SIZES.strong - 1} matching PREPAREs, counting its own, has prepared A. It knows`,
      "that no other request can be prepared for this slot in this view, and it sends COMMIT.",
    ),
    text(
      `A replica executes A once it holds ${SIZES.strong} matching COMMITs. They show that a quorum has prepared A,`,
      `so every later view will keep it. Here ${names(executed)} execute A. The client waits for ${SIZES.weak}`,
      "matching replies, because one of them must come from a correct replica.",
    ),
    text("2. The same request is sent while some backups are down:"),
    withBackupsDown(),
    text(
      `Answer: it takes ${delaysUntilAnswer(stage)} message delays from the request to the replies, and`,
      `${messagesBetweenReplicas(stage)} messages between the replicas. Any ${SIZES.strong} replicas that include the`,
      "primary are enough. With fewer, the request waits.",
    ),
  ];
}

export const NORMAL_CASE: Scenario = { name: "normal-case", title: "PBFT: four replicas order one request", tell };
