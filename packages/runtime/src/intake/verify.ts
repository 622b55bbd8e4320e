/**
 * Checks the signatures of messages and bundles. Only this file creates `Verified` values.
 *
 * Every signature in a message, nested ones included, is checked against the key of the signer that it names, whoever
 * relayed it. The codec has already checked the structure and the digests, and has bounded the number of signatures.
 * The engine decides whether the signed statements are consistent and form a quorum.
 *
 * Successful checks are cached. Certificates repeat the same frames, and a client's bundle is seen at admission, when
 * it is relayed, and in a proposal.
 */
import {
  assertNever,
  mintVerified,
  primaryOf,
  rejection,
  verdict,
  type Batch,
  type Bundle,
  type ClientId,
  type CommitCertificate,
  type Evidence,
  type Hasher,
  type NewView,
  type PeerMessage,
  type PrePrepare,
  type PreparedCertificate,
  type Rejection,
  type ReplicaId,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type Verified,
  type VerifyingKey,
  type ViewChange,
  type VoteRef,
} from "@narses/core";
import type { Codec, EngineMessage } from "../base/port.ts";
import { BoundedSet } from "../base/bounded-set.ts";
import type { Counters } from "../telemetry/counters.ts";
import {
  CLIENT_KEYS_CACHED_MAX,
  VERIFIED_BUNDLES_MAX,
  VERIFIED_ENVELOPES_MAX,
  VERIFIED_ENVELOPES_PER_REPLICA_MAX,
} from "../limits.ts";

export type Judgement =
  | { readonly ok: true; readonly message: Verified<EngineMessage> }
  /**
   * `guilty` lists the replicas that this replica knows to have sent something no correct replica sends. `evidence`
   * proves the misbehaviour to third parties.
   */
  | {
      readonly ok: false;
      readonly rejection: Rejection;
      readonly guilty: readonly ReplicaId[];
      readonly evidence?: Evidence;
    };

export interface Verifier {
  /** Verifies a decoded message that arrived over the authenticated channel of `from`. */
  message(from: ReplicaId, message: EngineMessage): Judgement;
  /** Checks the client's key and signature. Returns the verified bundle or the reason for rejecting it. */
  bundle(
    bundle: Bundle,
  ): { readonly ok: true; readonly bundle: Verified<Bundle> } | { readonly ok: false; readonly rejection: Rejection };
  /** Checks the signatures of a certificate. Returns undefined if all are valid. */
  certificate(certificate: CommitCertificate): Rejection | undefined;
  /** Returns whether this bundle was verified recently. */
  knows(bundle: Bundle): boolean;
  /** Caches an envelope that this replica signed, so that it needs no check when it comes back in a certificate. */
  remember(own: Signed<SignedBody>): void;
}

export interface VerifierOptions {
  readonly codec: Pick<Codec, "signedParts">;
  readonly hasher: Hasher;
  /** The public keys of the replicas, indexed by replica id. */
  readonly replicaKeys: readonly VerifyingKey[];
  /**
   * Parses a public key, using a bounded cache.
   * @throws if the bytes are not an acceptable key.
   */
  readonly verifyingKey: (publicKey: Uint8Array) => VerifyingKey;
  /** The public keys, in hex, that may submit bundles. Undefined allows any key. */
  readonly clientKeys: ReadonlySet<string> | undefined;
  /** Asks the engine about a message before any signature is checked. Returns undefined if it is worth verifying. */
  readonly screen: (message: PeerMessage) => Rejection | undefined;
  readonly counters: Counters;
}

type Problem = Rejection | undefined;

/** The reason for rejecting a message. `signer` is a replica to blame in addition to the one that delivered it. */
interface Finding {
  readonly rejection: Rejection;
  readonly signer?: ReplicaId;
}

/** The dependencies that the checks below share. */
interface Tools {
  readonly envelopes: EnvelopeVerifier;
  readonly bundles: BundleVerifier;
  readonly options: VerifierOptions;
}

export function createVerifier(options: VerifierOptions): Verifier {
  const tools: Tools = { envelopes: new EnvelopeVerifier(options), bundles: new BundleVerifier(options), options };
  return {
    message(from, message: PeerMessage) {
      // A screened-out message blames nobody, because none of its signatures has been checked yet.
      const unwanted = options.screen(message);
      if (unwanted !== undefined) return { ok: false, rejection: unwanted, guilty: [] };
      const finding = examine(tools, message);
      if (finding === undefined) return { ok: true, message: mintVerified(message) };
      // A correct replica relays only what it has verified, so the replica that delivers a forgery is guilty.
      const guilty =
        verdict(finding.rejection) === "ignore"
          ? []
          : [...new Set([from, ...(finding.signer === undefined ? [] : [finding.signer])])];
      const evidence = guilty.length === 0 ? undefined : evidenceIn(tools, message, finding);
      return { ok: false, rejection: finding.rejection, guilty, ...(evidence && { evidence }) };
    },
    bundle(bundle) {
      const problem = tools.bundles.check(bundle);
      return problem === undefined ? { ok: true, bundle: mintVerified(bundle) } : { ok: false, rejection: problem };
    },
    certificate: ({ commits }) => frames(tools.envelopes, commits),
    knows: (bundle) => tools.bundles.knows(bundle),
    remember: (own) => tools.envelopes.remember(own),
  };
}

/**
 * Returns a verifier for crash-fault clusters, where the channel identifies the sender and no replica is Byzantine.
 * Only client signatures are checked, and only by the replica that admits the bundle.
 */
export const trusting = (verifier: Verifier): Verifier => ({
  ...verifier,
  message: (_from, message) => ({ ok: true, message: mintVerified(message) }),
  certificate: () => undefined,
});

function examine(tools: Tools, message: PeerMessage): Finding | undefined {
  const { envelopes, bundles } = tools;
  const found = (problem: Problem): Finding | undefined => (problem === undefined ? undefined : { rejection: problem });
  switch (message.type) {
    case "pre-prepare":
      return proposal(tools, message);
    case "compact-pre-prepare":
      return proposer(tools, message.signed);
    case "votes":
    case "checkpoint":
      return found(envelopes.check(message.signed));
    case "view-change":
      return found(viewChange(envelopes, message.signed) ?? preparedList(envelopes, message.certificates));
    case "new-view":
      return found(newView(envelopes, message.signed));
    case "forward":
      return found(bundles.check(message.bundle));
    case "decision":
      return found(decision(envelopes, message.certificate, message.batch));
    case "prepared":
      return found(prepared(envelopes, message.certificate));
    case "committed":
      return found(frames(envelopes, message.certificate.commits));
    case "stable":
      return found(stable(envelopes, message.stable));
    case "recalled": {
      // Recall needs only what a replica signed, not the justification. The certificates inside the view change are
      // therefore not checked.
      const { votes, prePrepares, viewChange: left, stable: proven } = message.recalled;
      return found(
        first([...votes, ...prePrepares], (signed) => envelopes.check(signed)) ??
          (left === undefined ? undefined : envelopes.check(left)) ??
          stable(envelopes, proven),
      );
    }
    // These carry no signature. The channel identifies the sender, and payloads are accepted by digest only.
    case "recall":
    case "status":
    case "fetch-batch":
    case "fetch-bundles":
    case "batch":
      return undefined;
    default:
      return assertNever(message);
  }
}

/** Returns proof that the message's own signer signed forged certificates or forged requests, if there is any. */
function evidenceIn({ envelopes }: Tools, message: PeerMessage, { signer }: Finding): Evidence | undefined {
  // Anybody can attach forged certificates to the report of a correct replica.
  if (message.type === "view-change" && message.certificates !== undefined) return undefined;
  if (message.type === "view-change" || message.type === "new-view") {
    return envelopes.check(message.signed) === undefined ? { type: "forged", signed: message.signed } : undefined;
  }
  // In a later view, a primary may have to propose a batch that others certified. Only in view 0 does the proposal
  // alone prove that its signer chose the requests.
  if (message.type !== "pre-prepare" || signer === undefined || message.signed.body.view !== 0) return undefined;
  return { type: "batch", signed: message.signed, batch: message.batch };
}

/** Checks that the view's primary signed the proposal. A compact proposal gets only this check until it is complete. */
function proposer({ envelopes, options }: Tools, signed: Signed<PrePrepare>): Finding | undefined {
  const { body } = signed;
  // This check comes first, so that only a primary can make this replica verify the signatures of a whole batch.
  const primary = primaryOf(body.view, options.replicaKeys.length);
  if (body.sender !== primary)
    return { rejection: rejection("NOT_PRIMARY", `replica ${body.sender} is not the primary of view ${body.view}`) };
  const forged = envelopes.check(signed);
  return forged === undefined ? undefined : { rejection: forged };
}

function proposal(tools: Tools, { signed, batch }: PeerMessage & { type: "pre-prepare" }): Finding | undefined {
  const { body } = signed;
  const finding = proposer(tools, signed);
  if (finding !== undefined) return finding;
  if (batch.digest !== body.digest) {
    return {
      rejection: rejection(
        "DIGEST_MISMATCH",
        `the batch is ${batch.digest}, the proposal for seq ${body.seq} names ${body.digest}`,
      ),
    };
  }
  // The digest matches, so the primary is to blame for any invalid bundle in the batch.
  const invalid = batchProblem(tools.bundles, batch);
  return invalid === undefined ? undefined : { rejection: invalid, signer: body.sender };
}

function batchProblem(bundles: BundleVerifier, batch: Batch): Problem {
  for (const [i, bundle] of batch.bundles.entries()) {
    const problem = bundles.check(bundle);
    if (problem !== undefined)
      return rejection("BATCH_INVALID", `bundle ${i} of client ${bundle.client}: ${problem.detail}`);
  }
  return undefined;
}

/** Checks a decision. The client signatures of its batch are skipped, because a quorum has already verified them. */
function decision(envelopes: EnvelopeVerifier, certificate: CommitCertificate, batch: Batch | undefined): Problem {
  if (batch !== undefined && batch.digest !== certificate.digest) {
    return rejection(
      "DIGEST_MISMATCH",
      `the batch is ${batch.digest}, the certificate for seq ${certificate.seq} names ${certificate.digest}`,
    );
  }
  return frames(envelopes, certificate.commits);
}

function viewChange(envelopes: EnvelopeVerifier, signed: Signed<ViewChange>): Problem {
  const { body } = signed;
  return envelopes.check(signed) ?? stable(envelopes, body.stable) ?? preparedList(envelopes, body.prepared);
}

function newView(envelopes: EnvelopeVerifier, signed: Signed<NewView>): Problem {
  const { viewChanges, prePrepares, certificates } = signed.body;
  return (
    envelopes.check(signed) ??
    first(viewChanges, (vc) => viewChange(envelopes, vc)) ??
    first(prePrepares, (pp) => envelopes.check(pp)) ??
    preparedList(envelopes, certificates)
  );
}

const prepared = (envelopes: EnvelopeVerifier, certificate: PreparedCertificate): Problem =>
  envelopes.check(certificate.prePrepare) ?? frames(envelopes, certificate.prepares);

const preparedList = (envelopes: EnvelopeVerifier, list: readonly PreparedCertificate[] = []): Problem =>
  first(list, (certificate) => prepared(envelopes, certificate));

const frames = (envelopes: EnvelopeVerifier, refs: readonly VoteRef[]): Problem =>
  first(refs, ({ frame }) => envelopes.check(frame));

const stable = (envelopes: EnvelopeVerifier, checkpoint: StableCheckpoint): Problem =>
  first(checkpoint.proof, (signed) => envelopes.check(signed));

function first<T>(items: readonly T[], check: (item: T) => Problem): Problem {
  for (const item of items) {
    const problem = check(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** A reusable buffer for cache keys. It has room for a frame with one vote. */
const keyBytes = Buffer.alloc(128);

/** Verifies envelopes that replicas signed. A valid envelope is cached under all its bytes, or under their hash. */
class EnvelopeVerifier {
  readonly #options: VerifierOptions;
  readonly #verified: BoundedSet;

  constructor(options: VerifierOptions) {
    this.#options = options;
    this.#verified = new BoundedSet(
      Math.min(VERIFIED_ENVELOPES_MAX, VERIFIED_ENVELOPES_PER_REPLICA_MAX * options.replicaKeys.length),
    );
  }

  check({ body, bytes }: Signed<SignedBody>): Problem {
    const { codec, replicaKeys, counters } = this.#options;
    const key = replicaKeys[body.sender];
    if (key === undefined)
      return rejection("SENDER_UNKNOWN", `${body.type} names replica ${body.sender} of ${replicaKeys.length}`);
    const name = this.#nameOf(bytes);
    if (this.#verified.touch(name)) {
      counters.signaturesCached++;
      return undefined;
    }
    const { message, signature } = codec.signedParts(bytes);
    counters.signaturesVerified++;
    if (!key.verify(message, signature))
      return rejection("SIGNATURE_INVALID", `${body.type} is not signed by replica ${body.sender}`);
    this.#verified.add(name);
    return undefined;
  }

  remember(own: Signed<SignedBody>): void {
    this.#verified.add(this.#nameOf(own.bytes));
  }

  /** An envelope is longer than a hash, so the two kinds of names never meet. */
  #nameOf(bytes: Uint8Array): string {
    const name = bytes.length <= keyBytes.length ? bytes : this.#options.hasher.sha256(bytes);
    keyBytes.set(name);
    return keyBytes.toString("latin1", 0, name.length);
  }
}

/** Verifies client bundles. A bundle's digest covers its signature, so the digest is a safe cache key. */
class BundleVerifier {
  readonly #options: VerifierOptions;
  readonly #verified = new BoundedSet(VERIFIED_BUNDLES_MAX);
  /** The keys that have passed every check. A client's id is the hash of its key, so the id is a safe cache key. */
  readonly #keys = new Map<ClientId, VerifyingKey>();

  constructor(options: VerifierOptions) {
    this.#options = options;
  }

  knows(bundle: Bundle): boolean {
    return this.#verified.touch(bundle.digest);
  }

  check(bundle: Bundle): Problem {
    const { codec, counters } = this.#options;
    if (this.knows(bundle)) {
      counters.signaturesCached++;
      return undefined;
    }
    const key = this.#keys.get(bundle.client) ?? this.#acceptKey(bundle);
    if ("code" in key) return key;
    const { message, signature } = codec.signedParts(bundle.bytes);
    counters.signaturesVerified++;
    if (!key.verify(message, signature))
      return rejection("SIGNATURE_INVALID", `bundle ${bundle.digest} is not signed by client ${bundle.client}`);
    this.#verified.add(bundle.digest);
    return undefined;
  }

  #acceptKey(bundle: Bundle): VerifyingKey | Rejection {
    const { clientKeys, counters, verifyingKey } = this.#options;
    if (clientKeys !== undefined && !clientKeys.has(Buffer.from(bundle.publicKey).toString("hex"))) {
      return rejection("REQUEST_INVALID", `client ${bundle.client} is not among the cluster's client keys`);
    }
    let key: VerifyingKey;
    try {
      key = verifyingKey(bundle.publicKey);
    } catch {
      counters.signaturesVerified++; // Rejecting a key costs as much as checking a signature.
      return rejection("REQUEST_INVALID", `the public key of client ${bundle.client} is not acceptable`);
    }
    this.#keys.set(bundle.client, key);
    if (this.#keys.size > CLIENT_KEYS_CACHED_MAX) {
      for (const oldest of this.#keys.keys()) {
        this.#keys.delete(oldest);
        break;
      }
    }
    return key;
  }
}
