/**
 * Twins (Bano et al., 2020) for PBFT. It enumerates every sequence of two-way partitions, one per round, for the chosen
 * mode of picking leaders. The search is breadth first and merges equivalent states (see `symmetry.ts`), so it covers
 * far more sequences than it runs. It also uses three shortcuts:
 * - The two sides of a partition never meet, so each side is run separately and its outcome is cached. The same nodes
 *   in the same local states have the same outcome, whatever the other side holds.
 * - Agreement between the sides is checked from their disks, when the sides are joined again.
 * - After the last round, only agreement is checked.
 *
 * The test `twins-pruning` compares all this with a search that takes no shortcuts.
 */
import { quorums } from "@narses/core";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";
import { CHECKPOINT_INTERVAL, type Round, runRound } from "./cluster.ts";
import { type Disks, freshDisks, type Node, nodesOf, type TwinsShape } from "./nodes.ts";
import { Decisions, type DecisionsId, requestsOn, type Verdict } from "./on-disk.ts";
import { type LocalId, swapCopies, Symmetry } from "./symmetry.ts";

/** The modes of picking a round's leader: the next replica, the same or the next replica, or any replica. */
export const LEADERS = ["in-turn", "same-or-next", "any"] as const;
export type Leaders = (typeof LEADERS)[number];

export interface EnumerationOptions extends TwinsShape {
  readonly rounds: number;
  /** The replica that leads the first round. */
  readonly firstLeader: number;
  /** How the leaders of the later rounds are picked. */
  readonly leaders: Leaders;
  /** Whether to stop at the first violation. */
  readonly stopAtViolation: boolean;
  /** Whether to keep the states after the last round too, so that two searches can be compared. */
  readonly outcomes?: boolean;
  /** Called when a state is merged with an earlier one, so that a test can check that they are equivalent. */
  readonly onMerged?: (kept: readonly LocalId[], other: readonly LocalId[]) => void;
  /** Called periodically with the fraction of the work that is done, estimated from the growth of the rounds. */
  readonly onProgress?: (progress: TwinsProgress) => void;
}

export interface TwinsProgress {
  readonly round: number;
  /** The number of sides run so far. */
  readonly runs: number;
  /** The estimated fraction of the work that is done, from 0 to 1. */
  readonly share: number;
}

export interface Found extends Verdict {
  readonly scenario: readonly Round[];
}

export interface Enumeration {
  /** The number of pairs of a state and a round that were checked. */
  readonly steps: number;
  /** The number of partition sides that were really run. */
  readonly runs: number;
  /** The number of distinct states after each round except the last. */
  readonly states: readonly number[];
  readonly violations: readonly Found[];
  /** The highest slot executed in any scenario. */
  readonly executedMax: number;
}

/** The maximum number of violations that are kept. With more than f twins there are very many. */
const VIOLATIONS_MAX = 20;
/** The maximum number of cached outcomes of sides within a round. When it is reached, the cache is cleared. */
const OUTCOMES_KEPT_MAX = 4_000_000;
const PROGRESS_EVERY_STEPS = 500;

interface State {
  readonly locals: readonly LocalId[];
  readonly before: State | undefined;
  /** The round that led here from `before`. Its partition uses the original numbering of the copies. */
  readonly round: Round | undefined;
  /** Bit i is set if the two copies of replica i have swapped numbers since the start. */
  readonly swapped: number;
}

/** The nodes of one side, as a bit mask and as a list. */
interface Side {
  readonly bits: number;
  readonly members: readonly Node[];
  /** Whether the side has a quorum and so can decide. */
  readonly decides: boolean;
}

/** The nodes' new local states and the decisions on their disks, or else a violation. */
type Outcome =
  { readonly after: readonly LocalId[]; readonly decided: readonly DecisionsId[] } | { readonly verdict: Verdict };

export class Search {
  runs = 0;
  steps = 0;
  executedMax = 0;
  readonly violations: Found[] = [];
  readonly states: number[] = [];
  /** The distinct states after the last round, by their keys. */
  readonly keys: Map<string, State> = new Map();
  readonly symmetry: Symmetry;
  private readonly options: EnumerationOptions;
  private readonly nodes: readonly Node[];
  private readonly correct: readonly Node[];
  /** Every possible side, indexed by its bit mask. */
  private readonly sidesOf: readonly Side[];
  private readonly sides = new Map<string, Outcome>();
  private readonly decisions: Decisions = new Decisions();
  private readonly decided: DecisionsId[] = [];
  private readonly requests = new Map<LocalId, ReadonlySet<number>>();

  constructor(options: EnumerationOptions) {
    this.options = options;
    const { n, twinned, bug } = options;
    const quorum = bug?.quorum ?? quorums(n).strong;
    this.symmetry = new Symmetry({ n, twinned, prepares: quorum - 1, checkpointInterval: CHECKPOINT_INTERVAL });
    this.nodes = nodesOf(options);
    this.correct = this.nodes.filter(({ twin }) => !twin);
    this.sidesOf = Array.from({ length: 2 ** this.nodes.length }, (_, bits): Side => {
      const members = this.nodes.filter(({ index }) => ((bits >> index) & 1) === 1);
      return { bits, members, decides: new Set(members.map(({ id }) => id)).size >= quorum };
    });
  }

  run(): Enumeration {
    const start = freshDisks(this.options).map((disk, index) => this.symmetry.intern(index, disk));
    let level: readonly State[] = [{ locals: start, before: undefined, round: undefined, swapped: 0 }];
    const cost: number[] = [];
    for (let round = 1; round <= this.options.rounds && !this.over; round++) {
      const before = this.steps;
      this.keys.clear();
      // Views grow from round to round, so the cached outcomes of the previous round are not needed again.
      this.sides.clear();
      this.symmetry.forget();
      level.forEach((state, i) => this.expand(state, round, () => this.progress(round, i / level.length, cost)));
      level = [...this.keys.values()];
      if (this.keepsAfter(round)) this.states.push(level.length);
      cost.push(this.steps - before);
    }
    const { steps, runs, states, violations, executedMax } = this;
    return { steps, runs, states, violations, executedMax };
  }

  private get over(): boolean {
    return this.options.stopAtViolation && this.violations.length > 0;
  }

  /**
   * Returns whether to keep the states after a round. After the last one only agreement matters, unless `outcomes` is
   * set.
   */
  private keepsAfter(round: number): boolean {
    return round < this.options.rounds || this.options.outcomes === true;
  }

  private leadersOf(before: number | undefined): readonly number[] {
    const { n, firstLeader, leaders } = this.options;
    if (before === undefined) return [firstLeader];
    if (leaders === "any") return Array.from({ length: n }, (_, leader) => leader);
    const next = (before + 1) % n;
    return leaders === "in-turn" || n === 1 ? [next] : [before, next];
  }

  private expand(state: State, number: number, onStep: () => void): void {
    const { locals, swapped } = state;
    const ordinal = this.freshRequest(locals);
    const last = !this.keepsAfter(number);
    const atOdds =
      last &&
      this.decisions.conflict(
        this.nodes,
        locals.map((id) => this.decidedBy(id)),
      ) !== undefined;
    for (const leader of this.leadersOf(state.round?.leader)) {
      // The sides are interchangeable, so node 0 is always on the first side.
      for (let partition = 0; partition < 2 ** this.nodes.length; partition += 2) {
        if (this.over) return;
        const run = (side: Side): Outcome =>
          last ? this.judgeSide(side, locals, atOdds, leader, ordinal) : this.runSide(side, locals, leader, ordinal);
        const outcome = this.step(locals, { partition, leader }, ordinal, run);
        if (++this.steps % PROGRESS_EVERY_STEPS === 0) onStep();
        const round: Round = { partition: this.asNamedAtFirst(partition, swapped), leader };
        if ("verdict" in outcome) {
          if (this.violations.length < VIOLATIONS_MAX)
            this.violations.push({
              scenario: scenarioOf({ locals, before: state, round, swapped }),
              ...outcome.verdict,
            });
          continue;
        }
        if (last) continue;
        const canonical = this.symmetry.canonical(outcome.after);
        const key = this.options.leaders === "same-or-next" ? `${leader}|${canonical.key}` : canonical.key;
        const kept = this.keys.get(key);
        if (kept !== undefined) this.options.onMerged?.(kept.locals, canonical.locals);
        else
          this.keys.set(key, { locals: canonical.locals, before: state, round, swapped: swapped ^ canonical.swapped });
      }
    }
  }

  private asNamedAtFirst(partition: number, swapped: number): number {
    const sides = swapCopies(
      this.nodes.map(({ index }) => (partition >> index) & 1),
      swapped,
      this.options.n,
    );
    return sides.reduce((bits, side, index) => bits | (side << index), 0);
  }

  /** Runs one round. It runs each side separately and then compares the decisions of both sides. */
  private step(
    locals: readonly LocalId[],
    { partition, leader }: Round,
    ordinal: number,
    run: (side: Side) => Outcome,
  ): Outcome {
    const after: number[] = [];
    const decided: number[] = [];
    const all = this.sidesOf.length - 1;
    for (const bits of [all & ~partition, partition]) {
      const side = this.sidesOf[bits] as Side;
      const key = `${bits}|${leader}|${ordinal}|${side.members.map(({ index }) => locals[index]).join(",")}`;
      let outcome = this.sides.get(key);
      if (outcome === undefined) {
        if (this.sides.size >= OUTCOMES_KEPT_MAX) this.sides.clear();
        this.sides.set(key, (outcome = run(side)));
      }
      if ("verdict" in outcome) return outcome;
      for (const [i, { index }] of side.members.entries()) {
        after[index] = outcome.after[i] as LocalId;
        decided[index] = outcome.decided[i] as DecisionsId;
      }
    }
    const verdict = this.decisions.conflict(this.correct, decided);
    return verdict === undefined ? { after, decided } : { verdict };
  }

  private runSide({ members }: Side, locals: readonly LocalId[], leader: number, ordinal: number): Outcome {
    const { disks, verdict } = this.runRound(members, locals, leader, ordinal);
    if (verdict !== undefined) return { verdict };
    const after = members.map(({ index }) => this.symmetry.intern(index, disks[index] as Disk));
    return { after, decided: after.map((id) => this.decidedBy(id)) };
  }

  /**
   * Runs a side in the last round, where only its decisions matter. A side without a quorum is skipped, because it
   * cannot decide anything new. COMMITs are counted only in memory (`decidedBy` in the engine's vote.ts), so a full
   * quorum would have to send them in this round. Such a side can only spread the decisions on its members' disks,
   * which were compared after the previous round. The exception is `atOdds`, when a twin's disk, which is not checked,
   * holds a conflicting decision.
   */
  private judgeSide(
    { members, decides }: Side,
    locals: readonly LocalId[],
    atOdds: boolean,
    leader: number,
    ordinal: number,
  ): Outcome {
    if (!decides && !atOdds)
      return { after: [], decided: members.map(({ index }) => this.decidedBy(locals[index] as LocalId)) };
    const { disks, verdict } = this.runRound(members, locals, leader, ordinal);
    return verdict === undefined
      ? { after: [], decided: members.map(({ index }) => this.decisions.intern(disks[index] as Disk)) }
      : { verdict };
  }

  private runRound(
    members: readonly Node[],
    locals: readonly LocalId[],
    leader: number,
    ordinal: number,
  ): { readonly disks: Disks; readonly verdict: Verdict | undefined } {
    this.runs++;
    const { disks, violation, executed } = runRound(
      this.options,
      locals.map((id) => this.symmetry.local(id).disk),
      { partition: 0, leader },
      ordinal,
      members,
    );
    this.executedMax = Math.max(this.executedMax, executed);
    return {
      disks,
      verdict: violation && { kind: violation.kind, oracle: violation.oracle, detail: violation.message },
    };
  }

  private decidedBy(id: LocalId): DecisionsId {
    let decided = this.decided[id];
    if (decided === undefined) this.decided[id] = decided = this.decisions.intern(this.symmetry.local(id).disk);
    return decided;
  }

  /** Returns the lowest request id that no disk knows. The id of a request that left no trace can be used again. */
  private freshRequest(locals: readonly LocalId[]): number {
    let ordinal = 1;
    while (locals.some((id) => this.requestsOf(id).has(ordinal))) ordinal++;
    return ordinal;
  }

  private requestsOf(id: LocalId): ReadonlySet<number> {
    let known = this.requests.get(id);
    if (known === undefined) this.requests.set(id, (known = requestsOn(this.symmetry.local(id).disk)));
    return known;
  }

  private progress(round: number, part: number, cost: readonly number[]): void {
    this.options.onProgress?.({ round, runs: this.runs, share: shareDone(this.options.rounds, round, part, cost) });
  }
}

/**
 * Estimates the fraction of the work that is done, from the growth of the rounds so far.
 * @param cost the number of steps in each finished round.
 */
function shareDone(rounds: number, round: number, part: number, cost: readonly number[]): number {
  const [last = 1, beforeLast = 1] = [cost.at(-1), cost.at(-2)];
  const growth = Math.max(1, last / beforeLast);
  const done = cost.reduce((a, b) => a + b, 0);
  let total = done;
  let expected = last;
  for (let later = round; later <= rounds; later++) total += expected *= growth;
  return Math.min(1, (done + part * last * growth) / total);
}

function scenarioOf(state: State): readonly Round[] {
  const rounds: Round[] = [];
  for (let at: State | undefined = state; at?.round !== undefined; at = at.before) rounds.unshift(at.round);
  return rounds;
}

export const enumerateTwins = (options: EnumerationOptions): Enumeration => new Search(options).run();
