/** Says in a report of `bench complexity` whether each scenario took place, and what the counts leave out. */
import { plural } from "@narses/cli";
import { isEngine, nameOf, type Case } from "../complexity/index.ts";

interface Row extends Omit<Case, "protocol"> {
  readonly protocol: string;
  /** Only a sketch has these two fields. */
  readonly decides?: boolean;
  readonly tookPlace?: boolean;
}

const LEFT_OUT_OF_SCENARIO: Readonly<Record<Case["scenario"], string>> = {
  batch:
    "An engine's row is one batch on an idle cluster, without checkpoints, rotations, heartbeats and STATUS messages.",
  "view-change":
    "An engine's count begins when the backups give up the primary. It leaves out the wait for their timeout and the " +
    "complaints before it, and the next primary works.",
  checkpoint: "The count leaves out the hashing and writing of the state, and the slots before the checkpoint.",
};

/** Says what `requireTookPlace` has checked for each engine. */
function confirmationOf({ scenario, crashed, open }: Row): string {
  const outcome = {
    batch: "decided the batch",
    "view-change": `lost its primary with ${plural(open, "slot")} open, and went on under a new one`,
    checkpoint: "made the checkpoint stable",
  }[scenario];
  const down = crashed === 0 ? "" : `, with ${plural(crashed, "backup")} down`;
  return `The scenario took place: each engine ${outcome}${down}.`;
}

function sketchNoteOf(row: Row): string[] {
  const { decides, tookPlace, scenario, slots } = row;
  if (scenario === "view-change" && tookPlace === false)
    return [`WARNING: ${nameOf(row)} stalls before its proposal ${Math.max(1, slots)}, so no leader crashed.`];
  if (decides === false) return [`${nameOf(row)} reaches no decision here.`];
  return tookPlace === false ? [`${nameOf(row)} gave no crashed replica a turn as leader during the count.`] : [];
}

export function scenarioNotes(rows: readonly Row[]): string[] {
  const engine = rows.find(({ protocol }) => isEngine(protocol));
  return [...(engine === undefined ? [] : [confirmationOf(engine)]), ...rows.flatMap(sketchNoteOf)];
}

export function leavesOutOf(rows: readonly [Row, ...Row[]]): string[] {
  const [{ scenario }] = rows;
  const hasEngines = rows.some(({ protocol }) => isEngine(protocol));
  const hasSketches = rows.some(({ protocol }) => !isEngine(protocol));
  const sentences = [
    "Every message takes one delay, none has to be repeated, and no replica lies. Processors, disks and bytes take no time.",
    "The bytes leave out what the transport, TCP and IP add. The signatures leave out those of requests and replies.",
    hasEngines && LEFT_OUT_OF_SCENARIO[scenario],
    hasSketches && "A sketch has no disk, checkpoints or clients, and sets its own timeouts.",
    hasSketches &&
      (scenario === "batch"
        ? "A sketch's delays begin at its proposal. The wait for a crashed leader shows only in the time between decisions."
        : "A sketch's count begins at its first timeout, and leaves out the wait for it."),
    hasSketches &&
      hasEngines &&
      scenario === "batch" &&
      "The engines get no time between decisions, because they order several batches at once. `narses bench faults` " +
        "measures their rate.",
  ];
  return sentences.filter((sentence) => sentence !== false);
}
