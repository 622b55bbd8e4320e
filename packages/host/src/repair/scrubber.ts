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

  const placeFile = join(dirname(directory.state), "scrub-place");
  /** The place of the paced pass. A restart must not begin it anew, or a large store would never be read to its end. */
  const paced = readScrubPlace(placeFile);
  let stored = { ...paced, ms: performance.now() };

  function storePlace(): void {
    if (paced.part !== stored.part || paced.at !== stored.at) writeScrubPlace(placeFile, paced);
    stored = { ...paced, ms: performance.now() };
  }

  async function read(steps: Iterable<number> | AsyncIterable<number>, isPaced: boolean): Promise<void> {
    let bytes = 0;
    for await (const step of steps) {
      bytes += Math.max(step, SCRUB_STEP_BYTES_MIN);
      if (bytes >= BYTES_PER_PAUSE) {
        await (isPaced ? pause((1_000 * bytes) / SCRUB_BYTES_PER_SECOND) : yieldToEventLoop());
        bytes = 0;
        if (performance.now() - stored.ms >= SCRUB_PLACE_MS) storePlace();
      }
      if (signal.aborted) return;
    }
  }

  /** The files come first, so that LevelDB reads only verified tables. */
  async function pass(isPaced: boolean): Promise<void> {
    let isComplete = true;
    const place: ScrubPlace = isPaced ? paced : { part: 0, at: 0 };
    const parts = [
      scrubFiles(directory.state, place),
      scrubFiles(directory.blocks, place),
      scrubPages(state, place),
      scrubBlocks(blocks, place),
    ];
    for (const steps of parts.slice(place.part)) {
      try {
        if (!signal.aborted && !damage.isPending) await read(steps, isPaced);
      } catch (error) {
        isComplete = false;
        if (isDamage(error)) options.onDamage(error);
        else logger.error({ error: describeError(error) }, `the scrub could not read everything: ${String(error)}`);
      }
      if (signal.aborted || damage.isPending) return;
      Object.assign(place, { part: place.part + 1, at: 0 });
    }
    Object.assign(place, { part: 0, at: 0 });
    if (isComplete) damage.scrubbed();
  }

  async function scrubForEver(): Promise<void> {
    await pause(firstMs);
    while (!signal.aborted) {
      const startMs = performance.now();
      await pass(true);
      storePlace();
      await pause(restAfter(performance.now() - startMs));
    }
  }

  async function followRepair(): Promise<void> {
    while (!signal.aborted && damage.status.damage !== undefined && damage.follow(options.status())) {
      await pause(REPAIR_POLL_MS);
    }
  }

  const work = Promise.all([scrubForEver(), followRepair()]);
  let requested: Promise<void> = Promise.resolve();
  return {
    scrub() {
      requested = requested.then(() => pass(false));
      return requested;
    },
    async stop() {
      stopping.abort();
      await Promise.all([work, requested]);
    },
  };
}
