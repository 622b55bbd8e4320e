/**
 * Turns received frames into engine inputs. It decodes each frame and passes it through verification or admission.
 *
 * Whatever the bytes are, the worst outcome is a rejection. A rejection is counted and logged at a bounded rate. It is
 * held against the sender only if it proves misbehaviour.
 */
import {
  describeError,
  isStateMessage,
  rejection,
  verdict,
  type Bundle,
  type ClientConnection,
  type EpochEnd,
  type Logger,
  type Rejection,
  type ReplicaId,
  type StateMessage,
} from "@narses/core";
import type { Decoded } from "@narses/wire";
import type { Codec, Control, EngineMessage, Input } from "../base/port.ts";
import type { AdmissionControl } from "./admission.ts";
import type { Assembly, Completed, Refused } from "./assembly.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import type { Access } from "../access/access.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import type { EvidenceKeeper } from "../telemetry/evidence.ts";
import type { EarlierLimitsDecoder } from "./earlier-limits.ts";
import type { Item } from "./inbox.ts";
import type { LogLimiter } from "../telemetry/log.ts";
import type { Incidents } from "../telemetry/incidents.ts";
import type { Replies } from "../replies/replies.ts";
import type { EpochCheck } from "../access/epoch-check.ts";
import type { Verifier } from "./verify.ts";

export interface ReaderOptions {
  readonly codec: Pick<Codec, "decodePeer" | "decodeClient">;
  readonly decodeUnderEarlierLimits: EarlierLimitsDecoder;
  readonly verifier: Verifier;
  readonly admission: AdmissionControl;
  readonly assembly: Pick<Assembly, "proposal" | "bundle" | "awaits">;
  readonly replies: Pick<Replies, "resend" | "refuse">;
  readonly control: Control;
  readonly access: Pick<Access, "admitBundle">;
  readonly epochCheck: Pick<EpochCheck, "holds" | "refusal">;
  /** Handles the messages of state transfer, and the reports of blocks. The engine never sees them. */
  readonly state: { message(from: ReplicaId, message: StateMessage): void };
  /** Collects the signatures that end an epoch. Present only if the engine does not certify checkpoints itself. */
  readonly endSignatures?: { heard(from: ReplicaId, message: EpochEnd): void } | undefined;
  readonly connections: ClientConnections;
  readonly counters: Counters;
  readonly incidents: Incidents;
  readonly evidence: Pick<EvidenceKeeper, "keep">;
  /** Called when a peer sent something that no correct replica sends. */
  readonly penalise: (from: ReplicaId) => void;
  readonly logger: Logger;
  readonly limiter: LogLimiter;
}

export type Read = (item: Item) => readonly Input[];

export function createReader(options: ReaderOptions): Read {
  return (item) => {
    switch (item.type) {
      case "input":
        return [item.input];
      case "peer":
        return readPeer(options, item.from, item.frame);
      case "client":
        return readClient(options, item.connection, item.frame);
    }
  };
}

/** Runs a decoder. Decoders must not throw, but a decoder bug must not let a frame bring the replica down. */
function guarded<T>({ logger, limiter }: ReaderOptions, what: string, decode: () => Decoded<T>): Decoded<T> {
  try {
    return decode();
  } catch (error) {
    limiter.line(`decoder ${what}`, (leftOut) =>
      logger.error({ leftOut, error: describeError(error) }, `the decoder failed on a frame of a ${what}`),
    );
    return { ok: false, rejection: rejection("FRAME_MALFORMED", "the decoder failed on it") };
  }
}

// ── peers ────────────────────────────────────────────────────────────────────────────────────────────────────────

function readPeer(options: ReaderOptions, from: ReplicaId, frame: Uint8Array): readonly Input[] {
  const { codec, counters, admission } = options;
  counters.bytesReceived += frame.length;
  const decoded = guarded(options, "replica", () => codec.decodePeer(frame));
  if (!decoded.ok) {
    const guilty = verdict(decoded.rejection) === "misbehaviour" ? [from] : [];
    return rejectPeer(options, { from, what: "frame", problem: decoded.rejection, guilty });
  }
  const message = decoded.value;
  count(counters.received, message.type);
  if (isStateMessage(message)) {
    options.state.message(from, message);
    return [];
  }
  if (message.type === "checkpoint" && options.endSignatures !== undefined) {
    options.endSignatures.heard(from, message);
    return [];
  }
  if (message.type === "forward" && options.assembly.awaits(message.bundle.digest))
    return handleAssembled(options, options.assembly.bundle(message.bundle, true));
  const unwanted = message.type === "forward" ? admission.relayed(from, message.bundle) : undefined;
  if (unwanted !== undefined) return rejectPeer(options, { from, what: message.type, problem: unwanted, guilty: [] });
  return judge(options, from, message);
}

function judge(options: ReaderOptions, from: ReplicaId, message: EngineMessage): readonly Input[] {
  const { verifier, admission, assembly } = options;
  const judgement = verifier.message(from, message);
  if (!judgement.ok) {
    if (judgement.evidence !== undefined) options.evidence.keep(judgement.evidence, judgement.rejection.detail);
    return rejectPeer(options, { from, what: message.type, problem: judgement.rejection, guilty: judgement.guilty });
  }
  if (message.type === "compact-pre-prepare") {
    const settled = assembly.proposal(from, message);
    return [
      { type: "message", from, message: judgement.message },
      ...(settled === undefined ? [] : handleAssembled(options, [settled])),
    ];
  }
  if (message.type === "forward") admission.admit(message.bundle, from);
  return [{ type: "message", from, message: judgement.message }];
}

/** Handles compact proposals that have stopped waiting. A completed proposal is verified like any other. */
function handleAssembled(options: ReaderOptions, settled: readonly (Completed | Refused)[]): readonly Input[] {
  return settled.flatMap((one) => {
    if ("message" in one) return judge(options, one.from, one.message);
    return rejectPeer(options, {
      from: one.from,
      what: "compact-pre-prepare",
      problem: one.rejection,
      guilty: one.guilty ? [one.from] : [],
    });
  });
}

interface PeerRejection {
  readonly from: ReplicaId;
  readonly what: EngineMessage["type"] | "frame";
  readonly problem: Rejection;
  readonly guilty: readonly ReplicaId[];
}

function rejectPeer(
  { counters, incidents, limiter, logger, penalise }: ReaderOptions,
  { from, what, problem, guilty }: PeerRejection,
): readonly Input[] {
  if (guilty.includes(from)) penalise(from);
  count(counters.rejected, problem.code);
  // In every slot, some votes arrive after their quorum. That explains nothing, so they are only counted.
  if (what === "votes" && problem.code === "DUPLICATE") return [];
  incidents.rejected(from, what, problem);
  for (const replica of guilty) {
    if (replica !== from)
      incidents.rejected(replica, what, rejection(problem.code, `${problem.detail} (brought by replica ${from})`));
  }
  limiter.line(`peer ${problem.code}`, (leftOut) => {
    const fields = { from, code: problem.code, leftOut };
    const text = `rejected ${what} from replica ${from}: ${problem.detail}`;
    if (guilty.length > 0) logger.warn(fields, text);
    else logger.debug(fields, text);
  });
  return guilty.map((replica) => ({ type: "misbehaviour", replica, rejection: problem }));
}

// ── clients ──────────────────────────────────────────────────────────────────────────────────────────────────────

function readClient(options: ReaderOptions, connection: ClientConnection, frame: Uint8Array): readonly Input[] {
  const { codec, connections, control, counters, incidents, limiter, logger } = options;
  counters.bytesReceived += frame.length;
  if (connections.isMuted(connection)) {
    count(counters.rejected, "RATE_LIMITED");
    return [];
  }
  const decoded = guarded(options, "client", () => codec.decodeClient(frame));
  if (!decoded.ok) {
    const { code, detail } = decoded.rejection;
    const outdated = options.decodeUnderEarlierLimits(frame);
    if (outdated !== undefined) {
      count(counters.refused, "REQUEST_TOO_LARGE");
      options.replies.refuse(connection, outdated.digest, "REQUEST_TOO_LARGE", `the limits were lowered: ${detail}`);
      return [];
    }
    const { label } = connection;
    count(counters.rejected, code);
    incidents.rejected(undefined, "frame", decoded.rejection);
    connections.offence(connection);
    limiter.line(`client ${code}`, (leftOut) =>
      logger.info({ connection: label, code, leftOut }, `rejected a frame of client connection ${label}: ${detail}`),
    );
    return [];
  }
  const isHeld = options.epochCheck.holds(connection, decoded.value, frame);
  if (decoded.value.type === "request") {
    const { bundle } = decoded.value;
    const asked = isHeld ? [] : request(options, connection, bundle);
    // A compact proposal may be waiting for this bundle. It gets the bundle even if admission has refused it, because
    // the cluster decides what is executed, and not the limits of one replica.
    return options.assembly.awaits(bundle.digest)
      ? [...handleAssembled(options, options.assembly.bundle(bundle, false)), ...asked]
      : asked;
  }
  if (!isHeld) control.call(connection, decoded.value);
  return [];
}

function request(options: ReaderOptions, connection: ClientConnection, bundle: Bundle): readonly Input[] {
  const { access, admission, counters, replies, limiter, logger } = options;
  // A bundle proves nothing about its connection, because anybody can replay one to get its results.
  const refusal =
    access.admitBundle(connection, bundle) ?? options.epochCheck.refusal(connection, { type: "request", bundle });
  if (refusal !== undefined) {
    count(counters.refused, refusal.code);
    replies.refuse(connection, bundle.digest, refusal.code, refusal.message);
    return [];
  }
  const admitted = admission.request(connection, bundle);
  switch (admitted.type) {
    case "order":
      if (admitted.isUrgent) return [{ type: "request", bundle: admitted.bundle, isUrgent: true }];
      return [{ type: "request", bundle: admitted.bundle }];
    case "waiting":
      return [];
    case "reply":
      replies.resend(connection, bundle, admitted.record);
      return [];
    case "refused": {
      const { code, detail } = admitted;
      const { client } = bundle;
      limiter.line(`refused ${code}`, (leftOut) =>
        logger.debug({ client, code, leftOut }, `refused a bundle of client ${client}: ${detail}`),
      );
      replies.refuse(connection, bundle.digest, code, detail);
      return [];
    }
  }
}
