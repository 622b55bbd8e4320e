/**
 * Writes a run as the fragment of an address, and reads it back. In `pbft-4/lie-0,12,crash-1/7`, the setup is `pbft-4`.
 * The reader made r0 lie, took 12 steps and crashed r1, and now looks at step 7.
 */

/** A run halts at this step, and a link with more steps is refused. */
export const STEPS_MAX = 600;
/** A longer link is refused unread. The longest run fits. */
const LINK_CHARACTERS_MAX = 10_000;
/** A refusal quotes at most this much of a link. */
const QUOTED_CHARACTERS_MAX = 40;

const ON_REPLICA = ["crash", "restart", "cut", "join", "lie", "fire"] as const;
const ON_MESSAGE = ["deliver", "delay", "drop"] as const;
export type ReplicaMove = (typeof ON_REPLICA)[number];
export type MessageMove = (typeof ON_MESSAGE)[number];

/** Each move leads to exactly one frame. */
export type Move =
  { readonly type: "next" | "send" | "routine" } | { readonly type: ReplicaMove | MessageMove; readonly id: number };

export const NEXT: Move = { type: "next" };

export interface Link {
  readonly setup: string;
  readonly moves: readonly Move[];
  readonly step: number;
}

/** The link, or one of its moves, describes no possible run. */
export class LinkError extends RangeError {}

export const quoted = (text: string): string =>
  `“${text.slice(0, QUOTED_CHARACTERS_MAX)}${text.length > QUOTED_CHARACTERS_MAX ? "…" : ""}”`;

const isNumber = (text: string): boolean => /^\d{1,9}$/.test(text);

function readMove(word: string): Move {
  if (word === "send" || word === "routine") return { type: word };
  const [verb, id = "", extra] = word.split("-");
  const type = [...ON_REPLICA, ...ON_MESSAGE].find((known) => known === verb);
  if (type === undefined || !isNumber(id) || extra !== undefined) throw new LinkError(`${quoted(word)} is not a move.`);
  return { type, id: Number(id) };
}

/** Mail and chat programs may escape the commas and slashes of a link. */
const restoreSeparators = (text: string): string => text.replaceAll(/%2C|%2F/gi, decodeURIComponent);

/** @throws LinkError if the text is damaged or too large. */
export function readLink(text: string): Link {
  if (text.length > LINK_CHARACTERS_MAX) throw new LinkError(`It has more than ${LINK_CHARACTERS_MAX} characters.`);
  const [setup = "", words = "", step, extra] = restoreSeparators(text).split("/");
  if (extra !== undefined) throw new LinkError("It has more than three parts.");
  const moves: Move[] = [];
  for (const word of words === "" ? [] : words.split(",")) {
    const count = isNumber(word) ? Number(word) : 1;
    if (moves.length + count > STEPS_MAX) throw new LinkError(`It has more than ${STEPS_MAX} steps.`);
    moves.push(...Array<Move>(count).fill(isNumber(word) ? NEXT : readMove(word)));
  }
  if (step === undefined) return { setup, moves, step: moves.length };
  if (!isNumber(step) || Number(step) > moves.length) throw new LinkError(`Its run has no step ${quoted(step)}.`);
  return { setup, moves, step: Number(step) };
}

export function writeLink({ setup, moves, step }: Link): string {
  const words: (string | number)[] = [];
  for (const move of moves) {
    const last = words.at(-1);
    if (move.type !== "next") words.push("id" in move ? `${move.type}-${move.id}` : move.type);
    else if (typeof last === "number") words[words.length - 1] = last + 1;
    else words.push(1);
  }
  return `${setup}/${words.join(",")}/${step}`;
}
