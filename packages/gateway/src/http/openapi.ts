/** Builds the gateway's OpenAPI document, with the application's schemas and any further routes. */
import { jsonSchemaOf, type Schemas } from "./json-schema.ts";
import type { GatewayRoutes } from "./options.ts";

type Part = Readonly<Record<string, unknown>>;

const text = { type: "string" };
const count = { type: "integer", format: "int64", minimum: 0 };
const base64 = { type: "string", contentEncoding: "base64" };
const ref = (name: string): Part => ({ $ref: `#/components/schemas/${name}` });
const object = (properties: Part, ...required: string[]): Part => ({ type: "object", properties, required });
const json = (description: string, schema: Part): Part => ({
  description,
  content: { "application/json": { schema } },
});
const parameter = (place: string, name: string, schema: Part, description: string): Part => ({
  in: place,
  name,
  schema,
  description,
  required: place === "path",
});

function route(operationId: string, summary: string, success: Part, rest: Part = {}): Part {
  return { operationId, summary, responses: { 200: success, default: json("an error", ref("GatewayError")) }, ...rest };
}

const body = (description: string, schema: Part): Part => ({
  requestBody: { required: true, ...json(description, schema) },
});

const FAILURE = { code: text, message: text, field: text, seq: count, receipt: base64 };
const SCHEMAS = {
  GatewayError: object({ error: object({ ...FAILURE, data: { type: "object" } }, "code", "message") }, "error"),
  GatewayAnswer: object({ result: {}, seq: count, receipt: base64 }, "result", "seq"),
  GatewayOutcome: object(
    { status: { enum: ["ok", "refused", "not-executed", "unknown"] }, result: {}, ...FAILURE },
    "status",
  ),
};
const ANSWER = json("what the state machine returned, and in which block", ref("GatewayAnswer"));
const WITH_RECEIPT = parameter("query", "receipt", { type: "boolean" }, "true adds the receipt to the answer");
const KEY = parameter("header", "Idempotency-Key", { ...text, maxLength: 255 }, "a repeat gets the first answer");

const SIGNING = {
  "/submit": {
    post: route("submit", "signs an operation with the gateway's key and submits it", ANSWER, {
      parameters: [KEY, WITH_RECEIPT],
      ...body("the operation", ref("Operation")),
    }),
  },
  "/query": {
    post: route("query", "performs a linearizable read", ANSWER, {
      parameters: [WITH_RECEIPT],
      ...body("the question", ref("Question")),
    }),
  },
};

const EVENTS = {
  description: "Each event's data is { id, seq, index, time, client, event }. An event named failure ends the stream.",
  content: { "text/event-stream": { schema: text } },
};
const OUTCOMES = object({ outcomes: { type: "array", items: ref("GatewayOutcome") } }, "outcomes");
const RECEIPT = object({ type: text, version: count, cluster: text, block: count, receipt: base64 }, "receipt");
const STATUS = object({ clusterId: text, head: count, replicas: { type: "array", items: {} } }, "clusterId", "head");

const COMMON = {
  "/forward": {
    post: route(
      "forward",
      "submits a bundle that its own client has signed",
      json("the outcome of each operation, with its receipt", OUTCOMES),
      body("a signed bundle", object({ bundle: base64 }, "bundle")),
    ),
  },
  "/events": {
    get: route("events", "the application's events in order, as server-sent events", EVENTS, {
      parameters: [
        parameter("query", "from", count, "the first block; by default the stream begins now"),
        parameter("query", "after", text, "the id of the last event that was processed, such as 7:0"),
        parameter("header", "Last-Event-ID", text, "the same as after; it overrides both parameters"),
      ],
    }),
  },
  "/receipts/{id}": {
    get: route("receipt", "the receipt of an event", json("a file for `narses verify receipt`", RECEIPT), {
      parameters: [parameter("path", "id", text, "the id of the event, such as 7:0")],
    }),
  },
  "/cluster": {
    get: route(
      "cluster",
      "the cluster file",
      json("compare its id with one from a trusted source", { type: "object" }),
    ),
  },
  "/status": { get: route("status", "the cluster's id and last block", json("a quorum answers", STATUS)) },
};

/** A schema's references start at its own root, which is no longer the root of the document. */
function placed(name: string, schema: Part): Part {
  const moved = (key: string, value: unknown): unknown =>
    key === "$ref" && typeof value === "string" ? value.replace(/^#/, `#/components/schemas/${name}`) : value;
  return { [name]: JSON.parse(JSON.stringify(schema), moved) as unknown };
}

export interface DocumentParts {
  /** Whether the gateway has `/submit` and `/query`. */
  readonly signs: boolean;
  readonly app: Schemas | undefined;
  readonly further: ReturnType<NonNullable<GatewayRoutes["openApi"]>> | undefined;
}

export function openApiDocument({ signs, app, further }: DocumentParts): Part {
  const own = signs && {
    ...placed("Operation", jsonSchemaOf(app?.operation)),
    ...placed("Question", jsonSchemaOf(app?.question)),
  };
  return {
    openapi: "3.1.0",
    info: further?.info ?? { title: "Narses gateway", version: "1" },
    servers: [{ url: "." }],
    security: [{}, { token: [] }], // Only a gateway that was started with --tokens needs one.
    paths: { ...further?.paths, ...(signs && SIGNING), ...COMMON },
    components: {
      schemas: { ...further?.components?.schemas, ...SCHEMAS, ...own },
      securitySchemes: { token: { type: "http", scheme: "bearer" } },
    },
  };
}
