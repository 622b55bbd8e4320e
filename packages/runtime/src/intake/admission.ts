/**
 * Decides which client bundles may be ordered. The cheap checks run first and the signature check runs last.
 *
 * The decision is local and lenient, because execution decides again from the agreed state. Admission rejects bundles
 * that are already executed, so that nobody can have a bundle ordered twice.
 */
import {
  fitsSlot,
  rejection,
  sessionAnchor,
  toHex,
  type Bundle,
  type ClientConnection,
  type Operation,
  type Parameters,
  type Rejection,
  type ReplicaId,
  type StateStore,
  type Verified,
} from "@narses/core";
import {
  allExecuted,
  DecodedSessions,
  findSession,
  needsParty,
  readReply,
  type KeptReply,
  type SessionAccess,
  type SessionName,
} from "@narses/execution";
import type { Parties, Standing } from "../access/parties.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import type { Probe } from "../telemetry/probe.ts";
import { priorityRefusal } from "./priority-room.ts";
import type { BundleSource, PendingBundles } from "./pending.ts";
import type { Verifier } from "./verify.ts";
import type { Halt } from "../base/halt.ts";

export type Admission =
  /** The bundle is admitted and goes to the engine. */
  | { readonly type: "order"; readonly bundle: Verified<Bundle>; readonly isUrgent?: true }
  /** The bundle is already pending. This connection also gets the reply, unless the client has too many connections. */
  | { readonly type: "waiting" }
  /** The bundle is already executed. Its reply can be rebuilt from the block store. */
  | { readonly type: "reply"; readonly record: KeptReply }
  | { readonly type: "refused"; readonly code: string; readonly detail: string };

export interface AdmissionOptions {
  readonly state: Pick<StateStore, "get">;
  /** The cache of decoded sessions. It is shared with the executor, which updates it. */
  readonly sessions?: DecodedSessions;
  readonly parameters: Parameters;
  readonly verifier: Pick<Verifier, "bundle">;
  readonly pending: PendingBundles;
  readonly connections: ClientConnections;
  readonly counters: Counters;
  readonly probe?: Probe | undefined;
  /** Returns the last slot that this replica has executed. */
  readonly executedSeq: () => number;
  /** Returns the reason why execution has halted, or undefined while it runs. */
  readonly halted: () => Halt | undefined;
  /** Absent unless the cluster admits by party. */
  readonly parties?: Pick<Parties, "of"> | undefined;
  /** Absent if the cluster accepts no priority requests. */
  readonly priority?: { readonly wouldReconfigure: (operation: Operation) => boolean } | undefined;
}

export interface AdmissionControl {
  /** Decides on a bundle that arrived over a client connection. */
  request(connection: ClientConnection, bundle: Bundle): Admission;
  /** Returns why a bundle that a peer relayed is not worth verifying, or undefined if it should be verified. */
  relayed(from: ReplicaId, bundle: Bundle): Rejection | undefined;
  /** Records a verified bundle as pending. The caller passes the bundle to the engine. */
  admit(bundle: Bundle, source: BundleSource): void;
  /**
   * Returns a test for whether a bundle has nothing left to execute, because all its request ids are executed or its
   * session is evicted. The test caches the current state, so get a new test after each slot.
   */
  doneNow(): (bundle: Bundle) => boolean;
  /** Returns whether a bundle of this session could be executed, as far as this replica knows. */
  isOpen(name: SessionName): boolean;
}

/** `source` is what the bundle counts against. */
interface Sender {
  readonly connection: ClientConnection;
  readonly source: BundleSource;
}

const refused = (code: string, detail: string): Admission => ({ type: "refused", code, detail });

/** No client takes these refusals as final, because another replica may have a newer state. */
const withoutParty = ({ hasFailed }: Standing): Admission =>
  hasFailed
    ? refused("UNAVAILABLE", "partyOf failed for the key of this bundle; the replica's log tells why")
    : refused("ACCESS_DENIED", "the key of this bundle belongs to no party");

export function createAdmission(options: AdmissionOptions): AdmissionControl {
  return new Gate(options);
}

class Gate implements AdmissionControl {
  readonly #options: AdmissionOptions;
  readonly #sessions: DecodedSessions;

  constructor(options: AdmissionOptions) {
    this.#options = options;
    this.#sessions = options.sessions ?? new DecodedSessions();
  }

  request(connection: ClientConnection, bundle: Bundle): Admission {
    const admission = this.#request(connection, bundle);
    if (admission.type === "refused") count(this.#options.counters.refused, admission.code);
    return admission;
  }

  relayed(from: ReplicaId, bundle: Bundle): Rejection | undefined {
    const judged = this.#judge(bundle, from);
    if (judged === undefined) {
      const full = this.#priorityRefusal(bundle, from);
      return full === undefined ? undefined : rejection("QUEUE_FULL", `relayed bundle ${bundle.digest}: ${full}`);
    }
    // The engine must learn which of the pending priority requests the backup waits for.
    if (judged.type === "waiting" && bundle.claimsTurn === true) return undefined;
    if (judged.type === "refused") {
      return rejection(
        judged.code === "OVERLOADED" ? "QUEUE_FULL" : "DUPLICATE",
        `relayed bundle ${bundle.digest}: ${judged.detail}`,
      );
    }
    return rejection(
      "DUPLICATE",
      `relayed bundle ${bundle.digest} ${judged.type === "waiting" ? "waits already" : "is executed already"}`,
    );
  }

  admit(bundle: Bundle, source: BundleSource): void {
    if (this.#options.pending.has(bundle.digest)) return;
    this.#options.counters.bundlesAdmitted++;
    this.#options.pending.add(bundle, source);
    this.#options.probe?.admitted?.(bundle);
  }

  doneNow(): (bundle: Bundle) => boolean {
    // A client's bundles are tested consecutively and usually share a session, so the last lookup is cached.
    let last: { readonly of: SessionName; readonly access: SessionAccess } | undefined;
    return (bundle) => {
      if (last === undefined || last.of.client !== bundle.client || last.of.session !== bundle.session)
        last = { of: bundle, access: this.#session(bundle) };
      const { access } = last;
      return access.type === "session"
        ? allExecuted(access.session, bundle.ridFirst, bundle.operationCount)
        : access.type === "evicted";
    };
  }

  isOpen(name: SessionName): boolean {
    return this.#session(name).type === "session";
  }

  /** Looks up a session as the next slot will see it. */
  #session(name: SessionName): SessionAccess {
    const { state, parameters, executedSeq } = this.#options;
    const { sessionWindow } = parameters;
    return findSession(state, name, executedSeq() + 1, sessionWindow, this.#sessions.read(state, name, sessionWindow));
  }

  /** Relays and proposals are never judged by party, so a replica that lags cannot make a backup suspect the primary. */
  #request(connection: ClientConnection, bundle: Bundle): Admission {
    const { connections, pending, parties, halted } = this.#options;
    const isJudged = parties !== undefined && halted() === undefined && needsParty(bundle);
    const standing = isJudged ? parties.of(toHex(bundle.publicKey)) : undefined;
    const from = { connection, source: standing?.party ?? connection };
    const judged = this.#judge(bundle, from.source);
    if (judged === undefined) {
      if (standing !== undefined && standing.party === undefined) return withoutParty(standing);
      const full = this.#priorityRefusal(bundle, from.source);
      return full === undefined
        ? this.#order(from, bundle)
        : this.#orderIfUrgent(from, bundle, refused("OVERLOADED", full));
    }
    if (judged.type === "refused") return judged;
    // Anybody can copy a valid bundle from a block, so a known bundle does not prove who owns the connection.
    connections.attach(connection, bundle.client, "repeated");
    // A faulty replica could relay a reconfiguration first, which puts it at the end of the line.
    const wasRelayed = typeof pending.priorityRequests.get(bundle.digest)?.source === "number";
    return wasRelayed ? this.#orderIfUrgent(from, bundle, judged) : judged;
  }

  #order({ connection, source }: Sender, bundle: Bundle, unlessUrgent?: Admission): Admission {
    const { connections, verifier, priority } = this.#options;
    const verified = verifier.bundle(bundle);
    if (!verified.ok) {
      connections.offence(connection);
      return refused(verified.rejection.code, verified.rejection.detail);
    }
    const change = this.#priorityChange(bundle);
    const isUrgent = change !== undefined && priority?.wouldReconfigure(change) === true;
    if (!isUrgent && unlessUrgent !== undefined) {
      connections.offence(connection); // The client could otherwise have this bundle judged again and again.
      return unlessUrgent;
    }
    connections.attach(connection, bundle.client, "first");
    this.admit(bundle, source);
    const order = { type: "order", bundle: verified.bundle } as const;
    return isUrgent ? { ...order, isUrgent } : order;
  }

  #orderIfUrgent(from: Sender, bundle: Bundle, otherwise: Admission): Admission {
    return this.#priorityChange(bundle) === undefined ? otherwise : this.#order(from, bundle, otherwise);
  }

  #priorityRefusal(bundle: Bundle, source: BundleSource): string | undefined {
    const { pending, parameters } = this.#options;
    return bundle.claimsTurn === true
      ? priorityRefusal([...pending.priorityRequests.values()], bundle, source, parameters)
      : undefined;
  }

  /** Returns the reconfiguration with which a priority request begins, if ordering the bundle executes it. */
  #priorityChange(bundle: Bundle): Operation | undefined {
    const { claimsTurn, fifo, ackLow, ridFirst } = bundle;
    if (claimsTurn !== true) return undefined;
    const access = this.#session(bundle);
    const isNext = access.type === "session" && !allExecuted(access.session, ridFirst, 1);
    const [first] = bundle.operations;
    return isNext && (!fifo || ackLow === ridFirst - 1) && first?.kind === "change" ? first : undefined;
  }

  /** Runs the checks that need no signature. Returns undefined if only the signature remains to be checked. */
  #judge(bundle: Bundle, source: BundleSource): Admission | undefined {
    const { state, pending } = this.#options;
    const halted = this.#options.halted();
    if (halted !== undefined) return refused(halted.code, halted.reason);
    if (pending.has(bundle.digest)) return { type: "waiting" };
    const access = this.#session(bundle);
    switch (access.type) {
      case "evicted":
        return refused("EVICTED", `session ${bundle.session} is not open any more; open another one`);
      case "unknown": {
        // This replica may be behind. It must still admit a session that is anchored at a slot it will soon execute.
        const anchor = sessionAnchor(bundle.session);
        const executed = this.#options.executedSeq();
        const known = fitsSlot(bundle.session, executed + 1) ? executed + this.#options.parameters.logWindow : executed;
        if (anchor > known)
          return refused(
            "SESSION_UNKNOWN",
            `session ${bundle.session} is anchored at slot ${anchor}, but this replica accepts anchors up to ${known}`,
          );
        break;
      }
      case "session": {
        const { session } = access;
        if (allExecuted(session, bundle.ridFirst, bundle.operationCount)) {
          const record = readReply(state, session, bundle);
          if (record !== undefined) return { type: "reply", record };
          return refused("ALREADY_EXECUTED", "its request ids are executed, and no result is kept for this bundle");
        }
        // Compute the window as execution will, which treats request ids up to `ackLow` as done.
        const low = Math.max(session.low, Math.min(bundle.ackLow, bundle.ridFirst - 1));
        const last = bundle.ridFirst + bundle.operationCount - 1;
        if (last > low + session.window) {
          return refused(
            "OUT_OF_WINDOW",
            `request id ${last} is above the window (${low} + ${session.window}): wait for the replies to lower ids`,
          );
        }
      }
    }
    if (bundle.claimsTurn === true && this.#options.priority === undefined)
      return refused("REQUEST_INVALID", "only a PBFT cluster with executionVersion 2 accepts a priority request");
    const full = pending.refusalReason(bundle, source);
    return full === undefined ? undefined : refused("OVERLOADED", full);
  }
}
