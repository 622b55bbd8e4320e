/** A visitor who is refused a WebSocket can end only its own connection. */
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { connect, type AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { createUpgrade, type SocketParts } from "../src/http/socket-route.ts";

test("a connection that fails during its refusal is closed, also if its request announces a body", async () => {
  const parts = { options: { host: "127.0.0.1", note: () => undefined }, bodyBytesMax: 1_000 };
  const server = createServer().on("upgrade", createUpgrade(parts as unknown as SocketParts));
  onTestFinished(() => void server.close());
  const closed = new Promise<Duplex>((resolve) => {
    server.on("upgrade", (request: IncomingMessage, stream: Duplex) => {
      stream.once("close", () => resolve(stream));
      // An error without a listener is an uncaught exception, which fails the run.
      request.socket.on("error", () => undefined).destroy(new Error("the visitor has reset the connection"));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const visitor = connect((server.address() as AddressInfo).port, "127.0.0.1").on("error", () => undefined);
  visitor
    .resume()
    .write(
      "GET /streams HTTP/1.1\r\nHost: localhost\r\nOrigin: http://other.example\r\nUpgrade: websocket\r\n" +
        "Connection: Upgrade\r\nContent-Length: 5\r\n\r\n",
    );
  expect((await closed).errored).toBeInstanceOf(Error);
});
