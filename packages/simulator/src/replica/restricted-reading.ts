/**
 * Plays the clients' part in a run that restricts reading. The scripted clients prove their keys. An outsider, whose
 * key is not admitted, keeps trying to read, and the run fails if a correct replica serves it.
 */
import { encodePayload } from "@narses/wire";
import type { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { keyProver, PROOF_CALL_ID, type KeyProver } from "../clients/key-prover.ts";
import { memberOf } from "../epochs/changes.ts";
import type { Accepted } from "../links/client-transport.ts";
import { CLIENT_ENDPOINT, type World } from "../world.ts";
import { OUTSIDER, type ClusterSetup } from "./cluster-setup.ts";
import type { ReplicaNode } from "./replica-node.ts";
import { errorCodeOf } from "./replies.ts";

const ATTEMPT_MEAN_US = 150_000;
const REPLAY_PROBABILITY = 0.2;
/** The probability that the outsider proves its key on a connection. Otherwise it stays anonymous. */
const PROOF_PROBABILITY = 0.7;

const READS: readonly (readonly [method: string, params: unknown])[] = [
  ["head", {}],
  ["block", { seq: 1 }],
  ["prove", { key: "count" }],
  ["app-query", { question: null }],
  ["read", { question: encodePayload(null), full: true }],
];

export class RestrictedReading {
  private readonly world: World;
  private readonly setup: ClusterSetup;
  private readonly random: Random;

  constructor(world: World, setup: ClusterSetup) {
    this.world = world;
    this.setup = setup;
    this.random = world.random.split("outsider");
  }

  /** Returns the prover for a connection of the client with this index. */
  proverFor(client: number, node: ReplicaNode, link: Accepted | undefined): KeyProver {
    const { cryptography, clusterId } = this.setup;
    const { plan, administrator } = this.world;
    const own = cryptography.signingKey(`client ${client}`);
    // A user's application does not know the administrator, who therefore connects with the key of the replica.
    const isOperator = plan.reads !== undefined && client === administrator?.options.index;
    return keyProver({
      key: isOperator ? node.options.signingKey : own,
      actsAs: own,
      clusterId,
      networkKey: memberOf(cryptography, node.id, node.options.key).networkKey,
      call: (id, method, params) => this.send(client, node, link, this.encodeCall(id, method, params)),
    });
  }

  /** Connects the outsider to a replica instance that has begun to listen. */
  connectOutsider(node: ReplicaNode): void {
    const { world, random } = this;
    const { epoch } = node;
    // Only the built-in counter is sure to refuse the outsider.
    if (node.byzantine || epoch === undefined || world.plan.reads !== undefined) return;
    let isOpen = true;
    const link = node.accept("outsider", {
      deliver: (frame) => {
        const decoded = this.setup.rosters.of(epoch).codec.decodeToClient(frame);
        this.judge(node, epoch, decoded);
        world.network.send(node.options.index, CLIENT_ENDPOINT + OUTSIDER, frame.length, () => prover?.(decoded));
      },
      closed: () => {
        isOpen = false;
      },
    });
    const prover = random.chance(PROOF_PROBABILITY) ? this.proverFor(OUTSIDER, node, link) : undefined;
    let attempts = 0;
    const attempt = (): void => {
      if (!isOpen) return;
      // The reply to another client's bundle would reveal its results.
      const replayed = this.isRestricted(epoch) && random.chance(REPLAY_PROBABILITY) ? world.bundles.at(-1) : undefined;
      this.send(OUTSIDER, node, link, replayed?.bytes ?? this.encodeCall(++attempts, ...random.pick(READS)));
      if (!world.healed) world.scheduler.after(random.exponential(ATTEMPT_MEAN_US), attempt);
    };
    attempt();
  }

  /** An instance follows the newest configuration that it knows, which may be later than its own epoch. */
  private isRestricted(epoch: number): boolean {
    return this.world.book.all.slice(epoch).every(({ reads }) => reads !== undefined);
  }

  private judge(node: ReplicaNode, epoch: number, decoded: Parameters<KeyProver>[0]): void {
    if (!decoded.ok || !this.isRestricted(epoch)) return;
    // The first replica to complete a link knows the next configuration before the world's book does.
    if (node.epochs.known.current.cluster.reads === undefined) return;
    const { world } = this;
    const message = decoded.value;
    if (message.type === "refused" || (message.type === "call-result" && message.id === PROOF_CALL_ID)) return;
    if (message.type === "call-result" && !message.ok) {
      if (errorCodeOf(message.value) === "ACCESS_DENIED")
        world.features?.occurred("restricted reading", world.book.ofNode(epoch));
      return;
    }
    const detail = `${node.name} sent a ${message.type} to a key that may not read in epoch ${epoch}`;
    world.failure ??= new Violation("safety", "outsider", detail);
  }

  private encodeCall(id: number, method: string, params: unknown): Uint8Array {
    return this.setup.rosters.of(0).codec.encodeClient({ type: "call", id, method, params: encodePayload(params) });
  }

  private send(client: number, node: ReplicaNode, link: Accepted | undefined, frame: Uint8Array): void {
    this.world.network.send(CLIENT_ENDPOINT + client, node.options.index, frame.length, () => link?.receive(frame));
  }
}
