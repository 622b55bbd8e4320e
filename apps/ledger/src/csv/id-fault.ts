/** Says why a text from a payment file cannot be an id. */
import { quoted } from "./problem.ts";

/** The most characters in the id of an account or of a payment. */
const ID_LENGTH_MAX = 64;
const FOREIGN = { "._:@-": /[^A-Za-z0-9._:@-]/u, "._-": /[^A-Za-z0-9._-]/u } as const;
/** A fast path for the ids that break no rule. */
const PLAIN_ID = { "._:@-": /^[A-Za-z0-9][\w.:@-]{0,63}$/, "._-": /^[A-Za-z0-9][\w.-]{0,63}$/ } as const;

/** Names a character. Its code point tells a Cyrillic А from a Latin A, and shows what is invisible. */
export function characterName(character: string): string {
  if (character === " ") return "a space";
  const code = character.codePointAt(0) ?? 0;
  return quoted(character) + (code < 0x80 ? "" : ` (U+${code.toString(16).toUpperCase().padStart(4, "0")})`);
}

/** Returns the rule that `id` breaks, if any. `marks` are the characters allowed beside letters and digits. */
export function idFault(id: string, marks: "._:@-" | "._-" = "._:@-"): string | undefined {
  if (id === "") return "it is empty";
  if (PLAIN_ID[marks].test(id)) return undefined;
  const foreign = FOREIGN[marks];
  const [character] = foreign.exec(id.normalize("NFC")) ?? foreign.exec(id) ?? [];
  if (character !== undefined)
    return `it has ${characterName(character)}; use only A-Z a-z 0-9 ${marks.split("").join(" ")}`;
  if (marks.includes(id.charAt(0))) return `it begins with ${quoted(id.charAt(0))}; begin with a letter or a digit`;
  return id.length > ID_LENGTH_MAX ? `it has ${id.length} characters; the limit is ${ID_LENGTH_MAX}` : undefined;
}

/** Percent-encodes the characters that the ledger does not allow in an id. */
export const escapedId = (id: string): string => id.replace(/[^!-$&-9;-~]/gu, encodeURIComponent);

/** Reverses `escapedId`, so that a customer recognises the id. */
export const writtenId = (id: string): string => decodeURIComponent(id);

/** Stands in a letter of ASCII for each letter or digit of another script, so that the rules for ASCII ids apply. */
export const asAscii = (id: string): string =>
  /^[ -~]*$/.test(id)
    ? id
    : id.normalize("NFC").replace(/[\p{L}\p{M}\p{N}]/gu, (character) => (character > "~" ? "x" : character));

/** Removes the spaces from an IBAN in groups of four. Its check digits are judged when an account is opened. */
export const ungroupedIban = (text: string): string =>
  /^[A-Z]{2}\d\d(?:\s[A-Z\d]{4}){2,7}(?:\s[A-Z\d]{1,3})?$/.test(text) ? text.replace(/\s/g, "") : text;
