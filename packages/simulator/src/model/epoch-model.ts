/**
 * The model of one epoch. It suggests a quorum for each step and the values over which the guards range. The
 * specification then judges the step. This file holds no rule of the protocol, and imports none from the engine.
 */
import { type Domains, type Fixed, Interpreter } from "./interpreter.ts";

export interface Claim {
  readonly seq: number;
  readonly view: number;
}

export interface Statement extends Claim {
  readonly digest: string;
}

export interface Report {
  readonly done: number;
  readonly claims: readonly Claim[];
}

export interface NewView {
  readonly senders: readonly number[];
  readonly base: number;
  readonly carried: ReadonlyMap<number, Statement>;
}

export interface EpochModelOptions {
  readonly n: number;
  readonly quorum: number;
  readonly firstView: number;
  readonly isCorrect: (replica: number) => boolean;
  readonly onStep: (action: string) => void;
  /** Called if a replica does something that the named rule forbids. */
  readonly onBroken: (replica: number, rule: string, what: string) => never;
}

/** The digests for which correct replicas voted in a slot, and the views from which one may owe it. */
interface Slot {
  readonly digests: string[];
  readonly views: number[];
}

const claimOf = (x: Report, s: number): Claim | undefined => x.claims.find(({ seq }) => seq === s);

const FIXED: Fixed = {
  member: (r: number, q: readonly number[]) => q.includes(r),
  "view<=": (v: number, w: number) => v <= w,
  "slot<=": (s: number, s2: number) => s <= s2,
  done: (x: Report) => x.done,
  lists: (x: Report, s: number) => claimOf(x, s) !== undefined,
  listedView: (x: Report, s: number) => claimOf(x, s)?.view,
  base: (m: NewView) => m.base,
  carries: (m: NewView, s: number) => m.carried.has(s),
  carriedView: (m: NewView, s: number) => m.carried.get(s)?.view,
  carriedDigest: (m: NewView, s: number) => m.carried.get(s)?.digest,
};

function include<T>(values: T[], value: T): void {
  if (!values.includes(value)) values.push(value);
}

const statementText = ({ view, seq, digest }: Statement): string => `v${view} n${seq} ${digest.slice(0, 6)}`;
const reportText = ({ done, claims }: Report): string =>
  `done n${done} and claims [${claims.map(({ view, seq }) => `v${view} n${seq}`).join(", ")}]`;

const isSameReport = (a: Report, b: Report | undefined): boolean =>
  a.done === b?.done &&
  a.claims.length === b.claims.length &&
  a.claims.every(({ seq, view }, i) => seq === b.claims[i]?.seq && view === b.claims[i].view);

/** What one replica has done in this epoch. The maps are by view. */
interface History {
  readonly reports: Map<number, Report>;
  readonly newViews: Map<number, NewView>;
  rejoinedView?: number;
  /** The last mark and report that passed. They need no second check until the replica owes more. */
  goodMark?: number | undefined;
  goodReport?: Report | undefined;
}

export class EpochModel {
  readonly #options: EpochModelOptions;
  readonly #model: Interpreter;
  readonly #replicas: readonly number[];
  readonly #histories = new Map<number, History>();
  /** The guards range over the views and slots that steps have named. The slots are in ascending order. */
  readonly #views: number[] = [];
  readonly #seqs: number[] = [];
  readonly #slots = new Map<number, Slot>();

  constructor(options: EpochModelOptions) {
    this.#options = options;
    const first = (v: number): boolean => v === options.firstView;
    this.#model = new Interpreter({ ...FIXED, correct: options.isCorrect, first });
    this.#replicas = Array.from({ length: options.n }, (_, id) => id);
  }

  vote(r: number, vote: Statement): void {
    const { view, seq, digest } = vote;
    const { digests } = this.#slot(seq);
    include(digests, digest);
    const values = [r, view, seq, digest, this.#history(r).newViews.get(view)];
    this.#take(r, "vote", values, { Digest: digests }, () => `votes for ${statementText(vote)}`);
  }

  commit(r: number, vote: Statement): void {
    this.#certify(vote);
    this.#take(r, "commit", [r, vote.view, vote.seq, vote.digest], {}, () => `commits ${statementText(vote)}`);
    this.#mayOwe(r, vote.seq, vote.view);
  }

  decide(r: number, decision: Statement): void {
    const { view, seq, digest } = decision;
    if (this.#model.has("decided", view, seq, digest)) return;
    const values = [view, seq, digest, this.#signers("committed", decision)];
    this.#take(r, "decide", values, { Replica: this.#replicas }, () => `decides ${statementText(decision)}`);
  }

  leave(r: number, view: number, report: Report): void {
    const { reports } = this.#history(r);
    if (isSameReport(report, reports.get(view))) return; // A restarted replica signs its report again.
    reports.set(view, report);
    this.#slot(report.done);
    for (const claim of report.claims) {
      this.#slot(claim.seq);
      include(this.#views, claim.view);
    }
    const what = (): string => `leaves for view ${view} with ${reportText(report)}`;
    this.#take(r, "leave", [r, view, report], this.#domainsAbove(report.done), what);
  }

  enter(r: number, view: number, newView: NewView): void {
    const { senders, base, carried } = newView;
    for (const certificate of carried.values()) this.#certify(certificate);
    const what = (): string =>
      `enters view ${view} on the reports of [${senders.join(", ")}], with the base n${base} ` +
      `and the certificates [${[...carried.values()].map(statementText).join(", ")}]`;
    this.#take(r, "enter", [r, view, newView, this.#quorum(senders)], this.#domainsAbove(base), what);
    this.#history(r).newViews.set(view, newView);
  }

  rejoin(r: number, view: number): void {
    const history = this.#history(r);
    const newView = history.newViews.get(view);
    this.#take(r, "rejoin", [r, view, newView], { View: this.#views }, () => `rejoins in view ${view}`);
    history.rejoinedView = view;
    const { base, carried } = newView as NewView;
    for (const seq of [base, ...carried.keys()]) this.#mayOwe(r, seq, view);
  }

  hasRejoined(r: number, view: number): boolean {
    return view <= (this.#history(r).rejoinedView ?? -1);
  }

  /** Checks the premise under which the theorem `every-quorum-knows` makes a mirror's read fresh. */
  checkMark(r: number, mark: number): void {
    const history = this.#history(r);
    if (mark === history.goodMark) return;
    const owed = this.#seqsAbove(mark).find((seq) => this.#model.has("owes", r, seq, this.#options.firstView));
    if (owed !== undefined)
      this.#options.onBroken(r, "mark-covers-all", `owes n${owed}, but its read mark is n${mark}`);
    history.goodMark = mark;
  }

  /** Checks that the replica could leave with this report now. It takes no step. */
  checkReport(r: number, report: Report): void {
    const history = this.#history(r);
    if (isSameReport(report, history.goodReport)) return;
    const values = [r, Infinity, report];
    for (const seq of this.#seqsAbove(report.done)) {
      const rule = this.#model.brokenGuard("leave", values, { Slot: [seq], View: this.#slot(seq).views });
      if (rule !== undefined) this.#options.onBroken(r, rule, `owes n${seq}, but would report ${reportText(report)}`);
    }
    history.goodReport = report;
  }

  #take(r: number, action: string, values: unknown[], domains: Domains, what: () => string): void {
    const rule = this.#attempt(action, values, domains);
    if (rule !== undefined) this.#options.onBroken(r, rule, what());
  }

  /** Takes a step, or returns the guard that forbids it. */
  #attempt(action: string, values: unknown[], domains: Domains): string | undefined {
    const rule = this.#model.brokenGuard(action, values, domains);
    if (rule !== undefined) return rule;
    this.#model.apply(action, values);
    this.#options.onStep(action);
    return undefined;
  }

  /** If too few have voted, no certificate arises, and the step that needs it fails. */
  #certify(vote: Statement): void {
    const { view, seq, digest } = vote;
    if (this.#model.has("prepared", view, seq, digest)) return;
    this.#slot(seq);
    this.#attempt("certify", [view, seq, digest, this.#signers("voted", vote)], { Replica: this.#replicas });
  }

  #signers(relation: string, { view, seq, digest }: Statement): readonly number[] {
    const { isCorrect } = this.#options;
    return this.#quorum(this.#replicas.filter((p) => !isCorrect(p) || this.#model.has(relation, p, view, seq, digest)));
  }

  /** The model takes only real quorums. In place of too few members it gets all replicas, and finds the missing one. */
  #quorum(members: readonly number[]): readonly number[] {
    return new Set(members).size >= this.#options.quorum ? members : this.#replicas;
  }

  #mayOwe(r: number, seq: number, view: number): void {
    include(this.#views, view);
    include(this.#slot(seq).views, view);
    const history = this.#history(r);
    history.goodMark = undefined;
    history.goodReport = undefined;
  }

  /** No guard asks anything of a slot up to a report's `done` or a NEW-VIEW's base, so those slots are left out. */
  #domainsAbove(seq: number): Domains {
    return { Replica: this.#replicas, View: this.#views, Slot: this.#seqsAbove(seq) };
  }

  #seqsAbove(seq: number): readonly number[] {
    return this.#seqs.slice(this.#seqs.findLastIndex((other) => other <= seq) + 1);
  }

  #slot(seq: number): Slot {
    let slot = this.#slots.get(seq);
    if (slot === undefined) {
      slot = { digests: [], views: [] };
      this.#slots.set(seq, slot);
      this.#seqs.splice(this.#seqs.findLastIndex((other) => other < seq) + 1, 0, seq);
    }
    return slot;
  }

  #history(r: number): History {
    if (!this.#histories.has(r)) this.#histories.set(r, { reports: new Map(), newViews: new Map() });
    return this.#histories.get(r) as History;
  }
}
