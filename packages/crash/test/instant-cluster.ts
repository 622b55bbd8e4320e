/** Three engines whose messages arrive at once, each with a wall clock that a test can set. */
import { type Effect, type Input, mintVerified, type SeqNum, TICK_MS } from "@narses/core";
import { createEngine as createPaxos } from "../../paxos/src/index.ts";
import { createEngine as createRaft } from "../../raft/src/index.ts";
import type { CrashProtocol } from "../src/index.ts";
import { Driver, type Execution } from "./driver.ts";
import { bundle, configOf, digestOf, toolsOf, WALL_MS } from "./makers.ts";

type Create = (id: number) => Driver<CrashProtocol>["engine"];

export const BOTH: readonly (readonly [string, Create])[] = [
  ["Raft", (id) => createRaft(configOf(id, 3), toolsOf()) as ReturnType<Create>],
  ["Multi-Paxos", (id) => createPaxos(configOf(id, 3), toolsOf()) as ReturnType<Create>],
];

const IDS = [0, 1, 2];

const execute = ({ seq, checkpoint }: Execution): readonly Input<CrashProtocol>[] => [
  { type: "executed", seq, obsolete: [] },
  ...(checkpoint ? [{ type: "checkpointed" as const, seq, root: digestOf(`root ${seq}`) }] : []),
];

export class InstantCluster {
  readonly drivers: readonly Driver<CrashProtocol>[];
  /** How far each wall clock was set ahead. The monotonic clock does not show this. */
  readonly setMs = [0, 0, 0];
  /** How far both clocks of each replica have run ahead. */
  readonly driftMs = [0, 0, 0];
  /** The replicas that neither send nor receive. */
  readonly cut = new Set<number>();
  /** The targets that each replica has asked to fetch. */
  readonly transfers: Extract<Effect, { type: "transfer" }>["target"][][] = [[], [], []];
  #nowMs = 0;
  #requests = 0;

  constructor(create: Create) {
    this.drivers = IDS.map((id) => new Driver(create(id), { execute }));
    for (const driver of this.drivers) driver.start();
    this.pass(40);
  }

  at(id: number): Driver<CrashProtocol> {
    return this.drivers[id] as Driver<CrashProtocol>;
  }

  get leader(): number {
    return IDS.findIndex((id) => this.at(id).engine.status().peers !== undefined);
  }

  executed(id: number): SeqNum {
    return this.at(id).engine.status().executedSeq;
  }

  /** Returns how far the latest time that any replica has executed is ahead of the true time. */
  get aheadMs(): number {
    const times = this.drivers.flatMap(({ executions }) => executions.map(({ batch }) => batch?.timestampMs ?? 0));
    return Math.max(...times) - WALL_MS - this.#nowMs;
  }

  /** Gives a new request to every replica that is not cut off and has no transfer. */
  submit(): void {
    const request = mintVerified(bundle(`request ${this.#requests++}`));
    for (const id of IDS)
      if (!this.cut.has(id) && this.transfers[id]?.length === 0) this.step(id, { type: "request", bundle: request });
  }

  pass(ticks: number): void {
    for (let i = 0; i < ticks; i++) {
      this.#nowMs += TICK_MS;
      for (const id of IDS) {
        const monotonicMs = this.#nowMs + (this.driftMs[id] ?? 0);
        this.step(id, { type: "tick", monotonicMs, wallMs: WALL_MS + monotonicMs + (this.setMs[id] ?? 0) });
      }
    }
  }

  step(id: number, input: Input<CrashProtocol>): void {
    const queue = this.at(id)
      .step(input)
      .map((effect) => ({ from: id, effect }));
    for (const { from, effect } of queue) {
      if (effect.type === "transfer") this.transfers[from]?.push(effect.target);
      if (effect.type !== "send" || effect.to === "all" || this.cut.has(from) || this.cut.has(effect.to)) continue;
      const { to, message } = effect;
      for (const next of this.at(to).from(from, message)) queue.push({ from: to, effect: next });
    }
  }
}
