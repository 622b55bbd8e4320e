/** A replica raises an alarm while the agreed time is ahead of its clock. */
import { expect, test } from "vitest";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { systemClock } from "../src/base/ticker.ts";
import { until } from "../../../test/support/wait.ts";
import { InProcess } from "./support/cluster-in-process.ts";

test("after all clocks were a month ahead for one block, the log, status, why and a metric say so", async () => {
  const cluster = new InProcess(testCluster(4));
  let aheadMs = 30 * 86_400_000;
  cluster.clock = { ...systemClock, wallMs: () => Date.now() + aheadMs };
  try {
    await cluster.startAll();
    const { core, logger } = cluster.member(1);
    const logged = (text: string): number => logger.lines.filter(({ message }) => message.includes(text)).length;
    await (await cluster.client()).submit([apply({ add: 1 })]);
    await until("replica 1 has executed", () => core.status().head.seq === 1);
    expect(core.status().timeAheadMs).toBeUndefined();

    aheadMs = 0;
    await until("the alarm is logged", () => logged("TIME IS AHEAD") > 0);
    expect(core.why().headline).toMatch(/the time of the last block is 719 h 5\d min ahead of this machine's clock/);
    expect(await core.metrics().render()).toMatch(/^narses_agreed_time_ahead_seconds 259\d{4}/m);

    aheadMs = 30 * 86_400_000;
    await until("the alarm has ended", () => logged("matches this machine's clock again") > 0);
    expect([logged("TIME IS AHEAD"), core.status().timeAheadMs]).toEqual([1, undefined]);
  } finally {
    await cluster.stop();
  }
});
