/** Reads all accounts with one question for each page. */
import { NarsesError } from "narses/client";
import { SUM_MAX } from "../state-machine/limits.ts";

/** A question's timeout includes its wait behind the others, which is long while the cluster is busy. */
const PAGES_IN_FLIGHT = 8;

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

/** Returns the answer for each page of a list with `total` entries. */
export async function eachPage<T>(
  total: number,
  size: number,
  read: (page: Page) => Promise<T>,
): Promise<readonly T[]> {
  const answers: T[] = [];
  for (let first = 0; first < total; first += PAGES_IN_FLIGHT * size) {
    const length = Math.min(PAGES_IN_FLIGHT, Math.ceil((total - first) / size));
    answers.push(
      ...(await Promise.all(Array.from({ length }, (_, i) => read({ offset: first + i * size, limit: size })))),
    );
  }
  return answers;
}

export async function allPages<Fields extends object, Answer>(
  ask: Ask<Fields & Page, Answer>,
  fields: Fields,
  accounts: number,
): Promise<readonly ReadPage<Answer>[]> {
  return (await eachPage(Math.max(1, accounts), SUM_MAX, (page) => inParts(ask, { ...fields, ...page }))).flat();
}
