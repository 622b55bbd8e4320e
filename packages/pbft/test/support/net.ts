/**
 * A cluster of real engines on a network that is measured in ticks, with no signatures and instant disks. A test
 * decides how long each message takes or whether it is lost, which replicas are down, and what a faulty replica sends.
 */
import {
  claimsOf,
  compactContents,
  mintVerified,
  receiversOfVotes,
  replicaId,
  type Effect,
  type EngineConfig,
  type EngineStatus,
  type Input,
  type Memory,
  type OrderingEngine,
  type OwnMessage,
  type Parameters,
  type PeerMessage,
  type ReplicaId,
  type SeqNum,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type View,
} from "@narses/core";
import { createEngine } from "../../src/index.ts";
import { bundle, digestOf, EPOCH, recoveredOf, rootOf, tools, under, WALL_MS } from "./helpers.ts";
import type { ReleaseName } from "../../../../test/support/old-parameters.ts";

/** Returns the ticks that a message takes, or undefined if it is lost. */
export type Delay = (at: {
  readonly from: number;
  readonly to: number;
  readonly tick: number;
  readonly message: PeerMessage;
}) => number | undefined;

export interface NetOptions {
  readonly release?: ReleaseName;
  readonly n?: number;
  readonly f?: number;
  readonly parameters?: Partial<Parameters>;
  readonly delay?: Delay;
  /** Milliseconds by which a replica's wall clock is off. */
  readonly clock?: (id: number) => number;
  /** Ticks that the disk of a replica takes for a checkpoint. */
  readonly checkpointTicks?: (id: number) => number;
}

const TICK_MS = 10;
const TRANSFER_TICKS = 4;

export class Net {
  tick = 0;
  readonly engines: OrderingEngine[];
  readonly down = new Set<number>();
  readonly effects: { readonly id: number; readonly tick: number; readonly effect: Effect }[] = [];
  /** Each replica's `execute` effects, in order. */
  readonly executed: readonly Extract<Effect, { type: "execute" }>[][];
  delay: Delay;
  private readonly options: NetOptions;
  /** The state transfer under way, by replica. */
  private readonly transfers = new Map<number, { readonly target: StableCheckpoint; readonly at: number }>();
  private readonly arrivals = new Map<number, { readonly to: number; readonly input: Input }[]>();

  constructor(options: NetOptions = {}) {
    const { n = 4 } = options;
    this.options = options;
    this.delay = options.delay ?? (() => 1);
    this.executed = Array.from({ length: n }, () => []);
    this.engines = Array.from({ length: n }, (_, id) => createEngine(this.configOf(id), tools));
    this.engines.forEach((_, id) => this.input(id, { type: "start", wallMs: this.wallMs(id) }));
  }

  /** Restarts replica `id` with an empty disk, as a rejoin. */
  rejoin(id: number, more: Partial<Memory> = {}): void {
    this.transfers.delete(id);
    this.executed[id]?.splice(0);
    const memory = { nonce: digestOf(`nonce ${this.tick}`), lost: { view: undefined }, ...more };
    this.engines[id] = createEngine(this.configOf(id), tools, { ...recoveredOf(0), memory });
    this.input(id, { type: "start", wallMs: this.wallMs(id) });
  }

  get ids(): readonly number[] {
    return this.engines.map((_, id) => id);
  }

  view(id: number): View {
    return this.status(id).view;
  }

  status(id: number): EngineStatus {
    return (this.engines[id] as OrderingEngine).status();
  }

  /** Delivers a client's bundle to these replicas, by default to all. */
  request(name: string, ids: readonly number[] = this.ids): void {
    for (const id of ids) this.input(id, { type: "request", bundle: mintVerified(bundle(name)) });
  }

  /** Whether replica `id` has executed this bundle. */
  has(id: number, name: string): boolean {
    return (
      this.executed[id]?.some(({ batch }) => batch?.bundles.some((b) => b.digest === bundle(name).digest)) ?? false
    );
  }

  /** Lets time pass; stops early when `until` holds. Returns the ticks it took. */
  run(ticks: number, until: () => boolean = () => false): number {
    for (let passed = 0; passed < ticks; passed++) {
      if (until()) return passed;
      this.tick++;
      for (const { to, input } of this.arrivals.get(this.tick) ?? []) this.input(to, input);
      this.arrivals.delete(this.tick);
      for (const [id, { target, at }] of [...this.transfers]) if (at <= this.tick) this.install(id, target);
      for (const id of this.ids) this.input(id, { type: "tick", wallMs: this.wallMs(id) });
    }
    return ticks;
  }

  send(from: number, to: number, message: PeerMessage): void {
    const wait = this.delay({ from, to, tick: this.tick, message });
    if (wait === undefined) return;
    this.schedule(Math.max(1, wait), to, { type: "message", from: replicaId(from), message: mintVerified(message) });
  }

  private schedule(ticks: number, to: number, input: Input): void {
    const at = this.tick + ticks;
    this.arrivals.set(at, [...(this.arrivals.get(at) ?? []), { to, input }]);
  }

  private configOf(id: number): EngineConfig {
    const { n = 4, f, parameters, release = "current" } = this.options;
    return under(release).configOf(id, n, { statusIntervalTicks: 5, ...parameters }, f);
  }

  private wallMs(id: number): number {
    return WALL_MS + this.tick * TICK_MS + (this.options.clock?.(id) ?? 0);
  }

  input(id: number, first: Input): void {
    const inputs: Input[] = [first];
    for (let input = inputs.shift(); input !== undefined; input = inputs.shift()) {
      if (this.down.has(id)) return;
      if (input.type === "message" && this.engines[id]?.screen(input.message) !== undefined) continue;
      const effects = this.engines[id]?.step(input) ?? [];
      const votes = effects.flatMap((e) => (e.type === "vote" ? [e.vote] : []));
      if (votes.length > 0)
        inputs.push(this.broadcast(id, { type: "votes", epoch: EPOCH, sender: replicaId(id), votes }));
      for (const effect of effects) {
        this.effects.push({ id, tick: this.tick, effect });
        inputs.push(...this.perform(replicaId(id), effect));
      }
    }
  }

  /** Signs a message, sends it to every other replica, and returns it as an `own` input. */
  private broadcast(
    id: number,
    body: SignedBody,
    batch?: Extract<PeerMessage, { type: "pre-prepare" }>["batch"],
  ): Input {
    const signed = { body, bytes: new Uint8Array(4) };
    const message = { type: body.type, signed, ...(batch && { batch }) } as PeerMessage;
    const receivers =
      body.type === "votes" ? receiversOfVotes(body.votes, this.ids.length, this.configOf(id).parameters) : "all";
    for (const to of receivers === "all" ? this.ids : receivers) if (to !== id) this.send(id, to, message);
    return { type: "own", signed: signed as OwnMessage };
  }

  private perform(id: ReplicaId, effect: Effect): readonly Input[] {
    const head = { epoch: EPOCH, sender: id };
    const sign = <B extends SignedBody>(body: B): Signed<B> => ({ body, bytes: new Uint8Array(4) });
    switch (effect.type) {
      case "pre-prepare":
        return [
          this.broadcast(
            id,
            { ...head, type: "pre-prepare", view: effect.view, seq: effect.seq, digest: effect.digest },
            effect.batch,
          ),
        ];
      case "checkpoint":
        return [this.broadcast(id, { ...head, type: "checkpoint", seq: effect.seq, root: effect.root })];
      case "view-change": {
        const { view, stable, prepared, done } = effect;
        const contents =
          done === undefined ? { stable, prepared } : compactContents({ done, claims: claimsOf(prepared) });
        return [this.broadcast(id, { ...head, type: "view-change", view, ...contents })];
      }
      case "new-view": {
        const prePrepares = effect.proposals.map(({ seq, digest }) =>
          sign({ ...head, type: "pre-prepare" as const, view: effect.view, seq, digest }),
        );
        return [
          this.broadcast(id, {
            ...head,
            type: "new-view",
            view: effect.view,
            viewChanges: effect.viewChanges,
            prePrepares,
            ...(effect.certificates && { certificates: effect.certificates }),
          }),
        ];
      }
      case "send":
        for (const to of effect.to === "all" ? this.ids : [effect.to]) if (to !== id) this.send(id, to, effect.message);
        return [];
      case "send-decisions":
        for (const { seq, certificate, batch } of this.executed[id] ?? []) {
          if (seq >= effect.first && seq <= effect.last)
            this.send(id, effect.to, { type: "decision", certificate, batch });
        }
        return [];
      case "transfer":
        this.transfers.set(id, { target: effect.target, at: this.tick + TRANSFER_TICKS });
        return [];
      case "execute":
        return this.execute(id, effect, effect.seq);
      default:
        return [];
    }
  }

  private execute(id: number, effect: Extract<Effect, { type: "execute" }>, seq: SeqNum): readonly Input[] {
    this.executed[id]?.push(effect);
    const done: Input = { type: "executed", seq, obsolete: [] };
    if (!effect.checkpoint) return [done];
    const durable: Input = { type: "checkpointed", seq, root: rootOf(seq) };
    const takes = this.options.checkpointTicks?.(id) ?? 0;
    if (takes === 0) return [done, durable];
    this.schedule(takes, id, durable);
    return [done];
  }

  /** Installs the state of a certified checkpoint from any replica that has executed that far. */
  private install(id: number, stable: StableCheckpoint): void {
    const donor = this.executed.find((list) => list.some(({ seq }) => seq === stable.seq));
    if (donor === undefined) throw new RangeError(`nobody executed the certified checkpoint ${stable.seq}`);
    this.transfers.delete(id);
    const covered = donor.filter(({ seq }) => seq <= stable.seq);
    this.executed[id]?.splice(0, Infinity, ...covered);
    const obsolete = covered.flatMap(({ batch }) => batch?.bundles.map(({ digest }) => digest) ?? []);
    this.input(id, { type: "transferred", stable, obsolete });
  }

  /**
   * Checks safety: no two replicas have executed different batches in one slot.
   * @throws RangeError otherwise.
   */
  agree(): void {
    const decided = new Map<number, string>();
    for (const list of this.executed)
      for (const { seq, certificate } of list) {
        if ((decided.get(seq) ?? certificate.digest) !== certificate.digest)
          throw new RangeError(`two digests are executed at ${seq}`);
        decided.set(seq, certificate.digest);
      }
  }
}
