/** Defines the state machine of a service, and enforces the rules about rights that all services share. */
import {
  AppRejection,
  atOnce,
  defineStateMachine,
  type Application,
  type AppReader,
  type AppStore,
  type OperationContext,
  type StandardSchema,
} from "@narses/core";
import { approve, ballotIn, type Approval, type Ballot, type Electorate } from "./approvals.ts";
import { BACKLOG_TIMER, paced, setJobAside, type Backlog } from "./backlog.ts";
import { BACKLOG_VERSION, behavioursOf, GRANTS_VERSION } from "./behaviours.ts";
import { foundersIn, partiesIn, saveParties, type Grants, type GrantTerms } from "./grants.ts";
import { planRevival, withLastingTimers, type LastingTimers } from "./lasting-timers.ts";
import { LEASE_TIMERS } from "./leases.ts";
import { OLD_RULES, pendingIn, powersOf } from "./notices.ts";
import { Signer } from "./signer.ts";

/** Under version 1 of the rules, this question gets the counters like any other. */
export const GRANTS_QUESTION = "grants";

const SIGNATURE_WORK = 2_000;

export interface GrantsAnswer {
  readonly grants: Grants;
  readonly ballot: Ballot;
  /** The power that an earlier repair has left with somebody. */
  readonly power?: string;
}

/** The keys that may submit an operation in a cluster with grants. Timers may apply every operation. */
type Sender = "party" | "nobody" | { readonly right: string };

interface Typed {
  readonly type: string;
  /** The cluster that an operation of the type "adopt" names. */
  readonly cluster?: string;
}

interface ServiceDefinition<Op extends Typed, Result, Meta> {
  readonly operation: StandardSchema<Op, Op>;
  /** The schema of versions 1 and 2, if version 3 accepts more. Their blocks store its refusals. */
  readonly earlierOperation?: StandardSchema<Op, Op>;
  /** The name of the service's program, with which the commands in its notices begin. */
  readonly program?: string;
  readonly terms: GrantTerms;
  readonly senders: Readonly<Record<Exclude<Op["type"], "adopt">, Sender>>;
  /** All timers of the service by their ids, except that of the leases. */
  readonly timers: LastingTimers<Op>;
  /** With a backlog from `defineBacklog`, the service also has version 3 of the rules. */
  readonly backlog?: Pick<Backlog<unknown, Op>, "operation" | "writes">;
  /** Returns the refusal that becomes the protocol's permission error. */
  deny(reason: string): AppRejection;
  genesis(data: unknown, store: AppStore): void;
  /** It must ask `signer` about each key, session and lease that the operation changes. */
  apply(operation: Op, context: OperationContext<Op>, signer: Signer): Result;
  /** Returns the counters, which answer every question but the one for the grants. */
  metaOf(store: AppReader): Meta;
  setQuota(store: AppStore, quotaBytes: number): void;
  /** Applies a repair that f + 1 replicas have approved. The value matches `terms.repair`. */
  repair?(store: OperationContext["store"], value: string): void;
  /** Describes the power that a repair has left with somebody, for `status`. */
  powerIn?(store: AppReader): string | undefined;
}

function clusterOf({ membership }: Pick<OperationContext, "membership">): Electorate {
  if (membership?.cluster === undefined) throw new AppRejection("NO_CLUSTER", "this operation needs a running cluster");
  return { ...membership.cluster, f: membership.f };
}

function whyDenied(sender: Sender, signer: Signer): string | undefined {
  if (!signer.isBound) return undefined;
  if (signer.party === undefined) return `the key ${signer.owner} belongs to no party; add it with \`grants plan\``;
  if (sender === "nobody") return "a cluster with grants lets no key do this; change rights with `grants plan`";
  if (sender === "party" || signer.has(sender.right)) return undefined;
  return `the party ${signer.party} lacks the right "${sender.right}"; grant it with \`grants plan\``;
}

/**
 * Defines a service whose version 1 lets every key do everything, and whose version 2 knows grants. Version 3
 * runs long work in a backlog, and lets the leases of the parties expire in turns.
 * @example
 * const app = defineServiceMachine({ operation, terms, senders, timers, deny, genesis, apply, metaOf, setQuota });
 */
export function defineServiceMachine<Op extends Typed, Result, Meta extends { readonly quotaBytes: number }>(
  service: ServiceDefinition<Op, Result, Meta>,
): Application<Op, Result, unknown, Meta> {
  const { terms, backlog } = service;
  const earlierTerms: GrantTerms = { ...terms, hasLifetimes: false };
  const earlierTimers = { ...LEASE_TIMERS, ...service.timers } as LastingTimers<Op>;
  const timers: LastingTimers<Op> = {
    ...earlierTimers,
    ...(backlog && { [BACKLOG_TIMER]: { operation: backlog.operation, isUrgent: true, setAside: setJobAside } }),
  };

  function check({ type, cluster }: Op, context: OperationContext<Op>, signer: Signer): void {
    if (type === "adopt") {
      // Only a restore gives a state another cluster id.
      if (cluster !== clusterOf(context).id)
        throw service.deny("a state can be adopted only by the cluster that holds it");
      return;
    }
    const reason = whyDenied(service.senders[type as keyof typeof service.senders], signer);
    if (reason !== undefined) throw service.deny(reason);
  }

  const powerIn = (store: AppReader): string | undefined =>
    atOnce(service.powerIn?.(store), "powerIn must be synchronous");

  function answerOf(store: AppReader): GrantsAnswer {
    const ballot = ballotIn(store);
    const { quotaBytes } = service.metaOf(store);
    const { number, repair } = ballot;
    const power = powerIn(store);
    return {
      grants: { number, quotaBytes, parties: partiesIn(store), ...(repair !== undefined && { repair }) },
      ballot,
      ...(power !== undefined && { power }),
    };
  }

  function applyChecked(operation: Op, context: OperationContext<Op>): Result {
    const signer = new Signer(context, terms);
    const does = behavioursOf(context);
    if (does.knowsGrants) check(operation, context, signer);
    const execute = (): Result => service.apply(operation, context, signer);
    const isPaced = does.hasBacklog && backlog?.writes.includes(operation.type) === true;
    return isPaced ? paced(context, signer.owner, execute) : execute();
  }

  const earlier = defineStateMachine({ operation: service.earlierOperation ?? service.operation, apply: applyChecked });
  const app = defineStateMachine({
    version: backlog === undefined ? GRANTS_VERSION : BACKLOG_VERSION,
    oldestVersion: 1,
    operation: service.operation,
    upgrade(store, version) {
      const hadLastingTimers = behavioursOf({ version: version - 1 }).hasLastingTimers;
      if (!hadLastingTimers) planRevival(store);
    },
    genesis(data, store) {
      atOnce(service.genesis(data, store), "genesis must be synchronous");
      const parties = foundersIn(data, terms);
      if (parties.length > 0) saveParties(store, parties);
    },
    apply: applyChecked,
    notices({ store, version, membership }) {
      if (!behavioursOf({ version }).knowsGrants) return [{ kind: "warning", text: OLD_RULES }];
      const pending =
        membership.cluster === undefined ? [] : pendingIn(ballotIn(store), clusterOf({ membership }), service.program);
      const text = powerIn(store);
      const own = text === undefined ? [] : [{ kind: "warning", text } as const];
      return [...pending, ...own, ...powersOf(partiesIn(store), terms)];
    },
    query: (question: unknown, { store, version }) =>
      question === GRANTS_QUESTION && behavioursOf({ version }).knowsGrants ? answerOf(store) : service.metaOf(store),
  });

  /** Approvals stay out of the service's schema, so that version 1 refuses them with the result that it always gave. */
  function apply(operation: unknown, context: OperationContext): unknown {
    const does = behavioursOf(context);
    if (does.knowsGrants && (operation as Approval | null)?.type === "approve-grants")
      return applyApproval(operation as Approval, context);
    const rules = does.hasWiderSchema ? app : earlier;
    const execute = (own: OperationContext): unknown => rules.apply(operation as Op, own);
    if (!does.hasLastingTimers) return execute(context);
    return withLastingTimers(does.hasBacklog ? timers : earlierTimers, context, execute);
  }

  /** Returns whether the proposal has taken effect. */
  function applyApproval(approval: Approval, context: OperationContext): boolean {
    const { knowsLifetimes } = behavioursOf(context);
    context.charge?.(SIGNATURE_WORK);
    const decided = approve(context, clusterOf(context), approval, knowsLifetimes ? terms : earlierTerms);
    if (decided === undefined) return false;
    saveParties(context.store, decided.parties);
    atOnce(service.setQuota(context.store, decided.quotaBytes), "setQuota must be synchronous");
    if (decided.repair !== undefined)
      atOnce(service.repair?.(context.store, decided.repair), "repair must be synchronous");
    return true;
  }

  return { ...app, apply } as Application<Op, Result, unknown, Meta>;
}
