/** Checks those properties of the gateway's OpenAPI document on which generators of clients depend. */
import SwaggerParser from "@apidevtools/swagger-parser";
import type { StandardSchema } from "@narses/core";
import { expect, test } from "vitest";
import * as z from "zod";
import { fromJsonSchema } from "../../gateway/src/http/json-schema.ts";
import { openApiDocument, type DocumentParts } from "../../gateway/src/http/openapi.ts";

interface Route {
  readonly operationId: string;
  readonly parameters?: readonly { readonly name: string; readonly required: boolean }[];
  readonly responses: Record<string, { readonly content: object }>;
}
type Routes = Partial<Record<"get" | "post", Route>>;
interface Document {
  readonly paths: Record<string, Routes & { readonly "x-stream"?: Routes }>;
  readonly components: { readonly schemas: Record<string, Record<string, unknown>> };
}

const COMPONENTS = "#/components/schemas/";
const refs = (...names: readonly string[]) => names.map((name) => ({ $ref: COMPONENTS + name }));
const typed = (type: string, shape: z.ZodRawShape = {}) => z.object({ type: z.literal(type), ...shape });

async function documentOf(operation: StandardSchema, further?: DocumentParts["further"]): Promise<Document> {
  const document = openApiDocument({
    signs: true,
    hasMirror: true,
    inspects: true,
    app: { operation, question: operation },
    further,
  });
  await SwaggerParser.validate(structuredClone(document) as Parameters<typeof SwaggerParser.validate>[1]);
  return document as unknown as Document;
}

/** Checks that the component accepts the same samples as the schema, and that each reference names a component. */
function expectSameVerdicts({ components }: Document, schema: z.ZodType, samples: readonly unknown[]): void {
  const text = JSON.stringify({ $ref: `${COMPONENTS}Operation`, $defs: components.schemas });
  expect(text).not.toMatch(/"\$ref":"(?!#\/components\/schemas\/\w+")/);
  const described = z.fromJSONSchema(JSON.parse(text.replaceAll(COMPONENTS, "#/$defs/")) as never);
  const verdicts = samples.map((sample) => schema.safeParse(sample).success);
  expect(samples.map((sample) => described.safeParse(sample).success)).toEqual(verdicts);
  expect(new Set(verdicts).size).toBe(2);
}

test("each variant is a component that is named after its type, and the discriminator leads to it", async () => {
  const names = {
    add: "AddOperation",
    "open-account": "OpenAccountOperation",
    open_account: "OpenAccountOperation2",
    OPENACCOUNT: "OPENACCOUNTOperation3",
    "pay/now €": "PayNowOperation",
    créer: "CreerOperation",
    支付: "U652fU4ed8Operation",
    "+": "U2bOperation",
    "": "EmptyOperation",
    ["__proto__"]: "ProtoOperation",
    taken: "TakenOperation2",
    ["x".repeat(300)]: `X${"x".repeat(79)}Operation`,
  };
  const further = { components: { schemas: { TakenOperation: { type: "null" } } } };
  const { components } = await documentOf(z.union(Object.keys(names).map((type) => typed(type))), further);
  const mapping = Object.fromEntries(Object.entries(names).map(([type, name]) => [type, COMPONENTS + name]));
  expect(components.schemas["Operation"]).toEqual({
    oneOf: refs(...Object.values(names)),
    discriminator: { propertyName: "type", mapping },
  });
  for (const [type, name] of Object.entries(names))
    expect(components.schemas[name]).toMatchObject({ properties: { type: { const: type } } });
  expect(components.schemas).toMatchObject({ ...further.components.schemas, AddQuestion: { required: ["type"] } });
});

test("definitions, nested unions and variants with several types become components that accept the same values", async () => {
  const money = z.object({ cents: z.int() }).meta({ id: "shop/Money" });
  const operation: z.ZodType = z.discriminatedUnion("type", [
    typed("pay", { price: money }).meta({ id: "Payment" }),
    z.discriminatedUnion("type", [z.object({ type: z.enum(["freeze", "thaw"]) }), typed("refund", { price: money })]),
    typed("batch", { all: z.array(z.lazy(() => operation)) }),
  ]);
  for (const schema of [operation, operation.meta({ id: "Root" })]) {
    const document = await documentOf(schema);
    expect(document.components.schemas["Operation"]).toMatchObject({
      oneOf: refs("PayOperation", "FreezeOperation", "ThawOperation", "RefundOperation", "BatchOperation"),
      discriminator: { propertyName: "type" },
    });
    expect(document.components.schemas).toHaveProperty("OperationShopMoney");
    const pay = (cents: unknown) => ({ type: "pay", price: { cents } });
    const samples = [pay(1), pay("1"), { type: "thaw" }, { type: "melt" }, { type: "refund" }];
    expectSameVerdicts(document, schema, [...samples, ...samples.map((one) => ({ type: "batch", all: [one] }))]);
  }
});

test.each([
  ["two variants share a type", typed("add", { text: z.string() }), refs("AddOperation2")],
  ["a type is optional", z.object({ type: z.literal("read").default("read"), at: z.int() }), refs("ReadOperation")],
  ["a variant is no object", z.literal("reset"), [{ type: "string", const: "reset" }]],
  ["a type is no text", z.object({ type: z.literal(1) }), [expect.objectContaining({ type: "object" })]],
])("a union has names but no discriminator if %s", async (_case, other, members) => {
  const schema = z.union([typed("add", { amount: z.int() }), other]);
  const document = await documentOf(schema);
  expect(document.components.schemas["Operation"]).toEqual({ anyOf: [...refs("AddOperation"), ...members] });
  const both = { type: "add", amount: 1, text: "" };
  expectSameVerdicts(document, schema, [both, { type: "add" }, { at: 1 }, "reset", { type: 1 }]);
});

test("a schema keeps its shape if it is no union of types, or if a reference points into a variant", async () => {
  const first = { type: "object", properties: { type: { const: "a" } }, required: ["type"] };
  const pointing = (root: string) => ({ oneOf: [first, { type: "array", items: { $ref: `${root}/oneOf/0` } }] });
  const plain = { oneOf: [{ type: "string" }, { type: "null" }] };
  for (const [given, expected] of [
    [first, first],
    [plain, plain],
    [{}, {}],
    [pointing("#"), pointing(`${COMPONENTS}Operation`)],
  ] as const)
    expect((await documentOf(fromJsonSchema(given))).components.schemas["Operation"]).toEqual(expected);
});

test("no operation answers with a stream, and the streams are described beside the operations", async () => {
  const { paths, components } = await documentOf(typed("add"));
  const routesIn = (item: Routes = {}) => [item.get ?? [], item.post ?? []].flat();
  const typesOf = (routes: readonly Route[]) =>
    Object.fromEntries(routes.map((route) => [route.operationId, Object.keys(route.responses["200"]?.content ?? {})]));
  const ids = ["submit", "submitMany", "query", "forward", "events", "eventTicket", "receipt", "cluster", "status"];
  expect(typesOf(Object.values(paths).flatMap((item) => routesIn(item)))).toEqual(
    Object.fromEntries([...ids, "inspect"].map((id) => [id, ["application/json"]])),
  );
  expect(typesOf(Object.values(paths).flatMap((item) => routesIn(item["x-stream"])))).toEqual({
    queryLive: ["text/event-stream"],
    eventStream: ["text/event-stream"],
  });
  // Without a limit, the gateway would answer with a stream.
  const required = paths["/events"]?.get?.parameters?.filter((parameter) => parameter.required);
  expect(required).toMatchObject([{ name: "limit" }]);
  expect(components.schemas["GatewayLiveUpdate"]).toMatchObject({ properties: { version: { type: "integer" } } });
});

test("bytes are hex text in a valid document, and `z.preprocess` leaves the variants their names", async () => {
  const variants = z.discriminatedUnion("type", [typed("put", { data: z.instanceof(Uint8Array) }), typed("clear")]);
  const { components } = await documentOf(variants);
  const { data } = components.schemas["PutOperation"]!["properties"] as { data: { pattern: string } };
  expect(data).toMatchObject({ type: "string", contentEncoding: "base16" });
  expect(["", "00fF", "AP8="].map((text) => new RegExp(data.pattern).test(text))).toEqual([true, true, false]);
  const preprocessed = await documentOf(z.preprocess((value) => value, variants));
  expect(preprocessed.components.schemas).toHaveProperty("ClearOperation");
});
