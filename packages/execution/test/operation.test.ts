/** Tests the context that a state machine receives with an operation. */
import { behavioursOf, seqNum, type ApplyContext, type StateMachine } from "@narses/core";
import { decodeResult } from "@narses/wire";
import { expect, test } from "vitest";
import { ownPayloads, runOperation } from "../src/executor/operation.ts";
import { Overlay } from "../src/state/overlay.ts";
import { apply, testCluster } from "./support/cluster.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";

const tools = testCluster(4);

function run(app: StateMachine, operation = apply(0)): unknown {
  const state = new Overlay({ get: () => undefined });
  const bundle = tools.bundle([operation]);
  const payloads = ownPayloads(bundle.operations);
  const common = {
    state,
    ordered: true,
    app,
    logger: recordingLogger(),
    time: 1,
    previousTime: 0,
    version: 1,
    does: behavioursOf(tools.cluster.parameters),
    seq: seqNum(1),
    bundle,
    random: () => () => 0.5,
  };
  return decodeResult(
    runOperation(common, { kind: "apply", payloads, from: 0, to: payloads.length, index: 0, bytesMax: 1_000 }),
  );
}

test("a composed state machine can pass the context on with another store without losing any member", () => {
  const inner = (_op: unknown, { store, ...rest }: ApplyContext): unknown => [
    Object.keys(rest).sort(),
    rest.publicKey.length,
    rest.random(),
    store.get("x"),
  ];
  const store = { get: () => 1, put: () => undefined, delete: () => undefined };
  const value = [
    [
      "cancel",
      "charge",
      "client",
      "emit",
      "membership",
      "previousTime",
      "publicKey",
      "random",
      "rid",
      "schedule",
      "seq",
      "time",
      "timer",
      "version",
    ],
    32,
    0.5,
    1,
  ];
  expect(run({ apply: (op, context) => inner(op, { ...context, store }) })).toEqual({
    ok: true,
    value: { status: "ok", value },
  });
});
