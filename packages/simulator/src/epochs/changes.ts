/**
 * Reconfigures a cluster of whole replicas. It draws a reconfiguration, has the members sign it and submits it. It also
 * starts the joining replicas, which wait until they are admitted.
 */
import {
  epoch,
  replicaId,
  toHex,
  type ClusterConfig,
  type Digest,
  type Parameters,
  type ReplicaId,
  type ReplicaInfo,
  type SigningKey,
} from "@narses/core";
import { changeTo, configDigestOf, signChange, withPredecessor, type ClusterChange } from "@narses/client";
import { encodePayload } from "@narses/wire";
import type { Cryptography } from "../replica/cryptography.ts";
import { isOn, parametersIn, readsIn } from "../features/features.ts";
import type { SimNode } from "../node.ts";
import type { RunPlan } from "../options.ts";
import type { Random } from "../base/random.ts";
import type { Scheduler } from "../base/scheduler.ts";
import type { Administrator } from "./administrator.ts";
import type { EpochBook } from "./book.ts";
import { drawAgain, drawChange, type Draft, type DraftLimits } from "./draw.ts";
import type { Rosters } from "./rosters.ts";

/** Returns the name of a founding replica's key. */
export const firstKey = (id: number): string => `replica ${id}`;

/** The number of correct founding replicas that are never removed. A returning replica must find a peer it knows. */
const ANCHORS = 2;
const START_MEAN_US = 200_000;

export interface ChangesWorld {
  readonly plan: RunPlan;
  readonly book: EpochBook;
  readonly nodes: readonly SimNode[];
  readonly scheduler: Scheduler;
  readonly administrator: Administrator | undefined;
  addNode(id: ReplicaId, suffix: string, fault: "none", key: string): SimNode;
  note(who: SimNode | undefined, text: string): void;
}

export interface ChangesOptions {
  readonly clusterId: Digest;
  readonly cryptography: Cryptography;
  readonly rosters: Rosters;
  /** The version of the application's rules that an upgrade asks for. */
  readonly appVersion: number;
  readonly drawParameters: (random: Random, current: Parameters) => Parameters;
}

/** Returns a replica's entry in the configuration. The network is simulated, so the address is never used. */
export function memberOf(cryptography: Cryptography, id: ReplicaId, key: string): ReplicaInfo {
  const hex = ({ publicKey }: SigningKey): string => toHex(publicKey);
  return {
    id,
    publicKey: hex(cryptography.replicaKey(key)),
    networkKey: hex(cryptography.replicaKey(`${key}, network`)),
    addresses: [`/ip4/192.0.2.${id + 1}/tcp/7100`],
  };
}

/** Starts a joining replica some time after the reconfiguration was requested. It waits until it is admitted. */
export function startLater(world: ChangesWorld, random: Random, id: ReplicaId, key: string): void {
  const node = world.addNode(id, key.slice(key.indexOf(".")), "none", key);
  world.scheduler.after(random.exponential(START_MEAN_US), () => node.start());
}

export function draftLimits(
  world: ChangesWorld,
  drawParameters: DraftLimits["drawParameters"],
  largeSteps = false,
): DraftLimits {
  const { members } = world.book.current;
  const nodeAt = (memberId: number): SimNode | undefined =>
    world.nodes.find((node) => node.options.key === members[memberId]);
  const sound = members
    .map((_, memberId) => memberId)
    .filter((memberId) => members[memberId] === firstKey(memberId) && nodeAt(memberId)?.options.fault === "none");
  return {
    largeSteps,
    crashOnly: world.plan.engine !== undefined,
    replicasMax: 13,
    drawParameters,
    isFaulty: (memberId) => nodeAt(memberId)?.options.fault !== "none",
    faultsToCome: world.plan.wipes,
    stays: (memberId) => sound.slice(0, ANCHORS).includes(memberId),
  };
}

export class Changes {
  private readonly world: ChangesWorld;
  private readonly options: ChangesOptions;
  private keysIssued = 0;

  constructor(world: ChangesWorld, options: ChangesOptions) {
    this.world = world;
    this.options = options;
  }

  /**
   * Submits a random reconfiguration, if the draw finds one that the cluster can tolerate.
   * @param leaver the id of a founder that is replaced before anything else changes, if that is possible.
   */
  propose(random: Random, leaver?: number): void {
    const {
      world,
      options: { rosters, clusterId, cryptography, appVersion },
    } = this;
    const { current } = world.book;
    const { features, upgrade } = world.plan;
    const upgrades = upgrade === true || isOn(features, "upgrade", current.number + 1);
    const limits = draftLimits(world, this.options.drawParameters, true);
    const isLeaverPresent = leaver !== undefined && current.members[leaver] === firstKey(leaver);
    const exchange = isLeaverPresent ? drawChange(random, current, limits, leaver) : undefined;
    const drawn = exchange ?? drawAgain(() => drawChange(random, current, limits));
    const unchanged: Draft = { ...current, kind: "other parameters", newMemberIds: [] };
    const draft = drawn ?? (upgrades ? unchanged : undefined);
    if (draft === undefined) return;
    const keys = new Map(draft.newMemberIds.map((memberId) => [memberId, `replica ${memberId}.${++this.keysIssued}`]));
    const now = rosters.of(current.number).cluster;
    const replicas = Array.from({ length: draft.quorums.n }, (_, id) => {
      const key = keys.get(id);
      return key === undefined ? (now.replicas[id] as ReplicaInfo) : memberOf(cryptography, replicaId(id), key);
    });
    const next: ClusterConfig = {
      ...now,
      epoch: epoch(now.epoch + 1),
      f: draft.quorums.f,
      parameters: parametersIn(features, now.epoch + 1, draft.parameters),
      reads: world.plan.reads ?? readsIn(features, now.epoch + 1),
      replicas,
      ...(upgrades && { appVersion }),
    };
    const signers = [...random.shuffle([...current.members]).slice(0, current.quorums.strong), ...keys.values()];
    const change = signers.reduce<ClusterChange>(
      (signed, key) => signChange(clusterId, signed, cryptography.replicaKey(key)),
      now.replicas.length === 1 ? withPredecessor(changeTo(next), configDigestOf(now)) : changeTo(next),
    );
    world.note(undefined, `# an administrator asks for epoch ${next.epoch}: ${draft.kind}`);
    world.administrator?.change(encodePayload(change));
    for (const [memberId, key] of keys) startLater(world, random, replicaId(memberId), key);
  }
}
