/** A ledger in view 3,000,001 applies a plan while one of its replicas still runs the real program of release 0.6. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { Sample } from "../stored/sample.ts";
import { reserveStoredPorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { install } from "./programs.ts";

beforeAll(reserveStoredPorts, 0);

describe.runIf(hasHistory())("with the history of the repository", () => {
  test("no plan silences a replica of 0.6 unasked, and its upgrade lets it vote again", async () => {
    const sample = new Sample("old-age-0.6");
    const cwd = sample.directory;
    const old = join(install("0.6", join(cwd, "0.6"), true), "apps/ledger/bin/narses-ledger.js");
    const ledger = (line: string): Promise<string> => sample.run(`narses-ledger ${line} --dir overrun --timeout 120`);
    const startNew = (id: number): Promise<Child> => sample.start(`narses-ledger start --home overrun/replica-${id}`);
    async function startOld(id: number): Promise<Child> {
      const child = new Child(process.execPath, [old, "start", "--home", `overrun/replica-${id}`], {
        cwd,
      }).logOnFailure();
      await child.printed(/^ready/);
      return child;
    }
    const marker = (id: number): string => readFileSync(join(cwd, `overrun/replica-${id}/replica.voted`), "utf8");
    /** Without replica 0, a payment needs the vote of replica 3. */
    async function payWithoutReplica0(): Promise<void> {
      await replicas[0]?.kill("SIGTERM");
      await ledger("transfer alice bob 1.00 EUR");
      replicas[0] = await startNew(0);
    }

    const replicas = await Promise.all([startNew(0), startNew(1), startNew(2), startNew(3)]);
    expect(marker(3)).toContain("epoch");

    // Release 0.6 cannot read the marker's new line, and writes the marker anew.
    await replicas[3]?.kill("SIGTERM");
    replicas[3] = await startOld(3);
    await payWithoutReplica0();

    expect(await ledger("status")).toMatch(/replica 3 runs release 0.6 .* before anybody applies a plan/);
    await ledger("cluster plan change.json --set pendingBundlesMax=4000");
    for (const id of [0, 1, 2]) await sample.run(`narses-ledger cluster sign change.json --home overrun/replica-${id}`);
    await expect(ledger("cluster apply change.json")).rejects.toThrow(/replica 3 runs a program .* would stop voting/);
    await eventually(() => ledger("cluster apply change.json --without 3"));
    await until(() => replicas[3]?.stderr.includes("rejoins without its vote history"));
    await ledger("transfer alice bob 1.00 EUR");

    await replicas[3]?.kill("SIGTERM");
    replicas[3] = await startNew(3);
    await until(() => replicas[3]?.stderr.includes("to an earlier epoch"));
    await eventually(async () => {
      const { replicas: rows } = JSON.parse(await ledger("status --json"));
      expect(rows[3]).toMatchObject({ reachable: true, voters: [0, 1, 2, 3] });
    });
    await payWithoutReplica0();
  });
});
