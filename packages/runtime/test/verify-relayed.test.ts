/** Tests the signatures in messages that pass on what others signed, and when a forgery is evidence. */
import {
  digest,
  replicaId,
  seqNum,
  view,
  type PeerMessage,
  type Recalled,
  type Signed,
  type SignedBody,
  type VoteRef,
} from "@narses/core";
import { hasher, verifyingKey } from "@narses/crypto";
import { expect, test, vi } from "vitest";
import { apply, clientKey, testCluster } from "../../execution/test/support/cluster.ts";
import { createVerifier, type Judgement, type Verifier } from "../src/intake/verify.ts";
import { newCounters } from "../src/telemetry/counters.ts";

type Edit = <Body extends SignedBody>(signed: Signed<Body>) => Signed<Body>;

const tools = testCluster(4);
const D = digest("ab".repeat(32));
const peer = replicaId(2);

const verifierWith = (parseKey = verifyingKey): Verifier =>
  createVerifier({
    codec: tools.codec,
    hasher,
    counters: newCounters(),
    replicaKeys: tools.replicaKeys,
    verifyingKey: parseKey,
    screen: () => undefined,
    clientKeys: undefined,
  });

const judge = (message: PeerMessage): Judgement => verifierWith().message(peer, message);
const forge: Edit = (signed) => ({ ...signed, bytes: signed.bytes.with(-1, (signed.bytes.at(-1) ?? 0) ^ 1) });
const editLast = (refs: readonly VoteRef[], edit: Edit): readonly VoteRef[] =>
  refs.map((ref) => (ref === refs.at(-1) ? { ...ref, frame: edit(ref.frame) } : ref));

const proposal = tools.prePrepare(129, D);
const votes = tools.votes(3, [{ phase: "prepare", view: view(0), seq: seqNum(129), digest: D }]);
const prepared = tools.prepared(129, D);
const committed = tools.committed(129, D);
const stable = tools.stable(128, D);
const viewChange = tools.viewChange(1, 1, { stable, prepared: [] });
const newView = tools.sign({
  type: "new-view",
  epoch: tools.cluster.epoch,
  sender: replicaId(1),
  view: view(1),
  viewChanges: [viewChange],
  prePrepares: [],
  certificates: [],
});

function recalled(fields: Partial<Recalled>): PeerMessage {
  const position = { nonce: D, sure: true, view: view(1), seq: seqNum(128) };
  return { type: "recalled", recalled: { ...position, votes: [], prePrepares: [], viewChange, stable, ...fields } };
}

test.each<[string, (edit: Edit) => PeerMessage]>([
  [
    "a compact proposal",
    (edit) => ({ type: "compact-pre-prepare", signed: edit(proposal), timestampMs: 1_000, bundles: [D] }),
  ],
  [
    "a vote of a prepared certificate",
    (edit) => ({ type: "prepared", certificate: { ...prepared, prepares: editLast(prepared.prepares, edit) } }),
  ],
  [
    "a vote of a commit certificate",
    (edit) => ({ type: "committed", certificate: { ...committed, commits: editLast(committed.commits, edit) } }),
  ],
  ["a NEW-VIEW", (edit) => ({ type: "new-view", signed: edit(newView) })],
  ["a recalled vote", (edit) => recalled({ votes: [edit(votes)] })],
  ["a recalled proposal", (edit) => recalled({ prePrepares: [edit(proposal)] })],
  ["a recalled VIEW-CHANGE", (edit) => recalled({ viewChange: edit(viewChange) })],
  ["a recalled checkpoint", (edit) => recalled({ stable: { ...stable, proof: stable.proof.map(edit) } })],
])("a forged signature on %s blames only the replica that delivered it", (_, messageWith) => {
  expect(judge(messageWith((signed) => signed)).ok).toBe(true);
  const judgement = judge(messageWith(forge));
  expect(judgement).toMatchObject({ ok: false, rejection: { code: "SIGNATURE_INVALID" }, guilty: [peer] });
  expect(judgement).not.toHaveProperty("evidence");
});

test("a forged request is evidence only against a primary that signed its batch in view 0", () => {
  const key = { publicKey: clientKey().publicKey, sign: () => new Uint8Array(64) };
  const batch = tools.batch([tools.bundle([apply(1)], { key })]);
  const signed = tools.prePrepare(1, batch.digest);
  expect(judge({ type: "pre-prepare", signed, batch })).toMatchObject({ evidence: { type: "batch", signed } });
  for (const other of [forge(signed), tools.prePrepare(1, D), tools.prePrepare(1, batch.digest, { view: 1 })]) {
    const judgement = judge({ type: "pre-prepare", signed: other, batch });
    expect(judgement.ok).toBe(false);
    expect(judgement).not.toHaveProperty("evidence");
  }
});

test("a client's key is parsed once for all its bundles", () => {
  const parseKey = vi.fn(verifyingKey);
  const verifier = verifierWith(parseKey);
  for (const ridFirst of [1, 2]) expect(verifier.bundle(tools.bundle([apply(1)], { ridFirst })).ok).toBe(true);
  expect(parseKey).toHaveBeenCalledOnce();
});
