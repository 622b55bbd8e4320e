/** A bundle may be ordered twice, for example after a view change. Its events must reach subscribers once. */
import { changeTo, Epochs } from "@narses/client";
import { defineStateMachine, epoch, seqNum, toHex, type CommitCertificate } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodeResult } from "@narses/wire";
import { expect, test } from "vitest";
import { encodeSlotEvents } from "../../runtime/src/replies/events.ts";
import { runChange } from "../src/reconfiguration/change.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { apply, testCluster } from "./support/cluster.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { clusterOf } from "./support/members.ts";
import type { ReleaseName } from "../../../test/support/old-parameters.ts";

const app = defineStateMachine({
  apply(operation, { emit }) {
    emit(operation);
    return 1;
  },
});

/** Executes the same bundle in two slots, and returns both blocks. */
function orderedTwice(release: ReleaseName) {
  const tools = testCluster(4, { release });
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const head = { header, hash: blockHash(hasher, header) };
  const { parameters } = tools.cluster;
  const executor = createExecutor({ state, app, hasher, logger: recordingLogger(), parameters, head });
  const batch = tools.batch([tools.bundle([apply("a")])]);
  return [1, 2].map((seq) => executor.execute(seqNum(seq), batch, {} as CommitCertificate).block);
}

test("only the first block has events for subscribers, and both give the client the same result", () => {
  const blocks = orderedTwice("current");
  expect(blocks.map((block) => encodeSlotEvents(block) !== undefined)).toEqual([true, false]);
  const result = { ok: true, value: { status: "ok", value: 1, events: ["a"] } };
  expect(blocks.map(({ results }) => decodeResult(results[0]?.[0] ?? new Uint8Array()))).toEqual([result, result]);
});

test.each([
  ["as release 0.2 stored it, without the parameter", "0.2", "04000100000002a16101"],
  ["with a status of its own, with the parameter", "current", "05000100000002a16101"],
] as const)("a repeated result is stored %s", (_, release, stored) => {
  expect(toHex(orderedTwice(release)[1]?.results[0]?.[0] ?? new Uint8Array())).toBe(stored);
});

test("a stranger who submits an unsigned change with the parameter gets the result that release 0.2 gives", () => {
  const cluster = clusterOf(4, "0.2");
  const parameters = { ...cluster.parameters, eventsOnce: true };
  const change = changeTo({ ...cluster, epoch: epoch(1), parameters });
  const result = runChange(new FakeState(), seqNum(1), change, new Epochs(cluster).current, 0);
  expect(decodeResult(result)).toMatchObject({ value: { message: "the next configuration is not a valid one" } });
});
