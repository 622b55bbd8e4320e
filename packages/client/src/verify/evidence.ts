/**
 * Verifies evidence of misbehaviour offline, with only the cluster file. Valid evidence is signed by the accused
 * replica. Evidence proves nothing if it was edited, mixes several replicas, belongs to another cluster or epoch, or
 * shows no contradiction.
 *
 * This file deliberately shares no code with the engine, so that a bug in the engine cannot convict a correct replica.
 */
import {
  NarsesError,
  bytesEqual,
  primaryOf,
  type Batch,
  type Checkpoint,
  type ClusterConfig,
  type Evidence,
  type NewView,
  type PrePrepare,
  type ReplicaId,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type ViewChange,
  type Vote,
  type VoteRef,
} from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { epochViolation, type SignatureKind } from "../epochs/bounds.ts";
import { membershipOf } from "../epochs/epochs.ts";
import { isListed } from "../submit/bundle-rules.ts";
import { describe } from "./invalid.ts";
import { isSignedBy, type Membership } from "../cluster/membership.ts";

/** What one replica is proven to have done. */
interface Offence {
  /** The replica that signed something that no correct replica signs. */
  readonly accused: ReplicaId;
  /** The kind of offence. */
  readonly offence: "equivocation" | "forged-certificate" | "forged-request";
  /** A description of the offence, worded to follow the replica's name in a sentence. */
  readonly what: string;
}

/** The facts that valid evidence proves about one replica. */
export interface VerifiedEvidence extends Offence {
  /** The epoch in which the accused signed. In a later epoch, another machine may have the same replica id. */
  readonly epoch: number;
  /** The key that signed. */
  readonly publicKey: string;
}

const unproven = (what: string): NarsesError =>
  new NarsesError(
    "EVIDENCE_INVALID",
    `the evidence proves nothing: ${what}. No replica is at fault because ` +
      "of it, and it may have been made to frame one",
    { what },
  );

/**
 * Verifies offline that a replica broke the protocol, and returns the replica and its offence. The cluster file must
 * come from a source that you trust.
 *
 * @throws NarsesError EVIDENCE_INVALID if the evidence proves nothing.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { accused, what } = verifyEvidence(bytes, cluster);
 * console.log(`replica ${accused} ${what}`);
 */
export function verifyEvidence(bytes: Uint8Array, cluster: ClusterConfig): VerifiedEvidence {
  const membership = membershipOf(cluster, bytes);
  const decoded = membership.codec.decodeEvidence(bytes);
  if (!decoded.ok)
    throw unproven(`these are not the bytes of evidence of this cluster and epoch (${describe(decoded.rejection)})`);
  const offence = offenceOf(decoded.value, membership);
  const { epoch, replicas } = membership.cluster;
  return { ...offence, epoch, publicKey: replicas[offence.accused]?.publicKey ?? "" };
}

function offenceOf(evidence: Evidence, membership: Membership): Offence {
  switch (evidence.type) {
    case "pair":
      return pairOf(evidence, membership);
    case "forged":
      return forgedCertificate(evidence.signed, membership);
    case "batch":
      return forgedRequest(evidence.signed, evidence.batch, membership);
  }
}

function isSigned({ body, bytes }: Signed<SignedBody>, { codec, keyOf }: Membership): boolean {
  return isSignedBy(codec, keyOf(body.sender), bytes);
}

function requireSigned(signed: Signed<SignedBody>, membership: Membership): void {
  if (!isSigned(signed, membership))
    throw unproven(`its ${signed.body.type} is not signed by replica ${signed.body.sender}`);
}

function requireSlot(seq: number, kind: SignatureKind, membership: Membership): void {
  const violation = epochViolation(membership, kind, { seq });
  if (violation !== undefined) throw unproven(violation);
}

/** An epoch has no last view, because its views may run past the first view of the next epoch. */
function requireView(view: number, { cluster, start }: Membership): void {
  if (view >= start.firstView) return;
  throw unproven(
    `it is about view ${view} and is signed with the keys of epoch ${cluster.epoch}, which has no such view`,
  );
}

// ── equivocation ─────────────────────────────────────────────────────────────────────────────────────────────────

function pairOf({ first, second }: Extract<Evidence, { type: "pair" }>, membership: Membership): Offence {
  const accused = first.body.sender;
  if (second.body.sender !== accused)
    throw unproven(`its two messages come from different replicas, ${accused} and ${second.body.sender}`);
  requireSigned(first, membership);
  requireSigned(second, membership);
  const found = contradiction(first, second);
  if (found === undefined)
    throw unproven("its two messages do not contradict each other: a correct replica may sign both");
  if (found.view !== undefined) requireView(found.view, membership);
  if (found.seq !== undefined) requireSlot(found.seq, found.kind ?? "vote", membership);
  return { accused, offence: "equivocation", what: found.what };
}

/** What two messages disagree about, and in which view or slot. */
interface Contradiction {
  readonly what: string;
  readonly view?: number;
  readonly seq?: number;
  readonly kind?: SignatureKind;
}

function contradiction(one: Signed<SignedBody>, two: Signed<SignedBody>): Contradiction | undefined {
  const a = one.body;
  const b = two.body;
  if (a.type === "pre-prepare" && b.type === "pre-prepare") {
    if (a.view !== b.view || a.seq !== b.seq || a.digest === b.digest) return undefined;
    return { what: `proposed two batches for view ${a.view}, slot ${a.seq}`, view: a.view, seq: a.seq };
  }
  if (a.type === "votes" && b.type === "votes") return votesContradict(a.votes, b.votes);
  if (a.type === "checkpoint" && b.type === "checkpoint") {
    if (a.seq !== b.seq || a.root === b.root) return undefined;
    return { what: `signed two different checkpoints for slot ${a.seq}`, seq: a.seq, kind: "checkpoint" };
  }
  if (a.type === "outcome" && b.type === "outcome") {
    if (a.seq !== b.seq || a.block === b.block) return undefined;
    return { what: `signed two different blocks for slot ${a.seq}`, seq: a.seq, kind: "outcome" };
  }
  if ((a.type === "view-change" && b.type === "view-change") || (a.type === "new-view" && b.type === "new-view")) {
    if (a.view !== b.view || bytesEqual(one.bytes, two.bytes)) return undefined;
    return { what: `signed two ${a.type} messages for view ${a.view}`, view: a.view };
  }
  return undefined;
}

function votesContradict(ones: readonly Vote[], twos: readonly Vote[]): Contradiction | undefined {
  for (const { phase, view, seq, digest } of ones) {
    const differs = twos.some(
      (two) => two.phase === phase && two.view === view && two.seq === seq && two.digest !== digest,
    );
    if (differs) return { what: `cast two ${phase} votes for view ${view}, slot ${seq}`, view, seq };
  }
  return undefined;
}

// ── forged requests ──────────────────────────────────────────────────────────────────────────────────────────────

function forgedRequest(signed: Signed<PrePrepare>, batch: Batch, membership: Membership): Offence {
  requireSigned(signed, membership);
  const { sender, view, seq, digest } = signed.body;
  if (batch.digest !== digest) throw unproven(`its batch is ${batch.digest}, but replica ${sender} proposed ${digest}`);
  // A later primary proposes a certified batch again without rechecking its requests, so only view 0 proves guilt.
  const primary = primaryOf(view, membership.quorums.n);
  if (view !== 0 || sender !== primary)
    throw unproven("only the primary of view 0 is certain to have checked the requests that it proposed");
  requireView(view, membership);
  requireSlot(seq, "vote", membership);
  for (const bundle of batch.bundles) {
    if (isListed(bundle, membership.cluster) && isClientSigned(bundle, membership)) continue;
    return {
      accused: sender,
      offence: "forged-request",
      what: `proposed a request for view ${view}, slot ${seq} that client ${bundle.client} did not sign, or may not submit`,
    };
  }
  throw unproven("every request of the proposal is signed by its client, and may be submitted");
}

function isClientSigned(bundle: Batch["bundles"][number], { codec }: Membership): boolean {
  try {
    return isSignedBy(codec, verifyingKey(bundle.publicKey), bundle.bytes);
  } catch (error) {
    if (error instanceof NarsesError) return false; // An invalid key cannot have signed anything.
    throw error;
  }
}

// ── forged certificates ──────────────────────────────────────────────────────────────────────────────────────────

function forgedCertificate(signed: Signed<ViewChange> | Signed<NewView>, membership: Membership): Offence {
  requireSigned(signed, membership);
  const { body } = signed;
  requireView(body.view, membership);
  const problem = body.type === "view-change" ? viewChangeProblem(body, membership) : newViewProblem(body, membership);
  if (problem === undefined) throw unproven(`every certificate in the ${body.type} of replica ${body.sender} is valid`);
  return {
    accused: body.sender,
    offence: "forged-certificate",
    what: `signed a ${body.type} for view ${body.view} ${problem}`,
  };
}

function newViewProblem({ view, viewChanges, certificates = [] }: NewView, membership: Membership): string | undefined {
  for (const vc of viewChanges) {
    if (!isSigned(vc, membership)) return `with a view-change that replica ${vc.body.sender} did not sign`;
    const problem = viewChangeProblem(vc.body, membership);
    if (problem !== undefined) return `that counts a view-change of replica ${vc.body.sender} ${problem}`;
  }
  return preparedProblem(certificates, view, membership);
}

function viewChangeProblem({ view, stable, prepared, report }: ViewChange, membership: Membership): string | undefined {
  // The signature of a compact VIEW-CHANGE covers no certificate.
  if (report !== undefined) return undefined;
  return stableProblem(stable, membership) ?? preparedProblem(prepared, view, membership);
}

function preparedProblem(prepared: ViewChange["prepared"], view: number, membership: Membership): string | undefined {
  const { strong, n } = membership.quorums;
  for (const { prePrepare, prepares } of prepared) {
    const { view: inView, seq, digest, sender } = prePrepare.body;
    const where = `with a prepared certificate for view ${inView}, slot ${seq}`;
    if (inView >= view) return `${where}, which is not below view ${view}`;
    if (sender !== primaryOf(inView, n) || !isSigned(prePrepare, membership))
      return `${where} whose proposal its primary did not sign`;
    const voters = new Set<ReplicaId>();
    for (const ref of prepares) {
      const voter = voterFor(ref, { phase: "prepare", view: inView, seq, digest }, membership);
      if (voter === undefined || voter === sender) return `${where} that contains an invalid vote`;
      voters.add(voter);
    }
    if (voters.size < strong - 1) return `${where} with ${voters.size} votes of the ${strong - 1} it needs`;
  }
  return undefined;
}

/** Returns the replica that signed exactly the expected vote, or undefined if the vote differs or is not signed. */
function voterFor({ frame, index }: VoteRef, expected: Vote, membership: Membership): ReplicaId | undefined {
  const vote = frame.body.votes[index];
  const same =
    vote?.phase === expected.phase &&
    vote.view === expected.view &&
    vote.seq === expected.seq &&
    vote.digest === expected.digest;
  return same && isSigned(frame, membership) ? frame.body.sender : undefined;
}

/**
 * Returns what is wrong with a checkpoint's proof, if anything. The checkpoint at the start of an epoch needs no proof.
 * The cluster file does not reveal the root of genesis, so any root is accepted there.
 */
function stableProblem({ seq, root, proof }: StableCheckpoint, membership: Membership): string | undefined {
  const { start } = membership;
  if (seq === start.seq && (start.root ?? root) === root)
    return proof.length === 0
      ? undefined
      : `with a proof for checkpoint ${seq}, which begins the epoch and so cannot have one`;
  const where = `with a proof for checkpoint ${seq}`;
  const signers = new Set<ReplicaId>();
  for (const signed of proof) {
    if (!isCheckpointFor(signed, seq, root) || !isSigned(signed, membership))
      return `${where} that contains a message for another checkpoint, or one with an invalid signature`;
    signers.add(signed.body.sender);
  }
  const { strong } = membership.quorums;
  return signers.size < strong ? `${where} by ${signers.size} replicas of the ${strong} it needs` : undefined;
}

const isCheckpointFor = ({ body }: Signed<Checkpoint>, seq: number, root: string): boolean =>
  body.seq === seq && body.root === root;
