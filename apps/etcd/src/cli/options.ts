/** Parses the values of options in the way that etcd writes them. */
import { InvalidArgumentError, usage } from "@narses/cli";
import type { Retention } from "../service/auto-compaction.ts";

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };
const DURATION_PART = /(\d+(?:\.\d+)?)(ms|s|m|h)/gy;
const DURATION_MS_MIN = 100;
const DURATION_MS_MAX = 24 * 3_600_000;

/** Parses a duration of Go, such as 5s or 1m30s, into milliseconds. Any other text gives −1. */
function millisecondsOf(text: string): number {
  const parts = [...text.matchAll(DURATION_PART)];
  const ms = parts.reduce((sum, [, amount, unit = ""]) => sum + Number(amount) * (UNIT_MS[unit] ?? 0), 0);
  return text.replace(DURATION_PART, "") === "" ? ms : -1;
}

/** As in etcd, a bare number counts hours or revisions, and 0 turns the compaction off. */
export function retentionOf({
  autoCompactionMode,
  autoCompactionRetention: text = "0",
}: {
  readonly autoCompactionMode?: string;
  readonly autoCompactionRetention?: string;
}): Retention | undefined {
  const isNumber = /^\d{1,15}$/.test(text);
  const ms = millisecondsOf(isNumber ? `${text}h` : text);
  if (ms === 0) return undefined;
  const countsRevisions = autoCompactionMode === "revision";
  if (countsRevisions && isNumber) return { revisions: Number(text) };
  if (!countsRevisions && ms >= DURATION_MS_MIN) return { ms };
  const form = countsRevisions
    ? "a number of revisions"
    : "a number of hours, or a duration from 100ms on, such as 30m";
  throw usage(`--auto-compaction-retention ${text}: pass ${form}`, "auto-compaction-retention");
}

export function durationOption(text: string): number {
  const ms = millisecondsOf(text);
  if (ms < DURATION_MS_MIN || ms > DURATION_MS_MAX)
    throw new InvalidArgumentError("It must be a duration from 100ms to 24h, such as 5s or 1m30s.");
  return Math.round(ms);
}

export function urlsOption(text: string): readonly string[] {
  const urls = text.split(",").map((url) => url.trim());
  if (!urls.every((url) => /^https?:\/\/[^/]+$/.test(url) && URL.canParse(url)))
    throw new InvalidArgumentError("It must be URLs with commas between them, such as https://10.0.0.5:2379.");
  return urls;
}
