import { DEFAULT_LIMITS } from "@narses/network/frames";
import { decodePayload, encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { systemScheduler } from "../src/base/scheduler.ts";
import { serveCalls } from "../src/calls/serve-calls.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { recordingLogger } from "./support/fakes.ts";

test("an answer that no client's queue can hold gives an error instead of silence", async () => {
  const { codec } = testCluster();
  const { clientQueueBytesMax } = DEFAULT_LIMITS;
  const methods = new Map([["page", () => new Uint8Array(clientQueueBytesMax)]]);
  const options = { codec, counters: newCounters(), logger: recordingLogger(), scheduler: systemScheduler };
  const answers: unknown[] = [];
  const send = (frame: Uint8Array) => {
    if (frame.length > clientQueueBytesMax) return false;
    const decoded = codec.decodeToClient(frame);
    if (decoded.ok && decoded.value.type === "call-result") answers.push(decodePayload(decoded.value.value));
    return true;
  };
  const call = { type: "call", id: 1, method: "page", params: encodePayload({}) } as const;
  serveCalls(methods, { ...options, nowMs: () => 0 }).call({ label: "client", send }, call);
  await until("the call is answered", () => answers.length > 0);
  expect(answers).toMatchObject([{ value: { code: "REQUEST_TOO_LARGE" } }]);
});
