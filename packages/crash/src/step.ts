/**
 * The parts of a step that are the same in both engines. Each engine lists its own stages and calls these functions
 * directly, so its step can be read from top to bottom in one file.
 */
import { assert, assertNever, type Input } from "@narses/core";
import { onLastSlot } from "./epoch.ts";
import { noteTime, timeBeat } from "./lease.ts";
import { onRead } from "./read.ts";
import { onRequest } from "./request.ts";
import type { CrashProtocol, CrashReplica } from "./state.ts";

type InputOf<T extends string> = Extract<Input<CrashProtocol>, { type: T }>;

/** Checks that the engine is started exactly once, and clears the marks and effects of the previous step. */
export function beginStep(r: CrashReplica, { type }: Input<CrashProtocol>): void {
  assert(
    r.started !== (type === "start"),
    r.started ? "the engine was started twice" : `the engine's first input must be start, but it is ${type}`,
  );
  r.more = false;
  r.isDue = false;
  r.beat = false;
  r.outbox = [];
  r.out = [];
}

/** Handles the inputs that concern neither the log nor the election. */
export function onSharedInput(
  r: CrashReplica,
  input: InputOf<"start" | "request" | "due" | "peer" | "misbehaviour" | "read" | "last-slot">,
): void {
  switch (input.type) {
    case "request":
      return onRequest(r, input.bundle, input.more, input.isLong);
    case "read":
      return onRead(r, input);
    case "start":
      return onStart(r, input.wallMs);
    case "due":
      r.dueMs = input.atMs;
      return;
    case "peer":
      return onPeer(r, input);
    case "misbehaviour":
      r.out.push({ type: "rejected", from: input.replica, message: "frame", rejection: input.rejection });
      return;
    case "last-slot":
      return onLastSlot(r, input.seq);
    default:
      return assertNever(input);
  }
}

function onStart(r: CrashReplica, wallMs: number): void {
  r.started = true;
  r.wallMs = wallMs;
  if (r.amnesia && !r.amnesiaSaved && !r.blank) r.out.push({ type: "persist", record: { type: "lost" }, lazy: false });
}

function onPeer(r: CrashReplica, { replica, connected }: InputOf<"peer">): void {
  const peer = r.peers.get(replica);
  if (peer !== undefined) peer.connected = connected;
}

/** Counts a tick and records the clocks. Call it before the timers are checked. */
export function advanceTime(r: CrashReplica, { wallMs, monotonicMs }: InputOf<"tick">): void {
  r.tick++;
  r.wallMs = wallMs;
  noteTime(r, wallMs, monotonicMs);
}

/** Begins the leader's next heartbeat round. Call it before the heartbeats are sent. */
export function beginHeartbeat(r: CrashReplica): void {
  r.round++;
  r.beatTick = r.tick;
  timeBeat(r, r.round);
}

/** Sends the messages that the step has queued. Call it after the records that they depend on are emitted. */
export function flushOutbox(r: CrashReplica): void {
  for (const { to, message } of r.outbox) r.out.push({ type: "send", to, message });
}

/** Checks the invariants of the shared state. `base` and `last` are the slots at the two ends of the log. */
export function checkSharedInvariants(r: CrashReplica, base: number, last: number): void {
  const { executed, handed, commit } = r;
  assert(
    base <= executed && executed <= handed && handed <= commit,
    `slots out of order: log base ${base}, executed ${executed}, handed to execution ${handed}, decided ${commit}`,
  );
  assert(commit <= last, `slot ${commit} is decided, but the log ends at slot ${last}`);
  assert(
    (r.role === "leader") === (r.leader === r.self),
    "a replica must have the leader's role exactly when it is its own leader",
  );
}
