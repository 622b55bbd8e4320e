/**
 * Warns of each option that a function ignores, because a typo could leave a cluster open or a key unencrypted. It is
 * no error, because earlier releases accepted any option. The type of `known` makes the compiler keep it complete.
 */
export function warnOfUnknownOptions<Options extends object>(
  caller: string,
  options: Options,
  known: Readonly<Record<keyof Options, true>>,
): void {
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(known, name)) continue;
    const choices = Object.keys(known).join(", ");
    process.emitWarning(`${caller} ignores the unknown option ${JSON.stringify(name)}; its options are ${choices}`);
  }
}
