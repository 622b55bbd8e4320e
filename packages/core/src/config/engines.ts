/** The ordering engines, and the traits in which they differ for the code around them. */

/**
 * Names an engine for crash faults. A cluster file without an engine means PBFT. PBFT has no name there, because the
 * id of a cluster is the hash of its file, and the first clusters were made before the field existed.
 */
export type EngineName = "raft" | "paxos";

/** Code outside the engines decides by these traits, and never by the name of an engine. */
export interface EngineTraits {
  /** The name for people. */
  readonly title: string;
  /** "byzantine": up to f replicas may do anything. "crash": a minority may stop, and f is 0. */
  readonly faults: "byzantine" | "crash";
  /** Replicas verify the signatures inside the messages of other replicas. Otherwise they trust the connection. */
  readonly verifiesPeers: boolean;
  /** Every block carries the signed commit votes of a quorum. */
  readonly certifiesBlocks: boolean;
  /** The engine collects a quorum's signatures for each checkpoint. Otherwise each replica signs its own. */
  readonly certifiesCheckpoints: boolean;
  /** The leader alone replies to clients and answers linearizable reads. */
  readonly leaderAnswers: boolean;
  /** Backups refuse a proposal whose time is too far from their own clock. */
  readonly checksProposalTime: boolean;
  /** Timeouts double with each failed view. */
  readonly backsOff: boolean;
  /** Messages that promise nothing may leave before the vote log is synced. */
  readonly sendsBeforeSync: boolean;
  /** The vote marker counts the starts of a replica, so that an outdated copy of its data is detected. */
  readonly countsStarts: boolean;
}

const PBFT: EngineTraits = {
  title: "PBFT",
  faults: "byzantine",
  verifiesPeers: true,
  certifiesBlocks: true,
  certifiesCheckpoints: true,
  leaderAnswers: false,
  checksProposalTime: true,
  backsOff: true,
  sendsBeforeSync: false,
  countsStarts: false,
};

const CRASH: Omit<EngineTraits, "title"> = {
  faults: "crash",
  verifiesPeers: false,
  certifiesBlocks: false,
  certifiesCheckpoints: false,
  leaderAnswers: true,
  checksProposalTime: false,
  backsOff: false,
  sendsBeforeSync: true,
  countsStarts: true,
};

/** The names of the engines for crash faults, as people know them. */
export const ENGINE_TITLES: Readonly<Record<EngineName, string>> = { raft: "Raft", paxos: "Multi-Paxos" };

const TRAITS: Readonly<Record<EngineName | "pbft", EngineTraits>> = {
  pbft: PBFT,
  raft: { ...CRASH, title: ENGINE_TITLES.raft },
  paxos: { ...CRASH, title: ENGINE_TITLES.paxos },
};

/** Returns whether this names an engine for crash faults. "pbft" does not. */
export function isEngineName(name: string | undefined): name is EngineName {
  return name !== undefined && Object.hasOwn(ENGINE_TITLES, name);
}

/** Returns the traits of the engine of a cluster. */
export function traitsOf({ engine }: { readonly engine?: EngineName | undefined }): EngineTraits {
  return TRAITS[engine ?? "pbft"];
}
