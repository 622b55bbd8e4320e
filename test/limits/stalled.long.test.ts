/** Waits for the servers' real deadlines, of which the longest is a minute. All servers wait at the same time. */
import { expect, test } from "vitest";
import { WatchedPort } from "../support/sockets.ts";
import { enter, expectService, HTTP2_PREFACE, overTls, SERVER_NAMES, startServer, type Port } from "./ports.ts";

async function abandonAtEachStage(port: Port): Promise<WatchedPort> {
  const watched = new WatchedPort(port.port);
  const where = `${port.name} over ${port.ca === undefined ? "TCP" : "TLS"}`;
  const { samples, greetingBytes } = port.protocol;
  for (const bytes of [0, 1, 3, 4, greetingBytes >> 1, greetingBytes - 1]) {
    const { client } = await watched.visit(`${where}, after ${bytes} bytes`);
    (await enter(port, client)).write(samples[0].subarray(0, bytes));
  }
  if (port.ca === undefined) return watched;
  for (const bytes of [0, 1, 100, Infinity]) {
    const { client } = await watched.visit(`${where}, after ${bytes} bytes of the TLS greeting`);
    let writes = 0;
    overTls(port, client, (written) => writes++ === 0 && client.write(written.subarray(0, bytes)));
  }
  return watched;
}

test("every server closes the connections that are abandoned before their first request", async () => {
  const ports: Port[] = [];
  for (const name of SERVER_NAMES) ports.push(...(await startServer(name, false)), ...(await startServer(name, true)));
  const idle = await new WatchedPort(ports.find(({ name }) => name === "gRPC")?.port ?? 0).visit();
  idle.client.write(HTTP2_PREFACE);
  const watched: WatchedPort[] = [];
  for (const port of ports) watched.push(await abandonAtEachStage(port));
  for (const port of watched) await port.untilAllClosed();
  for (const port of ports) await expectService(port);
  expect(idle.server.destroyed, "a gRPC client that has greeted may stay idle").toBe(false);
});
