/**
 * Works out which replicas vote, and what an operator should do if too few do. A cluster can be stuck even though every
 * replica responds.
 */
import { isSilent, silenceText } from "./silent-peers.ts";
import type { ReplicaStatus } from "./status.ts";
import { counted, replicas } from "../base/words.ts";

/** Describes a replica's reported reason for not voting. The text follows a subject such as "replica 3". */
export const muteText = (mute: string): string =>
  mute === "amnesia"
    ? "has lost its vote history and does not vote yet"
    : "has left this view for a later one and waits for the others";

/**
 * Counts the voting replicas, including this one. During a view change, peers that are already in a later view still
 * count, because the others will follow them.
 */
export const votesOf = ({ voters, peers, engine }: ReplicaStatus): number =>
  engine.active
    ? voters.length
    : peers.filter(({ connected, mute }) => connected && mute !== "amnesia").length +
      (engine.silence === undefined ? 1 : 0);

/**
 * Explains which replicas do not vote and why, if enough replicas are connected but too few vote. Returns undefined if
 * enough vote. Too few connected peers are reported elsewhere.
 */
export function shortageOf(status: ReplicaStatus): string | undefined {
  const { n, quorum, peers, engine, voters, clocksOff } = status;
  const votes = votesOf(status);
  const reached = peers.filter(({ connected }) => connected).length + 1;
  const silent = peers.flatMap((peer) => {
    const { replica, mute } = peer;
    if (mute === "amnesia" || (mute !== undefined && engine.active)) return [`replica ${replica} ${muteText(mute)}`];
    return engine.active && isSilent(status, peer) ? [`replica ${replica} ${silenceText(status, peer)}`] : [];
  });
  const late = (clocksOff?.off ?? []).filter(
    ({ replica }) => engine.active && !voters.includes(replica) && replica !== status.replica,
  );
  silent.push(
    ...late.map(({ replica }) => `replica ${replica} refuses the others' proposals because its clock is wrong`),
  );
  if (votes >= quorum || reached < quorum || silent.length === 0 || engine.silence !== undefined) return undefined;
  const absent = peers.flatMap(({ replica, connected, problem }) =>
    connected ? [] : [`replica ${replica} is unreachable (${problem ?? "not connected"})`],
  );
  const reasons = [...silent, ...absent].join("; ");
  return `${counted(quorum - votes, "more voter")}: ${votes} of ${n} replicas vote, ${quorum} are needed; ${reasons}`;
}

/** The known condition of one replica. Lists of members are in ascending order of replica id. */
export interface Member {
  readonly replica: number;
  /** True if the replica has lost its vote history. */
  readonly forgot: boolean;
  readonly answers: boolean;
}

export interface Tolerance {
  readonly f: number;
  readonly quorum: number;
  /** True in a crash-fault cluster, which tolerates amnesia in as many replicas as may crash. */
  readonly crashes?: boolean;
}

/**
 * Tells the operator how to recover when more replicas have lost their vote history than the cluster tolerates. Returns
 * undefined if the cluster will recover by itself.
 */
export function wayOut(members: readonly Member[], { f, quorum, crashes = false }: Tolerance): string | undefined {
  const those = (which: (member: Member) => boolean): readonly number[] =>
    members.filter(which).map(({ replica }) => replica);
  const forgot = those((member) => member.forgot);
  const tolerated = crashes ? members.length - quorum : f;
  if (forgot.length <= tolerated) return undefined;
  const found = "If you can recover a lost data directory, start its replica with it";
  const lost =
    `an operator: the vote history of ${replicas(forgot)} is lost, ` +
    `and the cluster tolerates that on only ${counted(tolerated, "replica")} at a time. ${found}`;
  if (crashes || forgot.length >= quorum)
    return (
      `${lost}. Nothing else can restart this cluster, because the other replicas may not know every decision. ` +
      "The data that they still hold can be moved into a new cluster"
    );
  const survivors = replicas(those((member) => !member.forgot));
  const trust = `you trust ${survivors} (honest, each with its own intact data directory)`;
  const absent = those((member) => !member.forgot && !member.answers);
  const first = absent.length === 0 ? "" : `bring ${replicas(absent)} back up, and `;
  return `${lost}. Otherwise, if ${trust}, ${first}start ${replicas(forgot)} again with --rejoin --trust-survivors`;
}

/** Applies `wayOut` to one replica's status. */
export function wayOutOf({ replica, f, quorum, peers, engine: { name, silence } }: ReplicaStatus): string | undefined {
  const crashes = name !== "pbft";
  if (silence !== undefined && silence.survivors === undefined && !crashes) return undefined;
  const others = peers.map((peer): Member => {
    // A peer that had its vote history when it was asked may have lost it since.
    const forgot = peer.mute === "amnesia" || silence?.survivors?.missing.includes(peer.replica) === true;
    return { replica: peer.replica, forgot, answers: peer.connected };
  });
  return wayOut(
    [...others, { replica, forgot: silence?.cause === "amnesia", answers: true }].sort((a, b) => a.replica - b.replica),
    { f, quorum, crashes },
  );
}
