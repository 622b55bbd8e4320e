/**
 * Detects new account ids that are likely typos of existing ones. Spreadsheets turn 1 into 1.0 and 007 into 7, and
 * people change the case or mistype one letter. Neighbouring account numbers are normal, so a different digit is not a
 * typo.
 */

/** A fast path for the ids in which only the letter case is normalised. They have no point and no leading zero. */
const PLAIN = /^(?!0)[a-z\d]+(?:(?:[_@-]|:(?!0))[a-z\d]+)*$/i;

/**
 * Normalises what a spreadsheet or the shift key may change: letter case, leading zeros, a trailing ".0" and points
 * between thousands.
 */
export function folded(id: string): string {
  if (PLAIN.test(id)) return id.toLowerCase();
  return id
    .toLowerCase()
    .replace(/(?<=^|:)\d{1,3}(?:\.\d{3})+(?=:|$)/g, (number) => number.replaceAll(".", ""))
    .replace(/(?<=^|:)0*([1-9]\d*|0)(?:\.0+)?(?=:|$)/g, "$1");
}

/** Like `folded`, but also drops stray punctuation, which is doubled or stands at either end of a part of the id. */
function tidied(id: string): string {
  if (PLAIN.test(id)) return id.toLowerCase();
  const withoutStray = id.replace(/[._:@-]+/g, (marks: string, at: number) => {
    if (at + marks.length === id.length) return "";
    return marks.includes(":") ? ":" : marks.charAt(0);
  });
  return folded(withoutStray);
}

/**
 * Returns whether the id contains a number that a spreadsheet reformatted, such as 1.0, 87.144.583, or 2-Jan for 1-2.
 */
export const isReformatted = (id: string): boolean =>
  /(?<=^|:)(\d+\.0+|\d{1,3}(\.\d{3})+|\d\d?-[A-Z][a-z]{2})(?=:|$)/.test(id);

/**
 * The shortest run of letters in which a different letter counts as a typo. In a code of two or three letters, another
 * letter simply means another code.
 */
const WORD_LENGTH_MIN = 4;
const CONFUSED: ReadonlySet<string> = new Set(["0o", "1i", "1l", "5s", "8b"]);

function wordLength(text: string, at: number): number {
  const before = /(?<![a-z])[a-z]*$/.exec(text.slice(0, at))?.[0].length ?? 0;
  return before + (/^[a-z]*/.exec(text.slice(at))?.[0].length ?? 0);
}

/**
 * Returns whether two folded ids differ by one typo: an extra or missing letter, a wrong letter in a word, two swapped
 * letters, or a digit that looks like a letter.
 */
function oneTypoApart(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  let at = 0;
  while (at < short.length && short[at] === long[at]) at++;
  if (short.length !== long.length) return short.slice(at) === long.slice(at + 1) && /[a-z._-]/.test(long.charAt(at));
  const one = short.charAt(at);
  const other = long.charAt(at);
  const word = wordLength(short, at) >= WORD_LENGTH_MIN;
  if (short.slice(at + 1) === long.slice(at + 1))
    return CONFUSED.has([one, other].sort().join("")) || (word && /^[a-z]{2}$/.test(one + other));
  return (
    word &&
    /[a-z]/.test(one) &&
    one === long[at + 1] &&
    other === short[at + 1] &&
    short.slice(at + 2) === long.slice(at + 2)
  );
}

/** Shorter ids are not checked for typos, because a, b and ab are all plausible accounts. */
const ID_LENGTH_MIN = 4;

const LOOK_ALIKES: Readonly<Record<string, string>> = { o: "0", i: "1", l: "1", s: "5", b: "8" };

/**
 * Returns texts of which two folded ids share one if they are a typo apart. Letters that look like a digit are written
 * as that digit, and at most one letter or mark is removed. No digit is removed, so neighbouring numbers never meet.
 */
function partsOf(key: string): readonly string[] {
  const whole = key.replace(/[oilsb]/g, (letter) => LOOK_ALIKES[letter] ?? letter);
  const parts = [whole];
  for (const { index } of key.matchAll(/[a-z._-]/g)) parts.push(whole.slice(0, index) + whole.slice(index + 1));
  return parts;
}

/** Finds the existing id that is nearly the same as a new one. */
export class SimilarIds {
  readonly #folded = new Map<string, string>();
  readonly #parts = new Map<string, (readonly [key: string, id: string])[]>();
  readonly #fold: (id: string) => string;

  constructor(ids: Iterable<string>, fold: (id: string) => string = tidied) {
    this.#fold = fold;
    for (const id of ids) {
      const key = fold(id);
      this.#folded.set(key, id);
      for (const part of partsOf(key)) this.#parts.getOrInsertComputed(part, () => []).push([key, id]);
    }
  }

  /** Returns an index that serves only the `wanted` ids. It is small if either list is. */
  static among(ids: readonly string[], wanted: readonly string[], fold: (id: string) => string = tidied): SimilarIds {
    if (wanted.length >= ids.length) return new SimilarIds(ids, fold);
    const parts = new Set(wanted.flatMap((id) => partsOf(fold(id))));
    return new SimilarIds(
      ids.filter((id) => partsOf(fold(id)).some((part) => parts.has(part))),
      fold,
    );
  }

  /** Returns a similar existing id. `id` itself must not be among the existing ids. */
  find(id: string): string | undefined {
    const key = this.#fold(id);
    const same = this.#folded.get(key);
    if (same !== undefined || id.length < ID_LENGTH_MIN) return same;
    for (const part of partsOf(key)) {
      const [, near] = this.#parts.get(part)?.find(([other]) => oneTypoApart(key, other)) ?? [];
      if (near !== undefined) return near;
    }
    return undefined;
  }
}

/** A file must name an account this often before a payer that it names once counts as a misspelling of it. */
const USUAL_MENTIONS_MIN = 3;

/** Maps each text to the first text in the list that folds to the same, unless it is that text itself. */
function variantsIn(texts: Iterable<string>): Map<string, string> {
  const first = new Map<string, string>();
  const variants = new Map<string, string>();
  for (const text of texts) {
    const usual = first.getOrInsert(tidied(text), text);
    if (usual !== text) variants.set(text, usual);
  }
  return variants;
}

function count(counts: Map<string, number>, text: string, times: number): void {
  counts.set(text, (counts.get(text) ?? 0) + times);
}

/** The most frequent text comes first, and among equals the shortest. */
const byFrequency = (counts: ReadonlyMap<string, number>): ReadonlyMap<string, number> =>
  new Map([...counts].sort((a, b) => b[1] - a[1] || a[0].length - b[0].length));

const bankOf = (id: string): string => id.slice(0, Math.max(0, id.indexOf(":")));

/**
 * Finds the ids that look like typos within their own file, each with the id or the bank code that was likely meant.
 * `existing` are ids of the ledger, whose bank codes count as correct.
 */
export function typosInFile(
  payments: readonly { readonly from: string; readonly to: string }[],
  existing: readonly string[],
): ReadonlyMap<string, string> {
  const named = new Map<string, number>();
  for (const { from, to } of payments) {
    count(named, from, 1);
    count(named, to, 1);
  }
  const namedBanks = new Map<string, number>();
  for (const [id, times] of named) count(namedBanks, bankOf(id), times);
  const mentions = byFrequency(named);
  const typos = variantsIn(mentions.keys());
  const knownBanks = new Set(existing.map(bankOf));
  const banks = variantsIn([...knownBanks, ...byFrequency(namedBanks).keys()]);
  // Both anna and anne may be meant, so a letter counts only for a rare payer, which would get an opening balance.
  const usual = new SimilarIds([...mentions].flatMap(([id, times]) => (times >= USUAL_MENTIONS_MIN ? [id] : [])));
  const payers = new Set(payments.map(({ from }) => from));
  for (const [id, times] of mentions) {
    const near = times === 1 && payers.has(id) ? usual.find(id) : undefined;
    const meant = typos.get(id) ?? near ?? (knownBanks.has(bankOf(id)) ? undefined : banks.get(bankOf(id)));
    if (meant !== undefined) typos.set(id, meant);
  }
  return typos;
}
