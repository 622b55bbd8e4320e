/** The few changes that a build makes to the code that it bundles. Each keeps the lines, so the source map stays right. */

/**
 * Zod passes a list of issues as the arguments of one call, so a long list overflows the stack. A union could then
 * accept a request on one replica and refuse it on another.
 */
const SPREAD_ISSUES = /\b(\w+\.issues)\.push\(\.\.\./g;
const APPEND_ISSUES = "void ((all, more) => { for (const issue of more) all.push(issue); })($1, ";

/** All copies of Zod in a process share their settings through `globalThis`, which the rules must not depend on. */
const SHARED_SETTINGS = /\bglobalThis(?=\)?\.__zod_)/g;

export function patchZod(text: string): string {
  const appending = text.replace(SPREAD_ISSUES, APPEND_ISSUES);
  const isolated = appending.replace(SHARED_SETTINGS, "zodSettings");
  return isolated === appending ? appending : `const zodSettings = {}; ${isolated}`;
}

/**
 * The bundler turns `**` into a call of this helper. An exact power needs no check. Any other goes through `Math.pow`,
 * where the determinism guard sees it.
 */
const POWER =
  '(a, b) => typeof a === "bigint" || (Number.isInteger(b) && (a === 2 || (Number.isInteger(a) && Number.isSafeInteger(a ** b)))) ? a ** b : Math.pow(a, b)';

export const patchPower = (bundle: string): string =>
  bundle.replace(/^(var __pow\d* = )Math\.pow;$/m, (_line, start: string) => `${start}${POWER};`);
