/**
 * Runs one round of a Twins scenario. The engines run in minimal runtimes, some of them twice under one key, and a
 * partition splits them in two. There is no clock and no randomness. The leader is given, and messages are delivered
 * until none is left.
 *
 * Between rounds, every node restarts from its disk. A replica must survive a crash at any time, so this does not
 * weaken the adversary's attack on agreement. It also reduces the cluster's state to the contents of its disks, which
 * can be copied and compared.
 */
import {
  DEFAULT_PARAMETERS,
  epoch,
  mintVerified,
  primaryOf,
  quorums,
  rejection,
  requestId,
  todaysSwitches,
  view,
  type Effect,
  type EngineConfig,
  type Parameters,
  type PeerMessage,
  type ReplicaId,
  type Signer,
  type StableCheckpoint,
} from "@narses/core";
import { GENESIS } from "../../packages/simulator/src/engine/app.ts";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";
import { agreementOracle } from "../../packages/simulator/src/oracles/agreement.ts";
import type { Oracle } from "../../packages/simulator/src/oracles/oracle.ts";
import { stateOracle } from "../../packages/simulator/src/oracles/state.ts";
import { MinimalRuntime } from "../../packages/simulator/src/engine/minimal-runtime.ts";
import { Violation } from "../../packages/simulator/src/base/violation.ts";
import { type Crypto, cryptoOf } from "./crypto.ts";
import { type Disks, type Node, nodesOf, type TwinsShape } from "./nodes.ts";

/** One round of a scenario. */
export interface Round {
  /** Bit i is set if node i is on the second side. */
  readonly partition: number;
  /**
   * The round's leader. Each node that is not in one of its views moves towards the next one, as far as the protocol
   * allows (see `elect`).
   */
  readonly leader: number;
}

/** A small log, so that checkpoints and truncation happen within a few rounds. */
export const CHECKPOINT_INTERVAL = 2;
/** Short timeouts without backoff. A round lasts `ROUND_TICKS`, which is too short for a view change to time out. */
const PARAMETERS: Parameters = {
  ...DEFAULT_PARAMETERS,
  checkpointInterval: CHECKPOINT_INTERVAL,
  logWindow: 4,
  pipelineDepth: 2,
  statusIntervalTicks: 2,
  viewChangeTimeoutTicks: 8,
  backoffExponentMax: 0,
};
/**
 * A round lasts three STATUS intervals. A message that may still have been in transit at the second STATUS is resent at
 * the third (see `isSettling` and `mayResend` in the engine's status.ts).
 */
const ROUND_TICKS = 3 * PARAMETERS.statusIntervalTicks;
/** The base wall-clock time. Each node adds its index, so twins propose different batches for the same requests. */
const WALL_MS = 1_700_000_000_000;
/** The maximum number of messages in a round. More count as a message storm and fail the round. */
const MESSAGES_MAX = 20_000;
/** The maximum number of view changes in one election. Nodes in different views first have to join each other. */
const ELECTION_VIEWS_MAX = 16;

export interface RoundResult {
  readonly disks: Disks;
  readonly violation: Violation | undefined;
  /** The highest slot that any correct node executed. */
  readonly executed: number;
}

interface Flight {
  readonly from: Node;
  readonly to: Node;
  readonly message: PeerMessage;
}

class Cluster {
  readonly disks: Disks;
  executed = 0;
  private messages = 0;
  private electing = false;
  private readonly shape: TwinsShape;
  private readonly nodes: readonly Node[];
  private readonly round: Round;
  private readonly crypto: Crypto;
  /** Each node's view, and whether the node is active in it. */
  private readonly views: { view: number; active: boolean }[] = [];
  private readonly runtimes: MinimalRuntime[] = [];
  private readonly inFlight: Flight[] = [];
  /** The state transfers requested by replicas that are too far behind to replay. */
  private readonly wanted: { readonly node: Node; readonly target: StableCheckpoint }[] = [];
  private readonly oracles: readonly Oracle[] = [agreementOracle(), stateOracle()];

  constructor(shape: TwinsShape, disks: Disks, round: Round, nodes: readonly Node[]) {
    this.shape = shape;
    this.nodes = nodes;
    this.round = round;
    const own = [...disks];
    for (const { index } of nodes) own[index] = (disks[index] as Disk).copy();
    this.disks = own;
    this.crypto = cryptoOf(shape.n);
    this.remember();
    for (const node of nodes) {
      const { forgets } = shape.bug ?? {};
      const disk = this.disks[node.index] as Disk;
      if (forgets !== undefined) disk.withLog(disk.records.filter(({ type }) => !forgets.includes(type)));
      this.runtimes[node.index] = this.makeRuntime(node);
    }
  }

  /** Shows the oracles what correct nodes decided in earlier rounds, so that this round cannot contradict it. */
  private remember(): void {
    for (const node of this.nodes) {
      const disk = this.disks[node.index] as Disk;
      if (node.twin) continue;
      // The blocks below a transferred state are holes in the array, which `forEach` skips.
      disk.blocks.slice(1).forEach((block) => {
        for (const oracle of this.oracles) oracle.onExecuted?.(node, block, disk.snapshot);
      });
      for (const record of disk.records)
        if (record.type === "committed")
          for (const oracle of this.oracles) oracle.onEffect?.(node, { type: "persist", record, lazy: true });
    }
  }

  private config(id: ReplicaId): EngineConfig {
    const { n, bug, classic = false } = this.shape;
    const strong = bug?.quorum ?? quorums(n).strong;
    return {
      self: id,
      epoch: epoch(0),
      quorums: { ...quorums(n), strong },
      parameters: { ...PARAMETERS, ...todaysSwitches(), compactViewChange: !classic },
      genesisRoot: GENESIS.hash,
    };
  }

  private makeRuntime(node: Node): MinimalRuntime {
    const disk = this.disks[node.index] as Disk;
    const runtime: MinimalRuntime = new MinimalRuntime(
      {
        config: this.config(node.id),
        toolkit: this.crypto.keyring.toolkit,
        signer: this.crypto.signers[node.id] as Signer,
        disk,
        mergeVotes: true,
        host: {
          send: (to, message) => this.send(node, to, message),
          answer: () => undefined,
          fetch: (target) => void this.wanted.push({ node, target }),
          freeze: (state) => runtime.checkpointDurable(state),
          onInput: () => undefined,
          onEffect: (effect) => this.onEffect(node, effect),
          onSigned: () => undefined,
          onExecuted: (block, state) => {
            if (node.twin) return;
            this.executed = Math.max(this.executed, state.seq);
            for (const oracle of this.oracles) oracle.onExecuted?.(node, block, state);
          },
        },
      },
      WALL_MS + node.index,
    );
    const { view: recovered, active } = runtime.status();
    this.views[node.index] = { view: recovered, active };
    return runtime;
  }

  private onEffect(node: Node, effect: Effect): void {
    if (effect.type === "view-left" || effect.type === "view-entered")
      this.views[node.index] = { view: effect.view, active: effect.type === "view-entered" };
    if (!node.twin) for (const oracle of this.oracles) oracle.onEffect?.(node, effect);
  }

  private side(node: Node): number {
    return (this.round.partition >> node.index) & 1;
  }

  /** Queues a message for the nodes with the id `to` that are on the sender's side of the partition. */
  private send(from: Node, to: ReplicaId, message: PeerMessage): void {
    if (this.electing && this.isLostInElection(to, message)) return;
    for (const target of this.nodes)
      if (target.id === to && this.side(target) === this.side(from)) this.inFlight.push({ from, to: target, message });
  }

  private settle(node: Node): void {
    const runtime = this.runtimes[node.index] as MinimalRuntime;
    while (runtime.hasInput || runtime.hasDecided) {
      runtime.step();
      runtime.commit();
      while (runtime.hasDecided) runtime.executeNext();
    }
  }

  private pass(): void {
    const { keyring, genuine } = this.crypto;
    for (let i = 0; i < this.inFlight.length; i++) {
      const { from, to, message } = this.inFlight[i] as Flight;
      if (++this.messages > MESSAGES_MAX)
        throw new Violation("liveness", "twins", `more than ${MESSAGES_MAX} messages in one round`);
      const runtime = this.runtimes[to.index] as MinimalRuntime;
      const problem = genuine.has(message) ? undefined : keyring.toolkit.verifyPeer(message);
      if (problem !== undefined) runtime.deliver({ type: "misbehaviour", replica: from.id, rejection: problem });
      else {
        genuine.add(message);
        runtime.deliver({ type: "message", from: from.id, message: mintVerified(message) });
      }
      this.settle(to);
    }
    this.inFlight.length = 0;
  }

  private tick(count: number): void {
    for (let i = 0; i < count; i++) {
      for (const node of this.nodes) {
        this.runtimes[node.index]?.deliver({ type: "tick", wallMs: WALL_MS + node.index });
        this.settle(node);
      }
      this.pass();
      this.transfer();
    }
  }

  /** Performs the requested state transfers. Any node on the same side that holds the certified state is a donor. */
  private transfer(): void {
    for (const { node, target } of this.wanted.splice(0)) {
      const donor = this.nodes.find(
        (other) => this.side(other) === this.side(node) && this.disks[other.index]?.snapshot.head === target.root,
      );
      const state = donor === undefined ? undefined : this.disks[donor.index]?.snapshot;
      if (state === undefined) continue;
      this.runtimes[node.index]?.installed(state, target);
      this.settle(node);
    }
    this.pass();
  }

  /**
   * Returns whether to drop a message during an election. A primary that is to be skipped must not receive the
   * VIEW-CHANGEs for its view. STATUS is dropped so that no node learns of views while they change.
   */
  private isLostInElection(to: ReplicaId, message: PeerMessage): boolean {
    if (message.type === "status") return true;
    return (
      message.type === "view-change" &&
      to !== this.round.leader &&
      to === primaryOf(message.signed.body.view, this.shape.n)
    );
  }

  private viewOf(node: Node): { readonly view: number; readonly active: boolean } {
    return this.views[node.index] as { view: number; active: boolean };
  }

  private primaryOfNode(node: Node): ReplicaId {
    return primaryOf(view(this.viewOf(node).view), this.shape.n);
  }

  /**
   * Moves the nodes to a view of the round's leader. Each node suspects its primary, and then times out on the
   * following primaries until the leader is next. The rules of PBFT still hold, so a node without a quorum of
   * VIEW-CHANGEs keeps waiting. A side without a quorum therefore advances by at most one view.
   */
  private elect(): void {
    this.electing = true;
    for (let tries = 0; tries < ELECTION_VIEWS_MAX; tries++) {
      const moved = this.nodes.filter((node) => this.primaryOfNode(node) !== this.round.leader && this.leaveView(node));
      if (moved.length === 0) break;
      this.pass();
    }
    this.electing = false;
  }

  private leaveView(node: Node): boolean {
    const runtime = this.runtimes[node.index] as MinimalRuntime;
    const before = this.viewOf(node);
    if (before.active)
      runtime.deliver({
        type: "misbehaviour",
        replica: this.primaryOfNode(node),
        rejection: rejection("EQUIVOCATION", "the round has another leader"),
      });
    else
      for (let ticks = 0; ticks < PARAMETERS.viewChangeTimeoutTicks; ticks++)
        runtime.deliver({ type: "tick", wallMs: WALL_MS + node.index });
    this.settle(node);
    return this.viewOf(node).view !== before.view;
  }

  /** @param ordinal the id of the round's request. No disk may know it yet. */
  run(ordinal: number): void {
    for (const node of this.nodes) this.settle(node);
    this.pass();
    this.elect();
    this.pass();
    const bundle = this.crypto.keyring.client(0).makeBundle({
      ridFirst: requestId(ordinal),
      ackLow: 0,
      operations: [{ kind: "apply", payload: Uint8Array.of(ordinal) }],
    });
    for (const node of this.nodes) {
      this.runtimes[node.index]?.request(bundle);
      this.settle(node);
    }
    this.pass();
    // Allow time for retransmission, so that a node can ask its side for messages that it missed.
    this.tick(ROUND_TICKS);
  }
}

/**
 * Runs one round from a copy of `disks`. An exception in any node is a violation, because a twin runs correct code.
 * @param nodes the nodes that take part. No message crosses a partition, so its two sides can be run separately.
 */
export function runRound(
  shape: TwinsShape,
  disks: Disks,
  round: Round,
  ordinal: number,
  nodes: readonly Node[] = nodesOf(shape),
): RoundResult {
  let cluster: Cluster | undefined;
  let violation: Violation | undefined;
  try {
    cluster = new Cluster(shape, disks, round, nodes);
    cluster.run(ordinal);
  } catch (error) {
    violation =
      error instanceof Violation
        ? error
        : new Violation("crash", "engine", error instanceof Error ? error.message : String(error), { cause: error });
  }
  return { disks: cluster?.disks ?? disks, violation, executed: cluster?.executed ?? 0 };
}
