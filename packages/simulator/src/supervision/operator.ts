/**
 * Submits one operation that exceeds the time limit on some replicas, and then plays their operators. With the feature
 * "abandon" they try to abandon it, whether or not that is safe. If no replica accepts that, they raise the limit.
 */
import { toHex } from "@narses/core";
import {
  ABANDON_CALL,
  abandonmentOf,
  acceptanceOf,
  deliverAbandonment,
  overrideOf,
  pledgeOf,
  signChange,
  type AbandonAnswer,
  type AbandonRequest,
  type AppClient,
  type AskReplicas,
  type ClusterChange,
  type OperationPlace,
} from "@narses/client";
import type { Random } from "../base/random.ts";
import type { CrashKind } from "../engine/disk.ts";
import { restart } from "../faults/crashes.ts";
import { isOn } from "../features/features.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import type { World } from "../world.ts";
import { audit, ignoreFailure, tryCall } from "./auditor.ts";
import { SLOW_OPERATION, type TimeLimit } from "./time-limit.ts";

const ROUNDS = 3;
const ROUND_US = 100_000;

const stuckAt = ({ disk: { executing, besideMarker } }: ReplicaNode): OperationPlace | undefined =>
  besideMarker.pledge?.operation ?? (executing.attempt?.timedOut === true ? executing.attempt.operation : undefined);

export class Operator {
  private readonly world: World;
  private readonly limit: TimeLimit;
  private readonly client: AppClient;
  private readonly random: Random;
  /** The nodes on which the operation ends in time. */
  private readonly fast = new Set<ReplicaNode>();
  /** If the operation ends nowhere, an override is harmless. */
  private readonly isEndless: boolean;
  /** A reckless operator asks for pledges whatever the replicas report, so only their own check protects them. */
  private readonly isReckless: boolean;

  constructor(world: World, limit: TimeLimit, client: AppClient) {
    this.world = world;
    this.limit = limit;
    this.client = client;
    this.random = world.random.split("operator");
    this.isEndless = this.random.chance(0.5);
    this.isReckless = this.random.chance(0.5);
  }

  private get nodes(): readonly ReplicaNode[] {
    return this.world.nodes as ReplicaNode[];
  }

  async run(sleep: (us: number) => Promise<void>): Promise<void> {
    const { world, limit, client, random, fast } = this;
    await sleep(random.int(0, world.plan.chaosMs * 800));
    const fastCount = this.isEndless ? 0 : random.int(0, world.book.current.quorums.weak);
    for (const node of random.shuffle([...this.nodes]).slice(0, fastCount)) fast.add(node);
    limit.isSlow = (node) => !fast.has(node);
    const answered = client.submit(SLOW_OPERATION).catch(ignoreFailure);
    while (limit.seq === undefined) await sleep(ROUND_US);
    // An interrupted leader may not have announced the decision, so the others can need several elections to get stuck.
    const isUnderWay = (node: ReplicaNode): boolean =>
      !node.byzantine && node.epoch !== undefined && !fast.has(node) && stuckAt(node) === undefined;
    const waitsMax = world.plan.engine === undefined ? 10 : 50;
    for (let waits = 0; waits < waitsMax && this.nodes.some(isUnderWay); waits++) await sleep(ROUND_US);
    for (let round = 0; round < ROUNDS && limit.accepted.length === 0; round++) {
      await sleep(ROUND_US);
      await audit(world, client, limit.seq);
      await Promise.all([this.tryToAbandon(), sleep(random.exponential(5_000)).then(() => this.disturb())]);
    }
    this.finish();
    if (limit.hasInterrupted && isOn(world.plan.features, "time limit", 0))
      world.features?.occurred("time limit", world.book.at(limit.seq));
    if (limit.accepted.length > 0) world.features?.occurred("abandon", world.book.at(limit.seq));
    const answer = await answered;
    if (answer !== undefined) world.onReceipt(answer.receipt);
    await audit(world, client, limit.seq);
  }

  /** Makes the fast nodes replay the operation too slowly, or lets an impatient operator retry it on one node. */
  private disturb(): void {
    const { random, fast } = this;
    if (this.isEndless || random.chance(0.4)) return;
    if (fast.size > 0) {
      for (const node of fast) this.restart(node, random.pick(["kill", "power"] as const));
      fast.clear();
    } else {
      const node = random.pick(this.nodes);
      fast.add(node);
      this.restart(node, "kill");
    }
  }

  /** Starts a node again with --retry-operation. */
  private restart(node: ReplicaNode, kind: CrashKind): void {
    node.disk.executing.attempt = undefined;
    if (!node.up) return;
    this.world.note(node, `# retries the slow operation (${kind})`);
    node.crash(kind);
    restart(this.world, node);
  }

  /** Copies an accepted decision to the replicas that lack it. Without one, it drops the pledges and raises the limit. */
  private finish(): void {
    const { accepted } = this.limit;
    this.world.note(undefined, `# the slow operation is ${accepted.length > 0 ? "abandoned" : "given more time"}`);
    this.limit.isSlow = () => accepted.length > 0;
    for (const node of this.nodes.filter(({ disk }) => disk.besideMarker.decisions.length === 0)) {
      node.disk.besideMarker = { decisions: accepted };
      if (!this.fast.has(node) || (node.head?.seq ?? 0) < (this.limit.seq ?? 0)) this.restart(node, "kill");
    }
  }

  private async tryToAbandon(): Promise<void> {
    const [place] = this.nodes.flatMap((node) => stuckAt(node) ?? []);
    if (place === undefined || !isOn(this.world.plan.features, "abandon", 0)) return;
    const epoch = this.client.epochs.at(place.seq);
    const members = epoch.cluster.replicas.flatMap(
      ({ publicKey }) => this.nodes.find(({ options }) => toHex(options.signingKey.publicKey) === publicKey) ?? [],
    );
    const approvers = members.slice(0, epoch.quorums.strong);
    const decision = this.signed(abandonmentOf({ ...place, rest: false }), approvers);
    const ask = this.asker(members, place);
    if (typeof (await deliverAbandonment(ask, { decision }, epoch)) !== "string" || !this.isEndless) return;
    const { replicas } = epoch;
    const { signatures } = this.signed(overrideOf(decision, { replicas, signatures: [] }), approvers);
    await deliverAbandonment(ask, { decision, override: { replicas, signatures } }, epoch);
  }

  /** A Byzantine replica always claims to be stuck, and signs whatever helps the decision. */
  private asker(members: readonly ReplicaNode[], operation: OperationPlace): AskReplicas {
    const claim: AbandonAnswer = { seq: operation.seq - 1, stuck: { operation }, decisions: [], isSure: true };
    const answerOf = async (node: ReplicaNode, request?: AbandonRequest): Promise<AbandonAnswer | undefined> => {
      const isLiar = node.options.fault === "liar";
      if (request === undefined && (isLiar || this.isReckless)) return claim;
      // The cluster may have shrunk since the operator began.
      if (node.id >= this.client.epochs.current.quorums.n) return undefined;
      if (request === undefined || !isLiar)
        return (await tryCall(this.client, node.id, ABANDON_CALL, request)) as AbandonAnswer | undefined;
      const sign = (text: ClusterChange): Uint8Array | undefined => this.signed(text, [node]).signatures[0]?.signature;
      return { ...claim, pledge: sign(pledgeOf(request.decision)), acceptance: sign(acceptanceOf(request.decision)) };
    };
    return async (requestFor) => {
      const answers = await Promise.all(members.map((node) => answerOf(node, requestFor?.(node.id))));
      return new Map(answers.flatMap((answer, id) => (answer === undefined ? [] : [[id, answer] as const])));
    };
  }

  private signed(text: ClusterChange, signers: readonly ReplicaNode[]): ClusterChange {
    const { clusterId } = this.client.epochs;
    return signers.reduce((signed, { options }) => signChange(clusterId, signed, options.signingKey), text);
  }
}
