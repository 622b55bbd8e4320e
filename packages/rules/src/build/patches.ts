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
