/**
 * Collects the approvals that change the grants or the quota. A party approves with the key of its replica, because the
 * fault model counts replicas. So the number needed follows f, a party that has left has no say, and a cluster without
 * grants can decide on its first ones.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { AppRejection, fromHex, quorums, toHex, type AppReader, type OperationContext } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { demand, parseGrants, partiesIn, type Grants, type GrantTerms } from "./grants.ts";

const BALLOT_KEY = "grants/ballot";
const SIGNATURE_BYTES = 64;

/** Replaces the replica's earlier approval. Any admitted key may submit it. */
export interface Approval {
  readonly type: "approve-grants";
  /** The public key of the replica, in hex. */
  readonly replica: string;
  /** Null withdraws the approval. */
  readonly proposal: Grants | null;
  readonly signature: Uint8Array;
}

interface Vote {
  readonly replica: string;
  /** Counts the replica's approvals and withdrawals. Each signs the count, so that nobody can submit one again. */
  readonly turns: number;
  readonly fingerprint: string | null;
}

export interface Ballot {
  /** The number of the grants in force. */
  readonly number: number;
  /** The cluster in which the votes were cast. A backup may hold an approval that was withdrawn later. */
  readonly cluster: string;
  readonly votes: readonly Vote[];
  /** The repair of the change in force, which is part of its fingerprint. */
  readonly repair?: string;
}

export interface Electorate {
  readonly id: string;
  readonly f: number;
  readonly replicaKeys: readonly string[];
}

export const ballotIn = (store: AppReader): Ballot =>
  (store.get(BALLOT_KEY) as Ballot | undefined) ?? { number: 0, cluster: "", votes: [] };

export const approvalsNeeded = ({ replicaKeys, f }: Electorate): number => quorums(replicaKeys.length, f).weak;

/** Returns the votes that still count. */
export const votesOf = ({ cluster, votes }: Ballot, { id, replicaKeys }: Electorate): readonly Vote[] =>
  cluster === id ? votes.filter(({ replica }) => replicaKeys.includes(replica)) : [];

export function fingerprintOf({ number, quotaBytes, parties, repair }: Grants): string {
  const rows = parties.map(({ name, keys, prefixes, rights, lifetimes }) =>
    lifetimes === undefined ? [name, keys, prefixes, rights] : [name, keys, prefixes, rights, lifetimes],
  );
  const fields = [number, quotaBytes, rows, ...(repair === undefined ? [] : [repair])];
  return toHex(sha256(Buffer.from(JSON.stringify(fields))));
}

type Choice = Pick<Approval, "replica" | "proposal">;

function nextVote(ballot: Ballot, cluster: Electorate, { replica, proposal }: Choice): Vote {
  const turns = votesOf(ballot, cluster).find((vote) => vote.replica === replica)?.turns ?? 0;
  return { replica, turns: turns + 1, fingerprint: proposal === null ? null : fingerprintOf(proposal) };
}

/** Returns the bytes that a replica signs for its next approval or withdrawal. */
export function signingInput(ballot: Ballot, cluster: Electorate, choice: Choice): Uint8Array {
  const { turns, fingerprint } = nextVote(ballot, cluster, choice);
  return Buffer.from(`narses/service-grants\0${JSON.stringify([cluster.id, ballot.number, turns, fingerprint])}`);
}

/** Records an approval, whose fields are not checked yet. Returns its proposal if enough replicas have approved that. */
export function approve(
  { store }: OperationContext,
  cluster: Electorate,
  approval: Approval,
  terms: GrantTerms,
): Grants | undefined {
  const { replica, signature } = approval;
  if (!cluster.replicaKeys.includes(replica))
    throw new AppRejection("GRANTS_UNSIGNED", "only a current replica can approve grants; pass the home of one");
  const ballot = ballotIn(store);
  const proposal = approval.proposal === null ? null : parseGrants(approval.proposal, terms);
  if (proposal !== null) {
    demand(
      proposal.number === ballot.number + 1,
      "the proposal is not for the grants in force; run `grants plan` again",
    );
    demand(proposal.parties.length > 0 || partiesIn(store).length === 0, "the grants must keep at least one party");
  }
  const choice = { replica, proposal };
  const isSigned =
    signature instanceof Uint8Array &&
    signature.length === SIGNATURE_BYTES &&
    verifyingKey(fromHex(replica)).verify(signingInput(ballot, cluster, choice), signature);
  if (!isSigned) throw new AppRejection("GRANTS_UNSIGNED", "the signature is wrong or outdated; run the command again");
  const vote = nextVote(ballot, cluster, choice);
  const votes = [...votesOf(ballot, cluster).filter((other) => other.replica !== replica), vote];
  const alike = votes.filter(({ fingerprint }) => fingerprint === vote.fingerprint);
  if (proposal === null || alike.length < approvalsNeeded(cluster)) {
    store.put(BALLOT_KEY, { ...ballot, cluster: cluster.id, votes } satisfies Ballot);
    return undefined;
  }
  const { number, repair } = proposal;
  store.put(BALLOT_KEY, {
    number,
    cluster: cluster.id,
    votes: [],
    ...(repair !== undefined && { repair }),
  } satisfies Ballot);
  return proposal;
}
