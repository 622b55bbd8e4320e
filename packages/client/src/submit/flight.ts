/** Defines the state of a bundle that is sent and unanswered, and the errors with which it can end. */
import { NarsesError, type Bundle, type ReplicaId, type View } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import { isNewlyValid } from "./bundle-rules.ts";
import type { FlightSpan } from "./flight-span.ts";
import type { Tally } from "./tally.ts";
import { listed } from "../support/text.ts";
import type { Submission } from "./unit.ts";

export interface Refusal {
  readonly code: string;
  readonly detail: string;
}

export interface InFlight {
  readonly bundle: Bundle;
  readonly frame: Uint8Array;
  readonly submissions: readonly Submission[];
  tally: Tally;
  /** The last refusal from each replica. A timeout error reports them. */
  readonly refusals: Map<ReplicaId, Refusal>;
  /** The answer of `isNewlyValid` in this epoch. It is kept, because a liar could otherwise repeat the search. */
  isNewlyValid?: boolean | undefined;
  readonly sentAtMs: number;
  /** The view that the client presumed when it sent the bundle. */
  readonly view: View;
  readonly span: FlightSpan | undefined;
  /** True once the bundle has gone to all connected replicas and not only to the primary. */
  broadcast: boolean;
  /** The number of retransmissions that timeouts have caused. */
  attempt: number;
  timer: unknown;
  /**
   * True if the bundle was ordered before its predecessor (see `Bundle.fifo`). It is sent again as soon as the
   * predecessor is answered.
   */
  heldBack: boolean;
  /** True once the bundle was sent again for that reason. After that, only the normal timer retransmits it. */
  retransmittedEarly: boolean;
}

/** The code of a refusal or result which means that the session is no longer open. */
export const EVICTED = "EVICTED";

/** The code of a result which means that the bundle was ordered before its predecessor, and was not executed. */
export const OUT_OF_ORDER = "OUT_OF_ORDER";

/** The code of a result which means that the block had no room for the work. The request id is used up. */
export const WORK_DEFERRED = "WORK_DEFERRED";

/**
 * Builds the IN_DOUBT error. An evicted session executes nothing more, but the cluster has forgotten what it executed
 * before. `detail` names the source of the report.
 */
export function inDoubt(session: number, detail: string, data: Readonly<Record<string, unknown>>): NarsesError {
  const text =
    `session ${session} was evicted before this operation was answered (${detail}). The ` +
    "operation was executed at most once, and will not be executed later: " +
    "check the state before submitting it again";
  return new NarsesError("IN_DOUBT", text, { code: EVICTED, session, ...data });
}

/**
 * The refusals that follow from the bundle's bytes or from permanent state. If f + 1 replicas send the same one, the
 * bundle will not execute from now on. REQUEST_INVALID also depends on the epoch. All other refusals, such as
 * OVERLOADED, are worth a retry.
 */
const FINAL_REFUSALS: ReadonlySet<string> = new Set(["ALREADY_EXECUTED", EVICTED, "SIGNATURE_INVALID"]);

/**
 * The result and refusal codes that leave a bundle's request ids permanently unused. The FIFO bundles that follow it
 * cannot execute either.
 */
const LEAVES_IDS_UNUSED: ReadonlySet<string> = new Set([
  "SESSION_FULL",
  "OUT_OF_WINDOW",
  "SESSION_UNKNOWN",
  "SIGNATURE_INVALID",
  "REQUEST_INVALID",
]);

export const leavesIdsUnused = (code: string | undefined): boolean => code !== undefined && LEAVES_IDS_UNUSED.has(code);

/** Returns whether the first bundle can execute only after `earlier` has executed. */
export const waitsFor = ({ bundle }: InFlight, { bundle: earlier }: InFlight): boolean =>
  bundle.fifo &&
  bundle.session === earlier.session &&
  bundle.client === earlier.client &&
  bundle.ridFirst > earlier.ridFirst;

/** Builds the error for a FIFO bundle whose predecessor was permanently refused. */
export function behindRefused({ bundle }: InFlight, { bundle: earlier }: InFlight, code: string): NarsesError {
  const idsOf = ({ ridFirst, operations }: Bundle): string => `${ridFirst} to ${ridFirst + operations.length - 1}`;
  const text =
    `requests ${idsOf(bundle)} were not executed, because FIFO order puts them after ` +
    `requests ${idsOf(earlier)}, which were permanently refused (${code}). ` +
    "Submit them again once the cause of the refusal is fixed";
  return new NarsesError("NOT_EXECUTED", text, { code, behind: earlier.ridFirst, session: bundle.session });
}

/** Returns the code of a final refusal that f + 1 replicas agree on, if there is one. */
export function finalRefusal(flight: InFlight, membership: Membership): string | undefined {
  const counts = new Map<string, number>();
  for (const { code } of flight.refusals.values()) counts.set(code, (counts.get(code) ?? 0) + 1);
  // The one correct replica among the f + 1 may be behind, while the others order the bundle.
  const isFinal = (code: string): boolean =>
    code === "REQUEST_INVALID"
      ? !(flight.isNewlyValid ??= isNewlyValid(flight.bundle, membership))
      : FINAL_REFUSALS.has(code);
  return [...counts].find(([code, count]) => count >= membership.quorums.weak && isFinal(code))?.[0];
}

export interface RefusalBy extends Refusal {
  readonly replica: ReplicaId;
}

/** Returns the refusals in ascending order of replica. */
const refusalsOf = (flight: InFlight): readonly RefusalBy[] =>
  [...flight.refusals].sort(([a], [b]) => a - b).map(([replica, refusal]) => ({ replica, ...refusal }));

const describeRefusals = (refusals: readonly RefusalBy[]): string =>
  refusals.map(({ replica, code, detail }) => `; replica ${replica} refused it: ${code}: ${detail}`).join("");

/** Builds the error for a bundle that f + 1 replicas have permanently refused. */
export function refusedForGood(flight: InFlight, code: string): NarsesError {
  const refusals = refusalsOf(flight);
  const first = flight.bundle.ridFirst;
  if (code === EVICTED)
    return inDoubt(flight.bundle.session, `according to replicas ${listed(refusals.map(({ replica }) => replica))}`, {
      refusals,
    });
  const advice =
    code === "ALREADY_EXECUTED"
      ? "Either another process uses this key, or the bundle was executed and its result is " +
        "no longer kept: check the state before submitting it again"
      : "It was not executed, and will not be";
  const text = `the bundle with requests ${first} to ${first + flight.submissions.length - 1} will not be ordered${describeRefusals(refusals)}. ${advice}.`;
  return new NarsesError("NOT_EXECUTED", text, { code, refusals });
}

export interface Waiting {
  readonly timeoutMs: number;
  /** The number of matching replies that the client needs. */
  readonly needed: number;
  readonly connected: readonly ReplicaId[];
}

/** Groups the replicas by their answer, for each slot in which the answers differ. Returns no groups if all agree. */
function differing({ votes }: Tally): readonly (readonly ReplicaId[])[] {
  const slots = new Map<number, Map<string, ReplicaId[]>>();
  for (const [replica, { reply, replyKey }] of [...votes].sort(([a], [b]) => a - b)) {
    const byKey = slots.get(reply.header.seq) ?? new Map<string, ReplicaId[]>();
    slots.set(reply.header.seq, byKey.set(replyKey, [...(byKey.get(replyKey) ?? []), replica]));
  }
  return [...slots.values()].filter((byKey) => byKey.size > 1).flatMap((byKey) => [...byKey.values()]);
}

/** Builds the TIMEOUT error of one operation. It lists which replicas replied, refused and are connected. */
export function answerMissing(
  flight: InFlight,
  submission: Submission,
  { timeoutMs, needed, connected }: Waiting,
): NarsesError {
  const rid = flight.bundle.ridFirst + flight.submissions.indexOf(submission);
  const refusals = refusalsOf(flight);
  const replied = [...flight.tally.votes.keys()].sort((a, b) => a - b);
  const groups = differing(flight.tally);
  const differ =
    "the answers differ: is the state machine deterministic? Replicas " +
    `${groups.map(listed).join(" | ")} each sent a different answer`;
  const why = groups.length === 0 ? "" : `${differ}; start them with \`guard: true\` to find the cause. `;
  const text =
    `${why}request ${rid} did not get ${needed} matching replies after ${timeoutMs} ms ` +
    `and ${flight.attempt} retransmissions; replies from replicas: ` +
    `${listed(replied)}; connected replicas: ` +
    `${listed(connected)}${describeRefusals(refusals)}. It may still execute: check the state ` +
    "before submitting it again.";
  return new NarsesError("TIMEOUT", text, {
    timeoutMs,
    sent: true,
    rid,
    replied,
    refusals,
    connected,
    ...(groups.length > 0 && { differing: groups }),
  });
}
