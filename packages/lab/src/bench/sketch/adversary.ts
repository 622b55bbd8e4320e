/**
 * Draws the faults of one scenario of the search for forks. Independent faults for each message would rarely add up to
 * an attack, so a fault covers a whole view or phase. Each scenario also draws how common each kind of fault is.
 */
import { quorums } from "@narses/core";
import type { Cast, Sent } from "@narses/scenarios";
import { Random } from "@narses/simulator";

/** A late message takes one of these numbers of delays. */
const LATE = [3, 6, 12, 24, 48, 200] as const;
/** A longer timer counts as this long, so that late messages can still miss it. */
const TIMER_DELAYS_MAX = 8;

/** Returns by how many delays a message between two nodes is late. */
type Rule = (from: number, to: number) => number;

/** How a scenario treats one type of message in all its views. */
interface Habit {
  /** The chance that a phase has a fault of its own, in place of its view's partition. */
  readonly faults: number;
  /** The chance that the Byzantine replicas copy a phase's messages to a node. */
  readonly copying: number;
}

interface Phase {
  readonly rule: Rule;
  readonly isCopiedTo: readonly boolean[];
}

const ON_TIME: Rule = () => 0;

export class Adversary {
  readonly random: Random;
  readonly cast: Cast;
  /** The chance that a decision is hidden from the other replicas. */
  readonly hiding: number;
  private readonly f: number;
  private readonly views: Rule[] = [];
  private readonly phases = new Map<string, Phase>();
  private readonly habits = new Map<string, Habit>();
  private readonly commonHabit: Habit | undefined;
  private readonly lateness: readonly number[];
  private readonly jitter: number;
  private readonly earlyTimers: number;
  private readonly liarsHearAll: boolean;

  /** Most scenarios take the first size, because the smallest cluster needs the fewest coincidences. */
  constructor(seed: number, sizes: readonly number[]) {
    const random = new Random(`sketch ${seed}`);
    const n = random.pick(random.chance(0.9) ? sizes.slice(0, 1) : sizes);
    this.random = random;
    this.f = quorums(n).f;
    this.commonHabit = random.chance(0.4) ? this.drawHabit() : undefined;
    this.lateness = random.pick([LATE, LATE.slice(0, 3), [random.pick(LATE)]]);
    this.jitter = random.pick([0, 0, 0.1, 0.4]);
    this.earlyTimers = random.pick([0, 0, 0.1, 0.3]);
    this.hiding = random.pick([0, 0.5, 1]);
    this.liarsHearAll = random.chance(0.6);
    const liarLeads = random.pick([0, 0.5, 1, 1]);
    const lying = random.pick([0, 0.2, 0.4, 0.7]);
    const length = random.int(2, 12);
    this.cast = {
      n,
      leaders: Array.from({ length }, () => random.int(0, (random.chance(liarLeads) ? this.f : n) - 1)),
      lies: Array.from({ length: 60 }, () => (random.chance(lying) ? random.int(1, 6) : 0)),
    };
    const change = random.pick([0, 0.2, 0.5, 1]);
    let rule = random.chance(0.2) ? ON_TIME : this.drawPartition();
    while (this.views.length < length) {
      this.views.push(rule);
      if (random.chance(change)) rule = this.drawPartition();
    }
  }

  private drawLateness(): number {
    return this.random.pick(this.lateness);
  }

  delaysOfTimer(delays: number): number {
    const usual = Math.min(delays, TIMER_DELAYS_MAX);
    return this.random.chance(this.earlyTimers) ? this.random.int(1, usual) : usual + 1;
  }

  /** Decides how long a message takes to each node, and whether the Byzantine replicas send it as their own too. */
  fateOf({ from, name, message }: Sent): { readonly delaysTo: (to: number) => number } & Pick<Phase, "isCopiedTo"> {
    const { random } = this;
    const phase = this.phases.get(name) ?? this.drawPhase(message);
    this.phases.set(name, phase);
    const { rule, isCopiedTo } = phase;
    const delaysTo = (to: number): number => {
      if (this.liarsHearAll && to % this.cast.n < this.f) return 1;
      return 1 + rule(from, to) + (random.chance(this.jitter) ? random.int(1, 3) : 0);
    };
    return { delaysTo, isCopiedTo };
  }

  private drawHabit(): Habit {
    return { faults: this.random.pick([0, 0.2, 0.5, 1]), copying: this.random.pick([0, 0.5, 1, 1]) };
  }

  private drawPhase({ view, type }: Sent["message"]): Phase {
    const habit = this.commonHabit ?? this.habits.get(type) ?? this.drawHabit();
    this.habits.set(type, habit);
    // The views after the planned ones have no faults, so that a hidden conflict can grow into a decision.
    const usual = this.views[Math.max(0, view - 1)];
    const isSpecial = usual !== undefined && this.random.chance(habit.faults);
    const copying = usual === undefined ? 1 : habit.copying;
    return {
      rule: isSpecial ? this.drawPhaseRule() : (usual ?? ON_TIME),
      isCopiedTo: Array.from({ length: this.cast.n + this.f }, () => this.random.chance(copying)),
    };
  }

  /** Splits the nodes into two sides, with the twins of a replica on different ones. */
  private drawPartition(): Rule {
    const { n } = this.cast;
    const sides = this.random.word();
    const late = this.random.chance(0.2) ? 0 : this.drawLateness();
    const sideOf = (node: number): number => (node < n ? sides >> node : ~sides >> (node - n)) & 1;
    return (from, to) => (sideOf(from) === sideOf(to) ? 0 : late);
  }

  private drawPhaseRule(): Rule {
    const late = this.drawLateness();
    const chosen = this.random.int(this.f, this.cast.n - 1);
    return this.random.pick<Rule>([
      ON_TIME,
      this.drawPartition(),
      () => late,
      (_, to) => (to === chosen ? 0 : late),
      (_, to) => (to === chosen ? late : 0),
      (from) => (from === chosen ? late : 0),
    ]);
  }
}
