/** Connects the parts of a replica into the turn of its main loop, which drives all of them. */
import { traitsOf } from "@narses/core";
import { earlierLimitsDecoder } from "../intake/earlier-limits.ts";
import { createReader } from "../intake/reader.ts";
import { createJournal } from "../loop/journal.ts";
import { createTurn } from "../loop/loop.ts";
import { createEvidenceKeeper } from "../telemetry/evidence.ts";
import { createLogLimiter } from "../telemetry/log.ts";
import type { Wired } from "./serving.ts";

export function turnOf(wired: Wired): () => void {
  const { parts, loop, engine, inbox, outbox, execution, decisions, stateTransfer, counters, incidents, measures } =
    wired;
  const { verifier, admission, assembly, replies, control, connections, endSignatures, access } = wired;
  const { codec, hasher, log, logger, noteView, probe } = parts;
  const limiter = createLogLimiter(wired.nowMs);
  const evidence = createEvidenceKeeper({ codec, hasher, store: parts.evidence, counters, logger });
  const journal = createJournal({ log, codec, counters, measures, recovered: wired.records, noteView });
  const read = createReader({
    codec,
    epochCheck: wired.epochCheck,
    decodeUnderEarlierLimits: earlierLimitsDecoder(parts.cluster, parts.epochs),
    verifier,
    admission,
    assembly,
    replies,
    control,
    connections,
    counters,
    incidents,
    evidence,
    logger,
    limiter,
    endSignatures,
    access,
    state: {
      message: (from, message) =>
        message.type === "block-report" ? wired.forks.message(from, message) : stateTransfer.message(from, message),
    },
    penalise: (from) => inbox.penalise(from),
  });
  return createTurn({
    loop,
    engine,
    inbox,
    read,
    shares: wired.shares,
    nowMs: wired.nowMs,
    journal,
    outbox,
    execution,
    decisions,
    counters,
    incidents,
    evidence,
    logger,
    limiter,
    probe,
    transfer: stateTransfer.transfer,
    sendsEarly: traitsOf(parts.cluster).sendsBeforeSync,
    onCertified: wired.onCertified,
    onRead: wired.reads.onRead,
    onAmnesiaEnded: () => wired.supervisor?.amnesiaEnded(),
    onView(view) {
      wired.view.current = view;
      outbox.forgetBundles();
    },
  });
}
