/** Large bodies and messages that never end share a bounded room. */
import { once } from "node:events";
import { createServer, request, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { ArrivingBodies } from "../src/http/arriving-bodies.ts";

const MIB = 1 << 20;
const callerOf = ({ url = "" }: IncomingMessage) => [`invented token ${Math.random()}`, url];

/** The path of a request stands for its address. The room holds two bodies. */
async function serve() {
  const arriving = new ArrivingBodies(2 * MIB);
  const server = createServer((incoming, response) => {
    try {
      arriving.admit(incoming, MIB, () => callerOf(incoming));
      response.flushHeaders();
      incoming.resume().on("end", () => response.end());
    } catch {
      response.writeHead(503).end();
    }
  });
  const sockets = new WebSocketServer({ server }).on("connection", (socket, incoming) => {
    arriving.watch(socket, incoming.socket, MIB, callerOf(incoming));
    socket.on("message", () => socket.send("whole"));
  });
  onTestFinished(() => {
    for (const socket of sockets.clients) socket.terminate();
    server.close().closeAllConnections();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const upload = async (path: string) => {
    const sent = request({ host: "127.0.0.1", port, path, method: "POST", agent: false }).on("error", () => undefined);
    sent.write("the beginning");
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    const closed = new Promise((resolve) => response.resume().on("close", resolve));
    return { status: response.statusCode, sent, closed };
  };
  const open = async (path: string) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`).on("error", () => undefined);
    await once(socket, "open");
    return socket;
  };
  return { upload, open };
}

test("one address cannot keep another's body out, and a finished body gives its room back", async () => {
  const { upload } = await serve();
  const [first, second, third] = [await upload("/a"), await upload("/a"), await upload("/a")];
  expect([first.status, second.status, third.status]).toEqual([200, 200, 503]);
  expect((await upload("/b")).status).toBe(200);
  await second.closed;
  first.sent.end();
  await first.closed;
  expect((await upload("/a")).status).toBe(200);
});

test("whole messages take no room, and one that finds none ends its WebSocket", async () => {
  const { upload, open } = await serve();
  await upload("/a");
  const socket = await open("/a");
  for (let i = 0; i < 3; i++) {
    socket.send(new Uint8Array(MIB / 2));
    await once(socket, "message");
  }
  expect((await upload("/a")).status).toBe(200);
  socket.send(new Uint8Array(MIB / 2), { fin: false });
  expect((await once(socket, "close"))[0]).toBe(1006);
});
