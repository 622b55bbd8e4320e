/** Puts the gateway in front of a `narses dev` session. It serves only this machine. */
import { CommandError, EXIT, failureOf } from "../failure.ts";
import {
  fromJsonSchema,
  keyConflict,
  operationHash,
  startGateway,
  type Gateway,
  type GatewayMirror,
  type GatewayOptions,
  type GatewaySigner,
  type MirrorGatewayOptions,
  type SignedAnswer,
} from "@narses/gateway";
import { fromHex, NarsesError } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { ADMIN, type Answer } from "./messages.ts";
import type { DevSession } from "./session.ts";

const PORT_FIRST = 7_070;
const PORTS_TRIED = 20;
/** The most idempotency keys that a session remembers. The oldest is forgotten first. */
const KEYS_MAX = 10_000;

const HELP = `POST /submit   an operation, as JSON     curl -H 'content-type: application/json' -d '{"type": "add", "amount": 5}' URL/submit
POST /query    a question, as JSON       curl -H 'content-type: application/json' -d '{"type": "total"}' URL/query
GET  /events   server-sent events        curl -N 'URL/events?from=1'
GET  /status   state of the replicas     curl URL/status
GET  /inspect  rows, operations, timers  open URL/inspect in a browser
GET  /openapi.json lists all routes
`;

const signed = ({ result, seq, receipt }: Answer): SignedAnswer => ({ result, seq, receipt: () => receipt });

/** Signs with the session's current key. Idempotency keys last as long as the session. */
function signerOf(session: Promise<DevSession>): GatewaySigner {
  const keys = new Map<string, { readonly operation: string; readonly answer: Promise<Answer> }>();
  const submitOnce = (open: DevSession, value: unknown, key: string): Promise<Answer> => {
    const operation = operationHash(value);
    const held = keys.get(key) ?? { operation, answer: open.submit(value) };
    if (held.operation !== operation) throw keyConflict();
    const [oldest = key] = keys.set(key, held).keys();
    if (keys.size > KEYS_MAX) keys.delete(oldest);
    // An operation that timed out still executes. After the other failures, the history does not contain it.
    held.answer.catch((error: unknown) => {
      const { exit, code } = failureOf(error);
      if (exit !== EXIT.refused && code !== "TIMEOUT") keys.delete(key);
    });
    return held.answer;
  };
  return {
    async app() {
      const { operation, question } = (await (await session).description()).schemas;
      return { operation: fromJsonSchema(operation), question: fromJsonSchema(question) };
    },
    async submit(operation, key) {
      const open = await session;
      return signed(await (key === undefined ? open.submit(operation) : submitOnce(open, operation, key)));
    },
    query: async (question) => signed(await (await session).query(question)),
  };
}

const mirrorOf = (session: Promise<DevSession>): GatewayMirror => ({
  async callerOf() {
    const open = await session;
    return open.key === ADMIN ? fromHex((await open.description()).adminPublicKey) : namedTestKey(open.key).publicKey;
  },
  admit: async (...args) =>
    (await session).admit(...args).catch((error: unknown) => {
      // The gateway knows a denial by its class, which does not survive the way from the child process.
      const { code, message } = failureOf(error);
      throw code === "ACCESS_DENIED" || code === "READ_DENIED" ? new NarsesError(code, message) : error;
    }),
  inspect: async (request) => (await session).inspect(request),
  stream: async (...args) => (await (await session).live())(...args),
});

async function statusOf(session: DevSession): Promise<object> {
  const [replicas, { clusterId }] = await Promise.all([session.status(), session.description()]);
  return { replicas, clusterId, head: Math.max(0, ...replicas.map(({ seq = 0 }) => seq)) };
}

/**
 * Listens on `port`, or on the first free one from 7070. Requests wait until the session is open.
 * @throws CommandError PORT_IN_USE.
 */
export async function serve(
  session: Promise<DevSession>,
  { port, ...rest }: { readonly port: number | undefined } & Pick<GatewayOptions, "allowedOrigins" | "note">,
): Promise<Gateway> {
  const options: Omit<MirrorGatewayOptions, "port"> = {
    ...rest,
    host: "127.0.0.1",
    signer: signerOf(session),
    ownMirror: mirrorOf(session),
    inspectsOpenly: true,
    connection: async () => (await session).connection(),
    status: async () => statusOf(await session),
    routes: () => ({
      fetch: ({ url, method }) => (new URL(url).pathname === "/" && method !== "POST" ? new Response(HELP) : undefined),
    }),
  };
  if (port !== undefined) return startGateway({ ...options, port });
  for (let free = PORT_FIRST; free < PORT_FIRST + PORTS_TRIED; free++) {
    try {
      return await startGateway({ ...options, port: free });
    } catch (error) {
      if (failureOf(error).code !== "PORT_IN_USE") throw error;
    }
  }
  const none = `no port from ${PORT_FIRST} to ${PORT_FIRST + PORTS_TRIED - 1} is free; choose one with --port`;
  throw new CommandError("PORT_IN_USE", EXIT.setup, none, { field: "port" });
}
