/** Finds the text that a mutant replaces, however the formatter has laid it out. */

const isWord = (token: string): boolean => /^\w/.test(token);
const escaped = (token: string): string => (isWord(token) ? token : `\\${token}`);

/** Returns a pattern for every occurrence of `text`, ignoring white space and trailing commas. */
export function anchorOf(text: string): RegExp {
  const tokens = text.match(/\w+|\S/g) ?? [];
  const parts = tokens.map((token, i) => {
    const before = tokens[i - 1];
    if (before === undefined) return escaped(token);
    if (isWord(before) && isWord(token)) return `\\s+${token}`;
    return `${")]}".includes(token) ? "(?:\\s*,)?" : ""}\\s*${escaped(token)}`;
  });
  return new RegExp(parts.join(""), "g");
}
