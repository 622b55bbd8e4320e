/** Runs the named case in a process of its own, because a misplaced termination would end the test runner. */
import { deepEqual, equal, ok, throws } from "node:assert/strict";
import { spawnSync } from "node:child_process";
import inspector from "node:inspector";
import { setImmediate as turn } from "node:timers/promises";
import { within } from "../src/home/time-limit.ts";
import { startWatchdog, type Watchdog } from "../src/home/watchdog.ts";

async function started(lookMs?: number): Promise<Watchdog> {
  const watchdog = await startWatchdog(lookMs);
  ok(watchdog?.canWatch(1_000) === true);
  return watchdog;
}

function spin(ms: number): true {
  const untilMs = performance.now() + ms;
  while (performance.now() < untilMs);
  return true;
}

function stubborn(): void {
  try {
    stubborn();
  } catch {
    stubborn();
  }
}

/** Returns the modules that Node loads because a state machine uses these globals. */
function loadedByGlobals(): readonly string[] {
  const { moduleLoadList } = process as unknown as { moduleLoadList: readonly string[] };
  const before = moduleLoadList.length;
  ok(performance.now() > 0 && typeof crypto === "object" && new TextEncoder().encode(btoa("a")).length > 0);
  return moduleLoadList.slice(before);
}

const CASES: Readonly<Record<string, () => Promise<void>>> = {
  async endless() {
    const watchdog = await started(1);
    const block = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    const ran: string[] = [];
    queueMicrotask(() => ran.push("microtask"));
    for (const run of [() => spin(Infinity), stubborn, block]) {
      equal(watchdog.within(5, run), undefined);
      deepEqual(
        watchdog.within(60_000, () => spin(20)),
        { value: true },
      );
    }
    throws(() => watchdog.within(60_000, () => JSON.parse("{") as unknown), SyntaxError);
    equal(ran.length, 0);
    await turn();
    equal(ran.length, 1);
  },

  /** The length of the calls follows the moment at which the watchdog fires. */
  async race() {
    const watchdog = await started(1);
    let ms = 2;
    for (let i = 0; i < 300; i++) {
      ms *= watchdog.within(1, () => spin(ms)) === undefined ? 0.95 : 1.05;
      if (i % 3 === 0) await turn();
    }
  },

  async globals() {
    deepEqual((await started()).within(60_000, loadedByGlobals), { value: [] });
  },

  async globalsInVm() {
    deepEqual(within(60_000, loadedByGlobals), { value: [] });
  },

  async stopped() {
    const watchdog = await started();
    const stop = (): boolean => {
      spin(150);
      const { status } = spawnSync("sh", ["-c", `kill -STOP ${process.pid}; sleep 3; kill -CONT ${process.pid}`]);
      return spin(150) && status === 0;
    };
    deepEqual(watchdog.within(3_000, stop), { value: true });
  },

  async fallback() {
    const usesVm = (limitMs: number): boolean | undefined =>
      within(limitMs, () => new TypeError("probe").stack?.includes("node:vm"))?.value;
    equal(usesVm(60_000), true);
    while (usesVm(60_000) === true) await turn();
    equal(within(500, stubborn), undefined);
    ok(usesVm(499) !== false);
    deepEqual(
      within(60_000, () => usesVm(60_000)),
      { value: true },
    );
    inspector.open(0, "127.0.0.1");
    equal(usesVm(60_000), true);
    inspector.close();
  },
};

const run = CASES[process.argv[2] ?? ""];
ok(run !== undefined);
await run();
process.stdout.write("done");
