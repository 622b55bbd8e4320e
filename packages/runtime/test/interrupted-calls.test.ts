/** The time limit can interrupt a slot at any point. What the slot leaves behind must reach no caller. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { defineStateMachine } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { expect, onTestFinished, test } from "vitest";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import type { ReplicaTransport } from "../src/base/port.ts";
import { systemScheduler } from "../src/base/scheduler.ts";
import { until } from "../../../test/support/wait.ts";
import { InProcess } from "./support/cluster-in-process.ts";
import { FakeConnection } from "./support/fakes.ts";

const WAIT_MS = 12_345;

test("a replica does not report an interrupted slot as one without events", async () => {
  const tools = testCluster(1);
  const cluster = new InProcess(tools, defineStateMachine({ apply: (_, { emit }) => emit("paid") }));
  const waits: (() => void)[] = [];
  let handlers: Parameters<ReplicaTransport["start"]>[0] | undefined;
  cluster.parts = {
    // As in a host, the connections of clients outlive the instance.
    transport: { start: async (given) => void (handlers = given), stop: async () => undefined, send: () => false },
    scheduler: {
      ...systemScheduler,
      after(ms, run) {
        if (ms === WAIT_MS) waits.push(run);
        return systemScheduler.after(ms, run);
      },
    },
    supervision: {
      limitMs: 1,
      within: (run) => void run(),
      earlier: undefined,
      note: () => undefined,
      decisions: [],
      store: () => undefined,
    },
  };
  const { core } = await cluster.start(0);
  onTestFinished(() => cluster.stop());
  const connection = new FakeConnection();
  const params = encodePayload({ after: 0, full: true, waitMs: WAIT_MS });
  handlers?.onClientFrame(connection, tools.codec.encodeClient({ type: "call", id: 1, method: "events", params }));
  await until("the call waits", () => waits.length > 0);
  handlers?.onClientFrame(connection, tools.codec.encodeClient({ type: "request", bundle: tools.bundle([apply(1)]) }));
  expect((await core.ended)?.message).toContain("did not finish");

  for (const end of waits) end();
  await nextTurn();
  expect(connection.frames.map((frame) => tools.codec.decodeToClient(frame))).toEqual([]);
});
