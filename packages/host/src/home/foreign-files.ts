/** Finds unrelated files in a directory that is about to get keys. */
import { existsSync, readdirSync } from "node:fs";

/** The endings under which `replaceFile` and `createKeyFile` prepare a file. A crash can leave such a file behind. */
const UNFINISHED = /\.(?:new|[0-9a-f]{12}\.tmp)$/;

/** Returns a name in `directory` that is neither one of `own`, nor an unfinished version of one. */
export function foreignFileIn(directory: string, own: readonly string[]): string | undefined {
  const names = existsSync(directory) ? readdirSync(directory) : [];
  return names.find((name) => !own.includes(name.replace(UNFINISHED, "")));
}
