/** A kept-alive connection ends when it is idle, but not when the server was too busy to read from it. */
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { setTimeout as timersPhase } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createHttpServer } from "../src/listen/http.ts";

test("a request that is still unread when the idle time ends gets its answer", async () => {
  const http = createHttpServer({ keepAliveTimeout: 1 }, recordingLogger(), async (_, response) => void response.end());
  const port = createServer((socket) => http.emit("connection", socket)).listen(0, "127.0.0.1");
  onTestFinished(() => {
    http.close();
    port.close();
  });
  await once(port, "listening");
  const client = connect((port.address() as AddressInfo).port, "127.0.0.1");
  const [[accepted]] = await Promise.all([once(port, "connection"), once(client, "connect")]);
  await timersPhase(0);
  client.write("GET / HTTP/1.1\r\nhost: localhost\r\n\r\n");
  (accepted as Socket).emit("timeout");
  expect(String(await once(client, "data"))).toMatch(/^HTTP\/1.1 200/);
  await once(client, "close");
});

test("a connection ends when its client reads nothing, but not while the server has nothing to say", async () => {
  const responses: ServerResponse[] = [];
  const http = createHttpServer({}, recordingLogger(), async (_, response) => void responses.push(response));
  expect(http.timeout).toBeGreaterThan(0);
  http.timeout = 50;
  const port = createServer((socket) => http.emit("connection", socket)).listen(0, "127.0.0.1");
  await once(port, "listening");
  const client = connect((port.address() as AddressInfo).port, "127.0.0.1").pause();
  onTestFinished(() => {
    client.destroy();
    http.close();
    port.close();
  });
  client.on("error", () => undefined).write("GET / HTTP/1.1\r\nhost: localhost\r\n\r\n");
  const [accepted] = (await once(port, "connection")) as [Socket];
  await once(accepted, "timeout");
  await timersPhase(0);
  await timersPhase(0);
  expect(accepted.destroyed).toBe(false);
  responses[0]?.write(Buffer.alloc(64 << 20));
  await once(accepted, "close");
});
