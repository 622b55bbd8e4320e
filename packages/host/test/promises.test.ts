/**
 * An application or a schema that returns a promise must fail at once, identically on every replica. It must not end
 * the process with an unhandled rejection, which vitest would report.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { behavioursOf, defineStateMachine, requestId, seqNum, type StateMachine } from "@narses/core";
import { decodeResult, encodePayload } from "@narses/wire";
import { describe, expect, test } from "vitest";
import * as z from "zod";
import { ownPayloads, runOperation } from "../../execution/src/executor/operation.ts";
import { Overlay } from "../../execution/src/state/overlay.ts";
import { guardDeterminism } from "@narses/execution";
import { apply, query, testCluster } from "../../execution/test/support/cluster.ts";
import { InProcess } from "../../runtime/test/support/cluster-in-process.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";

const tools = testCluster(4);
const INTERNAL = {
  status: "rejected",
  code: "INTERNAL",
  message: "the state machine failed; the replicas' logs tell why",
  data: {},
};

/** Returns the outcome of one operation, and the log lines about it shortly afterwards. */
async function run(
  app: StateMachine,
  operation = apply({ link: "example.org" }),
): Promise<{ readonly result: unknown; readonly logged: string }> {
  const logger = recordingLogger();
  const bundle = { ...tools.bundle([operation]), ridFirst: requestId(1) };
  const payloads = ownPayloads([operation]);
  const common = {
    state: new Overlay({ get: () => undefined }),
    ordered: true,
    app,
    logger,
    time: 1,
    previousTime: 0,
    version: 1,
    does: behavioursOf(tools.cluster.parameters),
    seq: seqNum(1),
    bundle,
    random: () => () => 0.5,
  };
  const decoded = decodeResult(
    runOperation(common, { kind: operation.kind, payloads, from: 0, to: payloads.length, index: 0, bytesMax: 1_000 }),
  );
  await nextTurn();
  return { result: decoded.ok ? decoded.value : decoded.rejection, logged: JSON.stringify(logger.lines) };
}

const book = async (): Promise<number> => {
  await Promise.resolve();
  throw new TypeError("no room");
};

const linked = defineStateMachine({
  operation: z.object({ link: z.string().refine((text) => new URL(text).protocol === "https:") }),
  apply: () => 1,
}) as StateMachine;

describe("an operation fails, and the log says why, when", () => {
  test.each<[string, StateMachine, string, ReturnType<typeof apply>?]>([
    ["a check of its schema throws", linked, "Invalid URL"],
    ["apply returns a promise that is rejected", { apply: () => book() }, "no room"],
    ["query does", { apply: () => 1, query: () => book() }, "no room", query("?")],
    ["a result has such promises in it", { apply: () => ({ one: book(), other: [book()] }) }, "value.one is a Promise"],
    ["such a promise is stored", { apply: (_op, { store }) => store.put("room", book()) }, "value is a Promise"],
  ])("%s", async (_when, app, reason, operation) => {
    expect(await run(app, operation)).toEqual({ result: INTERNAL, logged: expect.stringContaining(reason) });
  });

  test("under the guard, a schema check that throws is not a hazard, but a promise from the state machine is", async () => {
    expect(await run(guardDeterminism(linked))).toEqual({
      result: INTERNAL,
      logged: expect.stringContaining("Invalid URL"),
    });
    await expect(run(guardDeterminism({ apply: () => book() }))).rejects.toThrow(/a promise/);
    await nextTurn();
  });
});

test("a genesis that rejects asynchronously is refused like one that throws", async () => {
  const genesis = async (): Promise<void> => {
    await book();
  };
  const cluster = new InProcess(tools, { genesis: () => void 0, apply: () => 1 });
  await expect(cluster.start(0, undefined, { genesis: genesis as () => void, apply: () => 1 })).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("no room") as string,
  });
  expect(() => encodePayload([undefined, book()])).toThrow(/undefined/);
  await nextTurn();
});
