/** Reads all accounts with one question for each page. */
import { NarsesError } from "narses/client";
import { SUM_MAX } from "../state-machine/limits.ts";

interface Page {
  readonly offset: number;
  readonly limit: number;
}

export interface ReadPage<Answer = unknown> {
  readonly question: Page;
  readonly answer: Answer;
}

export interface ReadPages<Answer = unknown> {
  /** No page was answered before this block. */
  readonly first: number;
  readonly pages: readonly ReadPage<Answer>[];
}

type Ask<Question, Answer> = (question: Question) => Promise<{ readonly result: Answer }>;

/** Asks for a page of accounts. If they hold so many assets that the page exceeds the budget of work, it is halved. */
export async function inParts<Question extends Page, Answer>(
  ask: Ask<Question, Answer>,
  question: Question,
): Promise<readonly ReadPage<Answer>[]> {
  try {
    return [{ question, answer: (await ask(question)).result }];
  } catch (error) {
    const { offset, limit } = question;
    if (limit === 1 || !(error instanceof NarsesError) || error.data["code"] !== "WORK_EXCEEDED") throw error;
    const half = limit >> 1;
    const first = await inParts(ask, { ...question, limit: half });
    return [...first, ...(await inParts(ask, { ...question, offset: offset + half, limit: limit - half }))];
  }
}

/** The questions are sent in one turn of the event loop, so they span as few blocks as their work allows. */
export async function allPages<Fields extends object, Answer>(
  ask: Ask<Fields & Page, Answer>,
  fields: Fields,
  accounts: number,
): Promise<readonly ReadPage<Answer>[]> {
  const offsets = Array.from({ length: Math.max(1, Math.ceil(accounts / SUM_MAX)) }, (_, i) => i * SUM_MAX);
  return (await Promise.all(offsets.map((offset) => inParts(ask, { ...fields, offset, limit: SUM_MAX })))).flat();
}
