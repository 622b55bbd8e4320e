/**
 * A minimal replica runtime around a PBFT engine. Like the production runtime, each turn steps the engine over its
 * inputs, makes the records durable, and then signs and sends. The replica's own messages return as inputs of the next
 * turn. Decided slots are executed one at a time between turns. The runtime has no clock, so its host (the simulator or
 * a `Stage`) decides when each step happens.
 */
import {
  assert,
  inSendingOrder,
  isOutgoing,
  mintVerified,
  replicaId,
  seal,
  seqNum,
  type Bundle,
  type ClientId,
  type Effect,
  type EngineConfig,
  type EngineStatus,
  type Input,
  type Memory,
  type OrderingEngine,
  type Outcome,
  type PeerMessage,
  type Recovered,
  type ReplicaId,
  type SeqNum,
  type Signed,
  type SignedBody,
  type Signer,
  type StableCheckpoint,
  type Unsealed,
  type View,
  type VoteFrame,
} from "@narses/core";
import { createEngine } from "@narses/pbft";
import { type Answer, answerTo, execute, isObsolete, type SimBlock, type State } from "./app.ts";
import type { CrashKind, Disk } from "./disk.ts";
import type { Toolkit } from "./keyring.ts";
import type { Random } from "../base/random.ts";

export interface SignedAnswer {
  readonly answer: Answer;
  readonly outcome: Signed<Outcome>;
  /** The sender's view. It is only a hint. */
  readonly view: View;
}

/** The services and observers that a host gives to the runtime. */
export interface RuntimeHost {
  send(to: ReplicaId, message: PeerMessage): void;
  answer(client: ClientId, answer: SignedAnswer): void;
  /** Asks the host to store the state of a checkpoint. The host calls `checkpointDurable` when it is on disk. */
  freeze(state: State): void;
  /** Reports that the epoch is over. Its last slot is certified and the state is durable. */
  ended?(): void;
  /** Asks the host for the state of a stable checkpoint. The host calls `installed` when it is on disk. */
  fetch(target: StableCheckpoint): void;
  onInput(input: Input): void;
  /** Called before the effect is carried out. */
  onEffect(effect: Effect): void;
  onSigned(signed: Signed<SignedBody>): void;
  onExecuted(block: SimBlock, state: State): void;
}

export interface MinimalRuntimeOptions {
  readonly config: EngineConfig;
  readonly toolkit: Toolkit;
  readonly signer: Signer;
  readonly disk: Disk;
  readonly host: RuntimeHost;
  /** If true, all votes of a turn share a frame. Otherwise each vote has its own. */
  readonly mergeVotes: boolean;
  /** How far the vote log can be trusted. If this is absent, the log is trusted and no peer is asked. */
  readonly memory?: Memory;
}

/** The maximum number of inputs in one turn. */
export const TURN_INPUTS_MAX = 64;

type Action = Exclude<Effect, { type: "vote" | "persist" }> | VoteFrame;

export class MinimalRuntime {
  readonly disk: Disk;
  readonly engine: OrderingEngine;
  private readonly options: MinimalRuntimeOptions;
  /** Only whole replicas can fetch a bundle that a proposal names by digest, so here no bundle counts as large. */
  private readonly sending: EngineConfig;
  private state: State;
  private readonly own: Input[] = [];
  private readonly inbox: Input[] = [];
  private staged: readonly Effect[] = [];
  /** The decided slots that wait for execution, in order. */
  private readonly decided: Extract<Effect, { type: "execute" }>[] = [];
  /** The engine's view, kept until it changes, because the status is expensive to compute. */
  private view: View | undefined;
  private transferring = false;
  private lastSlotReported = false;
  /** The unexecuted bundles that the engine holds. The runtime reports to the engine when they become obsolete. */
  private readonly admitted = new Map<string, Bundle>();

  /**
   * Creates the engine from the contents of the disk.
   * @throws InvariantViolation if the log contradicts itself.
   */
  constructor(options: MinimalRuntimeOptions, wallMs: number) {
    this.options = options;
    this.sending = { ...options.config, parameters: { ...options.config.parameters, largeBundleBytes: Infinity } };
    this.disk = options.disk;
    this.state = options.disk.snapshot;
    const { records } = options.disk;
    const { seq, head } = this.state;
    const fresh = records.length === 0 && seq === 0;
    const { memory } = options;
    const recovered: Recovered = { records: [...records], executedSeq: seq, ...(memory !== undefined && { memory }) };
    this.engine = createEngine(
      options.config,
      options.toolkit.tools,
      fresh && memory === undefined ? undefined : recovered,
    );
    this.own.push({ type: "start", wallMs });
    this.reportLastSlot();
    // Report the durable checkpoint again, so that the engine can sign it again.
    if (seq > 0) this.own.push({ type: "checkpointed", seq, root: head });
    // The replica may have died after the last checkpoint of its epoch but before it moved to the next epoch.
    if (seq === this.lastSlot && this.engine.status().stableSeq === seq) options.host.ended?.();
  }

  get busy(): boolean {
    return this.staged.length > 0;
  }

  /** True if the staged turn must be synced to disk before its effects are carried out. */
  get needsSync(): boolean {
    return this.staged.some((effect) => effect.type === "persist" && !effect.lazy);
  }

  get hasInput(): boolean {
    return this.own.length > 0 || this.inbox.length > 0;
  }

  get stateNow(): State {
    return this.state;
  }

  status(): EngineStatus {
    return this.engine.status();
  }

  deliver(input: Input): void {
    this.inbox.push(input);
  }

  /** Takes a client's bundle. An executed bundle is answered from the session, and any other goes to the engine. */
  request(bundle: Bundle): void {
    if (!this.options.toolkit.verifyBundle(bundle)) return;
    const held = answerTo(this.state, bundle);
    if (held !== undefined) return this.answer(bundle.client, held);
    this.deliver({ type: "request", bundle: mintVerified(bundle) });
  }

  /** Steps the engine over the inputs of one turn. The effects are only staged until `commit`. */
  step(): void {
    const effects: Effect[] = [];
    for (let taken = 0; taken < TURN_INPUTS_MAX; taken++) {
      const input = this.own.shift() ?? this.inbox.shift();
      if (input === undefined) break;
      if (!this.admit(input)) continue;
      this.options.host.onInput(input);
      effects.push(...this.engine.step(input));
    }
    this.staged = effects;
    if (effects.some(({ type }) => type === "view-left" || type === "view-entered")) this.view = undefined;
  }

  /** Makes the staged records durable with one sync, and then carries out the other effects. */
  commit(): void {
    const effects = this.staged;
    this.staged = [];
    this.persist(effects);
    for (const effect of effects) this.options.host.onEffect(effect);
    for (const action of actionsOf(effects, this.options)) this.perform(action);
  }

  /**
   * Crashes at a random point in the staged turn. That point is before the sync, between two sends after the sync, or
   * between any two effects (as in a runtime that syncs each record separately). The host sees every effect up to the last
   * sync, as it does in a whole turn.
   */
  crash(kind: CrashKind, random: Random): void {
    const effects = this.staged;
    this.staged = [];
    const model = random.pick(["before-sync", "after-sync", "record-by-record"] as const);
    if (model === "after-sync") {
      this.persist(effects);
      for (const effect of effects) this.options.host.onEffect(effect);
      const actions = actionsOf(effects, this.options);
      for (const action of actions.slice(0, random.int(0, actions.length))) this.perform(action);
    } else if (model === "record-by-record") {
      const unseen: Effect[] = [];
      for (const effect of effects.slice(0, random.int(0, effects.length))) {
        unseen.push(effect);
        if (effect.type === "persist") this.disk.append(effect.record);
        else {
          this.disk.sync();
          for (const durable of unseen.splice(0)) this.options.host.onEffect(durable);
          for (const action of actionsOf([effect], this.options)) this.perform(action);
        }
      }
    } else {
      for (const effect of effects) if (effect.type === "persist") this.disk.append(effect.record);
    }
    this.disk.crash(kind, random);
  }

  get hasDecided(): boolean {
    return this.decided.length > 0;
  }

  /** Executes the next decided slot. */
  executeNext(): void {
    const next = this.decided.shift();
    if (next !== undefined) this.execute(next);
  }

  /** Reports that the state passed to `RuntimeHost.freeze` is on disk. */
  checkpointDurable(state: State): void {
    this.disk.saveSnapshot(state);
    this.own.push({ type: "checkpointed", seq: state.seq, root: state.head });
  }

  /** Replaces the replica's state with the transferred state of a stable checkpoint. */
  installed(state: State, stable: StableCheckpoint): void {
    this.transferring = false;
    this.state = state;
    this.disk.saveSnapshot(state);
    this.reportLastSlot();
    this.own.push({ type: "transferred", stable, obsolete: this.takeObsolete(state) });
  }

  private takeObsolete(state: State): Bundle["digest"][] {
    const obsolete = [...this.admitted.values()].filter((bundle) => isObsolete(state, bundle));
    for (const bundle of obsolete) this.admitted.delete(bundle.digest);
    return obsolete.map(({ digest }) => digest);
  }

  private get lastSlot(): SeqNum | undefined {
    return this.state.endings[this.options.config.epoch]?.last;
  }

  /**
   * Notifies the engine of the epoch's last slot. This must come before any other input about the state that names that
   * slot. The `due` input makes the engine fill the remaining slots even if no client submits anything.
   */
  private reportLastSlot(): void {
    const seq = this.lastSlot;
    if (seq === undefined || this.lastSlotReported) return;
    this.lastSlotReported = true;
    this.own.push({ type: "last-slot", seq }, { type: "due", atMs: 0 });
  }

  private admit(input: Input): boolean {
    const bundle =
      input.type === "request"
        ? input.bundle
        : input.type === "message" && input.message.type === "forward"
          ? input.message.bundle
          : undefined;
    if (bundle === undefined) return true;
    if (isObsolete(this.state, bundle)) return false;
    this.admitted.set(bundle.digest, bundle);
    return true;
  }

  private persist(effects: readonly Effect[]): void {
    let eager = false;
    for (const effect of effects) {
      if (effect.type !== "persist") continue;
      this.disk.append(effect.record);
      eager ||= !effect.lazy;
    }
    if (eager) this.disk.sync();
    else this.disk.flush();
  }

  private perform(action: Action): void {
    switch (action.type) {
      case "votes":
      case "pre-prepare":
      case "checkpoint":
      case "view-change":
      case "new-view":
        return this.signAndSend(action);
      case "send":
        return this.broadcast(action.message, action.to);
      case "send-decisions":
        return this.sendDecisions(action.to, action.first, action.last);
      case "execute":
        this.decided.push(action);
        return;
      case "truncate":
        this.disk.truncate(action.seq);
        if (action.seq === this.lastSlot) this.options.host.ended?.();
        return;
      case "transfer":
        // The engine asked before it could know that a transfer had just finished. The production runtime would have
        // treated the request as a later target of that transfer.
        if (this.own.some(({ type }) => type === "transferred")) return;
        this.decided.length = 0;
        // If a transfer is already running, let it finish and ignore the later target.
        if (!this.transferring) this.options.host.fetch(action.target);
        this.transferring = true;
        return;
      case "diverged":
      case "memory":
      case "rejected":
      case "view-entered":
      case "view-left":
      case "clock-off":
        return; // These effects are only observations, and the host has seen them.
    }
  }

  private sign<B extends SignedBody>(body: B): Signed<B> {
    const signed = this.options.signer.sign(body);
    this.options.host.onSigned(signed);
    return signed;
  }

  private signAndSend(unsealed: Unsealed): void {
    const { signed, message, to } = seal(unsealed, this.sending, { sign: (body) => this.sign(body) });
    assert(message !== undefined, "a proposal must have a payload: only a new-view may re-propose the null batch");
    for (const receiver of to === "all" ? [to] : to) this.broadcast(message, receiver);
    this.own.push({ type: "own", signed });
  }

  private broadcast(message: PeerMessage, to: ReplicaId | "all"): void {
    if (to !== "all") return this.options.host.send(to, message);
    const { self, quorums } = this.options.config;
    for (let id = 0; id < quorums.n; id++) if (id !== self) this.options.host.send(replicaId(id), message);
  }

  private sendDecisions(to: ReplicaId, first: SeqNum, last: SeqNum): void {
    for (let seq: number = first; seq <= last; seq++) {
      const block = this.disk.blocks[seq];
      if (block?.certificate === undefined) return;
      this.options.host.send(to, { type: "decision", certificate: block.certificate, batch: block.batch });
    }
  }

  private execute(effect: Extract<Effect, { type: "execute" }>): void {
    const { block, state } = execute(this.state, effect.seq, effect.batch, effect.certificate);
    this.state = state;
    this.disk.blocks[effect.seq] = block;
    this.options.host.onExecuted(block, state);
    this.reportLastSlot();
    this.own.push({ type: "executed", seq: seqNum(effect.seq), obsolete: this.takeObsolete(state) });
    for (const bundle of block.batch?.bundles ?? []) {
      const answer = answerTo(state, bundle);
      if (answer !== undefined) this.answer(bundle.client, answer);
    }
    if (effect.checkpoint) this.options.host.freeze(state);
  }

  private answer(client: ClientId, answer: Answer): void {
    const { epoch, self } = this.options.config;
    const outcome = this.sign({ type: "outcome", epoch, sender: self, seq: answer.seq, block: answer.block });
    this.view ??= this.engine.status().view;
    this.options.host.answer(client, { answer, outcome, view: this.view });
  }
}

/**
 * Returns the effects other than `persist`, in the order of the production runtime. Without `mergeVotes`, each effect
 * is treated as a turn of its own.
 */
function actionsOf(effects: readonly Effect[], { config, mergeVotes }: MinimalRuntimeOptions): readonly Action[] {
  const actions: Action[] = [];
  for (const turn of mergeVotes ? [effects] : effects.map((effect) => [effect])) {
    for (const effect of turn) if (!isOutgoing(effect) && effect.type !== "persist") actions.push(effect);
    actions.push(...inSendingOrder(turn.filter(isOutgoing), config.quorums.n));
  }
  return actions;
}
