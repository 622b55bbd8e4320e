/**
 * A scenario for Figure 8 of the Raft paper, in which an entry of an earlier term is on a majority and is still
 * replaced.
 */
import type { Point } from "@narses/raft";
import { quorums } from "@narses/core";
import { chart, entries, entry, isAsking } from "./raft-format.ts";
import { type Arrival, elected, type Envelope, type RaftStage } from "./raft-stage.ts";
import { text, type Part, type Scenario } from "./story.ts";

const REPLICAS = [0, 1, 2, 3, 4] as const;
/** `FIRST` and `RIVAL` take turns as leader. */
const FIRST = 0;
const RIVAL = 4;
/** The client's entry fills a whole append, so the next entry needs another message, which can be lost on its own. */
const ENTRY_BYTES = 1 << 20;
/** Enough time for a few heartbeats, but less than the election timeout. */
const HEARTBEATS_MS = 500;
/** The slot of the client's entry. Slot 1 holds the first leader's empty entry. */
const SLOT = 2;

interface Step {
  readonly logs: readonly (readonly Point[])[];
  readonly arrivals: readonly Arrival[];
}

export interface Play {
  readonly stage: RaftStage;
  readonly steps: readonly Step[];
}

const reaches =
  (ids: readonly number[]) =>
  ({ to, message }: Envelope): boolean =>
    message.type !== "append" || ids.includes(to);

/** Runs each scene as one step, and records the messages that arrived in it and the logs after it. */
function direct(
  stage: RaftStage,
  scenes: readonly (() => void)[],
  beforeScene?: (index: number) => void,
): readonly Step[] {
  return scenes.map((scene, index) => {
    beforeScene?.(index);
    const from = stage.arrivals.length;
    scene();
    return { logs: REPLICAS.map((id) => stage.log(id)), arrivals: stage.arrivals.slice(from) };
  });
}

/** Runs the scenario until r0 leads and the client's entry, which is from an earlier term, is on a majority. */
export function untilMajority(
  stage: RaftStage = elected(REPLICAS.length, FIRST),
  beforeScene?: (index: number) => void,
): Play {
  const scenes = [
    () => {
      stage.arrives = reaches([1]);
      stage.submit(FIRST, { request: "A", bytes: ENTRY_BYTES });
      stage.deliver();
      stage.crash(FIRST);
    },
    () => {
      stage.arrives = reaches([]);
      stage.elect(RIVAL);
      stage.deliver();
      stage.crash(RIVAL);
    },
    () => {
      stage.start(FIRST);
      stage.elect(FIRST);
      stage.arrives = reaches([2]);
      stage.deliver(() => stage.log(2).length >= SLOT);
      stage.deliver(() => stage.arrivals.at(-1)?.message.type === "appended");
    },
  ];
  return { stage, steps: direct(stage, scenes, beforeScene) };
}

/**
 * Lets r0 replicate its own term's entry to the replicas in `heard`, and stops r0. Its rival then restarts and stands
 * for election.
 */
export function rivalReturns(
  { stage }: Play,
  heard: readonly number[],
): { readonly steps: readonly Step[]; readonly decided: number; readonly isElected: boolean } {
  let decided = 0;
  let isElected = false;
  const steps = direct(stage, [
    () => {
      // Lost entries are sent again after the next heartbeat.
      stage.arrives = reaches(heard);
      stage.pass(HEARTBEATS_MS, () => heard.every((id) => stage.log(id).length > SLOT));
      stage.deliver();
      decided = stage.decided(FIRST);
      stage.crash(FIRST);
    },
    () => {
      stage.arrives = () => true;
      stage.start(RIVAL);
      isElected = stage.elect(RIVAL);
      stage.deliver();
    },
  ]);
  return { steps, decided, isElected };
}

/**
 * Returns the last slot in which a majority holds the entry of `leader`, whatever its term. Raft would decide up to
 * this slot if it counted copies of entries from earlier terms.
 */
export function countedByAll(logs: Step["logs"], leader: number): number {
  const own = logs[leader] ?? [];
  const copies = ({ seq, term }: Point): number => logs.filter((log) => log[seq - 1]?.term === term).length;
  return own.findLast((point) => copies(point) >= quorums(logs.length, 0).strong)?.seq ?? 0;
}

const subsets = (ids: readonly number[]): readonly (readonly number[])[] =>
  ids.reduce<readonly (readonly number[])[]>((sets, id) => [...sets, ...sets.map((set) => [...set, id])], [[]]);

/** Every possible set of other replicas that hold the new leader's own entry when it stops. */
export const HEARD: readonly (readonly number[])[] = subsets(REPLICAS.filter((id) => id !== FIRST && id !== RIVAL));

function cases(client: string, own: string): Part {
  const answer = (all: readonly boolean[]): string => [...new Set(all)].map((is) => (is ? "yes" : "no")).join(" or ");
  const runs = HEARD.map((heard) => {
    const play = untilMajority();
    const { steps, decided, isElected } = rivalReturns(play, heard);
    return {
      holders: heard.length + 1,
      isDecided: decided >= SLOT,
      isElected,
      isCounted: countedByAll(steps[0]?.logs ?? [], FIRST) >= SLOT,
    };
  });
  const rows = [...new Set(runs.map(({ holders }) => holders))]
    .sort((a, b) => a - b)
    .map((holders) => {
      const same = runs.filter((run) => run.holders === holders);
      return [
        holders,
        answer(same.map(({ isDecided }) => isDecided)),
        answer(same.map(({ isCounted }) => isCounted)),
        answer(same.map(({ isElected }) => isElected)),
      ];
    });
  const columns = [
    `replicas with ${own} when r0 stops`,
    `${client} is decided`,
    `${client} decided, if old entries counted`,
    `r4 wins and replaces ${client}`,
  ];
  return { type: "table", columns, rows };
}

function history(steps: readonly Step[]): Part {
  const rows = REPLICAS.map((id) => [`r${id}`, ...steps.map(({ logs }) => entries(logs[id] ?? []))]);
  return { type: "table", columns: ["log of", ...steps.map((_, i) => `after ${i + 1}`)], rows };
}

const draw = (arrivals: readonly Arrival[]): Part =>
  chart(
    REPLICAS.map((id) => `r${id}`),
    arrivals,
  );
const drawStep = ({ arrivals }: Step): Part => draw(arrivals.filter((arrival) => !isAsking(arrival)));

/**
 * Returns the last round of vote requests and their answers. A refused candidate asks repeatedly, and at first the
 * others may still be waiting for the old leader.
 */
function lastQuestion({ arrivals }: Step): readonly Arrival[] {
  const first = arrivals.find(({ message }) => message.type === "vote-request");
  return arrivals.slice(
    arrivals.findLastIndex(({ to, message }) => message.type === "vote-request" && to === first?.to),
  );
}

export const FIGURE_8: Scenario = {
  name: "figure-8",
  title: "Raft: an entry on a majority that is lost all the same (Figure 8)",
  tell: () => {
    const play = untilMajority();
    const [one, two, three] = play.steps as [Step, Step, Step];
    const known = play.stage.decided(FIRST);
    const [, client, own] = (three.logs[FIRST] ?? []).map(entry) as [string, string, string];
    const [, rival] = (two.logs[RIVAL] ?? []).map(entry) as [string, string];
    const [, four] = rivalReturns(play, []).steps as [Step, Step];
    const again = rivalReturns(untilMajority(), [1, 2]);
    const [saved, refused] = again.steps as [Step, Step];
    const holders = REPLICAS.filter((id) => three.logs[id]?.[SLOT - 1]?.term === three.logs[FIRST]?.[SLOT - 1]?.term)
      .map((id) => `r${id}`)
      .join(", ");
    return [
      text(
        "[term,slot] is an entry: the term in which a leader wrote it, and its place in the log. Each leader begins with an empty entry.",
        `All five replicas have that of r0, ${entry(one.logs[FIRST]?.[0] as Point)}. Now a client gives r0 an operation. Is it safe once a majority has stored it?`,
      ),
      text(`1. The operation is ${client}. It reaches r1, then r0 crashes:`),
      drawStep(one),
      text(
        `2. r4 is elected and writes ${rival}, which reaches nobody. r1 does not vote for it: its own log ends later, in the same term and a higher slot. r4 crashes:`,
      ),
      drawStep(two),
      text("3. r0 is back and is elected again. r2 gets what it lacks, in two parts, and the first one arrives:"),
      drawStep(three),
      text(
        `${client} is on ${holders} now, a majority. Yet r0 has decided slots up to ${known} only: it counts copies for entries of its own term, and ${client} is older.`,
      ),
      text(
        `4. r0 crashes before ${own} reaches anybody. r4 is back, and wins because its log ends in a later term than theirs:`,
      ),
      drawStep(four),
      history([one, two, three, four]),
      text(
        `${client} is replaced by ${rival}, though a majority had it; r0 is still down, and will be repaired. Nobody was told that it was done, so nothing is broken.`,
        `Had r0 counted copies of any term, it would have decided slots up to ${countedByAll(three.logs, FIRST)} in step 3 and told the client so.`,
        `Then r4 decides ${rival} in the same slot: an operation that was done is undone.`,
      ),
      text(`When is ${client} safe? Step 4 again, but ${own} reaches r1 and r2 before r0 crashes:`),
      drawStep(saved),
      text(
        `r1 missed an append before, and gets it after a heartbeat. Now r0 has decided slots up to ${again.decided}.`,
        `r4 is back. Before it stands for election it asks whether it would win, which the charts above leave out:`,
      ),
      draw(lastQuestion(refused)),
      text(again.isElected ? "It would." : `It would not, and ${client} stays. All cases:`),
      cases(client, own),
      text(
        "Where both of the last columns say yes, a client would have been told that its operation is done, and then it is gone.",
      ),
      text(
        `Answer: an entry of an earlier term is decided together with one of the leader's own term, never alone. A majority that has ${own} elects nobody without it.`,
        "That is why a new leader writes an empty entry at once: it need not wait for a client.",
        "In the paper the replicas are S1 to S5, and terms after the first entry are one higher.",
      ),
    ];
  },
};
