/** Estimates what payloads cost on a narrow link. The estimates only pace messages. */
import type { Batch, Bundle } from "@narses/core";
import type { Replica } from "../state/state.ts";

/** An uplink of 20 Mbit/s carries this much in a tick. */
const BYTES_PER_TICK = 25_000;
/** A payload below this size costs too little to be held back. */
export const HEAVY_BYTES: number = 16 << 10;

export const ticksOnLink = (bytes: number): number => bytes / BYTES_PER_TICK;

/** Returns how long a payload may be on its way before anybody takes it for lost. */
export const travelTicks = (r: Replica): number => 3 * r.config.parameters.statusIntervalTicks;

export const isHeavy = (batch: Batch | undefined): boolean => (batch?.bytes.length ?? 0) >= HEAVY_BYTES;

/** A client sends a large bundle to every replica, and a proposal only names it. */
export const isLarge = (r: Replica, { bytes }: Bundle): boolean => bytes.length > r.config.parameters.largeBundleBytes;

/** Returns the bytes that a bundle adds to a proposal. */
export const inlineBytes = (r: Replica, bundle: Bundle): number => (isLarge(r, bundle) ? 0 : bundle.bytes.length);
