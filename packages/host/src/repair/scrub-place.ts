/** Keeps the place of the scrub across restarts. The file is only a hint, so it is never synced, and may be lost. */
import { readFileSync, writeFileSync } from "node:fs";
import * as z from "zod";

/** The part of a pass that is being read, and the table, page or block within it. */
export interface ScrubPlace {
  part: number;
  at: number;
}

const SCHEMA = z.object({ part: z.int().min(0), at: z.int().min(0) });

export function readScrubPlace(path: string): ScrubPlace {
  try {
    return SCHEMA.parse(JSON.parse(readFileSync(path, "utf8")));
  } catch {
    return { part: 0, at: 0 };
  }
}

export function writeScrubPlace(path: string, place: ScrubPlace): void {
  try {
    writeFileSync(path, JSON.stringify(place), { mode: 0o600 });
  } catch {
    // The stores report a full or failing disk.
  }
}
