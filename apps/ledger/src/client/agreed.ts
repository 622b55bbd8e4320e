/** Asks all replicas without ordering anything, and accepts what f + 1 of them say, because one of those is correct. */
import type { Connection } from "@narses/cli";

/**
 * Returns `length` values. One is undefined if the replicas differ on it. The call ends once a quorum has answered or
 * failed, so silent replicas cannot hold it up.
 */
export function agreedValues(
  { epochs }: Pick<Connection, "epochs">,
  length: number,
  ask: (replica: number) => Promise<readonly unknown[]>,
): Promise<readonly unknown[]> {
  const { replicas, quorums } = epochs.current;
  const values = Array.from<unknown>({ length });
  const answers: (readonly (string | undefined)[])[] = [];
  const { promise, resolve } = Promise.withResolvers<readonly unknown[]>();
  let open = length;
  let settled = 0;
  const count = (answer: readonly unknown[]): void => {
    if (open === 0 || answer.length !== length) return;
    const texts = answer.map((value): string | undefined => JSON.stringify(value));
    answers.push(texts);
    for (const [i, text] of texts.entries()) {
      if (text === undefined || values[i] !== undefined) continue;
      if (answers.filter((other) => other[i] === text).length < quorums.weak) continue;
      // The value comes from the text that was compared, because a liar's value may hold more than its text shows.
      values[i] = JSON.parse(text);
      open--;
    }
  };
  const settle = (): void => {
    settled++;
    if (open === 0 || settled >= quorums.strong) resolve([...values]);
  };
  for (const replica of replicas) void ask(replica).then(count).then(settle, settle);
  return promise;
}
