/**
 * Implements the demo's buttons, which kill, pause, start and disconnect replicas or make them Byzantine. Only the demo
 * uses this code.
 */
import { rmSync } from "node:fs";
import { basename, join } from "node:path";
import { ENGINE_TITLES, isEngineName } from "@narses/core";
import type { ClusterConfig } from "narses";
import { LIES, type ClusterView, type DemoAction, type DemoReplica, type DemoView, type Lie } from "../gateway/api.ts";
import { HttpError } from "@narses/cli";
import { isCleared, reportsAgainst } from "./cleared-reports.ts";
import { BANKS } from "./founding.ts";
import type { ReplicaProcess } from "./replica-process.ts";

const EVENTS_KEPT_MAX = 50;

type State = { -readonly [K in keyof DemoReplica]: DemoReplica[K] };

const FAULT_DESCRIPTIONS: Readonly<Record<Lie, string>> = {
  equivocate: "now equivocates: it sends conflicting proposals and votes to different replicas",
  "forge-reply": "now forges replies: it reports to every client that its payment was refused",
  "corrupt-state": "now corrupts the state that it sends to other replicas",
};

export interface DirectorOptions {
  readonly replicas: readonly ReplicaProcess[];
  readonly cluster: ClusterConfig;
  /** Home directory of a replica. */
  readonly homeOf: (replica: number) => string;
  /** Returns what the replicas report now. */
  readonly reported: () => ClusterView;
  readonly onChange: () => void;
  /** Also prints an event on the terminal. */
  readonly happened: (text: string) => void;
}

export class Director {
  readonly #options: DirectorOptions;
  readonly #states: readonly State[];
  readonly #events: { readonly atMs: number; readonly text: string }[] = [];

  constructor(options: DirectorOptions) {
    this.#options = options;
    this.#states = options.replicas.map(({ id }) => ({ replica: id, state: "running", cutOff: false }));
  }

  view(): DemoView {
    const ids = this.#states.map(({ replica }) => replica);
    const banks = BANKS.map(({ name }, i) => ({ name, replicas: ids.filter((id) => id % BANKS.length === i) }));
    return { banks, replicas: this.#states, events: this.#events };
  }

  happened(text: string): void {
    this.#events.push({ atMs: Date.now(), text });
    if (this.#events.length > EVENTS_KEPT_MAX) this.#events.shift();
    this.#options.happened(text);
    this.#options.onChange();
  }

  /**
   * Applies an action to a replica. For "start", it resolves before the replica is ready.
   * @throws HttpError when the action is not possible in the replica's current state.
   */
  async act(replica: number, action: DemoAction): Promise<void> {
    const state = this.#states[replica];
    const process = this.#options.replicas[replica];
    if (state === undefined || process === undefined)
      throw new HttpError(404, "REPLICA_UNKNOWN", `there is no replica ${replica}`, "replica");
    const needed = action === "start" ? "killed" : action === "resume" ? "paused" : "running";
    if (state.state !== needed)
      throw new HttpError(
        409,
        "ACTION_IMPOSSIBLE",
        `replica ${replica} is ${state.state}, but this action requires it to be ${needed}`,
        "action",
      );
    if (action === "pause" && globalThis.process.platform === "win32")
      throw new HttpError(409, "ACTION_IMPOSSIBLE", "Windows cannot pause a process; cut it off instead", "action");
    switch (action) {
      case "kill":
        await this.#kill(
          state,
          process,
          `replica ${replica}${this.#role(replica)} was killed (SIGKILL, process ${process.pid})`,
        );
        return;
      case "start":
        return this.#start(state, process, {}, `replica ${replica} is back and is catching up`);
      case "pause":
      case "resume":
        process.signal(action === "pause" ? "SIGSTOP" : "SIGCONT");
        state.state = action === "pause" ? "paused" : "running";
        return this.happened(
          action === "pause"
            ? `replica ${replica}${this.#role(replica)} was paused: its process hangs`
            : `replica ${replica} was resumed`,
        );
      case "cut-off":
      case "reconnect":
        state.cutOff = action === "cut-off";
        this.#order(state, process);
        return this.happened(
          state.cutOff
            ? `replica ${replica}${this.#role(replica)} was cut off from the others`
            : `replica ${replica} is connected to the others again`,
        );
      case "be-honest":
        state.lie = undefined;
        this.#order(state, process);
        return this.happened(`replica ${replica} is honest again`);
      default:
        return this.#lie(state, process, action);
    }
  }

  /** Ends every fault. It resolves before a killed replica is ready again. */
  async reset(): Promise<void> {
    for (const each of this.#states) {
      if (each.state === "killed") await this.act(each.replica, "start");
      if (each.state === "paused") await this.act(each.replica, "resume");
      if (each.state === "running" && each.cutOff) await this.act(each.replica, "reconnect");
      if (each.state === "running" && each.lie !== undefined) await this.act(each.replica, "be-honest");
      each.pardoned = true;
    }
    this.happened("the demo was reset");
  }

  #role(replica: number): string {
    return replica === this.#options.reported().primary ? ", the primary," : "";
  }

  #order({ lie, cutOff }: State, process: ReplicaProcess): void {
    process.order({ lie, cutOff });
  }

  async #kill(state: State, process: ReplicaProcess, text: string): Promise<void> {
    state.state = "killed";
    this.happened(text);
    await process.end("SIGKILL");
    Object.assign(state, { cutOff: false, lie: undefined });
    this.#options.onChange();
  }

  #start(state: State, process: ReplicaProcess, how: { readonly rejoin?: boolean }, text: string): void {
    state.state = "starting";
    this.#options.onChange();
    process.start(how).then(
      () => {
        state.state = "running";
        this.happened(text);
      },
      (error: unknown) => {
        state.state = "killed";
        this.happened(error instanceof Error ? error.message : String(error));
      },
    );
  }

  async #lie(state: State, process: ReplicaProcess, lie: Lie): Promise<void> {
    const { engine } = this.#options.cluster;
    if (isEngineName(engine))
      throw new HttpError(
        409,
        "ACTION_IMPOSSIBLE",
        `${ENGINE_TITLES[engine]} tolerates only crashes, so the demo does not make its replicas Byzantine`,
        "action",
      );
    const other = this.#states.find((each) => each.lie !== undefined);
    if (other !== undefined) {
      const text =
        `replica ${other.replica} is already Byzantine, and this cluster tolerates only ${this.#options.cluster.f}; ` +
        "make that replica honest first";
      if (this.#states.filter((each) => each.lie !== undefined).length >= this.#options.cluster.f)
        throw new HttpError(409, "TOO_MANY_LIARS", text, "action");
    }
    state.lie = LIES.find((known) => known === lie);
    // Reports keep arriving for a while after a reset, so they are recorded only now.
    if (state.pardoned === true) state.cleared = reportsAgainst(state.replica, this.#options.reported());
    this.#deleteClearedEvidence();
    state.pardoned = false;
    this.#order(state, process);
    this.happened(`replica ${state.replica}${this.#role(state.replica)} ${FAULT_DESCRIPTIONS[lie]}`);
    if (lie === "corrupt-state") await this.#loseDisk(state.replica);
  }

  /** A replica stores only so many proofs, and would have no room for those of the next lie. */
  #deleteClearedEvidence(): void {
    for (const { name, heldBy } of this.#options.reported().evidence) {
      if (!isCleared(name, this.#states)) continue;
      for (const replica of heldBy)
        rmSync(join(this.#options.homeOf(replica), "data", "evidence", basename(name)), { force: true });
    }
  }

  /** Wipes another replica's disk. Corrupted state has an effect only when some replica needs a state transfer. */
  async #loseDisk(byzantine: number): Promise<void> {
    const { primary } = this.#options.reported();
    const victim = this.#states.find(
      ({ replica, state }) => replica !== byzantine && replica !== primary && state === "running",
    );
    const process = victim === undefined ? undefined : this.#options.replicas[victim.replica];
    if (victim === undefined || process === undefined) return;
    await this.#kill(
      victim,
      process,
      `replica ${victim.replica} lost its disk and will fetch the state from the others`,
    );
    rmSync(join(this.#options.homeOf(victim.replica), "data"), { recursive: true, force: true });
    this.#start(victim, process, { rejoin: true }, `replica ${victim.replica} runs again, with an empty disk`);
  }
}
