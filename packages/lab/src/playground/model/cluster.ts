/** Defines what a run needs to know about a protocol, and the faults that the reader can cause. */
import { type EngineStatus, TICK_MS } from "@narses/core";
import { CLIENT, type Flight, type Request, type Scenario, type Stage } from "@narses/scenarios";
import type { Chains, Content, LogEntry, Side, Wait } from "./frame.ts";

export class Faults {
  readonly ids: readonly number[];
  readonly liars: Set<number> = new Set();
  /** These replicas reach only each other and the client. */
  readonly cutOff: Set<number> = new Set();

  constructor(n: number) {
    this.ids = Array.from({ length: n }, (_, id) => id);
  }

  connects({ from, to }: Flight<unknown>): boolean {
    return from === CLIENT || to === CLIENT || this.cutOff.has(from) === this.cutOff.has(to);
  }

  /** The liars collude. They all deceive the same half of the honest replicas, which is their best chance of a fork. */
  deceives({ from, to }: Flight<unknown>): boolean {
    if (!this.liars.has(from)) return false;
    const honest = this.ids.filter((id) => !this.liars.has(id));
    return honest.indexOf(to) >= honest.length / 2;
  }
}

export interface Cluster<M = unknown> {
  /** A sketch has no client, no closed form and no known quorums, and its liars are fixed. */
  readonly protocol: "PBFT" | "Raft" | "sketch";
  readonly words: { readonly view: string; readonly leader: string };
  readonly stage: Stage<M>;
  readonly faults: Faults;
  /** Lets `faults` decide which messages are lost or altered, in place of the rules that a story has set. */
  applyFaults(): void;
  submit(request: Request, ids: readonly number[]): void;
  read(flight: Flight<M>): Content;
  /** Returns the view of PBFT, or the term of Raft. */
  viewOf(id: number, status: EngineStatus): number;
  log(id: number): readonly LogEntry[];
  waits(status: EngineStatus): readonly Wait[];
  /** Describes the timer that the reader can fire, if one runs. */
  timerOf(id: number, status: EngineStatus): string | undefined;
  /** Says why a replica has moved to its present view, in words that come before "moves to view 1". */
  causeOfView?(id: number, status: EngineStatus): string | undefined;
  /** Returns the replicas that stand behind what `id` has executed in a slot. */
  quorum(id: number, slot: number): readonly number[];
  /** Returns the histories that part in this slot. */
  chains?(slot: number, sides: readonly Side[]): Chains;
}

export interface Opening {
  readonly cluster: Cluster;
  /** Plays a tour. It calls `chapter` with the text for the steps that follow, and last with the conclusion. */
  readonly script?: (chapter: (text: string) => void) => void;
}

export interface Setup {
  readonly name: string;
  /** The text of the menu. */
  readonly label: string;
  readonly title: string;
  readonly story?: Scenario;
  readonly sites?: readonly string[];
  readonly question: () => string;
  readonly open: () => Opening;
}

export const describeTimer = ({ timer }: EngineStatus): string | undefined =>
  timer === undefined || timer.ticksLeft <= 0 ? undefined : `Its timer has ${timer.ticksLeft * TICK_MS} ms`;

export const requestContent = (value: string): Content => ({
  kind: "REQUEST",
  label: `REQUEST ${value}`,
  purpose: "The client asks the cluster to execute a request.",
  phase: "other",
  value,
});
