/** The proxies that other tests rely on: they delay without reordering, and their audit finds a direct connection. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../support/ports.ts";
import { bundleProgram } from "./bundle.ts";
import { FaultProxy } from "./fault-proxy.ts";
import { Child } from "../support/processes.ts";

const LATENCY = { minMs: 30, maxMs: 70 };

/** Opens proxies between two machines. The second machine collects what it receives on the first connection. */
async function twoMachines(): Promise<{ proxy: FaultProxy; port: number; received: Promise<string> }> {
  const [first = 0, port = 0] = await reservePorts(2);
  const server = createServer();
  const received = new Promise<string>((resolve) => {
    server.once("connection", (socket) => {
      let text = "";
      socket.on("data", (chunk: Buffer) => (text += chunk.toString()));
      socket.on("close", () => resolve(text));
    });
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  const proxy = await FaultProxy.open([first, port], LATENCY);
  onTestFinished(async () => {
    await proxy.close();
    server.close();
  });
  return { proxy, port, received };
}

test("bytes arrive late and in order, also when their sender has closed the connection", async () => {
  const { proxy, received } = await twoMachines();
  const socket = connect({ port: proxy.link(0, 1).port, host: "127.0.0.1", noDelay: true });
  const lines = Array.from({ length: 50 }, (_, i) => `line ${i}\n`);
  let lastSentMs = 0;
  for (const line of lines) {
    await new Promise((resolve) => setImmediate(resolve));
    lastSentMs = performance.now();
    socket.write(line);
  }
  socket.end();
  expect(await received).toBe(lines.join(""));
  expect(performance.now() - lastSentMs).toBeGreaterThanOrEqual(LATENCY.minMs);
});

test("a limited uplink carries every byte, but no faster than its rate", async () => {
  const { proxy, received } = await twoMachines();
  proxy.limitUplinks(20);
  const startMs = performance.now();
  connect({ port: proxy.link(0, 1).port, host: "127.0.0.1" }).end("x".repeat(1e6));
  expect(await received).toHaveLength(1e6);
  expect(performance.now() - startMs).toBeGreaterThanOrEqual(400);
});

test("the audit accepts a connection through a proxy, and reports a direct one and an empty record", async () => {
  const { proxy, port } = await twoMachines();
  const program = await bundleProgram(new URL("dial-audit.ts", import.meta.url));
  onTestFinished(() => program.remove());
  const env = proxy.audit(0);
  const dialFromProcess = async (target: number): Promise<void> => {
    const script = `require("node:net").connect(${target}, "127.0.0.1", () => setImmediate(process.exit))`;
    const child = new Child(process.execPath, ["--import", pathToFileURL(program.argv[0]!).href, "--eval", script], {
      env,
    });
    expect(await child.exited).toBe(0);
  };
  expect(proxy.bypasses()).toEqual(["machine 0 recorded no connection, so its audit does not work"]);
  await dialFromProcess(proxy.link(0, 1).port);
  expect(proxy.bypasses()).toEqual([]);
  await dialFromProcess(port);
  expect(proxy.bypasses()).toEqual([`machine 0 connected to port ${port} without its proxy`]);
});
