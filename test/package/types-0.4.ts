/** This code compiled with release 0.4, so it must keep compiling, against the sources and the installed package. */
import type { AppClient } from "narses";

type Op = { type: "add" } | { type: "label" };
type Client = AppClient<Op, number | string, string, number, { results: { add: number; label: string } }>;
type Outcome<Result> = PromiseSettledResult<{ readonly result: Result }>;
declare function resultsOf<Result>(outcomes: readonly Outcome<Result>[]): Result[];

export async function keepPair(client: Client): Promise<readonly [Outcome<number>, Outcome<string>]> {
  const pair = await client.submitMany([{ type: "add" }, { type: "label" }]);
  return pair;
}

export async function takeApart(client: Client): Promise<readonly [Outcome<number>, Outcome<string>, ...number[]]> {
  const [, ...rest] = await client.submitMany([{ type: "add" }, { type: "label" }]);
  const [[sum]] = await Promise.all([client.submitMany([{ type: "add" }])]);
  const sums = resultsOf(await client.submitMany([{ type: "add" }]));
  return [sum, ...rest, ...sums];
}
