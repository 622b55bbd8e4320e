/** A replica that also listens for websockets, as browsers need, and a client that dials nothing else. */
import { once } from "node:events";
import { connect } from "node:net";
import { describe, expect, it } from "vitest";
import { clusterOf } from "./cluster.ts";
import { id, numbered, numberOf } from "./frames.ts";
import { fixture } from "./real.ts";
import { reservePorts } from "../../../test/support/ports.ts";

const net = fixture();

describe("websockets", () => {
  it("a listen address with a DNS name is reported even if libp2p omits it", async () => {
    const [port = 0] = await reservePorts(1);
    const cluster = await clusterOf([port]);
    const { transport } = await net.replica(cluster, 0, { listen: [`/dns4/localhost/tcp/${port}`] });
    expect(transport.addresses().some((address) => address.includes(`/tcp/${port}`))).toBe(true);
  });

  it("the log names a websocket that could not be opened", async () => {
    const [own = 0, closed = 0] = await reservePorts(2);
    const cluster = await clusterOf([own, closed]);
    const addresses = [`/ip4/127.0.0.1/tcp/${closed}/ws`];
    const replicas = cluster.replicas.map((replica, index) => (index === 1 ? { ...replica, addresses } : replica));
    const { log } = await net.replica({ ...cluster, replicas }, 0);
    await log.untilLine(new RegExp(`cannot reach replica 1: .*ws://127.0.0.1:${closed}`));
  });

  it("a connection that never asks for a websocket is closed, and an older websocket stays", async () => {
    const [port = 0] = await reservePorts(1);
    const listen = [`/ip4/127.0.0.1/tcp/${port}/ws`];
    const cluster = await clusterOf([port]);
    const { probe } = await net.replica(cluster, 0, { listen, limits: { dialMs: 3_000 } });
    const replicas = cluster.replicas.map((replica) => ({ ...replica, addresses: listen }));
    const browser = await net.client({ ...cluster, replicas });
    await browser.probe.untilConnected(id(0));
    const [silent, slow] = [connect(port, "127.0.0.1"), connect(port, "127.0.0.1")];
    slow.write("GET /");
    await Promise.all([silent, slow].map((socket) => once(socket.resume(), "close")));
    browser.transport.send(id(0), numbered(1, 100));
    await probe.until("a frame", () => probe.clientFrames.length === 1);
    expect(probe.gone).toEqual([]);
  });

  it.each([
    ["has no mask", "8200"],
    ["sets a reserved bit", "a28000000000"],
    ["is too long", "82ff000000001000000000000000"],
    ["has an unknown opcode", "838000000000"],
    ["is text that is not UTF-8", "818100000000ff"],
  ])("a frame that %s ends only its own connection", async (_, frame) => {
    const [port = 0] = await reservePorts(1);
    const listen = [`/ip4/127.0.0.1/tcp/${port}/ws`];
    const cluster = await clusterOf([port]);
    // No deadline closes the connection during the test, so only the error can.
    const { probe } = await net.replica(cluster, 0, { listen, limits: { dialMs: 600_000 } });
    const visitor = connect(port, "127.0.0.1").on("error", () => undefined);
    visitor.write(
      "GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
        "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n",
    );
    expect(String((await once(visitor, "data"))[0])).toContain(" 101 ");
    // An error without a listener is an uncaught exception, which fails the run.
    visitor.write(Buffer.from(frame, "hex"));
    await new Promise((resolve) => visitor.resume().once("close", resolve));
    const replicas = cluster.replicas.map((replica) => ({ ...replica, addresses: listen }));
    const browser = await net.client({ ...cluster, replicas });
    await browser.probe.untilConnected(id(0));
    browser.transport.send(id(0), numbered(1, 100));
    await probe.until("a frame", () => probe.clientFrames.length === 1);
  });

  it.each([
    ["accepted", "13", " 101 "],
    ["refused", "99", " 400 "],
  ])("a visitor that announces a body, is %s and resets ends only its own connection", async (_, version, status) => {
    const [port = 0] = await reservePorts(1);
    const listen = [`/ip4/127.0.0.1/tcp/${port}/ws`];
    const cluster = await clusterOf([port]);
    const { probe } = await net.replica(cluster, 0, { listen });
    const visitor = connect(port, "127.0.0.1").on("error", () => undefined);
    visitor.write(
      "GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nContent-Length: 5\r\n" +
        `Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: ${version}\r\n\r\n`,
    );
    expect(String((await once(visitor, "data"))[0])).toContain(status);
    visitor.resetAndDestroy();
    const replicas = cluster.replicas.map((replica) => ({ ...replica, addresses: listen }));
    const browser = await net.client({ ...cluster, replicas });
    await browser.probe.untilConnected(id(0));
    browser.transport.send(id(0), numbered(1, 100));
    await probe.until("a frame", () => probe.clientFrames.length === 1);
  });

  it("carry a client's frames both ways, large ones too, beside TCP", async () => {
    const [tcp = 0, ws = 0] = await reservePorts(2);
    const cluster = await clusterOf([tcp]);
    const { transport, probe } = await net.replica(cluster, 0, {
      listen: [`/ip4/127.0.0.1/tcp/${tcp}`, `/ip4/127.0.0.1/tcp/${ws}/ws`],
    });
    expect(
      transport
        .addresses()
        .map((address) => address.replace(/\/p2p\/.*/, ""))
        .sort(),
    ).toEqual([`/ip4/127.0.0.1/tcp/${tcp}`, `/ip4/127.0.0.1/tcp/${ws}/ws`].sort());
    const browserCluster = {
      ...cluster,
      replicas: cluster.replicas.map((replica) => ({ ...replica, addresses: [`/ip4/127.0.0.1/tcp/${ws}/ws`] })),
    };
    const browser = await net.client(browserCluster);
    const plain = await net.client(cluster);
    await Promise.all([browser.probe.untilConnected(id(0)), plain.probe.untilConnected(id(0))]);
    browser.transport.send(id(0), numbered(1, 1 << 20));
    await probe.until("a frame", () => probe.clientFrames.length === 1);
    expect(probe.clientFrames[0]?.frame.length).toBe(1 << 20);
    probe.clientFrames[0]?.client.send(numbered(2, 3 << 20));
    await browser.probe.until("the answer", () => browser.probe.frames.length === 1);
    expect(browser.probe.frames.map(({ frame }) => [numberOf(frame), frame.length])).toEqual([[2, 3 << 20]]);
    await browser.transport.stop();
    await probe.until("the client's end", () => probe.gone.length === 1);
  });
});
