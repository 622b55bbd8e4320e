/** Runs fast reads under the time limit. Setting the limit is costly, so the reads of one turn share it. */
import { CallError } from "../base/call-error.ts";
import type { Supervisor } from "./supervisor.ts";

export type BoundedQuery = <T>(query: () => T) => T | Promise<T>;

interface Waiting {
  readonly run: () => void;
  readonly reject: (error: unknown) => void;
}

export function createBoundedQueries(supervisor: Pick<Supervisor, "queries"> | undefined): BoundedQuery {
  if (supervisor === undefined) return (query) => query();
  let waiting: Waiting[] = [];
  const runAll = (): void => {
    const group = waiting;
    waiting = [];
    try {
      supervisor.queries(() => {
        for (const { run } of group) run();
      });
    } catch {
      const error = new CallError("UNAVAILABLE", "a query did not end, so this replica starts again");
      for (const { reject } of group) reject(error);
    }
  };
  return (query) =>
    new Promise((resolve, reject) => {
      const run = (): void => {
        try {
          resolve(query());
        } catch (error) {
          reject(error);
        }
      };
      if (waiting.push({ run, reject }) === 1) queueMicrotask(runAll);
    });
}
