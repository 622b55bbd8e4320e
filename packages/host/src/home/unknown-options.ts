/** Refuses an option that a function would ignore, because a typo could leave a key unencrypted. */
import { NarsesError } from "@narses/core";

/** The type of `known` makes the compiler keep it complete. @throws NarsesError CONFIG_INVALID */
export function refuseUnknownOptions<Options extends object>(
  caller: string,
  options: Options,
  known: Readonly<Record<keyof Options, true>>,
): void {
  const field = Object.keys(options).find((name) => !Object.hasOwn(known, name));
  if (field === undefined) return;
  const problem = `${caller} has no option ${JSON.stringify(field)}; its options are ${Object.keys(known).join(", ")}`;
  throw new NarsesError("CONFIG_INVALID", problem, { field });
}
