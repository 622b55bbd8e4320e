/**
 * The interface of a Byzantine policy. A Byzantine replica is a correct engine whose messages pass through policies,
 * each of which may drop, alter, redirect or add messages. A policy can sign only with its own key, but may replay
 * anything that it has seen.
 */
import type {
  Bundle,
  EngineConfig,
  EngineStatus,
  Input,
  PeerMessage,
  ReplicaId,
  Signer,
  StateMessage,
} from "@narses/core";
import { replicaId } from "@narses/core";
import type { Toolkit } from "../engine/keyring.ts";
import type { Random } from "../base/random.ts";
import type { Conspiracy } from "./conspiracy.ts";

export interface Outgoing {
  readonly to: ReplicaId;
  readonly message: PeerMessage;
}

export interface Powers {
  readonly self: ReplicaId;
  readonly config: EngineConfig;
  readonly random: Random;
  readonly signer: Signer;
  readonly toolkit: Toolkit;
  /** Returns the status of the replica's own engine, or undefined while it is down. */
  status(): EngineStatus | undefined;
  /** Returns the status of every running correct replica, for an adversary that sees everything. */
  observe(): readonly { readonly id: ReplicaId; readonly status: EngineStatus }[];
  /** The bundles that clients have submitted so far. These are the only valid operations that a policy can propose. */
  readonly bundles: readonly Bundle[];
  readonly conspiracy: Conspiracy;
}

export interface Policy {
  readonly name: string;
  /** Returns the messages to send instead of `out`. */
  outgoing?(out: Outgoing): readonly Outgoing[];
  /** Sees every verified incoming message. Returning false hides the message from the engine. */
  incoming?(from: ReplicaId, message: PeerMessage): boolean;
  /** Returning false hides a client's bundle from the engine. It must draw nothing. Only whole replicas call it. */
  request?(bundle: Bundle): boolean;
  /** Returns the state-transfer messages to send instead of `message`. Only whole replicas call it. */
  state?(to: ReplicaId, message: StateMessage): readonly StateMessage[];
  /** Returns unsolicited messages, once per tick. They also pass through every policy's `outgoing`. */
  tick?(): readonly Outgoing[];
  /** Called after the messages from `tick` have been sent. */
  ticked?(): void;
}

export type PolicyFactory = (powers: Powers) => Policy;

/** Returns whether the policy keeps an input from its own engine. */
export function hides(policy: Policy, input: Input): boolean {
  if (input.type === "request") return policy.request?.(input.bundle) === false;
  return input.type === "message" && policy.incoming?.(input.from, input.message) === false;
}

export const othersOf = ({ self, config }: Powers): readonly ReplicaId[] =>
  Array.from({ length: config.quorums.n }, (_, id) => replicaId(id)).filter((id) => id !== self);

/** Addresses a message to every other replica. */
export const toAll = (powers: Powers, message: PeerMessage): readonly Outgoing[] =>
  othersOf(powers).map((to) => ({ to, message }));

/** Returns a random non-empty subset of the other replicas. Where possible it is a proper subset. */
export function randomSide(powers: Powers): ReadonlySet<ReplicaId> {
  const others = powers.random.shuffle(othersOf(powers));
  return new Set(others.slice(0, Math.max(1, powers.random.int(1, Math.max(1, others.length - 1)))));
}
