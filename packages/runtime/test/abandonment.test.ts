/** Only a quorum's signed decision skips an operation, in a replica and in a replay. The stored forms are pinned. */
import {
  abandonmentOf,
  acceptanceOf,
  deliverAbandonment,
  Epochs,
  overrideOf,
  pledgeOf,
  signChange,
  type AbandonRequest,
  type AskReplicas,
  type ClusterChange,
} from "@narses/client";
import {
  digest,
  seqNum,
  toHex,
  type Batch,
  type Block,
  type ClientId,
  type EngineSilence,
  type SigningKey,
} from "@narses/core";
import { ABANDONED, AbandonedInChain, type RunningOperation } from "@narses/execution";
import { encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { FinishedSlots } from "../src/supervision/finished-slots.ts";
import type { Pledge, Supervision } from "../src/base/supervision.ts";
import { Supervisor } from "../src/supervision/supervisor.ts";
import { recordingLogger } from "./support/fakes.ts";

const { cluster, clusterId, signingKeys } = testCluster(4);
const batch = digest("ab".repeat(32));
const operation: RunningOperation = { seq: 7, batch, bundle: 0, index: 1, client: "cd" as ClientId, rid: 2 };
const OK = Uint8Array.of(0);

const signedBy = (signers: readonly number[], text: ClusterChange): ClusterChange =>
  signers.reduce((signed, id) => signChange(clusterId, signed, signingKeys[id] as SigningKey), text);

const decision = (signers: readonly number[], change: Partial<RunningOperation> = {}, rest = false): ClusterChange =>
  signedBy(signers, abandonmentOf({ ...operation, ...change, rest }));

const approved = decision([0, 1, 2]);
const pledgesOf = (signers: readonly number[], of = approved) => signedBy(signers, pledgeOf(of)).signatures;
const overriding = (replicas: readonly number[], signers = [0, 1, 2]) => ({
  replicas,
  signatures: signedBy(signers, overrideOf(approved, { replicas, signatures: [] })).signatures,
});

/** Returns a replica that has reached the block. By default it is stuck there, and has never finished it. */
function replicaAt(id: number, stored: Partial<Supervision> = {}, trustsSurvivors = false) {
  const disk: { pledge?: Pledge } = {};
  const status = { executedSeq: seqNum(6), stableSeq: seqNum(0), openSlots: 1 };
  const memory: { silence?: EngineSilence } = {};
  const supervision: Supervision = {
    limitMs: 1,
    within: (run) => ({ value: run() }),
    earlier: { seq: 7, operation, timedOut: true },
    note: () => undefined,
    finished: { seq: 6, isComplete: true },
    noteFinished: () => undefined,
    pledge: undefined,
    storePledge: (pledge) => void (disk.pledge = pledge),
    decisions: [decision([0, 1])],
    store: () => undefined,
    ...stored,
  };
  const engine = { status: () => ({ ...status, ...memory }) };
  const finished = new FinishedSlots({ supervision, engine, storedSeq: 0, reachableSeq: 16, trustsSurvivors });
  const supervisor = new Supervisor({
    cluster,
    clusterId,
    supervision,
    finished,
    signingKey: signingKeys[id] as SigningKey,
    logger: recordingLogger(),
    nowMs: () => 0,
    fatal: (error) => expect.fail(String(error)),
  });
  const check = () => supervisor.check(seqNum(7), { digest: batch } as Batch);
  check();
  return { supervisor, finished, check, disk, memory };
}

test("the text of a decision and the result of an abandoned operation never change", () => {
  expect(decision([]).config).toBe(`abandon operation 1 of bundle 0 in block 7 with batch ${batch}`);
  expect(abandonmentOf({ ...operation, bundle: null, rest: true }).config).toBe(
    `abandon operation 1 of the timers in block 7 with batch ${batch}, and the rest of the block`,
  );
  expect(overrideOf(approved, overriding([1, 3])).config).toBe(
    `${approved.config}; this may contradict a receipt from replicas 1, 3`,
  );
  expect(toHex(ABANDONED)).toMatchInlineSnapshot(
    `"0392a94142414e444f4e4544d96174686973206f7065726174696f6e20646964206e6f7420656e642c20736f20746865206f70657261746f72732064656369646564207468617420697420636f756e7473206173206661696c65643b206974206368616e676564206e6f7468696e67"`,
  );
});

test("a replica accepts only a quorum's decision, and only for the operation at which it is stuck", () => {
  expect(() => replicaAt(0, { earlier: undefined }).supervisor.abandon({ decision: approved })).toThrow(/not stuck/);
  const { supervisor, check, disk } = replicaAt(0);
  expect(check()).toMatch(/does not end/);
  expect(() => supervisor.abandon({ decision: decision([0, 1, 1]) })).toThrow(/too few approvers/);
  expect(() => supervisor.abandon({ decision: decision([0, 1, 2], { index: 0 }) })).toThrow(/not stuck/);
  expect(disk).toEqual({});

  const request = { decision: approved, pledges: pledgesOf([1, 2, 3]) };
  expect([supervisor.abandon(request), supervisor.abandon(request)]).toEqual([true, false]);
  expect(check()).toBeUndefined();
  const intercept = supervisor.intercept(seqNum(7), batch);
  expect([0, 1, 2].map((index) => intercept?.({ ...operation, index }, () => OK))).toEqual([OK, ABANDONED, OK]);
});

test("one party cannot put an approved decision into effect while a pledge is missing", () => {
  const accepts = (proof: Partial<AbandonRequest>): boolean =>
    replicaAt(0).supervisor.abandon({ decision: approved, pledges: pledgesOf([1, 2]), ...proof });
  const acceptancesOf = (signers: readonly number[]) => signedBy(signers, acceptanceOf(approved)).signatures;
  const insufficient = [
    { pledges: undefined },
    { pledges: [...pledgesOf([1, 2]), ...pledgesOf([2])] },
    { pledges: pledgesOf([1, 2, 3], decision([], {}, true)) },
    { pledges: decision([1, 2, 3]).signatures },
    { acceptances: [...acceptancesOf([1]), ...acceptancesOf([1])] },
    { acceptances: pledgesOf([1, 2]) },
    { override: overriding([3], [1, 2]) },
    { override: overriding([2]) },
    { override: { ...overriding([2]), replicas: [3] } },
    { override: { replicas: [3], signatures: approved.signatures } },
  ];
  expect(insufficient.filter(accepts)).toEqual([]);
  expect([{ override: overriding([3]) }, { acceptances: acceptancesOf([1, 2]) }].map(accepts)).toEqual([true, true]);
});

test("a stuck replica does not pledge if it may have finished the block before", () => {
  const finishedOnce = replicaAt(0);
  finishedOnce.supervisor.slot(seqNum(7), () => undefined);
  const afterPowerCut = replicaAt(0, { finished: { seq: 3, isComplete: false } });
  const withAmnesia = replicaAt(0);
  withAmnesia.memory.silence = { cause: "amnesia", reason: "" };
  const votingAgain = replicaAt(0);
  const trusting = replicaAt(0, {}, true);
  for (const { supervisor } of [votingAgain, trusting]) supervisor.amnesiaEnded();
  for (const { supervisor } of [finishedOnce, afterPowerCut, withAmnesia, votingAgain, trusting]) {
    expect(supervisor.abandon({ decision: approved, pledges: pledgesOf([1, 2, 3]) })).toBe(false);
    const { isSure, pledge } = supervisor.answer(approved);
    expect([isSure, pledge]).toEqual([false, undefined]);
  }
  expect([votingAgain, trusting].map(({ finished }) => finished.mayInclude(8))).toEqual([false, true]);
});

test("a replica that has pledged neither retries the operation nor pledges to another decision", () => {
  const first = replicaAt(0);
  first.supervisor.abandon({ decision: approved });
  const { supervisor, check } = replicaAt(0, { ...first.disk, earlier: { seq: 7 } });
  expect(check()).toMatch(/has pledged to abandon operation 1/);
  const other = decision([0, 1, 2], {}, true);
  expect(supervisor.abandon({ decision: other, pledges: pledgesOf([1, 2, 3], other) })).toBe(false);
  expect(supervisor.abandon({ decision: approved, pledges: pledgesOf([1, 2, 3]) })).toBe(true);
});

test.each([
  ["is not sure", { isSure: false }, /replica 3 may have executed it.*--override 3$/],
  ["forges its pledge", { isSure: true, pledge: new Uint8Array(64) }, /replicas 3 gave no valid pledge.*--override 3$/],
])("a replica that %s is named, and only an override does without it", async (_, extra, refusal) => {
  const correct = [0, 1, 2].map((id) => replicaAt(id));
  const ask: AskReplicas = async (requestFor) => {
    const answers = correct.map(({ supervisor }, id) => {
      const request = requestFor?.(id);
      if (request !== undefined) supervisor.abandon(request);
      return { seq: 6, ...supervisor.answer(request?.decision) };
    });
    return new Map([...answers, { seq: 6, stuck: { operation }, decisions: [], ...extra }].entries());
  };
  const stuck = (): number => correct.filter(({ check }) => check() !== undefined).length;
  expect(await deliverAbandonment(ask, { decision: approved }, { cluster, clusterId })).toMatch(refusal);
  expect(stuck()).toBe(3);
  await deliverAbandonment(ask, { decision: approved, override: overriding([3]) }, { cluster, clusterId });
  expect(stuck()).toBe(0);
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
