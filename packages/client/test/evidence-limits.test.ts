/** Tests evidence in which a single fact decides whether the accused replica is guilty. */
import {
  assert,
  compactContents,
  digest,
  replicaId,
  requestId,
  seqNum,
  toHex,
  view,
  type Bundle,
  type Checkpoint,
  type Evidence,
  type NewView,
  type Outcome,
  type PreparedCertificate,
  type PrePrepare,
  type Signed,
  type SignedBody,
  type ViewChange,
  type Votes,
} from "@narses/core";
import { expect, test } from "vitest";
import { keyOf } from "../../execution/test/support/members.ts";
import { verifyEvidence } from "../src/verify/evidence.ts";
import { twoEpochs } from "./support/two-epochs.ts";

const A = digest("aa".repeat(32));
const B = digest("bb".repeat(32));
const open = await twoEpochs();
const { first: ended, current } = open;
const NEXT_VIEW = current.start.firstView;

function sign<Body extends SignedBody>(
  sender: number,
  fields: Omit<Body, "epoch" | "sender">,
  { codec, cluster } = ended,
): Signed<Body> {
  const body = { ...fields, epoch: cluster.epoch, sender: replicaId(sender) } as Body;
  const unsigned = codec.unsigned(body);
  return codec.seal(body, unsigned, keyOf(`replica ${sender}`).sign(codec.signingInput(unsigned)));
}

const damaged = (bytes: Uint8Array): Uint8Array => bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1);
const badlySigned = <Body extends SignedBody>(signed: Signed<Body>): Signed<Body> => ({
  ...signed,
  bytes: damaged(signed.bytes),
});

const proposal = ({ sender = 0, inView = 0, seq = 7, batch = A, signers = ended } = {}): Signed<PrePrepare> =>
  sign<PrePrepare>(sender, { type: "pre-prepare", view: view(inView), seq: seqNum(seq), digest: batch }, signers);
const checkpoint = (sender: number, seq = 8): Signed<Checkpoint> =>
  sign<Checkpoint>(sender, { type: "checkpoint", seq: seqNum(seq), root: A });
const outcome = (seq: number, block = A): Signed<Outcome> =>
  sign<Outcome>(1, { type: "outcome", seq: seqNum(seq), block });
const report = (to = 1): Signed<ViewChange> =>
  sign<ViewChange>(1, { type: "view-change", view: view(to), ...compactContents({ done: seqNum(0), claims: [] }) });

function newView(fields: Partial<NewView> = {}): Signed<NewView> {
  const contents = { viewChanges: [report()], prePrepares: [], certificates: [], ...fields };
  return sign<NewView>(1, { type: "new-view", view: view(1), ...contents });
}

function prepared(inView = 0): PreparedCertificate {
  const votes = [{ phase: "prepare", view: view(inView), seq: seqNum(7), digest: A }] as const;
  const prepares = [2, 3].map((sender) => ({ frame: sign<Votes>(sender, { type: "votes", votes }), index: 0 }));
  return { prePrepare: proposal({ sender: inView, inView }), prepares };
}

/** Only the VIEW-CHANGE of release 0.3 holds the proof of a checkpoint. The verifier reads it in every epoch. */
function viewChangeWith(third: Signed<Checkpoint>): Signed<ViewChange> {
  const stable = { seq: seqNum(8), root: A, proof: [checkpoint(0), checkpoint(1), third] };
  return sign<ViewChange>(1, { type: "view-change", view: view(1), stable, prepared: [] });
}

function request(key = keyOf("client"), { codec } = ended): Bundle {
  const operations = [{ kind: "apply", payload: Uint8Array.of(1) }] as const;
  return codec.makeBundle({ key, session: 0, ridFirst: requestId(1), ackLow: 0, operations });
}

function forgedRequest(signers = ended): Bundle {
  const decoded = signers.codec.decodeBundle(damaged(request(keyOf("client"), signers).bytes));
  assert(decoded.ok, "only the signature is damaged");
  return decoded.value;
}

function proposing(bundle: Bundle, { sender = 0, seq = 7, signers = ended } = {}): Evidence & { type: "batch" } {
  const batch = signers.codec.makeBatch(signers.cluster.epoch, 1_000, [bundle]);
  return { type: "batch", signed: proposal({ sender, seq, signers, batch: batch.digest }), batch };
}

function offenceIn(evidence: Evidence, { file } = open): string {
  const { body } = evidence.type === "pair" ? evidence.first : evidence.signed;
  const { codec } = body.epoch === 0 ? ended : current;
  return verifyEvidence(codec.encodeEvidence(evidence).slice(), file).offence;
}

test.each<[string, Signed<SignedBody>, Signed<SignedBody>]>([
  ["one proposal twice", proposal(), proposal()],
  ["proposals for two slots", proposal(), proposal({ seq: 8, batch: B })],
  ["one checkpoint twice", checkpoint(1), checkpoint(1)],
  ["one outcome twice", outcome(7), outcome(7)],
  ["outcomes of two slots", outcome(7), outcome(8, B)],
  ["one VIEW-CHANGE twice", report(), report()],
  ["a VIEW-CHANGE for each of two views", report(1), report(2)],
  ["a VIEW-CHANGE and the NEW-VIEW of that view", report(), newView()],
  ["a NEW-VIEW and the VIEW-CHANGE of that view", newView(), report()],
])("a correct replica may sign %s", (_, first, second) => {
  expect(() => offenceIn({ type: "pair", first, second })).toThrow("do not contradict each other");
});

test("two proposals convict only in a view of the epoch that signed them, up to its last slot", () => {
  const twice = (place: Parameters<typeof proposal>[0]): string =>
    offenceIn({ type: "pair", first: proposal(place), second: proposal({ ...place, batch: B }) });
  expect(twice({ inView: NEXT_VIEW - 1, seq: 24 })).toBe("equivocation");
  // An epoch that lasts long has views that the next epoch has too.
  expect(twice({ inView: NEXT_VIEW, seq: 24 })).toBe("equivocation");
  expect(twice({ signers: current, inView: NEXT_VIEW, seq: 25 })).toBe("equivocation");
  expect(() => twice({ signers: current, inView: NEXT_VIEW - 1, seq: 25 })).toThrow("no such view");
});

test("a forged request convicts the primary only if the primary signed the proposal", () => {
  const evidence = proposing(forgedRequest());
  expect(offenceIn(evidence)).toBe("forged-request");
  expect(() => offenceIn({ ...evidence, signed: badlySigned(evidence.signed) })).toThrow("not signed by replica 0");
});

test.each([
  ["by a backup", { signers: ended, sender: 1 }, "only the primary of view 0"],
  ["for a slot after its epoch", { signers: ended, seq: 25 }, "ended with slot 24"],
  ["for a view before its epoch", { signers: current, seq: 25 }, "no such view"],
])("a forged request in a proposal %s proves nothing", (_, place, reason) => {
  expect(() => offenceIn(proposing(forgedRequest(place.signers), place))).toThrow(reason);
});

test("a request whose key the signature suite refuses convicts the primary", () => {
  const weak = { publicKey: new Uint8Array(32), sign: () => new Uint8Array(64) };
  expect(offenceIn(proposing(request(weak)))).toBe("forged-request");
});

test("where clients are listed, only the request of an unlisted client convicts the primary", async () => {
  const listed = await twoEpochs({ clients: "listed", clientKeys: [toHex(keyOf("member").publicKey)] });
  const signers = listed.first;
  const from = (client: string): string => offenceIn(proposing(request(keyOf(client), signers), { signers }), listed);
  expect(from("stranger")).toBe("forged-request");
  expect(() => from("member")).toThrow("may be submitted");
});

test.each([
  ["NEW-VIEW", newView({ certificates: [prepared()] })],
  ["VIEW-CHANGE", viewChangeWith(checkpoint(2))],
])("a %s with valid certificates convicts nobody", (_, signed) => {
  expect(() => offenceIn({ type: "forged", signed })).toThrow("of replica 1 is valid");
});

test.each([
  ["a VIEW-CHANGE with a bad signature", newView({ viewChanges: [badlySigned(report())] })],
  ["a certificate from the view that it is starting", newView({ certificates: [prepared(1)] })],
  ["PREPAREs of another view", newView({ certificates: [{ ...prepared(1), prePrepare: proposal() }] })],
  [
    "a proposal with a bad signature",
    newView({ certificates: [{ ...prepared(), prePrepare: badlySigned(proposal()) }] }),
  ],
  ["a CHECKPOINT with a bad signature", viewChangeWith(badlySigned(checkpoint(2)))],
  ["a CHECKPOINT of another slot", viewChangeWith(checkpoint(2, 16))],
])("a replica that counts %s is convicted", (_, signed) => {
  expect(offenceIn({ type: "forged", signed })).toBe("forged-certificate");
});

test("a forged certificate convicts in a view that the next epoch has too", () => {
  const signed = newView({ view: NEXT_VIEW, viewChanges: [badlySigned(report(NEXT_VIEW))] });
  expect(offenceIn({ type: "forged", signed })).toBe("forged-certificate");
});

test("a forged certificate proves nothing about a view from before its epoch", () => {
  const contents = { viewChanges: [], prePrepares: [], certificates: [] };
  const signed = sign<NewView>(1, { type: "new-view", view: view(1), ...contents }, current);
  expect(() => offenceIn({ type: "forged", signed })).toThrow("no such view");
});

test("two messages of different epochs convict nobody, even with an equal view and slot", () => {
  const first = proposal({ inView: NEXT_VIEW, seq: 24 });
  const second = proposal({ inView: NEXT_VIEW, seq: 24, batch: B, signers: current });
  for (const pair of [
    { first, second },
    { first: second, second: first },
  ])
    expect(() => offenceIn({ type: "pair", ...pair })).toThrow(/epoch/);
});
