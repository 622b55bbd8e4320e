/** Builds the gateway's OpenAPI document, with the application's schemas and any further routes. */
import { INSPECTED_LISTS, LIVE_STREAM_QUESTIONS_MAX } from "@narses/client";
import { GATEWAY_PAGE_EVENTS_MAX } from "./event-streams.ts";
import { jsonSchemaOf, type Schemas } from "./json-schema.ts";
import type { GatewayRoutes } from "./options.ts";
import { ComponentNames, componentsOf } from "./schema-components.ts";
import { GATEWAY_OPERATIONS_MAX } from "./signing-routes.ts";

type Part = Readonly<Record<string, unknown>>;

const text = { type: "string" };
const count = { type: "integer", format: "int64", minimum: 0 };
const base64 = { type: "string", contentEncoding: "base64" };
/** An application has no schema for what it returns or emits. */
const value = { description: "any value of the application; its bytes are hex text (base16), in small letters" };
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

const stream = (description: string): Part => ({
  description: `${description} An event named failure ends the stream.`,
  content: { "text/event-stream": { schema: text } },
});

/**
 * OpenAPI 3.1 cannot say that a response never ends, so a generated call would wait for ever for the whole body. A
 * stream is therefore described in an extension of its path, which generators skip.
 */
const withStream = (method: string, operation: Part): Part => ({
  description: "x-stream describes a response that never ends. Read it with a client for server-sent events.",
  "x-stream": { [method]: operation },
});

const FAILURE = { code: text, message: text, field: text, seq: count, receipt: base64 };
const ERROR = object({ ...FAILURE, data: { type: "object" } }, "code", "message");
const CONSISTENCY = { ...text, enum: ["ordered", "fast"] };
const SCHEMAS = {
  GatewayError: object({ error: ERROR }, "error"),
  GatewayAnswer: object(
    { result: value, seq: count, receipt: base64, consistency: CONSISTENCY, fallback: text },
    "result",
    "seq",
  ),
  GatewayOutcome: object(
    { status: { enum: ["ok", "refused", "not-executed", "unknown", "answered"] }, result: value, ...FAILURE },
    "status",
  ),
};
const ANSWER = json("what the state machine returned, and in which block", ref("GatewayAnswer"));
const WITH_RECEIPT = parameter("query", "receipt", { type: "boolean" }, "true adds the receipt to the answer");
const KEY = parameter("header", "Idempotency-Key", { ...text, maxLength: 255 }, "a repeat gets the first answer");

const ENTRY = {
  ...object({ operation: ref("Operation"), idempotencyKey: { ...text, minLength: 1, maxLength: 255 } }, "operation"),
  additionalProperties: false,
};
const ANSWERS = { type: "array", items: object({ status: count, result: value, seq: count, error: ERROR }, "status") };

const SIGNING = {
  "/submit": {
    post: route("submit", "signs an operation with the key of the token or the gateway, and submits it", ANSWER, {
      parameters: [KEY, WITH_RECEIPT],
      ...body("the operation", ref("Operation")),
    }),
  },
  "/submit-many": {
    post: route(
      "submitMany",
      "submits independent operations, which may execute in any order",
      json("the status and the answer that /submit would give to each", object({ outcomes: ANSWERS }, "outcomes")),
      body("the operations", { type: "array", items: ENTRY, maxItems: GATEWAY_OPERATIONS_MAX }),
    ),
  },
  "/query": {
    post: route("query", "performs a linearizable read", ANSWER, {
      parameters: [WITH_RECEIPT, parameter("query", "consistency", CONSISTENCY, "fast tries to write no block")],
      ...body("the question", ref("Question")),
    }),
  },
};

const CHANGED = { type: "array", items: object({ index: count, result: value, error: ERROR }, "index") };
const RULES_VERSION = { ...count, description: "the version of the application's rules" };
const LIVE_UPDATE = object({ seq: count, version: RULES_VERSION, answers: CHANGED }, "seq", "answers");
const QUESTIONS = { type: "array", items: ref("Question"), minItems: 1, maxItems: LIVE_STREAM_QUESTIONS_MAX };
const LIVE = {
  "/query/live": withStream(
    "post",
    route(
      "queryLive",
      "the answers of the gateway's mirror, and new ones whenever they change, as server-sent events",
      stream(
        "Each event's data is a GatewayLiveUpdate. The first has all answers, and later ones have those that changed.",
      ),
      body("the questions", object({ questions: QUESTIONS }, "questions")),
    ),
  ),
};

const EVENT = { id: text, seq: count, index: count, time: count, client: { type: ["string", "null"] }, event: value };
const PAGE = {
  events: { type: "array", items: object(EVENT, ...Object.keys(EVENT)) },
  next: text,
  more: { type: "boolean" },
};
const LIMIT = { ...count, minimum: 1, maximum: GATEWAY_PAGE_EVENTS_MAX };
const TICKET = object({ ticket: text, expires: count }, "ticket", "expires");
const EVENTS_START = [
  parameter("query", "from", count, "the first block; by default the events begin now"),
  parameter("query", "after", text, "the id of the last event that was processed, such as 7:0"),
  parameter("header", "Last-Event-ID", text, "the same as after; it overrides both parameters"),
];
const WITH_TICKET = parameter("query", "ticket", text, "a ticket in place of the token");
const WITH_LIMIT = parameter(
  "query",
  "limit",
  LIMIT,
  "the most events of the page; without it, the answer is a stream",
);
const EVENTS = {
  get: route(
    "events",
    "one page of the application's events, in order",
    json("pass its next as after to get the following page", object(PAGE, ...Object.keys(PAGE))),
    { parameters: [...EVENTS_START, { ...WITH_LIMIT, required: true }, WITH_TICKET] },
  ),
  ...withStream(
    "get",
    route(
      "eventStream",
      "the application's events in order, as server-sent events, if the request has no limit",
      stream("Each event's data is { id, seq, index, time, client, event }."),
      { parameters: [...EVENTS_START, WITH_TICKET] },
    ),
  ),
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
      body(
        "a signed bundle",
        object(
          {
            bundle: base64,
            epoch: {
              type: "integer",
              description: "the last epoch that the signer has read; an older one gets status 409",
            },
            oneReceipt: {
              type: "boolean",
              description:
                "asks for one outcome with the status answered, whose receipt shows the whole bundle and all its results",
            },
          },
          "bundle",
        ),
      ),
    ),
  },
  "/events": EVENTS,
  "/events/ticket": {
    post: route("eventTicket", "a ticket with which an EventSource reads /events", json("valid for a day", TICKET)),
  },
  "/receipts/{id}": {
    get: route("receipt", "the receipt of an event", json("a file for `narses verify receipt`", RECEIPT), {
      parameters: [
        parameter("path", "id", text, "the id of the event, such as 7:0, or of a block, such as 7"),
        parameter("query", "operation", count, "with a block, the position of the operation in it"),
      ],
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

const LISTED = object({ seq: count, since: count, items: { type: "array", items: {} }, next: text }, "seq", "items");
const INSPECT = {
  "/inspect/{list}": {
    get: route("inspect", "one page of a list that the page /inspect shows", json("pass its next as after", LISTED), {
      parameters: [
        parameter("path", "list", { ...text, enum: INSPECTED_LISTS }, "the list"),
        parameter("query", "filter", text, "the prefix of rows; for operations a party, or 8 or more digits of a key"),
        parameter("query", "refused", { type: "boolean" }, "true leaves out the operations that succeeded"),
        parameter("query", "after", text, "the next of the previous page"),
      ],
    }),
  },
};

export interface DocumentParts {
  /** Whether the gateway has `/submit` and `/query`. */
  readonly signs: boolean;
  readonly hasMirror?: boolean;
  /** Whether the gateway has `/inspect`. */
  readonly inspects?: boolean;
  readonly app: Schemas | undefined;
  readonly further: ReturnType<NonNullable<GatewayRoutes["openApi"]>> | undefined;
}

export function openApiDocument({ signs, hasMirror = false, inspects = false, app, further }: DocumentParts): Part {
  const fixed = { ...further?.components?.schemas, ...SCHEMAS };
  const names = new ComponentNames([...Object.keys(fixed), "Operation", "Question", "GatewayLiveUpdate"]);
  const own = signs && {
    ...componentsOf("Operation", jsonSchemaOf(app?.operation), names),
    ...componentsOf("Question", jsonSchemaOf(app?.question), names),
    ...(hasMirror && { GatewayLiveUpdate: LIVE_UPDATE }),
  };
  return {
    openapi: "3.1.0",
    info: further?.info ?? { title: "Narses gateway", version: "1" },
    servers: [{ url: "." }],
    security: [{}, { token: [] }], // Only --tokens, or a cluster that is not open, asks for one.
    paths: {
      ...further?.paths,
      ...(signs && SIGNING),
      ...(signs && hasMirror && LIVE),
      ...COMMON,
      ...(inspects && INSPECT),
    },
    components: {
      schemas: { ...fixed, ...own },
      securitySchemes: { token: { type: "http", scheme: "bearer" } },
    },
  };
}
