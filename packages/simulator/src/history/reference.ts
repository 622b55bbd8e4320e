/**
 * The reference executor. It runs an application over the agreed log, one operation at a time, on plain maps. It uses
 * none of the replicas' code for execution, sessions or storage.
 */
import type { Application as Rules, Batch, BlockHeader, Bundle } from "@narses/core";
import { unawaited } from "@narses/core/internal";
import { atOnce, oldestVersionOf, requestId, seqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  randomNumbers,
  REJECTION_CODE_LENGTH_MAX,
  slotSeed,
  TIMERS_PER_SLOT_MAX,
  TIMERS_PLACE,
} from "@narses/execution";
import { decodePayload, encodeResult } from "@narses/wire";
import type { Application, Invariant } from "../application.ts";
import { resultText } from "../replica/executed-block.ts";
import type { Replayed } from "./log-check.ts";
import { PlainState } from "./plain-state.ts";

export interface AgreedSlot {
  /**
   * The request ids that had no effect in this slot according to the replicas, by bundle. Such a request is a repeat,
   * lies beyond its session's window, or belongs to a closed session.
   */
  readonly idle: readonly ReadonlySet<number>[];
  readonly batch: Batch | undefined;
  /** The version of the rules that the cluster switches to before this slot. */
  readonly upgradeTo?: number | undefined;
  readonly header: Pick<BlockHeader, "timestampMs" | "batchDigest" | "parent">;
}

export const operationId = ({ client, session }: Bundle, rid: number): string =>
  `c${client.slice(0, 12)}${session === 0 ? "" : `.${session}`}:${rid}`;
export const requestIds = (bundle: Bundle): readonly number[] =>
  Array.from({ length: bundle.operationCount }, (_, i) => bundle.ridFirst + i);

/** Returns the request ids that a result line marks as not executed. For "3:duplicate 4:17" that is 3. */
export function idleOf(line: string): ReadonlySet<number> {
  return new Set(line.split(" ").flatMap((word) => (word.endsWith(":duplicate") ? [Number.parseInt(word, 10)] : [])));
}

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

function failedUpgrade(app: Rules, state: PlainState, to: number): Mistake | undefined {
  while (state.version < to) {
    try {
      atOnce(app.upgrade?.(state, state.version + 1), "upgrade must be synchronous");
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
 * Replays the log from slot 1 up to the first gap. A request takes effect once, in the first slot where the replicas
 * report that it did. If they skip a request wrongly, an answer to it fails the check of the history. Timers run before
 * the operations of their slot.
 */
export function replayApplication(
  log: ReadonlyMap<number, AgreedSlot>,
  { app, genesis, invariant }: Omit<Application, "operation">,
  bundleOperationsMax: number,
): ReplayedLog {
  const replayed = new Map<string, Replayed<string>>();
  let mistake: Mistake | undefined;
  const state = new PlainState(oldestVersionOf(app));
  unawaited(app.genesis?.(genesis, state));
  state.keep();
  mistake ??= brokenInvariant(invariant, state, 0, "genesis");
  let previousTime = 0;
  for (let seq = 1; log.has(seq); seq++) {
    const { batch, header, idle, upgradeTo = 0 } = log.get(seq) as AgreedSlot;
    const check = (id: string): void => {
      mistake ??= brokenInvariant(invariant, state, header.timestampMs, `${id} in block ${seq}`);
    };
    if (upgradeTo > state.version) {
      const failed = failedUpgrade(app, state, upgradeTo);
      mistake ??= failed;
      check(`the upgrade to version ${upgradeTo}`);
    }
    const seed = slotSeed(hasher, { batch: header.batchDigest, seq: seqNum(seq), parent: header.parent });
    const slot = { store: state, time: header.timestampMs, seq: seqNum(seq) };
    for (const [i, timer] of state
      .due(header.timestampMs, Math.min(TIMERS_PER_SLOT_MAX, bundleOperationsMax))
      .entries()) {
      const { id, client, publicKey, rid, payload } = timer;
      state.done(timer);
      const decoded = decodePayload(payload);
      const context = state.contextOf(
        { ...slot, client, publicKey, rid, random: randomNumbers(hasher, seed, TIMERS_PLACE, i) },
        previousTime,
        id,
      );
      if (decoded.ok)
        applied(
          () => app.apply(decoded.value, context),
          state,
          (error) => void (mistake ??= { of: "apply", id: `timer ${id}`, error }),
        );
      check(`timer ${id}`);
    }
    for (const [bundleIndex, bundle] of (batch?.bundles ?? []).entries()) {
      const { operations } = bundle;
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
        const decoded = decodePayload(operation.payload);
        const { client, publicKey } = bundle;
        const context = state.contextOf(
          { ...slot, client, publicKey, rid: requestId(rid), random: randomNumbers(hasher, seed, bundleIndex, i) },
          previousTime,
          undefined,
        );
        const onMistake = (error: unknown): void => void (mistake ??= { of: "apply", id, error });
        replayed.set(id, {
          position: replayed.size,
          output: decoded.ok ? applied(() => app.apply(decoded.value, context), state, onMistake) : "!BAD_OPERATION",
        });
        if (invariant !== undefined && decoded.ok)
          check(`the operation ${JSON.stringify(decoded.value).slice(0, 200)}`);
      });
    }
    previousTime = header.timestampMs;
  }
  return { replayed, mistake, version: state.version };
}

function applied(apply: () => unknown, store: PlainState, onMistake: (error: unknown) => void): string {
  try {
    const value = atOnce(apply(), "apply returned a promise: it must be synchronous");
    const events = store.emitted;
    const text = resultText(encodeResult({ status: "ok", value, ...(events.length > 0 && { events }) }));
    store.keep();
    return text;
  } catch (error) {
    store.undo();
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
