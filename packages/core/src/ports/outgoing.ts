/**
 * Turns an engine's effects into the messages that a replica sends. The runtime, the simulator and the benchmarks all
 * use it, so they cannot differ in what is signed, in which order it leaves, or who receives it.
 *
 * Nothing here writes to a disk. The caller must make a turn's records durable before it seals that turn's messages.
 */
import type { AnyProtocol } from "../protocol/any-protocol.ts";
import type { EngineConfig } from "../config/config.ts";
import type { Effect } from "./effect.ts";
import type { ReplicaId } from "../protocol/ids.ts";
import { votesPerFrameMax } from "../protocol/message-limits.ts";
import type { Batch, Bundle, PeerMessage, PrePrepare, Signed, Vote } from "../protocol/messages.ts";
import type { Signer } from "./ports.ts";
import type { OwnMessage } from "./protocol.ts";
import { claimsOf, compactContents } from "../protocol/report.ts";
import { receiversOfVotes } from "../protocol/vote-route.ts";

type SignedType = "pre-prepare" | "checkpoint" | "view-change" | "new-view";
type OutgoingType = SignedType | "vote" | "stored" | "send";
type VoteEffect = Extract<Effect, { type: "vote" }>;

/** The effects that produce an outgoing message. */
export type OutgoingEffect = Extract<Effect<AnyProtocol>, { type: OutgoingType }>;

/** The votes that share one frame and one signature. */
export interface VoteFrame {
  readonly type: "votes";
  readonly votes: readonly Vote[];
}

/** A message that still needs this replica's signature. */
export type Unsealed = Extract<Effect, { type: SignedType }> | VoteFrame;

export interface Sealed {
  /** The engine counts its own statement only once it gets this back. */
  readonly signed: OwnMessage;
  /** This is undefined for a proposal of the null batch, which only a NEW-VIEW carries. */
  readonly message: PeerMessage | undefined;
  /** The receivers never include the sender. */
  readonly to: readonly ReplicaId[] | "all";
}

export function isOutgoing<E extends Effect<AnyProtocol>>(effect: E): effect is Extract<E, { type: OutgoingType }> {
  switch (effect.type) {
    case "pre-prepare":
    case "vote":
    case "checkpoint":
    case "view-change":
    case "new-view":
    case "stored":
    case "send":
      return true;
    default:
      return false;
  }
}

/** Merges the votes of one turn into frames for a cluster of `n`, and puts the turn's messages in order. */
export function inSendingOrder<E extends OutgoingEffect>(
  outgoing: readonly E[],
  n: number,
): readonly (Exclude<E, VoteEffect> | VoteFrame)[] {
  const only = outgoing.length === 1 ? outgoing[0] : undefined;
  if (only?.type === "vote") return [{ type: "votes", votes: [only.vote] }];
  const frameMax = votesPerFrameMax(n);
  const ordered: (E | VoteFrame)[] = [];
  const votes: Vote[] = [];
  const castVotes = (): void => {
    while (votes.length > 0) ordered.push({ type: "votes", votes: votes.splice(0, frameMax) });
  };
  // A STATUS that the engine puts right before its VIEW-CHANGE names the cause, so it must arrive first.
  const cause = outgoing.find(
    (effect, i) =>
      effect.type === "send" && effect.message.type === "status" && outgoing[i + 1]?.type === "view-change",
  );
  for (const effect of outgoing) {
    // No vote of an old view may follow the message that leaves that view.
    if (effect.type === "view-change" || effect.type === "new-view") castVotes();
    if (effect.type === "vote") votes.push(effect.vote);
    else if (effect.type !== "send" || effect === cause) ordered.push(effect);
  }
  castVotes();
  // Answers and relayed messages can be bulky. They go last, so that no vote waits behind them.
  for (const effect of outgoing) if (effect.type === "send" && effect !== cause) ordered.push(effect);
  return ordered as (Exclude<E, VoteEffect> | VoteFrame)[];
}

/** Signs a message, and names its receivers. */
export function seal(
  unsealed: Unsealed,
  { self, epoch, quorums, parameters }: Pick<EngineConfig, "self" | "epoch" | "quorums" | "parameters">,
  signer: Signer,
): Sealed {
  switch (unsealed.type) {
    case "votes": {
      const signed = signer.sign({ type: "votes", epoch, sender: self, votes: unsealed.votes });
      const to = receiversOfVotes(unsealed.votes, quorums.n, parameters);
      return { signed, message: { type: "votes", signed }, to: to === "all" ? to : to.filter((id) => id !== self) };
    }
    case "pre-prepare": {
      const { view, seq, digest, batch } = unsealed;
      const signed = signer.sign({ type: "pre-prepare", epoch, sender: self, view, seq, digest });
      return { signed, message: batch && proposalOf(signed, batch, parameters.largeBundleBytes), to: "all" };
    }
    case "checkpoint": {
      const signed = signer.sign({ type: "checkpoint", epoch, sender: self, seq: unsealed.seq, root: unsealed.root });
      return { signed, message: { type: "checkpoint", signed }, to: "all" };
    }
    case "view-change": {
      const { view, stable, prepared, done } = unsealed;
      const contents =
        done === undefined ? { stable, prepared } : compactContents({ done, claims: claimsOf(prepared) });
      const signed = signer.sign({ type: "view-change", epoch, sender: self, view, ...contents });
      return { signed, message: { type: "view-change", signed }, to: "all" };
    }
    case "new-view": {
      const { view, viewChanges, certificates } = unsealed;
      const prePrepares = unsealed.proposals.map(({ seq, digest }) =>
        signer.sign({ type: "pre-prepare", epoch, sender: self, view, seq, digest }),
      );
      const signed = signer.sign({
        type: "new-view",
        epoch,
        sender: self,
        view,
        viewChanges,
        prePrepares,
        ...(certificates && { certificates }),
      });
      return { signed, message: { type: "new-view", signed }, to: "all" };
    }
  }
}

/**
 * Builds a new proposal. Large bundles are named by digest, because their clients send them to every replica. A
 * retransmitted proposal is always sent in full.
 */
function proposalOf(signed: Signed<PrePrepare>, batch: Batch, largeBundleBytes: number): PeerMessage {
  const { timestampMs, bundles } = batch;
  const isLarge = ({ bytes }: Bundle): boolean => bytes.length > largeBundleBytes;
  if (!bundles.some(isLarge)) return { type: "pre-prepare", signed, batch };
  return {
    type: "compact-pre-prepare",
    signed,
    timestampMs,
    bundles: bundles.map((bundle) => (isLarge(bundle) ? bundle.digest : bundle)),
  };
}
