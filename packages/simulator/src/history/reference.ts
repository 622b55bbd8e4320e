/**
 * The reference executor. It runs an application over the agreed log, one operation at a time, on plain maps. It shares
 * the prices of work with the replicas, but none of their code for execution, sessions or storage.
 */
import {
  atOnce,
  conforming,
  rulesAt,
  rulesFolderOf,
  oldestVersionOf,
  requestId,
  seqNum,
  unawaited,
  type Application as Rules,
  type ApplyContext,
  type Batch,
  type BlockHeader,
  type Bundle,
  type QueryContext,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  Meter,
  MIGRATOR,
  MINOR_SHARE,
  randomNumbers,
  REJECTION_CODE_LENGTH_MAX,
  slotSeed,
  TIMERS_PER_SLOT_MAX,
  TIMERS_PLACE,
  valuePrice,
} from "@narses/execution";
import { decodePayload, encodeResult } from "@narses/wire";
import { ownInstanceOf, type Application, type Invariant } from "../application.ts";
import { DEFERRED, resultText } from "../replica/executed-block.ts";
import type { Replayed } from "./log-check.ts";
import { PlainState } from "./plain-state.ts";

export interface AgreedSlot {
  /**
   * The request ids that had no effect in this slot according to the replicas, by bundle. Such a request is a repeat,
   * lies beyond its session's window, or belongs to a closed session.
   */
  readonly idle: readonly ReadonlySet<number>[];
  /** The request ids for which the replicas had no work left in this slot, by bundle. */
  readonly deferred: readonly ReadonlySet<number>[];
  /** The budget of work in this slot, or Infinity. */
  readonly workMax: number;
  readonly admitsByParty: boolean;
  /** True if the context of an operation names its party. */
  readonly namesParty: boolean;
  /** True if a salt takes one of the places for the results of timers. */
  readonly saltsTimers: boolean;
  /** True if `upgrade` gets a context. */
  readonly letsUpgradeSchedule: boolean;
  readonly batch: Batch | undefined;
  /** The version of the rules that the cluster switches to before this slot. */
  readonly upgradeTo?: number | undefined;
  readonly header: Pick<BlockHeader, "timestampMs" | "batchDigest" | "parent">;
}

export const operationId = ({ client, session }: Bundle, rid: number): string =>
  `c${client.slice(0, 12)}${session === 0 ? "" : `.${session}`}:${rid}`;
export const requestIds = (bundle: Bundle): readonly number[] =>
  Array.from({ length: bundle.operationCount }, (_, i) => bundle.ridFirst + i);

const idsWith = (result: string, line: string): ReadonlySet<number> =>
  new Set(line.split(" ").flatMap((word) => (word.endsWith(`:${result}`) ? [Number.parseInt(word, 10)] : [])));

/** Returns the request ids that a result line marks as not executed. For "3:duplicate 4:17" that is 3. */
export const idleOf = (line: string): ReadonlySet<number> => idsWith("duplicate", line);
export const deferredOf = (line: string): ReadonlySet<number> => idsWith(DEFERRED, line);

/** An error that is not an `AppRejection`. After one in `apply`, replicas undo the operation and answer INTERNAL. */
export interface Mistake {
  readonly of: "apply" | "upgrade" | "invariant";
  readonly id: string;
  readonly error: unknown;
}

export interface ReplayedLog {
  readonly replayed: ReadonlyMap<string, Replayed<string>>;
  /** The first unexpected application error, if any. */
  readonly mistake: Mistake | undefined;
  /** The version of the rules at the end. */
  readonly version: number;
}

function brokenInvariant(
  invariant: Invariant | undefined,
  state: PlainState,
  time: number,
  id: string,
): Mistake | undefined {
  try {
    if (atOnce(invariant?.(state, { time, version: state.version }), "an invariant must be synchronous") === false)
      return { of: "invariant", id, error: "it returned false" };
    return undefined;
  } catch (error) {
    return { of: "invariant", id, error };
  } finally {
    state.undo();
  }
}

/** A cluster refuses the plan of a new rules file under which a pending timer would fail. */
function refusedTimer(app: Rules, state: PlainState, to: number): Mistake | undefined {
  for (const { id, payload } of state.due(Infinity, Infinity)) {
    const operation = decodePayload(payload);
    try {
      if (operation.ok) conforming("operation", rulesAt(app, to).operation, operation.value);
    } catch (error) {
      const problem =
        `its schema refuses the pending timer ${JSON.stringify(id)} (${(error as Error).message}), so a cluster would ` +
        "refuse the plan. Let the new version accept such operations, or pass failTimers: true if they are meant to fail";
      return { of: "upgrade", id: `version ${to}`, error: problem };
    }
  }
  return undefined;
}

function failedUpgrade(app: Rules, state: PlainState, to: number, slot: AgreedSlot): Mistake | undefined {
  while (state.version < to) {
    const scheduled = new Map<string, unknown>();
    const schedule = (id: string, at: number, operation: unknown): void => {
      state.scheduleAs(MIGRATOR)(id, at, operation);
      scheduled.set(id, structuredClone(operation));
    };
    const context = slot.letsUpgradeSchedule ? { time: slot.header.timestampMs, schedule } : undefined;
    try {
      atOnce(app.upgrade?.(state, state.version + 1, context), "upgrade must be synchronous");
      for (const operation of scheduled.values())
        conforming("operation", rulesAt(app, state.version + 1).operation, operation);
    } catch (error) {
      state.undo();
      return { of: "upgrade", id: `version ${state.version + 1}`, error };
    }
    state.keep();
    state.version++;
  }
  return undefined;
}

/**
 * Replays the log from its first slot up to the first gap. A request takes effect once, in the first slot where the replicas
 * report that it did. If they skip a request wrongly, an answer to it fails the check of the history. Timers run before
 * the operations of their slot.
 */
export function replayApplication(
  log: ReadonlyMap<number, AgreedSlot>,
  { app: shared, genesis, invariant, failTimers = false }: Omit<Application, "operation">,
  bundleOperationsMax: number,
  base = 0,
): ReplayedLog {
  const app = ownInstanceOf(shared);
  const replayed = new Map<string, Replayed<string>>();
  let mistake: Mistake | undefined;
  const state = new PlainState(oldestVersionOf(app));
  unawaited(app.genesis?.(genesis, state));
  state.keep();
  mistake ??= brokenInvariant(invariant, state, 0, "genesis");
  let previousTime = 0;
  for (let seq = base + 1; log.has(seq); seq++) {
    const {
      batch,
      header,
      idle,
      deferred,
      workMax,
      admitsByParty,
      namesParty,
      saltsTimers,
      upgradeTo = 0,
    } = log.get(seq) as AgreedSlot;
    const check = (id: string): void => {
      mistake ??= brokenInvariant(invariant, state, header.timestampMs, `${id} in block ${seq}`);
    };
    if (upgradeTo > state.version) {
      if (!failTimers && rulesFolderOf(app) !== undefined) mistake ??= refusedTimer(app, state, upgradeTo);
      const failed = failedUpgrade(app, state, upgradeTo, log.get(seq) as AgreedSlot);
      mistake ??= failed;
      check(`the upgrade to version ${upgradeTo}`);
    }
    const seed = slotSeed(hasher, { batch: header.batchDigest, seq: seqNum(seq), parent: header.parent });
    const slot = { store: state, time: header.timestampMs, seq: seqNum(seq) };
    const meter = new Meter(workMax);
    const run = (id: string, payload: Uint8Array, context: ApplyContext, timer?: string): string => {
      meter.begin(workMax);
      if (!meter.allows(valuePrice(payload))) return OUT_OF_WORK;
      const decoded = decodePayload(payload);
      if (!decoded.ok) return "!BAD_OPERATION";
      const apply = (): unknown => app.apply(decoded.value, state.contextOf(context, previousTime, timer, meter));
      const output = applied(apply, state, meter, (error) => {
        mistake ??= { of: "apply", id, error };
      });
      if (invariant !== undefined)
        check(timer === undefined ? `the operation ${JSON.stringify(decoded.value).slice(0, 200)}` : id);
      return output;
    };
    const places = saltsTimers && bundleOperationsMax > 1 ? bundleOperationsMax - 1 : bundleOperationsMax;
    const due = state.due(header.timestampMs, Math.min(TIMERS_PER_SLOT_MAX, places));
    let timersWork = 0;
    for (const [i, timer] of due.entries()) {
      if (timersWork >= workMax * MINOR_SHARE) break;
      const { id, client, publicKey, rid, payload } = timer;
      state.done(timer);
      const random = randomNumbers(hasher, seed, TIMERS_PLACE, i);
      run(`timer ${id}`, payload, { ...slot, client, publicKey, rid, random }, id);
      timersWork += meter.used;
    }
    for (const [bundleIndex, bundle] of (batch?.bundles ?? []).entries()) {
      const { operations } = bundle;
      // A bundle that removes its own key still runs to its end.
      const party = admitsByParty ? partyOf(app, bundle, { ...slot, version: state.version }) : undefined;
      const isDenied = admitsByParty && party === undefined;
      requestIds(bundle).forEach((rid, i) => {
        const id = operationId(bundle, rid);
        const operation = operations[i];
        if (
          replayed.has(id) ||
          operation === undefined ||
          operation.kind !== "apply" ||
          idle[bundleIndex]?.has(rid) === true
        )
          return;
        const { client, publicKey } = bundle;
        const random = randomNumbers(hasher, seed, bundleIndex, i);
        const context = { ...slot, client, publicKey, rid: requestId(rid), random, ...(namesParty && { party }) };
        const isDeferred = deferred[bundleIndex]?.has(rid) === true;
        const skipped = isDenied ? DENIED : isDeferred ? DEFERRED : undefined;
        const output = skipped ?? run(id, operation.payload, context);
        replayed.set(id, { position: replayed.size, output });
      });
    }
    previousTime = header.timestampMs;
  }
  return { replayed, mistake, version: state.version };
}

const OUT_OF_WORK = "!WORK_EXCEEDED";
const DENIED = "!ACCESS_DENIED";

/** Replicas do not ask about the key of a reconfiguration. */
function partyOf(app: Rules, { operations, publicKey }: Bundle, context: QueryContext): string | undefined {
  if (operations.every(({ kind }) => kind === "change")) return undefined;
  const party = app.partyOf?.(publicKey.slice(), context);
  return typeof party === "string" ? party : undefined;
}

function applied(apply: () => unknown, store: PlainState, meter: Meter, onMistake: (error: unknown) => void): string {
  try {
    const value = atOnce(apply(), "apply returned a promise: it must be synchronous");
    meter.spend(valuePrice(encodeResult({ status: "ok", value: value ?? null })));
    const events = store.emitted;
    const text = resultText(encodeResult({ status: "ok", value, ...(events.length > 0 && { events }) }));
    store.keep();
    return text;
  } catch (error) {
    store.undo();
    if (meter.isExceeded) return OUT_OF_WORK;
    const code = refusalCode(error);
    if (code === undefined) onMistake(error);
    return `!${code ?? "INTERNAL"}`;
  }
}

/** Recognises an `AppRejection` by name, because the application may have its own copy of `core`. */
function refusalCode(error: unknown): string | undefined {
  const { name, code } = (error ?? {}) as { readonly name?: unknown; readonly code?: unknown };
  const isCode = typeof code === "string" && code.length > 0 && code.length <= REJECTION_CODE_LENGTH_MAX;
  return name === "AppRejection" && isCode ? code : undefined;
}
