/**
 * Mutants of the protocol's phases: ordering, durability, recovery after a restart, view changes, timers,
 * retransmission and execution.
 */
import { edit, type Mutation } from "./mutation.ts";

const CRASHES = ["crash", "all"] as const;
const LIARS = ["byzantine", "all"] as const;

export const PHASE_MUTATIONS: readonly Mutation[] = [
  // ── durable before said ──
  {
    name: "PREPARE before its proposal is durable",
    seedsMax: 20,
    edits: [
      edit(
        "pbft/src/normal-case/pre-prepare.ts",
        '  emit(r, {\n    type: "persist", lazy: false,\n    record: { type: "pre-prepared"',
        '  if (slot.seq < 0) emit(r, {\n    type: "persist", lazy: false,\n    record: { type: "pre-prepared"',
      ),
    ],
  },
  {
    name: "COMMIT before its certificate is durable",
    seedsMax: 20,
    edits: [
      edit(
        "pbft/src/normal-case/vote.ts",
        '  emit(r, { type: "persist", record: { type: "prepared", certificate }, lazy: false });\n',
        "",
      ),
    ],
  },
  {
    name: "VIEW-CHANGE before the departure is durable",
    seedsMax: 40,
    edits: [
      edit(
        "pbft/src/view-change/view-change.ts",
        '  emit(r, { type: "persist", record: { type: "view-left"',
        '  if (target < 0) emit(r, { type: "persist", record: { type: "view-left"',
      ),
    ],
  },
  {
    name: "the log is truncated before the checkpoint is durable",
    seedsMax: 20,
    edits: [
      edit(
        "pbft/src/checkpoints/checkpoint.ts",
        '  emit(r, { type: "persist", record: { type: "stable"',
        '  if (stable.seq < 0) emit(r, { type: "persist", record: { type: "stable"',
      ),
    ],
  },
  {
    name: "records are written without fsync",
    seedsMax: 400,
    depth: "replica",
    faults: CRASHES,
    edits: [
      edit(
        "runtime/src/loop/journal.ts",
        "if (urgent) timed(() => log.sync());\n      else if (written) log.flush();",
        "if (urgent || written) log.flush();",
      ),
    ],
  },
  {
    name: "messages are sent before the fsync",
    seedsMax: 400,
    depth: "replica",
    faults: CRASHES,
    edits: [
      edit("runtime/src/loop/loop.ts", "      journal.persist(rest);\n", ""),
      edit("runtime/src/loop/loop.ts", "if (outgoing.length === 0) return;", ""),
      edit("runtime/src/loop/loop.ts", "inbox.input(own);\n", "inbox.input(own);\n      journal.persist(rest);\n"),
    ],
  },
  // ── memory across restarts ──
  {
    name: "active again after a restart in a view change",
    seedsMax: 400,
    faults: CRASHES,
    edits: [
      edit(
        "pbft/src/restart/recover.ts",
        "    r.active = false;\n    r.leaving",
        "    r.active = true;\n    r.leaving",
      ),
    ],
  },
  {
    name: "a restarted primary counts from what it executed",
    seedsMax: 40,
    faults: CRASHES,
    edits: [
      edit(
        "pbft/src/restart/recover.ts",
        "for (const slot of r.slots.values()) if (slot.proposal?.view === r.view && slot.seq > next) next = slot.seq;",
        "",
      ),
    ],
  },
  {
    name: "a restarted replica repeats no vote",
    seedsMax: 400,
    faults: CRASHES,
    edits: [
      edit(
        "pbft/src/restart/resend.ts",
        "for (const slot of slotsAscending(r)) repeat(r, slot);",
        "if (r.tick < 0) for (const slot of slotsAscending(r)) repeat(r, slot);",
      ),
    ],
  },
  {
    name: "prepared certificates are forgotten in a restart",
    seedsMax: 400,
    faults: CRASHES,
    edits: [edit("pbft/src/restart/recover.ts", "slot.prepared = record.certificate;", "slot.prepared = undefined;")],
  },
  // ── proposals and windows ──
  {
    name: "a second proposal replaces the first",
    seedsMax: 400,
    faults: LIARS,
    options: { policies: ["equivocate", "twins"] },
    edits: [
      edit(
        "pbft/src/normal-case/pre-prepare.ts",
        "if (known !== undefined && known.view === body.view) return onSecondProposal",
        "if (known !== undefined && known.view === body.view && known.digest === body.digest) return onSecondProposal",
      ),
      edit(
        "pbft/src/normal-case/pre-prepare.ts",
        "  assert(held === undefined || held.view < body.view",
        "  assert(held === undefined || held.view <= body.view",
      ),
    ],
  },
  {
    name: "a proposal above the high watermark is accepted at once",
    seedsMax: 200,
    edits: [
      edit(
        "pbft/src/normal-case/pre-prepare.ts",
        "if (body.seq > highWatermark(r)) return keepEarly",
        "if (body.seq > highWatermark(r) + 1) return keepEarly",
      ),
      {
        ...edit("pbft/src/batching/request.ts", "r.nextSeq <= highWatermark(r)", "r.nextSeq <= highWatermark(r) + 1"),
        places: 2,
      },
    ],
  },
  {
    // Omitting only `settled` would be harmless, because by then each entry of O is a proposal of the new view.
    name: "slots settled by NEW-VIEW are proposed again",
    seedsMax: 100,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/view-change/new-view.ts",
        "r.nextSeq = seqNum(highest(proposed, Math.max(settled, r.handed)) + 1);",
        "r.nextSeq = seqNum(r.handed + 1);",
      ),
    ],
  },
  {
    name: "PREPARE without the payload",
    seedsMax: 400,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/normal-case/pre-prepare.ts",
        "if (hasPayload(slot, body.digest) && mayPrepare(r, slot.seq))",
        "if (mayPrepare(r, slot.seq))",
      ),
    ],
  },
  // ── view change ──
  {
    name: "O takes the digest of the lowest view",
    seedsMax: 1_500,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/view-change/selection.ts",
        "held === undefined || body.view > held.view",
        "held === undefined || body.view < held.view",
      ),
    ],
  },
  {
    name: "O begins above the first checkpoint in V, not the highest",
    seedsMax: 400,
    // The reports must name different checkpoints, which frequent checkpoints on a lossy network make likely.
    faults: ["network"],
    options: { n: 4, parameters: { checkpointInterval: 1, logWindow: 2, pipelineDepth: 1 } },
    edits: [
      edit(
        "pbft/src/view-change/selection.ts",
        "Math.max(...viewChanges.map(",
        "Math.max(...viewChanges.slice(0, 1).map(",
      ),
    ],
  },
  {
    name: "VIEW-CHANGE reports nothing prepared",
    seedsMax: 40,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/view-change/view-change.ts",
        "slot.prepared !== undefined) prepared.push(slot.prepared);",
        "slot.prepared !== undefined && slot.seq < 0) prepared.push(slot.prepared);",
      ),
    ],
  },
  {
    name: "certified batches are judged again in O",
    seedsMax: 400,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/view-change/new-view.ts",
        "  accept(r, slot, signed, undefined);\n",
        "  if ((slot.payloads.get(digest)?.timestampMs ?? r.wallMs) < r.wallMs - 100) return;\n  accept(r, slot, signed, undefined);\n",
      ),
    ],
  },
  {
    // Both edits are needed, because a replica that has left a view also counts as complaining about it.
    name: "a replica does not join the view change of f + 1 others",
    seedsMax: 200,
    edits: [
      edit("pbft/src/view-change/new-view.ts", "  joinHigher(r);\n", "  if (r.tick < 0) joinHigher(r);\n"),
      edit(
        "pbft/src/liveness/complaint.ts",
        " || (r.viewChanges.get(id)?.body.view ?? 0) > r.view) found.push(id);",
        ") found.push(id);",
      ),
    ],
  },
  // ── nobody without a vote ──
  {
    // This is a tempting fix for a replica that left a view alone. `pbft/test/liveness/complaint.test.ts` shows why it is wrong.
    name: "a replica votes again in a view that it has left",
    seedsMax: 200,
    faults: ["network", "all"],
    edits: [
      edit(
        "pbft/src/liveness/complaint.ts",
        "  considerLeaving(r);\n}\n\nconst isUnexpired",
        "  if (!r.active && status.active && status.view === r.view - 1) Object.assign(r, { view: status.view, active: true });\n  considerLeaving(r);\n}\n\nconst isUnexpired",
      ),
    ],
  },
  {
    name: "a replica never changes view on behalf of another one",
    seedsMax: 200,
    edits: [
      edit(
        "pbft/src/liveness/complaint.ts",
        "watch.complaint = complaintForPeer(r) ??",
        "watch.complaint = (r.tick < 0 ? complaintForPeer(r) : undefined) ??",
      ),
    ],
  },
  {
    name: "a replica with amnesia votes in the first view that begins",
    seedsMax: 1_500,
    faults: ["disk", "all"],
    options: { wipes: 1 },
    edits: [edit("pbft/src/restart/amnesia.ts", "r.view <= floor.view", "r.view < 1")],
  },
  // ── timers ──
  {
    name: "the request timer never fires",
    seedsMax: 400,
    faults: LIARS,
    edits: [
      edit(
        "pbft/src/liveness/suspicion.ts",
        "if (isPrimary(r) || r.transfer !== undefined) return undefined;",
        "if (r.tick >= 0) return undefined;",
      ),
    ],
  },
  {
    name: "the new-view timer never fires",
    seedsMax: 200,
    faults: ["all"],
    options: { n: 4, policies: ["no-view-change", "silent"] },
    edits: [
      edit(
        "pbft/src/tick.ts",
        "(newViewTicksLeft(r, r.config, r.tick) ?? 1) <= 0",
        "(newViewTicksLeft(r, r.config, r.tick) ?? 1) <= -1e9",
      ),
    ],
  },
  {
    // Either edit alone is harmless, because the other mechanism still gives the new primary its time.
    name: "a new primary is blamed for the delay of the last one",
    seedsMax: 600,
    edits: [
      edit(
        "pbft/src/batching/request.ts",
        "    waiting.sinceTick = r.tick;\n    waiting.wasRelayed = false;\n",
        "    waiting.wasRelayed = false;\n",
      ),
      edit(
        "pbft/src/liveness/suspicion.ts",
        "enteredTick: at.tick, progressTick: at.tick,",
        "enteredTick: at.tick, progressTick: 0,",
      ),
    ],
  },
  // ── retransmission ──
  {
    name: "STATUS is not answered with VIEW-CHANGEs",
    seedsMax: 200,
    faults: ["network", "all"],
    edits: [edit("pbft/src/catch-up/view-answers.ts", "isHeld || sender === to", "isHeld || sender >= 0")],
  },
  {
    // With the smallest window and one replica that sends no CHECKPOINTs, a few lost messages fill every log.
    name: "own CHECKPOINTs are not repeated",
    seedsMax: 600,
    faults: ["network"],
    options: {
      n: 4,
      byzantine: 1,
      policies: ["no-checkpoints"],
      parameters: { checkpointInterval: 1, logWindow: 2, pipelineDepth: 1 },
    },
    edits: [
      edit(
        "pbft/src/catch-up/status.ts",
        "if (signed.body.seq > status.stableSeq) send",
        "if (signed.body.seq > status.stableSeq && r.tick < 0) send",
      ),
    ],
  },
  // ── bounds ──
  {
    // The engine's own assertion is removed too, because it would fire before the oracle.
    name: "any number of bundles may wait",
    seedsMax: 200,
    faults: LIARS,
    options: { parameters: { pendingBundlesMax: 6 } },
    edits: [
      edit("pbft/src/batching/request.ts", " && r.waiting.size < r.config.parameters.pendingBundlesMax", ""),
      edit("pbft/src/invariants.ts", "waiting.size > pendingBundlesMax", "waiting.size > 1e9"),
    ],
  },
  // ── execution, sessions ──
  {
    name: "executes over a gap",
    seedsMax: 40,
    edits: [
      edit(
        "pbft/src/normal-case/execute.ts",
        "const seq = seqNum(r.handed + 1);",
        "const seq = seqNum(r.handed + (r.slots.get(seqNum(r.handed + 1))?.committed === undefined && r.slots.get(seqNum(r.handed + 2))?.committed !== undefined ? 2 : 1));",
      ),
    ],
  },
  {
    name: "a request id takes effect again when ordered again",
    seedsMax: 200,
    depth: "replica",
    options: { policies: ["stale-requests", "double-assignment"] },
    faults: LIARS,
    edits: [
      edit("execution/src/sessions/session.ts", '  if (rid <= session.low) return "executed";\n', ""),
      edit("execution/src/sessions/session.ts", 'return bit(session, rid) ? "executed" : "new";', 'return "new";'),
    ],
  },
  {
    name: "executed ids are not part of the session's bytes",
    seedsMax: 400,
    depth: "replica",
    edits: [
      edit(
        "execution/src/sessions/session.ts",
        "highest > low && session.executed?.some((byte) => byte !== 0) === true ? session.executed : NO_RING;",
        "NO_RING;",
      ),
    ],
  },
];
