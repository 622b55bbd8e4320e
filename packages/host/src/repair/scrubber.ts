/** Reads all of a replica's state and blocks in the background, again and again, and follows the repair of damage. */
import { dirname, join } from "node:path";
import { setImmediate as yieldToEventLoop, setTimeout as delay } from "node:timers/promises";
import { describeError, type Logger, type NarsesError } from "@narses/core";
import type { ReplicaStatus } from "@narses/runtime";
import { scrubBlocks, scrubFiles, scrubPages, type DataDirectory } from "@narses/storage";
import {
  REPAIR_POLL_MS,
  SCRUB_BYTES_PER_SECOND,
  SCRUB_FIRST_MS,
  SCRUB_PLACE_MS,
  SCRUB_REST_FACTOR,
  SCRUB_REST_MS_MAX,
  SCRUB_REST_MS_MIN,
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
  /** Makes one pass without pauses. Resolves when the pass is complete, or when the scrubber is stopped. */
  scrub(): Promise<void>;
  /** Resolves when nothing is being read. */
  stop(): Promise<void>;
}

const STORES = ["state", "blocks"] as const;
type Store = (typeof STORES)[number];
/** Each step gives the bytes that it has read. */
type Steps = Iterable<number> | AsyncIterable<number>;

/** A paced pass pauses each time it has read this much. */
const BYTES_PER_PAUSE = 256 << 10;

/** Returns how long the scrub rests after a pass, in milliseconds. */
export function restAfter(passMs: number): number {
  return Math.min(SCRUB_REST_MS_MAX, Math.max(SCRUB_REST_MS_MIN, SCRUB_REST_FACTOR * passMs));
}

export function startScrubber(options: ScrubberOptions, firstMs: number = SCRUB_FIRST_MS): Scrubber {
  const { directory, state, blocks, damage, logger } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const pause = (ms: number): Promise<void> => delay(ms, undefined, { signal, ref: false }).catch(() => undefined);

  /** The files of a store come first, so that LevelDB reads only verified tables. */
  const partsOf = (store: Store, place: ScrubPlace): readonly Steps[] => [
    scrubFiles(directory[store], place),
    store === "state" ? scrubPages(state, place) : scrubBlocks(blocks, place),
  ];
  /** The stores that were read to their end since the last report. */
  const finished = new Set<Store>();
  /** The paced passes that are under way. They share the rate. */
  let pacedPasses = 0;

  async function read(steps: Steps, rest: (bytes: number) => Promise<void>): Promise<void> {
    let bytes = 0;
    for await (const step of steps) {
      bytes += Math.max(step, SCRUB_STEP_BYTES_MIN);
      if (bytes >= BYTES_PER_PAUSE) {
        await rest(bytes);
        bytes = 0;
      }
      if (signal.aborted || damage.isPending) return;
    }
  }

  /** Returns whether the store was read to its end without a failure. */
  async function pass(store: Store, place: ScrubPlace, rest: (bytes: number) => Promise<void>): Promise<boolean> {
    let isComplete = true;
    for (const steps of partsOf(store, place).slice(place.part)) {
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
    let stored = { ...place, ms: performance.now() };
    const storePlace = (): void => {
      if (place.part !== stored.part || place.at !== stored.at) writeScrubPlace(file, place);
      stored = { ...place, ms: performance.now() };
    };
    const rest = async (bytes: number): Promise<void> => {
      await pause((1_000 * bytes * pacedPasses) / SCRUB_BYTES_PER_SECOND);
      if (performance.now() - stored.ms >= SCRUB_PLACE_MS) storePlace();
    };
    await pause(firstMs);
    while (!signal.aborted) {
      const startMs = performance.now();
      pacedPasses++;
      if (await pass(store, place, rest)) finished.add(store);
      pacedPasses--;
      if (finished.size === STORES.length) {
        finished.clear();
        damage.scrubbed();
      }
      storePlace();
      await pause(restAfter(performance.now() - startMs));
    }
  }

  async function scrubAtOnce(): Promise<void> {
    let isComplete = true;
    for (const store of STORES)
      if (!(await pass(store, { part: 0, at: 0 }, () => yieldToEventLoop()))) isComplete = false;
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
