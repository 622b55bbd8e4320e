/**
 * Names the behaviours that depend on an epoch's parameters. A new cluster has all of them. Stored blocks were executed
 * without some, and must replay byte for byte, so a released row never changes.
 */
import type { ClusterConfig } from "./config.ts";
import { traitsOf } from "./engines.ts";
import type { Parameters } from "./parameters.ts";

type Deciding = Pick<Parameters, "executionVersion" | "eventsOnce" | "idempotencyMs">;

/** These decide the bytes of a block and of the state. */
interface Executing {
  /** A repeated result does not repeat its events. */
  readonly emitsEventsOnce: boolean;
  /** Without this, an idempotency key makes its operation invalid. */
  readonly takesIdempotencyKeys: boolean;
  /** The few operations of a small block divide a part of the budget among them. */
  readonly sharesWork: boolean;
  /** The bundle with priority is sure of room for its results. */
  readonly reservesRoomForPriority: boolean;
  /** Repeated results use the block's room, and are left out if they do not fit. */
  readonly countsRepeatedResults: boolean;
  /** A result that would fit into another block is deferred instead of refused. */
  readonly defersLargeResults: boolean;
  /** The refusal of an invalid request does not depend on the size of the stack. */
  readonly refusesPlainly: boolean;
  /** An attempt with an idempotency key bears the time of its call, and is judged as of that time. */
  readonly datesAttempts: boolean;
  /** The record of an idempotency key names its signer, and counts against that signer's limit. */
  readonly countsIdempotencyKeys: boolean;
  /** The state names the step of a plan that has begun the epoch, and the signers who had withdrawn from it. */
  readonly chainsSteps: boolean;
  /**
   * The result root commits to each operation of a bundle separately, so that a receipt can show one alone. The results
   * of a slot's timers end with a salt.
   */
  readonly itemisesResults: boolean;
  /** If the cluster admits by party, the context of an operation and the `caller()` of a question name that party. */
  readonly namesCallersParty: boolean;
  /** `upgrade` gets a context, with which it can schedule timers. The first block of new rules is due at once. */
  readonly letsUpgradeSchedule: boolean;
}

/** These decide what a replica signs. They must be the same on all replicas, or one is left alone in a view. */
interface Voting {
  readonly takesPriorityRequests: boolean;
  /** A backup refuses a batch that holds a bundle twice, or whose bundles exceed `batchBytesMax`. */
  readonly checksBundlesOfBatches: boolean;
  /** A backup prepares no slot that is more than `pipelineDepth` ahead of its execution. */
  readonly limitsPipeline: boolean;
  /** A backup prepares no slot whose work could outlast the primary's term. */
  readonly endsWorkWithTerm: boolean;
}

/** These decide what a replica or a gateway shows to a key. They change no block. */
interface Serving {
  /** If the cluster admits by party and its rules have `mayRead`, a party alone does not let a key read. */
  readonly asksMayReadAmongParties: boolean;
}

export interface Behaviours extends Executing, Voting, Serving {}

export function behavioursOf({ executionVersion = 1, eventsOnce = false, idempotencyMs = 0 }: Deciding): Behaviours {
  const hasVersion2 = executionVersion >= 2;
  return {
    emitsEventsOnce: eventsOnce,
    takesIdempotencyKeys: idempotencyMs > 0,
    sharesWork: hasVersion2,
    reservesRoomForPriority: hasVersion2,
    countsRepeatedResults: hasVersion2,
    defersLargeResults: hasVersion2,
    refusesPlainly: hasVersion2,
    datesAttempts: hasVersion2,
    countsIdempotencyKeys: hasVersion2,
    chainsSteps: executionVersion >= 3,
    itemisesResults: executionVersion >= 3,
    namesCallersParty: executionVersion >= 3,
    letsUpgradeSchedule: executionVersion >= 3,
    takesPriorityRequests: hasVersion2,
    checksBundlesOfBatches: hasVersion2,
    limitsPipeline: hasVersion2,
    endsWorkWithTerm: hasVersion2,
    asksMayReadAmongParties: executionVersion >= 3,
  };
}

/**
 * Returns whether the cluster accepts priority requests. A crash engine needs none, because its leader is not hostile.
 */
export const acceptsPriorityRequests = (cluster: Pick<ClusterConfig, "engine" | "parameters">): boolean =>
  traitsOf(cluster).faults !== "crash" && behavioursOf(cluster.parameters).takesPriorityRequests;
