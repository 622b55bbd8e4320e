/** The ledger's gateway. Its history is a copy, so it may lose anything, as long as it fetches that again by itself. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { hasher } from "@narses/crypto";
import { createLedger } from "@narses/ledger";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished } from "vitest";
import { runCommandLine } from "../../../apps/ledger/src/cli/program.ts";
import type { Movements } from "../../../apps/ledger/src/gateway/api.ts";
import { eventually } from "../../support/wait.ts";
import { LEDGER_TOKEN, withLedgerGateway } from "../programs/servers.ts";
import type { Scenario } from "../scenario.ts";
import { clusterIn, firstOfPorts } from "./cluster.ts";
import { commandOf, urlIn } from "./command.ts";

const PAYMENTS_PER_START = 8;
const narsesLedger = commandOf(runCommandLine);

/** Waits until the gateway calls Bob's statement complete up to the last payment. It must then list every payment. */
async function expectStatement(url: string, payments: number): Promise<void> {
  const wanted = Array.from({ length: payments }, (_, i) => `payment ${payments - 1 - i}`);
  const headers = { authorization: `Bearer ${LEDGER_TOKEN}` };
  const memos = await eventually(async () => {
    const response = await fetch(`${url}/api/v1/accounts/bob/statement?limit=100`, { headers });
    const statement = (await response.json()) as Movements;
    expect(statement).toMatchObject({ gaps: [], catchingUp: false });
    expect(statement.movements[0]?.memo).toBe(wanted[0]);
    return statement.movements.map(({ memo }) => memo);
  });
  expect(memos).toEqual(wanted);
}

export const ledger: Scenario = {
  name: "ledger",
  cuts: { sample: 6, full: 50 },
  controls: [],
  async surround(folder) {
    const cluster = clusterIn(folder);
    if (!existsSync(cluster)) await narsesLedger("init", cluster, "--replicas=1", `--port=${await firstOfPorts(1)}`);
    const replica = await startReplica({
      home: join(cluster, "replica-0"),
      app: createLedger(hasher),
      logger: silentLogger,
    });
    onTestFinished(() => replica.stop());
  },
  async record(recording) {
    const cluster = clusterIn(recording.folder);
    await narsesLedger("account", "create", "alice", "--asset=EUR", "--opening=1000.00", `--dir=${cluster}`);
    await narsesLedger("account", "create", "bob", `--dir=${cluster}`);
    for (const first of [0, PAYMENTS_PER_START]) {
      const { stdout } = await recording.start("ledger-gateway", cluster, join(recording.disk, "statements"));
      for (let payment = first; payment < first + PAYMENTS_PER_START; payment++)
        await narsesLedger("transfer", "alice", "bob", "1.00", "EUR", `--memo=payment ${payment}`, `--dir=${cluster}`);
      await expectStatement(urlIn(stdout), first + PAYMENTS_PER_START);
      recording.acknowledge("statement");
      await recording.stop();
    }
  },
  check: ({ folder, disk }) =>
    withLedgerGateway(clusterIn(folder), join(disk, "statements"), (url) =>
      expectStatement(url, 2 * PAYMENTS_PER_START),
    ),
};
