/** Checks the bound on the reads that wait for a mirror. */
import { systemTimers, WAITING_READS_MAX } from "@narses/client";
import { expect, test } from "vitest";
import { Readers } from "../src/live/readers.ts";

const ANSWER = Uint8Array.of(1);
const epoch = { cluster: { clients: "open" } };

test.each(["fulfilled", "rejected"])("a read beyond the limit is refused until the others are %s", async (status) => {
  let sync = () => (status === "fulfilled" ? Promise.resolve() : Promise.reject(new Error("no quorum")));
  const readers = new Readers({
    app: {},
    epochs: { current: epoch, at: () => epoch },
    timers: systemTimers,
    mirror: { seq: 7, sync: () => sync() },
    use: () => ANSWER,
  } as never);
  const ask = () => readers.ask(Uint8Array.of(0), { publicKey: new Uint8Array(32), isForwarded: false });

  const waiting = Promise.allSettled(Array.from({ length: WAITING_READS_MAX }, ask));
  await expect(ask()).rejects.toHaveProperty("code", "OVERLOADED");
  expect(new Set((await waiting).map((outcome) => outcome.status))).toEqual(new Set([status]));
  sync = () => Promise.resolve();
  expect(await ask()).toEqual({ seq: 7, bytes: ANSWER });
});

test("reads that are abandoned while they wait for their turn are never run, and free their room", async () => {
  const abandoning = Array.from({ length: WAITING_READS_MAX }, () => new AbortController());
  let runs = 0;
  const readers = new Readers({
    app: {},
    epochs: { current: epoch, at: () => epoch },
    timers: systemTimers,
    mirror: { seq: 7, sync: () => Promise.resolve() },
    use() {
      if (++runs === 1) for (const each of abandoning) each.abort();
      return ANSWER;
    },
  } as never);
  const asker = { publicKey: new Uint8Array(32), isForwarded: false };
  await Promise.allSettled(abandoning.map(({ signal }) => readers.ask(Uint8Array.of(0), asker, signal)));
  expect(await readers.ask(Uint8Array.of(0), asker)).toEqual({ seq: 7, bytes: ANSWER });
  expect(runs).toBe(2);
});
