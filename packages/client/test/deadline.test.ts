/** Tests that deadlines fire, whatever the garbage collector or another call does. */
import { getEventListeners, once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { expect, onTestFinished, test } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { connectGateway } from "../src/index.ts";
import { deadline, withDeadline } from "../src/support/deadline.ts";

test("a call to a silent gateway times out during garbage collections, and also behind a call without a limit", async () => {
  const cluster = clusterOf(4);
  const server = createServer(({ url }, response) => url === "/cluster" && response.end(JSON.stringify(cluster)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = await connectGateway({ url, cluster, key: signingKeyFromSeed(generateSeed()) });
  setFlagsFromString("--expose-gc");
  server.on("request", () => runInNewContext("gc")());
  await expect(client.submit(1, { timeoutMs: 500 })).rejects.toMatchObject({ code: "TIMEOUT" });
  const endless = client.submit(2, { timeoutMs: Infinity });
  await expect(client.submit(3, { timeoutMs: 10 })).rejects.toMatchObject({ code: "TIMEOUT" });
  client.close();
  await expect(endless).rejects.toMatchObject({ code: "CLOSED" });
});

test("a deadline passes on the reason of a signal, and leaves no listener behind", async () => {
  const { signal } = new AbortController();
  await withDeadline(60_000, [signal], async () => undefined);
  expect(deadline(60_000, [signal, AbortSignal.abort("closed")]).signal.reason).toBe("closed");
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("a call that waits behind one in doubt opens a new session", async () => {
  const cluster = clusterOf(4);
  const answers: Record<string, unknown> = {
    "/cluster": cluster,
    "/status": { head: 0 },
    "/forward": { outcomes: [{ code: "IN_DOUBT", message: "the session was evicted" }] },
  };
  const paths: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    paths.push(url);
    response.end(JSON.stringify(answers[url]));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = await connectGateway({ url, cluster, key: signingKeyFromSeed(generateSeed()) });
  // Each is too large to share a bundle.
  await Promise.allSettled([1, 2].map(() => client.submit(new Uint8Array(40_000))));
  expect(paths.filter((path) => path !== "/streams")).toEqual([
    "/cluster",
    "/status",
    "/forward",
    "/status",
    "/forward",
  ]);
});
