/** Tests heartbeats, which carry the time and the warning that a key is used twice. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeHeartbeat, encodeHeartbeat, HEARTBEAT_BYTES_MAX, isHeartbeat } from "../src/framing/heartbeat.ts";
import { COPY_GONE_MS, Instances } from "../src/replica/instances.ts";
import { PeerHeartbeats } from "../src/replica/peer-heartbeats.ts";
import { REPLICA_PROTOCOL } from "../src/index.ts";
import { clusterOf, seedOf } from "./cluster.ts";
import { id } from "./frames.ts";
import { fixture, framed, framedHello } from "./real.ts";
import { reservePorts } from "../../../test/support/ports.ts";

const net = fixture();
/** Heartbeats come this often. */
const limits = { pingMs: 250, silenceMs: 10_000 };
const PLAIN = { wallMs: 0, copied: false, moved: new Map<number, string[]>() };

describe("a heartbeat", () => {
  it("round trips, and a truncated or oversized frame is not a heartbeat", async () => {
    await fc.assert(
      fc.property(fc.nat({ max: 2 ** 48 - 1 }), fc.boolean(), (wallMs, copied) => {
        const moved = new Map(copied ? [[2, ["/ip4/127.0.0.1/tcp/7100", "/dns4/a.example/tcp/7101/ws"]]] : []);
        expect(decodeHeartbeat(encodeHeartbeat({ wallMs, copied, moved }))).toEqual({ wallMs, copied, moved });
      }),
    );
    expect(decodeHeartbeat(encodeHeartbeat({ ...PLAIN, wallMs: -5 }))).toEqual(PLAIN);
    const one = encodeHeartbeat(PLAIN);
    expect(
      [one.subarray(1), one.subarray(0, -1), Uint8Array.of(...one, ...new Uint8Array(HEARTBEAT_BYTES_MAX))].map(
        (bytes) => decodeHeartbeat(bytes),
      ),
    ).toEqual([undefined, undefined, undefined]);
  });

  it("that was delayed by a pause of this process does not distort the clock offset", () => {
    const heartbeats = new PeerHeartbeats();
    const hear = (wallMs: number, ownMs: number): void =>
      heartbeats.record({ ...PLAIN, wallMs }, { wallMs: ownMs, nowMs: 0 });
    hear(1_000, 1_001);
    expect(heartbeats.aheadMs).toBeUndefined();
    hear(6_000, 3_600_000);
    expect(heartbeats.aheadMs).toBe(-1);
    hear(3_600_000, 3_600_002);
    expect(heartbeats.aheadMs).toBe(-2);
    heartbeats.lost();
    expect(heartbeats.aheadMs).toBeUndefined();
  });
});

describe("processes with one key", () => {
  it("are detected when a replaced id keeps returning, until one stops, and restarts are not mistaken for them", () => {
    const instances = new Instances();
    const show = (names: string, nowMs: number): boolean[] => [...names].map((name) => instances.seen(name, nowMs));
    expect(show("abcd", 0)).toEqual([false, false, false, false]);
    expect(show("c", 0)).toEqual([false]); // was on its way
    expect(show("d", COPY_GONE_MS + 1)).toEqual([false]); // long after the first
    expect(instances.areTwo(COPY_GONE_MS + 1)).toBe(false);
    expect(show("ede", COPY_GONE_MS + 2)).toEqual([false, true, false]);
    expect(instances.areTwo(2 * COPY_GONE_MS)).toBe(true);
    expect(instances.areTwo(2 * COPY_GONE_MS + 3)).toBe(false);
  });
});

describe("a replica", () => {
  it("knows how far the clocks of its peers are off, in both directions, and counts no heartbeat as a frame", async () => {
    const cluster = await clusterOf(await reservePorts(2));
    const off = 3_600_000;
    const one = await net.replica(cluster, 0, { limits });
    const other = await net.replica(cluster, 1, { limits, wallMs: () => Date.now() + off });
    const aheadOf = ({ transport }: typeof one): number => transport.peers()[0]?.clockAheadMs ?? 0;
    await expect.poll(() => Math.round(aheadOf(one) / 60_000), { timeout: 50_000 }).toBe(60);
    await expect.poll(() => Math.round(aheadOf(other) / 60_000), { timeout: 50_000 }).toBe(-60);
    expect(one.transport.peers()[0]).toMatchObject({
      framesSent: 0,
      framesReceived: 0,
      copied: false,
      saysCopied: false,
    });
  });

  it("that sends false heartbeats stays connected, and causes no warning or error in the log", async () => {
    const cluster = await clusterOf(await reservePorts(4));
    const forged = encodeHeartbeat({
      wallMs: 2 ** 48 - 1,
      copied: true,
      moved: new Map([[2, ["/ip4/127.0.0.1/tcp/1"]]]),
    });
    const badAddresses = ['[[2,["/unix/tmp"]],[2.5,[]],[-1,[7]],null,7]', "[[", "{}", "null"].map((text) =>
      Uint8Array.of(...encodeHeartbeat(PLAIN), ...new TextEncoder().encode(text)),
    );
    const forgeries = [...badAddresses, ...Array.from({ length: 10_000 }, () => forged)];
    expect(forgeries.every(isHeartbeat)).toBe(true);
    await net.rawReplica(cluster, 1, REPLICA_PROTOCOL, (stream) => {
      stream.send(framedHello("replica", 1));
      for (const one of forgeries) stream.send(framed(one));
    });
    const { transport, probe, log } = await net.replica(cluster, 0, { limits });
    const { stream } = await net.raw(cluster, 0, seedOf(1), REPLICA_PROTOCOL);
    stream.send(framedHello("replica", 1));
    await probe.untilConnected(id(1));
    await expect.poll(() => transport.peers()[0]?.saysCopied, { timeout: 50_000 }).toBe(true);
    expect(transport.peers()[0]).toMatchObject({ connected: true, copied: false, framesReceived: 0 });
    expect(transport.peers()[0]?.clockAheadMs).toBeGreaterThan(2 ** 47);
    expect([probe.transitions, probe.frames, log.lines.filter((line) => /^(?:warn|error)/.test(line))]).toEqual([
      ["+1"],
      [],
      [],
    ]);
  });

  it("that runs twice from a copied home is detected by its peers and by both processes", async () => {
    const ports = await reservePorts(4);
    const cluster = await clusterOf(ports.slice(0, 3));
    const copy = { limits, listen: [`/ip4/127.0.0.1/tcp/${ports[3]}`] };
    const others = await Promise.all([net.replica(cluster, 0, { limits }), net.replica(cluster, 1, { limits })]);
    const twins = await Promise.all([net.replica(cluster, 2, { limits }), net.replica(cluster, 2, copy)]);
    for (const { transport } of others)
      await expect
        .poll(() => transport.peers().map(({ copied }) => copied), { timeout: 50_000 })
        .toEqual([false, true]);
    for (const { transport, log } of twins) {
      await expect
        .poll(() => transport.peers().map(({ saysCopied }) => saysCopied), { timeout: 50_000 })
        .toEqual([true, true]);
      await log.untilLine(
        /error: replicas \d[, \d]* report that another process uses the key of this replica \(2\)\. Stop one of them/,
      );
    }
    await twins[1]?.transport.stop();
    await others[0].probe.untilConnected(id(2));
  });
});
