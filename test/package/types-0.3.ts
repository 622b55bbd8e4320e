/** This code compiled with release 0.3, so it must keep compiling, against the sources and the installed package. */
import {
  defineApplication,
  defineTable,
  type AppClient,
  type Application,
  type AppTypes,
  type Handlers,
  type Mirror,
  type StandardSchema,
} from "narses";
import { createTestBench } from "narses/testing";

type Op = { type: "add" } | { type: "label" };
type Client = AppClient<Op, number | string, string, number, { results: { add: number; label: string } }>;
declare const operation: StandardSchema<Op, Op>;

export function withGenericResults<V, Row extends object>(value: V, row: Row) {
  const table = defineTable<V>("value/");
  return [
    defineApplication({ operation, handlers: { add: (): V => value, label: () => row } }),
    defineApplication({
      operation,
      handlers: { add: (_op, { store }) => table.get(store, "a"), label: () => [value] },
    }),
  ];
}

export const withGenericHandlers = <Own extends Handlers<Op, Op, AppTypes>>(handlers: Own) =>
  defineApplication({ operation, handlers });

export const withGenericOperations = <Own extends { type: string }>(
  schema: StandardSchema<Own, Own>,
  handlers: Handlers<Own, Own, AppTypes>,
) => defineApplication({ operation: schema, handlers });

export async function withGenericQuestions<Question, Answer>(
  question: StandardSchema<Question, Question>,
  asked: Question,
  query: (question: Question) => Answer,
): Promise<readonly [Application<Op, number, Question, Answer>, Answer]> {
  const app = defineApplication({ operation, handlers: { add: () => 1, label: () => 2 }, question, query });
  return [app, (await createTestBench(app)).query(asked)];
}

export async function reuseVariables(client: Client, untyped: AppClient, operations: Op[]): Promise<unknown> {
  let outcomes = await client.submitMany([{ type: "add" }, { type: "add" }]);
  outcomes = await client.submitMany([{ type: "add" }, { type: "add" }, { type: "add" }]);
  outcomes = await client.submitMany([{ type: "label" }]);
  outcomes = await client.submitMany(operations);
  let others = await untyped.submitMany([1]);
  others = await untyped.submitMany([1, 2]);
  const pending = [client.submitMany([{ type: "add" }])];
  pending.push(client.submitMany([{ type: "add" }, { type: "label" }]));
  return [outcomes.length, others.map(({ status }) => status), pending];
}

export async function wrapAnyApplication<Own, Result, Question, Answer>(
  mirror: Mirror<Own, Result, Question, Answer>,
  operations: readonly Own[],
  question: Question,
): Promise<readonly [Result[], Answer]> {
  const outcomes = await mirror.client.submitMany(operations);
  const results = outcomes.flatMap((outcome) => (outcome.status === "fulfilled" ? [outcome.value.result] : []));
  return [results, (await mirror.query(question)).result];
}

export const wrapAnyTypes = <Own, Result, Types extends AppTypes>(
  client: AppClient<Own, Result, unknown, unknown, Types>,
  operations: readonly Own[],
): Promise<readonly PromiseSettledResult<{ readonly result: Result }>[]> => client.submitMany(operations);
