/**
 * A scripted cluster of real PBFT engines in minimal runtimes, with no clock and no randomness. Messages wait until the
 * script passes or drops them. Use a `Stage` for golden traces, tests from the paper and message counts. Use `simulate`
 * for timing and faults.
 */
import {
  DEFAULT_PARAMETERS,
  epoch,
  faultsTolerated,
  mintVerified,
  quorums,
  replicaId,
  requestId,
  unawaited,
  type Bundle,
  type Digest,
  type Effect,
  type EngineConfig,
  type Input,
  type Memory,
  type Parameters,
  type PeerMessage,
  type ReplicaId,
  type Signed,
  type SignedBody,
  type Signer,
  type StableCheckpoint,
} from "@narses/core";
import { GENESIS, type State } from "./app.ts";
import { Disk } from "./disk.ts";
import { type ClientKey, createKeyring, type Keyring } from "./keyring.ts";
import { MinimalRuntime, type SignedAnswer } from "./minimal-runtime.ts";

export interface Envelope {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly message: PeerMessage;
}

export interface StageOptions {
  readonly n: number;
  readonly f?: number;
  readonly parameters?: Partial<Parameters>;
  readonly mergeVotes?: boolean;
  /** If true, a checkpoint becomes durable only when the script calls `checkpointDurable`. */
  readonly holdCheckpoints?: boolean;
  /** Returns how far a starting replica can trust its vote log. By default it trusts the log completely. */
  readonly memory?: (id: ReplicaId) => Memory | undefined;
  readonly onInput?: (id: ReplicaId, input: Input) => void;
  readonly onEffect?: (id: ReplicaId, effect: Effect) => void;
  readonly onSigned?: (id: ReplicaId, signed: Signed<SignedBody>) => void;
  readonly onAnswer?: (id: ReplicaId, answer: SignedAnswer) => void;
  /** Called when a batch is assembled, so that a script can give its digest a name. */
  readonly onBatch?: (digest: Digest, bundles: readonly Bundle[]) => void;
}

/** The wall-clock time of every replica on a `Stage`. It never moves, because scripts advance only ticks. */
export const STAGE_WALL_MS = 1_700_000_000_000;

export class Stage {
  readonly options: StageOptions;
  readonly keyring: Keyring;
  readonly disks: readonly Disk[];
  /** The messages that are waiting for delivery, oldest first. */
  inFlight: Envelope[] = [];
  private readonly runtimes: (MinimalRuntime | undefined)[];
  private readonly frozen = new Map<ReplicaId, State[]>();
  /** The state after each block, by block hash. A state transfer copies from here and takes no time or messages. */
  private readonly states = new Map<Digest, State>();
  private readonly wanted = new Map<ReplicaId, StableCheckpoint>();
  private readonly client: ClientKey;
  private nextRid = 1;

  constructor(options: StageOptions) {
    this.options = options;
    this.keyring = createKeyring("stage", options.n);
    this.client = this.keyring.client(0);
    this.disks = Array.from({ length: options.n }, () => new Disk());
    this.runtimes = Array.from({ length: options.n }, () => undefined);
    for (const id of this.ids) this.start(id);
  }

  get ids(): readonly ReplicaId[] {
    return Array.from({ length: this.options.n }, (_, id) => replicaId(id));
  }

  /**
   * Returns the runtime of a replica.
   * @throws RangeError if the replica is down.
   */
  shell(id: number): MinimalRuntime {
    const runtime = this.runtimes[id];
    if (runtime === undefined) throw new RangeError(`replica ${id} is down`);
    return runtime;
  }

  isUp(id: number): boolean {
    return this.runtimes[id] !== undefined;
  }

  signer(id: number): Signer {
    return this.keyring.signer(replicaId(id));
  }

  config(id: number): EngineConfig {
    const { n, f = faultsTolerated(n), parameters } = this.options;
    return {
      self: replicaId(id),
      epoch: epoch(0),
      quorums: quorums(n, f),
      parameters: { ...DEFAULT_PARAMETERS, ...parameters },
      genesisRoot: GENESIS.hash,
    };
  }

  start(id: number): void {
    const { options } = this;
    const self = replicaId(id);
    const { toolkit } = this.keyring;
    const makeBatch: typeof toolkit.tools.makeBatch = (e, ms, bundles) => {
      const batch = toolkit.tools.makeBatch(e, ms, bundles);
      unawaited(options.onBatch?.(batch.digest, bundles));
      return batch;
    };
    const memory = options.memory?.(self);
    this.runtimes[id] = new MinimalRuntime(
      {
        ...(memory !== undefined && { memory }),
        config: this.config(id),
        toolkit: { ...toolkit, tools: { makeBatch } },
        signer: this.signer(id),
        disk: this.disks[id] as Disk,
        mergeVotes: options.mergeVotes ?? false,
        host: {
          send: (to, message) => void this.inFlight.push({ from: self, to, message }),
          answer: (_client, answer) => unawaited(options.onAnswer?.(self, answer)),
          freeze: (state) => this.freeze(self, state),
          fetch: (target) => void this.wanted.set(self, target),
          onInput: (input) => unawaited(options.onInput?.(self, input)),
          onEffect: (effect) => unawaited(options.onEffect?.(self, effect)),
          onSigned: (signed) => unawaited(options.onSigned?.(self, signed)),
          onExecuted: ({ hash }, state) => void this.states.set(hash, state),
        },
      },
      STAGE_WALL_MS,
    );
    this.settle(id);
  }

  /** Stops a replica between turns. Its log survives, and the messages that it sent stay in flight. */
  crash(id: number): void {
    this.runtimes[id] = undefined;
    this.frozen.delete(replicaId(id));
    this.wanted.delete(replicaId(id));
  }

  /** Creates a bundle of one operation from the stage's only client. */
  makeBundle(): Bundle {
    const rid = this.nextRid++;
    return this.client.makeBundle({
      ridFirst: requestId(rid),
      ackLow: 0,
      operations: [{ kind: "apply", payload: Uint8Array.of(rid & 255) }],
    });
  }

  request(id: number, bundle: Bundle): void {
    this.shell(id).request(bundle);
    this.settle(id);
  }

  input(id: number, input: Input): void {
    this.shell(id).deliver(input);
    this.settle(id);
  }

  tick(id: number, count = 1): void {
    for (let i = 0; i < count; i++) this.input(id, { type: "tick", wallMs: STAGE_WALL_MS });
  }

  /** Queues a message as if `from` had sent it. The receiver verifies it like any other message. */
  inject(from: number, to: number, message: PeerMessage): void {
    this.inFlight.push({ from: replicaId(from), to: replicaId(to), message });
  }

  /**
   * Delivers matching messages, oldest first, until none is left. This includes the matching messages that those
   * deliveries cause. Returns the number delivered.
   */
  pass(matches: (envelope: Envelope) => boolean = () => true): number {
    let delivered = 0;
    for (;;) {
      const index = this.inFlight.findIndex(matches);
      if (index < 0) return delivered;
      const [envelope] = this.inFlight.splice(index, 1) as [Envelope];
      delivered++;
      this.arrive(envelope);
    }
  }

  /** Discards all matching messages in flight, and returns their number. */
  drop(matches: (envelope: Envelope) => boolean = () => true): number {
    const before = this.inFlight.length;
    this.inFlight = this.inFlight.filter((envelope) => !matches(envelope));
    return before - this.inFlight.length;
  }

  /** Makes a replica's oldest pending checkpoint durable. Use it with `holdCheckpoints`. */
  checkpointDurable(id: number): void {
    const state = this.frozen.get(replicaId(id))?.shift();
    if (state === undefined) return;
    this.shell(id).checkpointDurable(state);
    this.settle(id);
  }

  private arrive({ from, to, message }: Envelope): void {
    if (!this.isUp(to)) return;
    const problem = this.keyring.toolkit.verifyPeer(message);
    if (problem !== undefined) return this.input(to, { type: "misbehaviour", replica: from, rejection: problem });
    this.input(to, { type: "message", from, message: mintVerified(message) });
  }

  private freeze(id: ReplicaId, state: State): void {
    if (this.options.holdCheckpoints !== true) return this.shell(id).checkpointDurable(state);
    const held = this.frozen.get(id);
    if (held === undefined) this.frozen.set(id, [state]);
    else held.push(state);
  }

  /** Runs turns, executions and state transfers until the replica is idle. */
  private settle(id: number): void {
    const runtime = this.shell(id);
    while (runtime.hasInput || runtime.hasDecided) {
      runtime.step();
      runtime.commit();
      while (runtime.hasDecided) runtime.executeNext();
      this.install(runtime, replicaId(id));
    }
  }

  private install(runtime: MinimalRuntime, id: ReplicaId): void {
    const target = this.wanted.get(id);
    const state = target === undefined ? undefined : this.states.get(target.root);
    if (target === undefined || state === undefined) return;
    this.wanted.delete(id);
    runtime.installed(state, target);
  }
}
