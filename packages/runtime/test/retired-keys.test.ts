/** Keys that a reconfiguration retired prove nothing outside their epoch, whatever the kind of proof. */
import {
  checkCertificate,
  connect,
  encodeReceipt,
  Epochs,
  verifyBlockBytes,
  verifyBlockChain,
  verifyEvidence,
  verifyRangeReceipt,
  verifyReceipt,
  bundleVerifier,
  verifyReceiptBytes,
  verifySnapshotHead,
  verifyStateReceipt,
  type Membership,
} from "@narses/client";
import {
  digest,
  epoch,
  NULL_DIGEST,
  seqNum,
  type BlockHeader,
  type ClientTransport,
  type ClusterConfig,
} from "@narses/core";
import { encodePayload } from "@narses/wire";
import { describe, expect, onTestFinished, test } from "vitest";
import { Forger } from "../../execution/test/support/forger.ts";
import { linkOf, own, timeOf, type Signer } from "../../execution/test/support/links.ts";
import { clusterOf, keyOf, member, members } from "../../execution/test/support/members.ts";

/** Replica 3 is replaced after slot 24, and replica 2 after slot 48. */
const first = clusterOf(4);
const second: ClusterConfig = { ...first, epoch: epoch(1), replicas: [...members(3), member(3, "new 3")] };
const third: ClusterConfig = {
  ...second,
  epoch: epoch(2),
  replicas: [...members(2), member(2, "new 2"), member(3, "new 3")],
};
const epochs = new Epochs(first);
const epoch0 = epochs.first;
const epoch1 = epochs.add(await linkOf(epoch0, 24, second, own(0, 1, 2)));
const epoch2 = epochs.add(await linkOf(epoch1, 48, third, own(0, 1, 2)));
const { file } = epochs;
const current: readonly Signer[] = [...own(0, 1), [2, "new 2"]];

const forge = (signers: Membership, seq: number, header?: Partial<BlockHeader>): Forger =>
  new Forger(signers, signers === epoch2 ? current : own(0, 1, 2), seq, header);

type Verify = (forger: Forger) => unknown;
const RECEIPTS: Readonly<Record<string, Verify>> = {
  verifyReceipt: (forger) => verifyReceipt(forger.receipt(), file),
  verifyReceiptBytes: (forger) => verifyReceiptBytes(encodeReceipt(forger.receipt(), file), file),
  bundleVerifier: (forger) => bundleVerifier(file)(encodeReceipt(forger.receipt(), file)).own(),
};
const STATES_AND_BLOCKS: Readonly<Record<string, Verify>> = {
  verifyStateReceipt: async (forger) => verifyStateReceipt((await forger.stateProofs()).state, file),
  verifyRangeReceipt: async (forger) => verifyRangeReceipt((await forger.stateProofs()).range, file),
  verifySnapshotHead: (forger) => verifySnapshotHead(forger.snapshotHead(), file),
  verifyBlockBytes: (forger) => verifyBlockBytes(forger.block(), forger.parent, file),
  verifyBlockChain: (forger) => verifyBlockChain([forger.block()], file, { hash: forger.parent }),
};

/** Returns "valid", or the name of the check that failed. */
async function verdict(verify: Verify, forger: Forger): Promise<unknown> {
  try {
    await verify(forger);
    return "valid";
  } catch (error) {
    return (error as { readonly data?: { readonly check?: string } }).data?.check ?? error;
  }
}

describe.each(Object.entries({ ...RECEIPTS, ...STATES_AND_BLOCKS }))("%s", (_, verify) => {
  test("accepts a slot inside the epoch that signed", async () => {
    for (const forger of [forge(epoch0, 23), forge(epoch1, 26), forge(epoch2, 8_000)]) {
      expect(await verdict(verify, forger)).toBe("valid");
    }
  });

  test("refuses a slot after the end of the epoch that signed", async () => {
    for (const forger of [forge(epoch0, 8_000), forge(epoch1, 8_000), forge(epoch0, 25, { timestampMs: timeOf(24) })]) {
      expect(await verdict(verify, forger)).toBe("epoch");
    }
  });

  test("refuses another block in the last slot of an epoch, whichever epoch signs it", async () => {
    for (const signers of [epoch0, epoch1, epoch2]) expect(await verdict(verify, forge(signers, 24))).toBe("epoch");
  });

  test("refuses a time outside the epoch", async () => {
    expect(await verdict(verify, forge(epoch0, 23, { timestampMs: timeOf(24) + 1 }))).toBe("epoch");
    expect(await verdict(verify, forge(epoch2, 60, { timestampMs: timeOf(48) - 1 }))).toBe("epoch");
  });

  test("refuses a first block that does not follow the block of the link", async () => {
    expect(await verdict(verify, forge(epoch1, 25))).toBe("epoch");
    expect(await verdict(verify, forge(epoch1, 25, { parent: epoch1.start.root ?? NULL_DIGEST }))).toBe("valid");
  });
});

test.each(Object.entries(STATES_AND_BLOCKS))("%s refuses a slot before the epoch that signed", async (_, verify) => {
  expect(await verdict(verify, forge(epoch1, 16))).toBe("epoch");
});

// A request that was executed just before a reconfiguration is often answered just after it.
test.each(Object.entries(RECEIPTS))(
  "%s accepts an earlier slot, with a time of that slot's epoch",
  async (_, verify) => {
    expect(await verdict(verify, forge(epoch2, 16))).toBe("valid");
    expect(await verdict(verify, forge(epoch2, 16, { timestampMs: timeOf(30) }))).toBe("epoch");
  },
);

test("with Raft, the one key that signs a receipt is retired too", async () => {
  const founded: ClusterConfig = { ...clusterOf(3), engine: "raft", f: 0 };
  const raft = new Epochs(founded);
  const next = { ...founded, epoch: epoch(1), replicas: [...members(2), member(2, "new 2")] };
  raft.add(await linkOf(raft.first, 24, next, own(0, 1)));
  const receipt = new Forger(raft.first, own(2), 8_000).receipt();
  expect(() => verifyReceipt(receipt, raft.file)).toThrow("keys of epoch 0, which ended with slot 24");
  // This is the documented limit: the first cluster file alone does not show that the epoch has ended.
  expect(verifyReceipt(receipt, founded).seq).toBe(8_000);
});

test("a commit certificate must lie in its epoch, and decide the batch of the link in the last slot", () => {
  const check = (signers: Membership, seq: number, batchDigest = NULL_DIGEST, against = signers): unknown =>
    checkCertificate({ seq: seqNum(seq), batchDigest }, forge(signers, seq, { batchDigest }).certificate(), against);
  expect(check(epoch0, 24)).toEqual([0, 1, 2]);
  expect(() => check(epoch0, 24, digest("22".repeat(32)))).toThrow("[epoch]");
  expect(() => check(epoch0, 25)).toThrow("[epoch]");
  expect(() => check(epoch1, 24)).toThrow("[epoch]");
  expect(() => check(epoch0, 30, NULL_DIGEST, epoch1)).toThrow("signed its COMMIT in epoch 0");
});

test("a proof cannot mix the signatures of two epochs", () => {
  const receipt = forge(epoch1, 16).receipt();
  const outcomes = [...receipt.outcomes.slice(0, 1), ...forge(epoch0, 16).receipt().outcomes.slice(1)];
  expect(() => verifyReceipt({ ...receipt, outcomes }, file)).toThrow("[encoding]");
});

test("evidence must lie in its epoch, and names the key that signed it", () => {
  const evidence = (seq: number): Uint8Array => new Forger(epoch1, own(2), seq).evidence();
  expect(() => verifyEvidence(evidence(8_000), file)).toThrow("which ended with slot 48");
  expect(() => verifyEvidence(evidence(16), file)).toThrow("which began after slot 24");
  expect(verifyEvidence(evidence(32), file)).toMatchObject({ accused: 2, epoch: 1, publicKey: member(2).publicKey });
});

test("a link cannot end an epoch before that epoch began", async () => {
  const backwards = await linkOf(epoch2, 16, { ...third, epoch: epoch(3) }, current);
  expect(() => new Epochs(file).add(backwards)).toThrow("[epoch]");
});

test("a fork that retired keys sign is refused, but another quorum's copy of a known link is accepted", async () => {
  const known = new Epochs(file);
  known.adopt(await linkOf(epoch0, 24, second, own(1, 2, 3)));
  const fork = await linkOf(epoch0, 32, { ...second, replicas: [...members(3), member(3, "thief")] }, own(1, 2, 3));
  expect(() => known.adopt(fork)).toThrow("the keys of epoch 0 have signed two ends of it");
  expect(known.file).toEqual(file);
});

/** Every replica answers each request for a proof with these bytes. */
function transportProving({
  state,
  range,
}: {
  readonly state: Uint8Array;
  readonly range: Uint8Array;
}): ClientTransport {
  const { codec, replicas } = epoch2;
  const answers: Readonly<Record<string, unknown>> = { session: { seq: 0 }, prove: state, "prove-range": range };
  let handlers: Parameters<ClientTransport["start"]>[0] | undefined;
  return {
    start(given) {
      handlers = given;
      for (const replica of replicas) given.onReplica(replica, true);
      return Promise.resolve();
    },
    send(to, frame) {
      const call = codec.decodeClient(frame);
      if (!call.ok || call.value.type !== "call") return true;
      const value = encodePayload(answers[call.value.method]);
      const answer = codec.encodeToClient({ type: "call-result", id: call.value.id, ok: true, value });
      queueMicrotask(() => handlers?.onFrame(to, answer));
      return true;
    },
    stop: () => Promise.resolve(),
  };
}

test("a live client refuses a proof of an earlier epoch, even for a slot inside that epoch", async () => {
  const proofs = await forge(epoch1, 40).stateProofs();
  const client = await connect({ cluster: file, key: keyOf("reader"), transport: transportProving(proofs) });
  onTestFinished(() => client.close());
  const refusal = "those keys now count only for block 48, where epoch 2 starts";
  await expect(client.read("key")).rejects.toThrow(refusal);
  await expect(client.readRange({ limit: 1 })).rejects.toThrow(refusal);
});
