/** The gateway refuses a caller before it parses what that caller has sent. */
import { once } from "node:events";
import { Epochs } from "@narses/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { PBFT } from "../../../test/proof-formats/generator/signers.ts";
import { parseCluster } from "../../host/src/index.ts";
import type { GatewayConnection, GatewayMirror, MirrorGatewayOptions } from "../src/http/options.ts";
import { startGateway } from "../src/http/server.ts";
import { messageOf } from "../src/http/socket-message.ts";

const TOKEN = "a-token-of-a-known-writer";
/** A parser refuses this body with NUMBER_INEXACT, so any other code shows that it was not parsed. */
const BODY = `{"questions":[[${"1e0,".repeat(200_000)}1e999]]}`;

/** No request of these tests gets as far as a replica or the mirror. */
async function gatewayOf(clients: "tokens" | "parties", more: Partial<MirrorGatewayOptions> = {}): Promise<string> {
  const { current } = new Epochs(parseCluster(JSON.parse(PBFT.text)));
  const parameters = { ...current.cluster.parameters, admitsByParty: clients === "parties" };
  const connection = { epochs: { current: { cluster: { ...current.cluster, parameters } } } } as GatewayConnection;
  const gateway = await startGateway({
    host: "127.0.0.1",
    port: 0,
    note: () => undefined,
    connection: () => connection,
    tokens: { roleOf: (token) => (token === TOKEN ? "writer" : undefined) },
    ownMirror: {} as GatewayMirror,
    ...more,
  });
  onTestFinished(() => gateway.close());
  return gateway.url;
}

async function socketAt(url: string): Promise<WebSocket> {
  const socket = new WebSocket(`${url}/streams`);
  onTestFinished(() => socket.terminate());
  await once(socket, "message");
  return socket;
}

interface Refusal {
  readonly error: { readonly code: string };
}

async function codeOfOpen(socket: WebSocket, token: string): Promise<string> {
  socket.send(`{"type":"open","id":1,"path":"/query/live","body":${BODY},"token":"${token}"}`);
  const [answer] = (await once(socket, "message")) as [Buffer];
  return (JSON.parse(answer.toString()) as Refusal).error.code;
}

async function codeOfPost(url: string): Promise<string> {
  const answer = await fetch(url, { method: "POST", body: BODY, headers: { "content-type": "application/json" } });
  return ((await answer.json()) as Refusal).error.code;
}

test("only the holder of a token has its body parsed", async () => {
  const socket = await socketAt(await gatewayOf("tokens"));
  expect(await codeOfOpen(socket, "another")).toBe("TOKEN_NEEDED");
  expect(await codeOfOpen(socket, TOKEN)).toBe("NUMBER_INEXACT");
});

test("the rate refuses a message before its body is parsed", async () => {
  const socket = await socketAt(await gatewayOf("tokens", { rate: { perSecond: 0.001, burst: 6 } }));
  expect(await codeOfOpen(socket, TOKEN)).toBe("NUMBER_INEXACT");
  expect(await codeOfOpen(socket, TOKEN)).toBe("RATE_LIMITED");
});

test("among parties, a stranger's body is parsed only if it could be a signed one", async () => {
  const url = await gatewayOf("parties");
  expect(await codeOfPost(`${url}/forward`)).toBe("REQUEST_INVALID");
  expect(await codeOfPost(`${url}/query/live`)).toBe("TOKEN_NEEDED");
  expect(await codeOfOpen(await socketAt(url), "another")).toBe("TOKEN_NEEDED");
});

test("a large message without a body closes the WebSocket", async () => {
  const socket = await socketAt(await gatewayOf("tokens"));
  socket.send(`{"type":"read","id":1,"more":${BODY}}`);
  expect((await once(socket, "close"))[0]).toBe(1_008);
});

describe("the body of a message", () => {
  const body = { questions: ['"}],\\', { body: [] }, "é"] };
  test.each([
    ["first", JSON.stringify({ body, id: 1, token: "t" })],
    ["last", JSON.stringify({ id: 1, token: "t", path: '"body":', body })],
    ["indented", JSON.stringify({ id: 1, removed: [{ body: 1 }], body, token: "t" }, undefined, 2)],
  ])("is found when it is %s", (_, text) => {
    const message = messageOf(Buffer.from(text));
    expect(message).toMatchObject({ id: 1, token: "t" });
    expect(JSON.parse(new TextDecoder().decode(message.body))).toEqual(body);
  });
});
