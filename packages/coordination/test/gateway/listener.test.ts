import { once } from "node:events";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { silentLogger } from "@narses/runtime";
import { expect, onTestFinished, test, vi } from "vitest";
import { addressOption } from "@narses/cli";
import { formatAddress, isLoopback, type Listener } from "@narses/gateway";
import { openListener, type TlsFlags } from "../../src/gateway/listener.ts";

async function listen(address: string, tls: TlsFlags = {}): Promise<Listener> {
  const listener = await openListener({ address: addressOption(address), tls, protocols: [], logger: silentLogger });
  onTestFinished(() => listener.close());
  return listener;
}

test("an address is HOST:PORT, and only a literal loopback address or localhost is loopback", () => {
  for (const good of ["127.0.0.1:0", "[::1]:2379", "a.example:65535"])
    expect(formatAddress(addressOption(good))).toBe(good);
  for (const bad of [":2379", "a:65536", "[a]:1", "http://a:1"]) expect(() => addressOption(bad)).toThrow("HOST:PORT");
  const hosts = ["127.9.0.1", "LocalHost", "::1", "127.0.0.1.example", "0.0.0.0", "::", "0"];
  expect(hosts.filter(isLoopback)).toEqual(hosts.slice(0, 3));
});

test("beyond loopback a gateway needs client certificates, and half of the TLS flags are an error", async () => {
  await expect(listen("0.0.0.0:0")).rejects.toThrow("needs TLS with client certificates");
  await expect(listen("127.0.0.1:0", { clientCertAuth: true })).rejects.toMatchObject({ data: { field: "cert-file" } });
  const withoutAuthority = { certFile: "a", keyFile: "b", clientCertAuth: true };
  await expect(listen("127.0.0.1:0", withoutAuthority)).rejects.toMatchObject({ data: { field: "trusted-ca-file" } });
});

test("tokens without TLS are not enough beyond loopback", async () => {
  const options = { address: addressOption("0.0.0.0:0"), tls: {}, protocols: [], logger: silentLogger };
  await expect(openListener({ ...options, checksTokens: true })).rejects.toThrow("needs TLS and tokens");
});

test("a port in use is reported with its address", async () => {
  const address = formatAddress((await listen("127.0.0.1:0")).address);
  await expect(listen(address)).rejects.toMatchObject({ code: "PORT_IN_USE", exit: 3, data: { address } });
});

test("a client that waits in vain for the gateway to start gets the service's answer", async () => {
  const options = { address: addressOption("127.0.0.1:0"), tls: {}, protocols: [], logger: silentLogger };
  const listener = await openListener({ ...options, notReadyAnswer: "not yet" });
  onTestFinished(() => listener.close());
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const client = connect(listener.address);
  while (vi.getTimerCount() === 0) await new Promise(setImmediate);
  vi.advanceTimersByTime(10_000);
  expect(await text(client)).toBe("not yet");
});

test("a client that connects before the gateway is ready is served afterwards", async () => {
  const listener = await listen("127.0.0.1:0");
  const client = connect(listener.address).end("early");
  await once(client, "finish");
  await new Promise(setImmediate);
  const heard = new Promise((resolve) => listener.accept((socket) => resolve(text(socket))));
  expect(await heard).toBe("early");
});
