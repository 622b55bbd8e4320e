import { NarsesError } from "narses/client";

interface Page {
  readonly offset: number;
  readonly limit: number;
}

/** Asks for a page of accounts. If they hold so many assets that the page exceeds the budget of work, it is halved. */
export async function inParts<T>(
  ask: (page: Page) => Promise<T>,
  { offset, limit }: Page,
): Promise<readonly [T, ...T[]]> {
  try {
    return [await ask({ offset, limit })];
  } catch (error) {
    if (limit === 1 || !(error instanceof NarsesError) || error.data["code"] !== "WORK_EXCEEDED") throw error;
    const half = limit >> 1;
    const first = await inParts(ask, { offset, limit: half });
    return [...first, ...(await inParts(ask, { offset: offset + half, limit: limit - half }))];
  }
}
