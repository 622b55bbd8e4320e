/** Reads all of a replica's state and blocks in the background, again and again, and follows the repair of damage. */
import { dirname, join } from "node:path";
import { setImmediate as yieldToEventLoop, setTimeout as delay } from "node:timers/promises";
import { describeError, type Logger, type NarsesError } from "@narses/core";
import type { ReplicaStatus } from "@narses/runtime";
import { scrubBlocks, scrubFiles, scrubPages, type DataDirectory } from "@narses/storage";
import {
  REPAIR_POLL_MS,
  SCRUB_BUSY_SHARE,
  SCRUB_BYTES_PER_SECOND_MIN,
  SCRUB_FIRST_MS,
  SCRUB_PLACE_MS,
  SCRUB_REST_FACTOR,
  SCRUB_REST_MS_MAX,
  SCRUB_REST_MS_MIN,
  SCRUB_SLICE_MS,
  SCRUB_STEP_BYTES_MIN,
} from "../limits.ts";
import { isDamage, type DamageRecord } from "./damage-record.ts";
import type { OpenStores } from "./open-stores.ts";
import { readScrubPlace, writeScrubPlace, type ScrubPlace } from "./scrub-place.ts";

export interface ScrubberOptions extends Pick<OpenStores, "state" | "blocks"> {
  readonly directory: Pick<DataDirectory, "state" | "blocks">;
  readonly damage: DamageRecord;
  readonly status: () => ReplicaStatus;
  readonly onDamage: (error: NarsesError) => void;
  readonly logger: Logger;
}

export interface Scrubber {
  /** Makes one pass without pauses, and decodes every block. Resolves when it is complete, or the scrubber stops. */
  scrub(): Promise<void>;
  /** Resolves when nothing is being read. */
  stop(): Promise<void>;
}

const STORES = ["state", "blocks"] as const;
type Store = (typeof STORES)[number];
/** Each step gives the bytes that it has read. */
type Steps = Iterable<number> | AsyncIterable<number>;

/** Is called after each slice of reading, with its time and its bytes. */
type Rest = (busyMs: number, bytes: number) => Promise<void>;

/** The scrub's clock. A pause ends early when the signal comes. */
export interface ScrubTime {
  nowMs(): number;
  pause(ms: number, signal: AbortSignal): Promise<void>;
}

const SYSTEM_TIME: ScrubTime = {
  nowMs: () => performance.now(),
  pause: (ms, signal) => delay(ms, undefined, { signal, ref: false }).catch(() => undefined),
};

/** Returns how long the scrub rests after a pass, in milliseconds. */
export function restAfter(passMs: number): number {
  return Math.min(SCRUB_REST_MS_MAX, Math.max(SCRUB_REST_MS_MIN, SCRUB_REST_FACTOR * passMs));
}

export function startScrubber(
  options: ScrubberOptions,
  firstMs: number = SCRUB_FIRST_MS,
  time: ScrubTime = SYSTEM_TIME,
): Scrubber {
  const { directory, state, blocks, damage, logger } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const pause = (ms: number): Promise<void> => time.pause(ms, signal);

  /** The files of a store come first, so that LevelDB reads only verified tables. */
  const partsOf = (store: Store, place: ScrubPlace, decodesAll: boolean): readonly Steps[] => [
    scrubFiles(directory[store], place),
    store === "state" ? scrubPages(state, place) : scrubBlocks(blocks, place, { decodesAll }),
  ];
  /** The stores that were read to their end since the last report. */
  const finished = new Set<Store>();
  /** The paced passes that are under way. They divide the share of time among them. */
  let pacedPasses = 0;

  /** A busy replica delays each read, which counts as reading time, so the scrub then gives way. */
  async function read(steps: Steps, rest: Rest): Promise<void> {
    let sinceMs = time.nowMs();
    let bytes = 0;
    for await (const step of steps) {
      bytes += Math.max(step, SCRUB_STEP_BYTES_MIN);
      const busyMs = time.nowMs() - sinceMs;
      if (busyMs >= SCRUB_SLICE_MS) {
        await rest(busyMs, bytes);
        bytes = 0;
        sinceMs = time.nowMs();
      }
      if (signal.aborted || damage.isPending) return;
    }
  }

  /** Returns whether the store was read to its end without a failure. */
  async function pass(store: Store, place: ScrubPlace, rest: Rest, decodesAll = false): Promise<boolean> {
    let isComplete = true;
    for (const steps of partsOf(store, place, decodesAll).slice(place.part)) {
      try {
        if (!signal.aborted && !damage.isPending) await read(steps, rest);
      } catch (error) {
        isComplete = false;
        if (isDamage(error)) options.onDamage(error);
        else logger.error({ error: describeError(error) }, `the scrub could not read everything: ${String(error)}`);
      }
      if (signal.aborted || damage.isPending) return false;
      Object.assign(place, { part: place.part + 1, at: 0 });
    }
    Object.assign(place, { part: 0, at: 0 });
    return isComplete;
  }

  /** Each store has a loop of its own, so that a long history does not make the state wait. */
  async function scrubForEver(store: Store): Promise<void> {
    const file = join(dirname(directory.state), `scrub-place-${store}`);
    // A restart must not begin the pass anew, or a large store would never be read to its end.
    const place = readScrubPlace(file);
    let stored = { ...place, ms: time.nowMs() };
    const storePlace = (): void => {
      if (place.part !== stored.part || place.at !== stored.at) writeScrubPlace(file, place);
      stored = { ...place, ms: time.nowMs() };
    };
    const rest: Rest = async (busyMs, bytes) => {
      const longestMs = (1_000 * bytes * pacedPasses) / SCRUB_BYTES_PER_SECOND_MIN;
      await pause(Math.min(longestMs, busyMs * (pacedPasses / SCRUB_BUSY_SHARE - 1)));
      if (time.nowMs() - stored.ms >= SCRUB_PLACE_MS) storePlace();
    };
    await pause(firstMs);
    while (!signal.aborted) {
      const startMs = time.nowMs();
      pacedPasses++;
      if (await pass(store, place, rest)) finished.add(store);
      pacedPasses--;
      if (finished.size === STORES.length) {
        finished.clear();
        damage.scrubbed();
      }
      storePlace();
      await pause(restAfter(time.nowMs() - startMs));
    }
  }

  async function scrubAtOnce(): Promise<void> {
    let isComplete = true;
    for (const store of STORES)
      if (!(await pass(store, { part: 0, at: 0 }, () => yieldToEventLoop(), true))) isComplete = false;
    if (isComplete) damage.scrubbed();
  }

  async function followRepair(): Promise<void> {
    while (!signal.aborted && damage.status.damage !== undefined && damage.follow(options.status())) {
      await pause(REPAIR_POLL_MS);
    }
  }

  const work = Promise.all([...STORES.map(scrubForEver), followRepair()]);
  let requested: Promise<void> = Promise.resolve();
  return {
    scrub() {
      requested = requested.then(scrubAtOnce);
      return requested;
    },
    async stop() {
      stopping.abort();
      await Promise.all([work, requested]);
    },
  };
}
