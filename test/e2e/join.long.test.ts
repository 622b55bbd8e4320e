/**
 * A replica with an empty disk joins a busy cluster that has a large state. One donor serves damaged pages, and another
 * stops answering half-way. NARSES_E2E=full uses 200,000 accounts and prints measurements. It also transfers a state of
 * NARSES_E2E_STATE_MB (1,024 by default), which neither the donors nor the joining replica may hold in memory.
 */
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import { makeHomes } from "./homes.ts";
import { Seats, until } from "./seats.ts";
import { reservePorts } from "../support/ports.ts";

const ACCOUNTS = FULL ? 200_000 : 5_000;
const ACCOUNTS_PER_OPERATION = 1_000;
const N = 4;
const JOINER = 3;
const CORRUPTS = 1;
const STALLS = 2;
/** Answers the stalling donor gives before it falls silent. */
const STALLS_AFTER = 2;
/**
 * The checkpoint interval. `BEFORE` operations are executed before the join, which is more than the donors' logs hold.
 */
const INTERVAL = FULL ? 128 : 32;
const BEFORE = 4 * INTERVAL + 12;
const LOAD_PAUSE_MS = 10;
/**
 * Slows the load to the pace of the transfer. A donor keeps only two checkpoints, and on a busy machine one must last
 * until nearly all its pages are served.
 */
const PAGES_PER_OPERATION = FULL ? 0 : 50;
const TIMEOUT_MS = 600_000;

test(
  `a replica with an empty disk fetches ${ACCOUNTS} accounts under load, while one donor corrupts pages and one stalls`,
  async () => {
    const listen = await reservePorts(N);
    const seats = await Seats.of(
      await makeHomes({
        listen,
        parameters: {
          checkpointInterval: INTERVAL,
          logWindow: 2 * INTERVAL,
          requestTimeoutTicks: 1_000,
          disconnectTimeoutTicks: 1_000,
        },
      }),
    );
    try {
      const served = { pages: 0, corrupt: 0, stalled: 0 };
      let joined = false;
      seats.tamper = (message, frame, from, to) => {
        // The joiner could replay these few slots instead. Dropping the decisions forces a state transfer.
        if (to === JOINER && !joined && message.type === "decision") return undefined;
        if (to !== JOINER || (message.type !== "state-pages" && message.type !== "state-nodes")) return frame;
        if (from === STALLS && ++served.stalled > STALLS_AFTER) return undefined;
        if (message.type !== "state-pages") return frame;
        if (from !== CORRUPTS) {
          served.pages += message.pages.length;
          return frame;
        }
        served.corrupt++;
        const pages = message.pages.map((page) => ({ ...page, bytes: page.bytes.map((byte) => byte ^ 1) }));
        return seats.codec.encodePeer({ ...message, pages });
      };
      await Promise.all([0, 1, 2].map((id) => seats.seat(id)));
      for (let first = 0; first < ACCOUNTS; first += ACCOUNTS_PER_OPERATION)
        await seats.add({ first, count: ACCOUNTS_PER_OPERATION });
      for (let i = 0; i < BEFORE; i++) await seats.add();

      const startedMs = performance.now();
      const child = seats.spawn(JOINER);
      await child.ready;
      // The load keeps rewriting accounts, so the state changes during the transfer.
      let caughtUp = false;
      let pages = 0;
      const load = (async (): Promise<number> => {
        let operations = 0;
        for (; !caughtUp; operations++) {
          await until(
            "the donors to serve more pages",
            () => caughtUp || joined || served.pages >= operations * PAGES_PER_OPERATION,
          );
          await seats.add({ first: (operations * 7) % ACCOUNTS, count: 10 });
          await delay(LOAD_PAUSE_MS);
        }
        return operations;
      })();
      load.catch(() => undefined); // awaited below
      try {
        await until("the transfer to end", async () => {
          if (child.gone()) throw new RangeError(`the joiner ended: ${(await child.ended).output}`);
          const reported = await seats.tryStatus(JOINER);
          pages = Math.max(pages, reported?.transfer?.pagesTotal ?? 0, reported?.lastTransfer?.pages ?? 0);
          joined = reported !== undefined && reported.lastTransfer !== null;
          return joined && (reported?.behind ?? Infinity) <= INTERVAL;
        });
      } finally {
        caughtUp = true;
      }
      const operations = await load;
      const seconds = (performance.now() - startedMs) / 1_000;
      const head = await seats.oneHead();
      const { counters, lastTransfer } = await seats.status(JOINER);
      expect(lastTransfer?.reason).toBe("behind");
      expect(pages).toBeGreaterThan(1_000);
      expect(served.corrupt).toBeGreaterThan(0);
      expect(served.stalled).toBeGreaterThan(STALLS_AFTER);
      expect(counters.rejected).toMatchObject({ STATE_INVALID: expect.any(Number) as number });
      expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
      expect(seats.contradictions).toEqual([]);
      expect((await seats.status(0)).head.stateRoot).toBe(head.stateRoot);
      // The blocks below the transferred state are downloaded afterwards.
      await until("the joiner to have every block", async () => (await seats.status(JOINER)).backfill === null);
      const filledSeconds = (performance.now() - startedMs) / 1_000;
      expect(await seats.verifiedChain(JOINER, head.seq)).toBe(head.block);
      if (FULL) {
        process.stdout.write(
          `${ACCOUNTS} accounts: a state of ${pages} pages, ${seconds.toFixed(1)} s from start to caught up, ${operations} operations meanwhile; every block of ${head.seq} here after ${filledSeconds.toFixed(1)} s\n`,
        );
      }
    } finally {
      await seats.stop();
    }
  },
  TIMEOUT_MS,
);

const STATE_MB = Number(process.env["NARSES_E2E_STATE_MB"] ?? 1_024);
/** Records of 16 KiB, 64 in an operation. */
const RECORD_BYTES = 16 << 10;
const RECORDS_PER_MB = 64;
/**
 * The limit on a process's memory growth. It covers chunks in flight, LevelDB's buffers and garbage. The joiner also
 * holds the name and the hash of each subpage, so a much larger state needs more. For 1,024 MB it grew by about 240 MB.
 */
const GROWTH_MB_MAX = 300;
/** The polling interval for a transfer that takes minutes. */
const LONG_POLL_MS = 100;

/**
 * Returns the anonymous memory of a process, on Linux. Files that LevelDB maps do not count, because they are page
 * cache and are dropped when memory is short.
 */
function memoryMb(pid: number | undefined): number {
  const kb = /^RssAnon:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1];
  return Math.round(Number(kb) / 1_024);
}

if (FULL)
  test(`a state of ${STATE_MB} MB is transferred without being held in memory`, async () => {
    const listen = await reservePorts(N);
    const patience = { requestTimeoutTicks: 6_000, disconnectTimeoutTicks: 6_000 };
    const seats = await Seats.of(
      await makeHomes({ listen, parameters: { checkpointInterval: 32, logWindow: 64, ...patience } }),
    );
    const pidOf = (id: number): number | undefined => seats.child(id).process.pid;
    const donors = [0, 1, 2];
    try {
      await Promise.all(donors.map((id) => seats.spawn(id).ready));
      for (let mb = 0; mb < STATE_MB; mb++)
        await seats.add({ first: mb * RECORDS_PER_MB, count: RECORDS_PER_MB, bytes: RECORD_BYTES });
      for (let i = 0; i < 128; i++) await seats.add();
      const before = donors.map((id) => memoryMb(pidOf(id)));
      await seats.spawn(JOINER).ready;
      before.push(memoryMb(pidOf(JOINER)));
      const most = [...before];
      await until(
        "the state transfer to finish",
        async () => {
          for (const id of [...donors, JOINER]) most[id] = Math.max(most[id] ?? 0, memoryMb(pidOf(id)));
          return (await seats.tryStatus(JOINER))?.lastTransfer?.seq !== undefined;
        },
        LONG_POLL_MS,
      );
      const transfer = (await seats.status(JOINER)).lastTransfer;
      const head = await seats.oneHead();
      process.stdout.write(
        `a state of ${Math.round((transfer?.bytes ?? 0) / 2 ** 20)} MB in ${transfer?.pages} pages was transferred in ${Math.round((transfer?.milliseconds ?? 0) / 1_000)} s; ` +
          `memory: donors ${before.slice(0, 3).join(", ")} MB before and at most ${most.slice(0, 3).join(", ")} MB, the joiner ${before[JOINER]} MB and at most ${most[JOINER]} MB\n`,
      );
      expect(transfer?.bytes).toBeGreaterThan(0.9 * STATE_MB * 2 ** 20);
      expect((await seats.status(0)).head.stateRoot).toBe(head.stateRoot);
      for (const [id, mb] of before.entries()) expect((most[id] ?? Infinity) - mb).toBeLessThan(GROWTH_MB_MAX);
    } finally {
      await seats.stop();
    }
  }, 1_200_000);
