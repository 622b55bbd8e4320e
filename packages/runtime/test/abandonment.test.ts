/** Only a quorum's signed decision skips an operation, in a replica and in a replay. The stored forms are pinned. */
import { Epochs, signChange, type ClusterChange } from "@narses/client";
import { abandonmentOf } from "@narses/client/internal";
import { digest, seqNum, toHex, type Batch, type Block, type ClientId, type SigningKey } from "@narses/core";
import { ABANDONED, AbandonedInChain, type RunningOperation } from "@narses/execution";
import { encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { Supervisor } from "../src/supervision/supervisor.ts";
import { recordingLogger } from "./support/fakes.ts";

const { cluster, clusterId, signingKeys } = testCluster(4);
const batch = digest("ab".repeat(32));
const operation: RunningOperation = { seq: 7, batch, bundle: 0, index: 1, client: "cd" as ClientId, rid: 2 };
const OK = Uint8Array.of(0);

const decision = (signers: readonly number[], change: Partial<RunningOperation> = {}): ClusterChange =>
  signers.reduce(
    (signed, id) => signChange(clusterId, signed, signingKeys[id] as SigningKey),
    abandonmentOf({ ...operation, ...change, rest: false }),
  );

test("the text of a decision and the result of an abandoned operation never change", () => {
  expect(decision([]).config).toBe(`abandon operation 1 of bundle 0 in block 7 with batch ${batch}`);
  expect(abandonmentOf({ ...operation, bundle: null, rest: true }).config).toBe(
    `abandon operation 1 of the timers in block 7 with batch ${batch}, and the rest of the block`,
  );
  expect(toHex(ABANDONED)).toMatchInlineSnapshot(
    `"0392a94142414e444f4e4544d96174686973206f7065726174696f6e20646964206e6f7420656e642c20736f20746865206f70657261746f72732064656369646564207468617420697420636f756e7473206173206661696c65643b206974206368616e676564206e6f7468696e67"`,
  );
});

test("a replica accepts only a quorum's decision, and only for the operation at which it is stuck", () => {
  const stored: ClusterChange[] = [];
  const supervisor = new Supervisor({
    cluster,
    clusterId,
    logger: recordingLogger(),
    nowMs: () => 0,
    fatal: (error) => expect.fail(String(error)),
    supervision: {
      limitMs: 1,
      within: (run) => ({ value: run() }),
      earlier: { seq: 7, operation, timedOut: true },
      note: () => undefined,
      decisions: [decision([0, 1])],
      store: (decisions) => void stored.push(...decisions),
    },
  });
  expect(() => supervisor.abandon(decision([0, 1, 2]))).toThrow(/not stuck/);
  expect(supervisor.check(seqNum(7), { digest: batch } as Batch)).toMatch(/does not end/);
  expect(() => supervisor.abandon(decision([0, 1, 1]))).toThrow(/too few approvers/);
  expect(() => supervisor.abandon(decision([0, 1, 2], { index: 0 }))).toThrow(/not stuck/);
  expect(stored).toEqual([]);

  expect([supervisor.abandon(decision([0, 1, 2])), supervisor.abandon(decision([1, 2, 3]))]).toEqual([true, false]);
  expect(supervisor.check(seqNum(7), { digest: batch } as Batch)).toBeUndefined();
  const intercept = supervisor.intercept(seqNum(7), batch);
  expect([0, 1, 2].map((index) => intercept?.({ ...operation, index }, () => OK))).toEqual([OK, ABANDONED, OK]);
});

test("a replay refuses a chain that marks an operation as abandoned without a quorum's decision", () => {
  const chain = new AbandonedInChain(new Epochs(cluster));
  const record = (change: ClusterChange): void => {
    const bundles = [{ operations: [{ kind: "change", payload: encodePayload(change) }] }];
    chain.next({ batch: { bundles } as unknown as Block["batch"], results: [] });
  };
  chain.next({ batch: undefined, results: [[OK, ABANDONED]] });
  expect(chain.intercept(seqNum(7), batch)?.(operation, () => OK)).toBe(ABANDONED);
  for (const wrong of [decision([0, 1]), decision([0, 1, 2], { index: 0 }), decision([0, 1, 2], { seq: 8 })]) {
    record(wrong);
    expect(() => chain.requireApproved()).toThrow(/operation 1 of bundle 0 in block 7 is marked as abandoned/);
  }
  record(decision([0, 1, 2]));
  chain.requireApproved();
  expect(chain.skipped).toEqual([{ seq: 7, batch, bundle: 0, index: 1 }]);
});
