/** A replica that is still in an earlier epoch refuses bundles that the other replicas order. */
import { setImmediate as turn } from "node:timers/promises";
import { assert, epoch, requestId, toHex, type ClusterConfig } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { expect, onTestFinished, test } from "vitest";
import { linkOf } from "../../execution/test/support/links.ts";
import type { AppClient } from "../src/app-client.ts";
import { Epochs } from "../src/epochs/epochs.ts";
import { clusterConfig, keyOf, type FakeClusterOptions } from "./support/fake-cluster.ts";
import { isSettled, open, rejectionOf } from "./support/open.ts";
import { QUORUM } from "./support/two-epochs.ts";

const listing = (...names: readonly string[]): FakeClusterOptions => ({
  clients: "listed",
  clientKeys: names.map((name) => toHex(keyOf(name).publicKey)),
});
const LISTED = listing("client", "user");
const UNLISTED = listing("client");
const NO_PRIORITY: FakeClusterOptions = { parameters: { executionVersion: 1 } };

async function chainOf(options: readonly FakeClusterOptions[]): Promise<Epochs> {
  const [first, ...later] = options.map((each, i): ClusterConfig => ({ ...clusterConfig(each), epoch: epoch(i) }));
  assert(first !== undefined, "no epoch");
  const epochs = new Epochs(first);
  const slots = first.parameters.checkpointInterval;
  for (const next of later) epochs.add(await linkOf(epochs.current, slots * next.epoch, next, QUORUM));
  return epochs;
}

/** The client knows these epochs, and carries a user's bundle that replicas 2 and 3 refuse. */
async function refused(known: readonly FakeClusterOptions[], claimsTurn = false) {
  const { cluster, client } = await open(known[0], { cluster: (await chainOf(known)).file });
  onTestFinished(() => client.close());
  cluster.holding = true;
  const { bytes, digest } = cluster.codec.makeBundle({
    key: keyOf("user"),
    session: 0,
    ridFirst: requestId(1),
    ackLow: 0,
    claimsTurn,
    operations: [{ kind: "apply", payload: encodePayload("x") }],
  });
  const forwarded = (client as AppClient).forward(bytes);
  const outcome = forwarded.then(([first]) => first?.status === "rejected" && Promise.reject(first.reason));
  const refuse = async (): Promise<void> => {
    await turn();
    for (const replica of [2, 3]) cluster.refuse(replica, digest, "REQUEST_INVALID", "not in my epoch");
  };
  await refuse();
  return { cluster, outcome, refuse };
}

test.each([
  ["lists its key", [UNLISTED, LISTED], false],
  ["admits any key", [UNLISTED, {}], false],
  ["lists its key, as did the epoch before", [UNLISTED, LISTED, LISTED], false],
  ["accepts priority requests", [NO_PRIORITY, {}], true],
])("f + 1 refusals do not end a bundle if a later epoch %s", async (_, known, claimsTurn) => {
  const { outcome } = await refused(known, claimsTurn);
  expect(await isSettled(outcome)).toBe(false);
});

test("they end a bundle once the client has learnt that its key was removed again", async () => {
  const { cluster, outcome, refuse } = await refused([UNLISTED, LISTED]);
  expect(await isSettled(outcome)).toBe(false);
  cluster.answerCall(2, (await chainOf([UNLISTED, LISTED, UNLISTED])).linksAfter(1));
  await refuse();
  expect(await rejectionOf(outcome)).toMatchObject({ code: "NOT_EXECUTED", data: { code: "REQUEST_INVALID" } });
});
