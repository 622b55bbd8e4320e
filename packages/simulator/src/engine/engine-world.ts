/**
 * A simulated cluster of engines in minimal runtimes. Messages travel as values and disks are lists. It is synchronous
 * and several times faster than a cluster of whole replicas.
 */
import type { Bundle, ClientId, EngineConfig, PeerMessage, ReplicaId, StableCheckpoint } from "@narses/core";
import { mintVerified, REPLICAS_MAX } from "@narses/core";
import type { Outgoing } from "../adversaries/policy.ts";
import { GENESIS, type SimBlock, type State } from "./app.ts";
import { isChecked } from "../faults/budget.ts";
import { speedOf } from "../faults/terrain.ts";
import { FORGED_REPLY } from "../coverage/catalogue.ts";
import type { SimClient } from "../clients/client.ts";
import type { EpochBook } from "../epochs/book.ts";
import { EngineChanges } from "../epochs/engine-changes.ts";
import { liveConfig } from "../epochs/live-config.ts";
import { EngineNode } from "./engine-node.ts";
import { createKeyring, type Keyring } from "./keyring.ts";
import type { SimNode } from "../node.ts";
import { drawNextParameters, type RunPlan } from "../options.ts";
import type { Random } from "../base/random.ts";
import type { SignedAnswer } from "./minimal-runtime.ts";
import { CLIENT_ENDPOINT, type Seat, World } from "../world.ts";

/** The nominal size of every message on a link with limited bandwidth. */
const MESSAGE_BYTES = 400;

/** Returns plausible but wrong results. All Byzantine replicas return the same ones. */
const falsifyResult = (result: string): string =>
  result
    .split(" ")
    .map((word) => {
      const [rid, count] = word.split(":");
      return `${rid}:${Number(count) + 1 || 1}`;
    })
    .join(" ");

export class EngineWorld extends World {
  readonly keyring: Keyring;
  /** The states of correct replicas at checkpoints, by root. */
  private readonly states = new Map<string, State>();
  private readonly byNode = new Map<SimNode, EngineNode>();

  private readonly changes: EngineChanges;

  constructor(plan: RunPlan) {
    const book: { of?: EpochBook } = {};
    // A later epoch may have more replicas than the first.
    const keyring = createKeyring(`seed ${plan.seed}`, REPLICAS_MAX, (epoch, id) => book.of?.of(epoch)?.members[id]);
    super(plan, keyring.toolkit);
    book.of = this.book;
    this.keyring = keyring;
    this.changes = new EngineChanges(this, (random, current) => drawNextParameters(random, current, plan));
  }

  configOf({ id }: EngineNode, epoch: number): EngineConfig {
    const { number, quorums, parameters, root, base, firstView } = this.book.of(epoch) ?? this.book.current;
    return {
      self: id,
      epoch: number,
      quorums,
      parameters,
      genesisRoot: root ?? GENESIS.hash,
      baseSeq: base,
      firstView,
    };
  }

  protected makeNode({ index, id, name, key, fault }: Seat): SimNode {
    const random = this.random.split(`node ${name}`);
    const { clockSkewMaxMs, checkpointMeanUs, mergeVotes } = this.plan;
    const node: EngineNode = new EngineNode(
      {
        index,
        id,
        name,
        key,
        fault,
        byzantine: !isChecked(fault),
        mergeVotes,
        ...speedOf(this.plan, id),
        checkpointMeanUs,
        signer: this.keyring.signer(id, key),
        config: liveConfig(
          id,
          () => this.book.ofNode(this.byNode.get(node)?.epoch),
          () => GENESIS.hash,
        ),
        clockOffsetMs: random.int(-clockSkewMaxMs, clockSkewMaxMs) / 2,
      },
      this,
      random,
    );
    this.byNode.set(node, node);
    return node;
  }

  // ── epochs ──

  changeCluster(random: Random): void {
    this.changes.propose(random);
  }

  isIn({ id, options }: EngineNode, epoch: number): boolean {
    return this.book.of(epoch)?.members[id] === options.key;
  }

  get lastEpoch(): number {
    return this.book.current.number;
  }

  onEnded(_node: EngineNode, epoch: number, state: State): void {
    this.enter(this.changes.after(epoch, state));
  }

  payload(client: number, variant: number, i: number): Uint8Array {
    return Uint8Array.of(client & 255, variant, i & 255);
  }

  /** Passes a message through the sender's policies, if any, and sends it to every visible node with the id `to`. */
  route(from: EngineNode, to: ReplicaId, message: PeerMessage): void {
    let out: readonly Outgoing[] = [{ to, message }];
    for (const policy of from.policies) out = out.flatMap((one) => policy.outgoing?.(one) ?? [one]);
    for (const one of out) {
      for (const target of this.byNode.values()) {
        if (target.id === one.to && target.id !== from.id && this.sees(from, target))
          this.transmit(from, target, one.message);
      }
    }
  }

  private transmit(from: EngineNode, to: EngineNode, message: PeerMessage): void {
    this.counters.messages++;
    const { epoch } = from;
    this.network.send(from.options.index, to.options.index, MESSAGE_BYTES, () => {
      // Connections close when an epoch ends.
      if (!to.up || to.epoch !== epoch) return;
      const problem = this.toolkit.verifyPeer(message);
      if (problem !== undefined) return to.deliver({ type: "misbehaviour", replica: from.id, rejection: problem });
      for (const policy of to.policies) if (policy.incoming?.(from.id, message) === false) return;
      to.deliver({ type: "message", from: from.id, message: mintVerified(message) });
    });
  }

  routeAnswer(from: EngineNode, client: ClientId, answer: SignedAnswer): void {
    const target = this.clients.find((c) => c.options.key.id === client) ?? this.owners.get(client);
    if (target === undefined) return;
    // A Byzantine replica lies to clients too.
    const isByzantine = from.byzantine && from.policies.length > 0;
    if (isByzantine) this.coverage.sometimes(FORGED_REPLY);
    const sent: SignedAnswer = isByzantine
      ? { ...answer, answer: { ...answer.answer, result: falsifyResult(answer.answer.result) } }
      : answer;
    this.network.send(from.options.index, CLIENT_ENDPOINT + target.options.index, MESSAGE_BYTES, () =>
      target.onAnswer(from.id, sent),
    );
  }

  get clientBytes(): undefined {
    return undefined;
  }

  sendBundle(client: SimClient, to: ReplicaId, bundle: Bundle): void {
    for (const node of this.byNode.values()) {
      if (node.id !== to) continue;
      this.network.send(CLIENT_ENDPOINT + client.options.index, node.options.index, MESSAGE_BYTES, () => {
        if (!node.up) return;
        node.runtime?.request(bundle);
        node.wake();
      });
    }
  }

  protected reportConnection(node: SimNode, replica: ReplicaId, connected: boolean): void {
    this.byNode.get(node)?.deliver({ type: "peer", replica, connected });
  }

  override onExecuted(node: SimNode, block: SimBlock, state?: State): void {
    if (
      !node.byzantine &&
      state !== undefined &&
      block.header.seq % this.book.at(block.header.seq).parameters.checkpointInterval === 0
    )
      this.states.set(block.hash, state);
    super.onExecuted(node, block, state);
  }

  stateAt({ root }: StableCheckpoint): State | undefined {
    return this.states.get(root);
  }

  onStart(node: EngineNode): void {
    this.started(node, node.disk);
  }

  onTurn(node: EngineNode): void {
    this.turned(node, node.disk);
  }
}
