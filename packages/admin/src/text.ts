/** Formats numbers and foreign text for messages. */

/** Formats a duration in milliseconds as seconds, such as "1.25 s". */
export const seconds = (ms: number): string =>
  ms < 10_000 ? `${(ms / 1000).toFixed(2)} s` : `${(ms / 1000).toFixed(1)} s`;

/** Formats an integer with thousands separators, such as "1,234,567". */
export const count = (n: number): string => String(n).replace(/\B(?=(\d{3}){1,20}$)/g, ",");

/** Formats a number with the singular or plural of a noun, such as "1 block" or "2,000 blocks". */
export const plural = (n: number, one: string, many = `${one}s`): string => `${count(n)} ${n === 1 ? one : many}`;

/**
 * Shows control characters and invisible ones as escapes. Use it for text that another party wrote.
 * @example
 * output.note(visible(payment.memo));
 */
export const visible = (text: string): string =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
