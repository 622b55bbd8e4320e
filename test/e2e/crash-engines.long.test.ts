/**
 * Three real processes run Raft or Multi-Paxos. They are killed, paused and cut off while clients write and read, and
 * the clients' history must be linearizable. The leader answers reads alone (ReadIndex), so this test would catch a
 * deposed leader that still answers.
 */
import { expect, test } from "vitest";
import type { EngineName } from "@narses/core";
import type { ReplicaStatus } from "@narses/runtime";
import { FaultProxy, REGIONAL } from "./fault-proxy.ts";
import { makeHomes } from "./homes.ts";
import { Seats, until } from "./seats.ts";
import { reservePorts } from "../support/ports.ts";

const N = 3;
const PARAMETERS = {
  checkpointInterval: 16,
  logWindow: 64,
  requestTimeoutTicks: 40,
  disconnectTimeoutTicks: 15,
  viewChangeTimeoutTicks: 15,
};
/** The number of operations between two faults, and during each fault. */
const OPERATIONS = 60;

/** One operation as its client saw it. All times come from the same clock. */
interface Seen {
  readonly kind: "add" | "read";
  readonly startMs: number;
  readonly endMs: number;
  /** The value of the counter after the addition, or when it was read. */
  readonly total: number;
}

/**
 * Returns the violations of linearizability. Every addition gives a different total, so the totals define an order,
 * which must agree with real time.
 */
function contradictions(seen: readonly Seen[]): readonly string[] {
  const found: string[] = [];
  const ended = [...seen].sort((a, b) => a.endMs - b.endMs);
  let highest = 0;
  let next = 0;
  for (const operation of [...seen].sort((a, b) => a.startMs - b.startMs)) {
    for (let before = ended[next]; before !== undefined && before.endMs < operation.startMs; before = ended[++next])
      highest = Math.max(highest, before.total);
    const least = operation.kind === "add" ? highest + 1 : highest;
    if (operation.total < least)
      found.push(
        `${operation.kind} at ${operation.startMs.toFixed(0)} ms returned ${operation.total}, but ${highest} was seen before it began`,
      );
  }
  const totals = seen.filter(({ kind }) => kind === "add").map(({ total }) => total);
  if (new Set(totals).size < totals.length) found.push("two additions gave the same total");
  return found;
}

test("the check finds a stale read and a lost addition", () => {
  const add = (startMs: number, total: number): Seen => ({ kind: "add", startMs, endMs: startMs + 1, total });
  expect(contradictions([add(0, 1), add(2, 2), { ...add(4, 2), kind: "read" }])).toEqual([]);
  expect(contradictions([add(0, 1), add(2, 2), { ...add(4, 1), kind: "read" }])).toHaveLength(1);
  expect(contradictions([add(0, 1), add(2, 2), add(4, 2)])).toHaveLength(2);
});

test.each<EngineName>(["raft", "paxos"])(
  "%s stays linearizable when its leader is killed, is paused past every timeout, is cut off, or can only send",
  async (engine) => {
    const listen = await reservePorts(N);
    const proxy = await FaultProxy.open(listen, REGIONAL);
    const seats = await Seats.of(await makeHomes({ engine, listen, parameters: PARAMETERS }), proxy);
    const seen: Seen[] = [];
    try {
      await Promise.all(Array.from({ length: N }, (_, id) => seats.spawn(id).ready));
      const client = await seats.connect();
      await until("all to vote", async () =>
        (await Promise.all([0, 1, 2].map((id) => seats.tryStatus(id)))).every((status) => status?.voters.length === N),
      );
      const timed = async (kind: Seen["kind"], operate: () => Promise<number>): Promise<void> => {
        const startMs = performance.now();
        const total = await operate();
        seen.push({ kind, startMs, endMs: performance.now(), total });
      };
      const add = (): Promise<void> =>
        timed("add", async () => ((await seats.add()) as { readonly result: number }).result);
      const read = (): Promise<void> =>
        timed("read", async () => (await client.query("total", { consistency: "fast" })).result as number);
      const work = (): Promise<unknown> =>
        Promise.all(
          Array.from({ length: 6 }, async (_, worker) => {
            for (let i = 0; i < OPERATIONS / 6; i++) await (worker % 2 === 0 ? add() : read());
          }),
        );
      /** Waits until a majority of the replicas report the same leader, and returns it. */
      const leader = async (): Promise<number> => {
        let found = -1;
        await until("a leader", async () => {
          const all = (await Promise.all([0, 1, 2].map((id) => seats.tryStatus(id)))).filter(
            (status): status is ReplicaStatus => status?.engine.active === true,
          );
          found = [0, 1, 2].find((id) => 2 * all.filter(({ engine }) => engine.primary === id).length > N) ?? -1;
          return found >= 0;
        });
        return found;
      };

      await work();
      for (let round = 0; round < 2; round++) {
        const killed = await leader();
        const busy = work();
        seats.child(killed).process.kill("SIGKILL");
        await busy;
        await seats.spawn(killed).ready;
        await work();

        const paused = await leader();
        seats.child(paused).process.kill("SIGSTOP");
        await work();
        seats.child(paused).process.kill("SIGCONT");
        await work();

        for (const cut of [
          (from: number, to: number, id: number) => from === id || to === id,
          (_from: number, to: number, id: number) => to === id,
        ]) {
          const alone = await leader();
          proxy.set((from, to) => cut(from, to, alone), { cut: true });
          await work();
          proxy.heal();
          await work();
        }
      }
      expect(contradictions(seen)).toEqual([]);
      expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
      const head = await seats.oneHead();
      expect(await seats.verifiedChain(1, head.seq)).toBe(head.block);
      expect(proxy.bypasses()).toEqual([]);
    } finally {
      await seats.stop();
    }
  },
  600_000,
);
