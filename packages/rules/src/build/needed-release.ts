/**
 * Marks a rules file that pins pages of its tables. An older release would refuse each such call while the others
 * answer it, and the replicas would fork. It cannot load a marked file, so it stops before it executes anything.
 */
import { NARSES_0_7 } from "../provided.ts";

const OLD_TABLES = 'require("narses").defineTable';
/** A file that hides these names gets the old tables, which refuse the options in every release. */
const PINNING_OPTION = /\bthrough(?:Cursor|Id)\b/;

/** Returns any other file as it is, so that its hash stays. The lines stay where they are in either case. */
export function withNeededRelease(text: string): string {
  if (!text.includes(OLD_TABLES) || !PINNING_OPTION.test(text)) return text;
  const required = `require("${NARSES_0_7}")`;
  // The bundler may load a module only when a handler needs it, so the first line asks for the release too.
  return text.replaceAll(OLD_TABLES, `${required}.defineTable`).replace("\n", ` ${required};\n`);
}
