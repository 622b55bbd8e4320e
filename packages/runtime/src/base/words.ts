/** Formats durations, sizes and lists for people. */

export function seconds(ms: number): string {
  if (ms < 1_000) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < 100_000) return `${(ms / 1_000).toFixed(1)} s`;
  const minutes = Math.floor(ms / 60_000);
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

export function bytesText(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`;
  return bytes < 1 << 20 ? `${(bytes / 1_024).toFixed(1)} KiB` : `${(bytes / (1 << 20)).toFixed(1)} MiB`;
}

export const counted = (n: number, one: string, many = `${one}s`): string => `${n} ${n === 1 ? one : many}`;

/** Formats a list as "1, 2 and 3". */
export function listed(items: readonly (string | number)[]): string {
  const last = items.at(-1);
  return items.length < 2 ? String(last ?? "nobody") : `${items.slice(0, -1).join(", ")} and ${String(last)}`;
}

/** Formats replica ids as "replicas 1 and 3". */
export const replicas = (ids: readonly number[]): string =>
  `${ids.length === 1 ? "replica" : "replicas"} ${listed(ids)}`;

/**
 * Makes untrusted text safe for one line of a terminal. It replaces control characters, which could rewrite the screen.
 */
export const printable = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "?");
