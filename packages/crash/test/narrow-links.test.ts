/** Runs both engines with the default timeouts on distant replicas, each of which has one uplink. */
import { DEFAULT_PARAMETERS, type Effect, mintVerified, replicaId, TICK_MS } from "@narses/core";
import { describe, expect, test } from "vitest";
import { createEngine as createPaxos } from "../../paxos/src/index.ts";
import { createEngine as createRaft } from "../../raft/src/index.ts";
import type { CrashProtocol } from "../src/index.ts";
import { Driver } from "./driver.ts";
import { bundle, configOf, toolsOf } from "./makers.ts";

type Message = CrashProtocol["message"];
type Create = typeof createRaft | typeof createPaxos;

const IDS = [0, 1, 2];

function payloadBytes(message: Message): number {
  if (message.type === "forward") return message.bundle.bytes.length;
  const slots = [
    ...(message.type === "append" ? message.entries : []),
    ...(message.type === "accept" ? message.proposals : []),
    ...(message.type === "promised" ? message.votes : []),
  ];
  return slots.reduce((sum, { batch }) => sum + (batch?.bytes.length ?? 0), 0);
}

class Cluster {
  readonly drivers: readonly Driver<CrashProtocol>[];
  readonly sentBytes = [0, 0, 0];
  leadersLost = 0;
  loses: (from: number, to: number) => boolean = () => false;
  readonly #bytesPerMs: number;
  readonly #delayMs: number;
  /** The time at which each uplink has sent all that it was given. */
  readonly #freeMs = [0, 0, 0];
  readonly #onTheWay = new Set<{ from: number; to: number; message: Message; dueMs: number }>();
  #nowMs = 0;

  constructor(create: Create, mbit: number, delayMs = 115) {
    this.#bytesPerMs = 125 * mbit;
    this.#delayMs = delayMs;
    const engines = IDS.map((id) => create(configOf(id, 3, DEFAULT_PARAMETERS), toolsOf()));
    this.drivers = engines.map((engine) => new Driver(engine as Driver<CrashProtocol>["engine"]));
    for (const driver of this.drivers) driver.start();
    this.pass(10_000);
    this.leadersLost = 0;
  }

  get leader(): number {
    return this.drivers.findIndex(({ engine }) => engine.status().peers !== undefined);
  }

  /** Returns the number of bundles in each slot that a replica has executed. */
  batches(id: number): readonly number[] {
    return this.drivers[id]?.executions.map(({ batch }) => batch?.bundles.length ?? 0) ?? [];
  }

  executed(id: number): number {
    return this.batches(id).reduce((sum, count) => sum + count, 0);
  }

  submit(count: number, bytes: number, to: readonly number[] = IDS): void {
    for (let i = 0; i < count; i++) {
      const request = mintVerified({ ...bundle(`request ${this.#nowMs} ${i}`), bytes: new Uint8Array(bytes) });
      const more = i < count - 1;
      for (const id of to) this.#perform(id, this.drivers[id]?.step({ type: "request", bundle: request, more }));
    }
  }

  disconnect(gone: number): void {
    this.loses = (from, to) => from === gone || to === gone;
    for (const [id, driver] of this.drivers.entries())
      this.#perform(id, driver.step({ type: "peer", replica: replicaId(gone), connected: false }));
  }

  pass(ms: number): void {
    for (const endMs = this.#nowMs + ms; this.#nowMs < endMs; this.#nowMs += TICK_MS) {
      for (const sent of this.#onTheWay) {
        if (sent.dueMs > this.#nowMs) continue;
        this.#onTheWay.delete(sent);
        if (!this.#isObsolete(sent.to, sent.message))
          this.#perform(sent.to, this.drivers[sent.to]?.from(sent.from, sent.message));
      }
      for (const [id, driver] of this.drivers.entries()) this.#perform(id, driver.tick());
    }
  }

  /** The runtime gives the engine no bundle that is executed already. */
  #isObsolete(to: number, message: Message): boolean {
    if (message.type !== "forward") return false;
    return this.drivers[to]?.executions.some(({ batch }) => batch?.bundles.includes(message.bundle)) === true;
  }

  #perform(from: number, effects: readonly Effect<CrashProtocol>[] = []): void {
    for (const effect of effects) {
      if (effect.type === "view-left") this.leadersLost++;
      if (effect.type !== "send" || effect.to === "all" || this.loses(from, effect.to)) continue;
      const bytes = payloadBytes(effect.message);
      const sentMs = Math.max(this.#nowMs, this.#freeMs[from] ?? 0) + bytes / this.#bytesPerMs;
      this.#freeMs[from] = sentMs;
      this.sentBytes[from] = (this.sentBytes[from] ?? 0) + bytes;
      this.#onTheWay.add({ from, to: effect.to, message: effect.message, dueMs: sentMs + this.#delayMs });
    }
  }
}

describe.each<[string, Create]>([
  ["Raft", createRaft],
  ["Multi-Paxos", createPaxos],
])("%s", (_name, create) => {
  // The leader's uplink needs 9.6 s for each of these loads.
  test.each([
    { mbit: 20, count: 48, bytes: 250_000 },
    { mbit: 2, count: 200, bytes: 6_000 },
  ])("a burst fills an uplink of $mbit Mbit/s without an election or a repeated entry", ({ mbit, count, bytes }) => {
    const cluster = new Cluster(create, mbit);
    cluster.submit(count, bytes);
    cluster.pass(11_000);
    expect(cluster.leadersLost).toBe(0);
    expect(IDS.map((id) => cluster.executed(id))).toEqual([count, count, count]);
    expect(cluster.sentBytes[cluster.leader]).toBe(2 * count * bytes);
    expect(cluster.sentBytes[(cluster.leader + 1) % 3]).toBeLessThanOrEqual(count * bytes);
  });

  test("a distant follower gets an entry again that was really lost", () => {
    const cluster = new Cluster(create, 20);
    const follower = (cluster.leader + 1) % 3;
    cluster.loses = (_from, to) => to === follower;
    cluster.submit(1, 100);
    cluster.loses = () => false;
    cluster.pass(1_000);
    expect(cluster.executed(follower)).toBe(1);
  });

  test("a follower forwards all requests that only it has, although the first ones are lost", () => {
    const cluster = new Cluster(create, 20);
    const follower = (cluster.leader + 1) % 3;
    cluster.loses = () => true;
    cluster.submit(8, 50_000, [follower]);
    cluster.loses = () => false;
    cluster.pass(5_000);
    expect(cluster.executed(follower)).toBe(8);
  });

  test("a leader that fails under load is replaced on narrow links", () => {
    const cluster = new Cluster(create, 2);
    const { leader } = cluster;
    cluster.submit(200, 6_000);
    cluster.pass(4_000);
    cluster.disconnect(leader);
    cluster.pass(15_000);
    expect(cluster.executed((leader + 1) % 3)).toBeGreaterThanOrEqual(200);
  });

  test("batches reach their full size on a fast link", () => {
    const cluster = new Cluster(create, 1_000, 0);
    cluster.submit(60, 100_000);
    cluster.pass(300);
    expect(cluster.executed(cluster.leader)).toBe(60);
    expect(Math.max(...cluster.batches(cluster.leader))).toBe(10);
  });
});
