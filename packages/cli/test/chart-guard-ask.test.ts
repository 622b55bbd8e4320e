/** The chart's guard reads a replica that has no token, and one that lacks the page `/voters`. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";

const { askReplica } = await import(new URL("../deploy/chart/guard/ask.mjs", import.meta.url).href);

test.each([
  [{ "/voters": 200, "/status": 403 }, "/voters"],
  [{ "/voters": 404, "/status": 200 }, "/status"],
])("a replica that answers %j is read at %s", async (codes: Record<string, number>, page) => {
  const server = createServer(({ url = "" }, response) => response.writeHead(codes[url] ?? 500).end(`"${url}"`));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const ports = [{ containerPort: (server.address() as AddressInfo).port }];
  const container = { name: "replica", ports, readinessProbe: { httpGet: { scheme: "HTTP" } } };
  const pod = { spec: { containers: [container] }, status: { podIP: "127.0.0.1" } };
  expect(await askReplica(pod)).toEqual({ code: 200, body: page });
});
