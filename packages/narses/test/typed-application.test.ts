import { expect, expectTypeOf, test } from "vitest";
import { z } from "zod";
import { declareTypes, defineApplication, type AppClient, type Application, type AppTypes } from "../src/index.ts";
import { createTestBench } from "../src/testing.ts";

const operation = z.discriminatedUnion("type", [
  z.object({ type: z.literal("add"), amount: z.int() }),
  z.object({ type: z.literal("label"), words: z.array(z.string()) }),
]);
const question = z.discriminatedUnion("type", [
  z.object({ type: z.literal("total") }),
  z.object({ type: z.literal("above"), limit: z.int() }),
]);
const app = defineApplication({
  types: declareTypes<{ refusal: "NEGATIVE" }>(),
  operation,
  handlers: {
    add({ amount }, { store }) {
      store.put("total", amount);
      return amount;
    },
    label: ({ words }) => words.join(" "),
  },
  question,
  questions: {
    total: (_question, { store }) => Number(store.get("total") ?? 0),
    above({ limit }, { store, refusal }) {
      if (limit < 0) throw refusal("NEGATIVE", "the limit is negative");
      return Number(store.get("total")) > limit;
    },
  },
});
type Client =
  typeof app extends Application<infer O, infer R, infer Q, infer A, infer T> ? AppClient<O, R, Q, A, T> : never;
const handlers = { add: () => 0, label: () => "" };

test("each type of question has its own handler and its own type of answer", async () => {
  const bench = await createTestBench(app);
  bench.apply({ type: "add", amount: 5 });
  const answers = [bench.query({ type: "total" }), bench.query({ type: "above", limit: 4 })] as const;
  expectTypeOf(answers).toEqualTypeOf<readonly [number, boolean]>();
  expect(answers).toEqual([5, true]);
  expect(() => bench.query({ type: "above", limit: -1 })).toThrow(expect.objectContaining({ code: "NEGATIVE" }));
});

test("a client knows the type of each answer, and of each result of submitMany", () => {
  const use = async (client: Client) => {
    const [sum, label] = await client.submitMany([
      { type: "add", amount: 1 },
      { type: "label", words: ["a"] },
    ]);
    if (sum.status === "rejected" || label.status === "rejected") throw new RangeError("refused");
    const above = await client.query({ type: "above", limit: 1 });
    return [sum.value.result, label.value.result, above.result] as const;
  };
  expectTypeOf(use).returns.resolves.toEqualTypeOf<readonly [number, string, boolean]>();
});

test("an async handler is a type error, and is refused at run time", () => {
  type Op = z.infer<typeof operation>;
  const waiting = { ...handlers, add: async () => await Promise.resolve(0) };
  const untyped = { add: () => JSON.parse("0"), label: (): unknown => "" };
  expectTypeOf({ operation, handlers: untyped }).toExtend<
    Parameters<typeof defineApplication<Op, Op, typeof untyped>>[0]
  >();
  expectTypeOf({ operation, handlers: waiting }).not.toExtend<
    Parameters<typeof defineApplication<Op, Op, typeof waiting>>[0]
  >();
  expect(() => defineApplication({ operation, handlers: waiting as never })).toThrow(TypeError);
  expect(() => defineApplication({ operation, handlers, question, questions: waiting as never })).toThrow(TypeError);
});

test("an application without handlers is told what to add", () => {
  expect(() => defineApplication({ operation, apply: () => 0 } as never)).toThrow(/no `handlers`.*defineStateMachine/);
});

test("the single query function of a stored rules file keeps working, but not beside questions", async () => {
  const stored = { operation, handlers, question, query: ({ type }: { type: string }) => type.length };
  expect((await createTestBench(defineApplication(stored))).query({ type: "total" })).toBe(5);
  const questions = { total: () => 0, above: () => true };
  expect(() => defineApplication({ ...stored, questions })).toThrow(TypeError);
  expect(() => defineApplication({ operation, handlers, questions })).toThrow(TypeError);
});

test("a wrapper that is generic in all types of a client gets the type of its answers", () => {
  const ask = async <Op, Result, Question, Answer, Types extends AppTypes>(
    client: AppClient<Op, Result, Question, Answer, Types>,
    asked: Question,
  ): Promise<Answer> => (await client.query(asked)).result;
  expectTypeOf(ask<unknown, unknown, string, number, AppTypes>).returns.resolves.toBeNumber();
});
