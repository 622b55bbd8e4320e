/** Delivers the outcome of each executed slot to its clients and to event subscribers. */
import { primaryOf, traitsOf, type ClientConnection, type ClientId, type Signer, type View } from "@narses/core";
import type { Executor } from "@narses/execution";
import type { ReplicaParts } from "../parts.ts";
import type { Scheduler } from "../base/scheduler.ts";
import type { Counters } from "../telemetry/counters.ts";
import type { ForkWatch } from "../forks/fork-watch.ts";
import { Access } from "../access/access.ts";
import type { PendingBundles } from "../intake/pending.ts";
import { attestCall } from "../replies/attest.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import { notHere } from "../calls/control.ts";
import { createEvents, type Events } from "../replies/events.ts";
import { Followers } from "../replies/followers.ts";
import { Readers, type ReaderSources } from "../access/readers.ts";
import { createReplies, type Replies } from "../replies/replies.ts";

export interface AnswerParts extends ReaderSources {
  readonly signer: Signer;
  readonly forks: Pick<ForkWatch, "executed" | "isContradicted">;
  readonly connections: ClientConnections;
  readonly pending: Pick<PendingBundles, "has">;
  readonly counters: Counters;
  readonly executor: Executor;
  readonly scheduler: Scheduler;
  readonly view: () => View;
  /** Once this returns true, no more replies are sent. */
  readonly stopped: () => boolean;
}

export interface Answers {
  /** Calling `replies.executed` also notifies the event subscribers and the mirrors. */
  readonly replies: Omit<Replies, "outcomeOf">;
  readonly events: Events;
  readonly followers: Followers;
  readonly attest: ReturnType<typeof attestCall>;
  readonly access: Access;
}

export function createAnswers(parts: ReplicaParts, own: AnswerParts): Answers {
  const { self, cluster, codec, hasher, blocks, logger } = parts;
  const access = new Access(parts, { ...own, readers: new Readers(parts, own) });
  const receiversOf = (client: ClientId): readonly ClientConnection[] => {
    const attached = own.connections.of(client);
    return access.isRestricted ? attached.filter((connection) => access.getsReplies(connection, client)) : attached;
  };
  const isPrimary = (): boolean => primaryOf(own.view(), cluster.replicas.length) === self;
  const { forks } = own;
  const stopped = (): boolean => own.stopped() || forks.isContradicted;
  const replies = createReplies({
    ...own,
    stopped,
    receiversOf,
    gateways: () => [...own.connections.gateways].filter((connection) => access.mayRead(connection)),
    isAsked: (bundle) => isPrimary() || own.pending.has(bundle),
    nowMs: () => parts.clock.monotonicMs(),
    self,
    epoch: cluster.epoch,
    codec,
    hasher,
    blocks,
    logger,
  });
  const { leaderAnswers } = traitsOf(cluster);
  // If one reply is enough, only the leader sends it. A client that misses it asks again, and any replica answers.
  const answers = (): boolean => !leaderAnswers || isPrimary();
  const { executor, scheduler } = own;
  const log = {
    blocks,
    hasher,
    scheduler,
    head: () => executor.head.header.seq,
    missing: (seq: number) => notHere(seq, blocks),
  };
  const events = createEvents(log);
  const followers = new Followers({ ...log, codec, epoch: cluster.epoch });
  return {
    access,
    events,
    followers,
    attest: attestCall({ ...log, codec, outcomeOf: (seq, hash) => replies.outcomeOf(seq, hash) }),
    replies: {
      resend: (...resent) => replies.resend(...resent),
      refuse: (...refusal) => replies.refuse(...refusal),
      reset: () => replies.reset(),
      executed(slot) {
        forks.executed(slot.block.header.seq, slot.hash);
        if (answers() && !forks.isContradicted) replies.executed(slot);
        events.executed(slot.block);
        followers.executed(slot);
      },
    },
  };
}
