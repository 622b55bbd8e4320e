/** Runs the timers that are due in a slot, before the slot's bundles. Each timer runs once, whatever its result. */
import {
  assert,
  fromHex,
  type Behaviours,
  type Digest,
  type Hasher,
  type Logger,
  type Parameters,
  type SeqNum,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import { decodeResult, encodeResult } from "@narses/wire";
import { BUNDLE_RESULT_BYTES_MAX, RESULT_BYTES_MAX, TIMERS_PER_SLOT_MAX } from "../limits.ts";
import { appVersionIn } from "./app-version.ts";
import type { Interceptor } from "./intercept.ts";
import { NOT_EXECUTED, runOperation, type BundleContext } from "./operation.ts";
import { Overlay } from "../state/overlay.ts";
import type { SharedValues } from "../state/shared-values.ts";
import { CONFIG_KEY } from "../state/state-keys.ts";
import { randomNumbers, TIMERS_PLACE } from "./random.ts";
import { countTimer } from "../timers/migration.ts";
import { dueTimers, removeTimer, type Timer } from "../timers/timers.ts";
import type { Meter } from "../work/meter.ts";
import { MINOR_SHARE } from "../work/slot-work.ts";

export interface DueOptions {
  readonly state: StateStore;
  readonly app: StateMachine;
  readonly hasher: Hasher;
  readonly logger: Logger;
  readonly parameters: Parameters;
  readonly does: Behaviours;
  readonly shared: SharedValues | undefined;
  readonly meter: Meter | undefined;
  readonly onWork?: ((units: number) => void) | undefined;
}

/** A timer whose operation was refused or has failed. No client sees that result, so the replica reports it. */
export interface FailedTimer {
  readonly id: string;
  readonly seq: SeqNum;
  readonly code: string;
  readonly message: string;
}

export interface SlotTime {
  readonly seq: SeqNum;
  readonly batchDigest: Digest;
  readonly interceptor: Interceptor | undefined;
  /** The times of this slot and of the previous slot, in Unix milliseconds. */
  readonly time: number;
  readonly previousTime: number;
  readonly seed: () => Uint8Array;
}

interface RanTimers {
  readonly results: readonly Uint8Array[];
  readonly fired: readonly Timer[];
  readonly failed: readonly FailedTimer[];
}

/** Runs the due timers in order and returns their encoded results. Timers beyond the slot's limits stay due. */
export function runDue(options: DueOptions, slot: SlotTime): RanTimers {
  const { meter, onWork } = options;
  // The salt takes one place in the list of results.
  const places = Math.max(1, options.parameters.bundleOperationsMax - (options.does.itemisesResults ? 1 : 0));
  const timers = dueTimers(options.state, slot.time, Math.min(TIMERS_PER_SLOT_MAX, places));
  const results: Uint8Array[] = [];
  const failed: FailedTimer[] = [];
  // Each timer has a whole budget, but clients come first: no timer starts once the others have used a part of one.
  let workLeft = (meter?.workMax ?? Infinity) * MINOR_SHARE;
  let left = BUNDLE_RESULT_BYTES_MAX;
  for (const timer of timers) {
    if (left < RESULT_BYTES_MAX || workLeft <= 0) break;
    meter?.begin(meter.workMax);
    const result = runTimer(options, slot, timer, results.length);
    left -= result.length;
    workLeft -= meter?.used ?? 0;
    onWork?.(meter?.used ?? 0);
    results.push(result);
    const decoded = decodeResult(result);
    const failure = decoded.ok && decoded.value.status !== "ok" ? decoded.value : undefined;
    if (failure !== undefined)
      failed.push({ id: timer.id, seq: slot.seq, code: failure.code, message: failure.message });
    countTimer(options.state, timer, { ran: 1, failed: failure === undefined ? 0 : 1 });
  }
  const fired = timers.slice(0, results.length);
  if (fired.length > 0 && options.does.itemisesResults) results.push(saltOf(options.state));
  return { results, fired, failed };
}

/**
 * A receipt holds a hash over the results of the timers, and its holder must not be able to check a guess about them.
 * They therefore end with a root of the state that no header names. Only a reader of the whole state can compute it.
 */
function saltOf(state: StateStore): Uint8Array {
  const clusterId = state.get(CONFIG_KEY)?.slice();
  // A value of the same length fits even a page that is full.
  state.put(CONFIG_KEY, new Uint8Array(clusterId?.length ?? 1));
  const salt = fromHex(state.root());
  if (clusterId === undefined) state.delete(CONFIG_KEY);
  else state.put(CONFIG_KEY, clusterId);
  return encodeResult({ status: "ok", value: salt });
}

function runTimer(
  { state, app, hasher, logger, parameters, does, shared, meter }: DueOptions,
  { seq, batchDigest: batch, time, previousTime, seed, interceptor }: SlotTime,
  timer: Timer,
  index: number,
): Uint8Array {
  const { id, client, publicKey, rid, payload } = timer;
  const writes = new Overlay(state);
  // The timer is removed outside the operation's transaction, so it does not run again if the operation fails.
  removeTimer(writes, id);
  const common: BundleContext = {
    state: writes,
    ordered: parameters.orderedKeys === true,
    app,
    logger,
    time,
    previousTime,
    version: appVersionIn(state),
    does,
    seq,
    bundle: { client, publicKey, ridFirst: rid },
    timer: id,
    known: shared,
    meter,
    random: () => randomNumbers(hasher, seed, TIMERS_PLACE, index),
  };
  const run = (): Uint8Array =>
    runOperation(common, {
      kind: "apply",
      payloads: payload,
      from: 0,
      to: payload.length,
      index: 0,
      bytesMax: RESULT_BYTES_MAX,
    });
  const result = interceptor?.({ seq, batch, bundle: null, index, client, rid, timer: id }, run) ?? run();
  if (writes.flush(state)) return result;
  shared?.clear();
  const removal = new Overlay(state);
  assert(removeTimer(removal, id), `timer ${id} is there until it has run`);
  removal.flush(state);
  return NOT_EXECUTED.full;
}
