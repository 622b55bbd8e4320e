/** Defines a frame, which is the plain data that the page shows for one step of a run. */

/** The kind of a message, which is also the CSS class that gives it a colour. */
export type Phase = "propose" | "prepare" | "commit" | "view-change" | "other";

export interface Proposal {
  readonly view: number;
  readonly slot: number;
  readonly value: string;
}

/** What a message says, in words. */
export interface Content {
  /** The name of the message's type, such as "PREPARE". */
  readonly kind: string;
  readonly label: string;
  /**
   * Messages with the same key count as copies. It is the label by default. The steps of a saved link depend on the
   * key, so it must stay when a label is reworded.
   */
  readonly key?: string;
  /** The replica that has signed the message, if the sender only passes it on. */
  readonly signer?: number;
  /** Explains what messages of this type are for. */
  readonly purpose: string;
  /** Whether a step states the purpose, because a reader of the paper would not expect this message. */
  readonly needsExplaining?: boolean;
  readonly phase: Phase;
  /** The request that the message is about. */
  readonly value?: string;
  /** The slot towards whose cost the message counts. */
  readonly slot?: number;
  readonly proposals?: readonly Proposal[];
  /**
   * Says when the page shows the message. By default it hides only repeats. Like the printed charts, a tour also
   * leaves out pre-votes.
   */
  readonly shown?: "on request" | "outside tours" | "every time";
  /** Whether the tour reaches its end without this message. The tour then keeps it out of sight. */
  readonly playsNoPart?: boolean;
}

export interface Message extends Content {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly fate: "flying" | "delayed" | "arrived" | "lost";
  /** The message as the engine gets it. */
  readonly body: unknown;
}

export interface LogEntry {
  readonly slot: number;
  readonly value: string;
  /** Raft's entries also have their term and slot in the notation of the stories. */
  readonly tag?: string;
  /** The view in which PBFT has prepared the entry. */
  readonly view?: number | undefined;
  readonly state: "proposed" | "prepared" | "decided" | "stored" | "executed";
}

export interface Wait {
  /** Completes a sentence whose subject is the replica, as in "has 2 of 3 commits for slot 1". */
  readonly text: string;
  readonly have?: readonly number[];
  readonly needed?: number;
}

export interface Replica {
  readonly id: number;
  /** This is undefined while the replica is down. */
  readonly view: number | undefined;
  readonly leads: boolean;
  readonly lies: boolean;
  readonly isCutOff: boolean;
  readonly log: readonly LogEntry[];
  readonly waits: readonly Wait[];
  readonly timer: string | undefined;
  readonly causeOfView: string | undefined;
}

/** One of the values that compete for a slot, and the replicas that got it or executed it. */
export interface Side {
  readonly value: string;
  readonly replicas: readonly number[];
}

/** Different proposals of one sender for the same view and slot. */
export interface Conflict {
  readonly from: number;
  readonly view: number;
  readonly slot: number;
  readonly sides: readonly Side[];
}

/** A value in one of the chains of a fork. */
export interface ChainBlock {
  readonly value: string;
  /** It is undefined for a block that is only proposed. */
  readonly slot: number | undefined;
  /** The first message that carried the value's batch, if any did. */
  readonly proposal: { readonly view: number; readonly from: number } | undefined;
}

/** The two histories of a fork. Each branch belongs to one replica, which can be the same for both. */
export interface Chains {
  readonly trunk: readonly ChainBlock[];
  readonly branches: readonly { readonly replica: number; readonly blocks: readonly ChainBlock[] }[];
}

/** A slot in which honest replicas have executed different values. */
export interface Fork {
  readonly slot: number;
  readonly sides: readonly (Side & { readonly quorum: readonly number[] })[];
  readonly overlap: readonly number[];
  /** Only the fork of a sketch has them. */
  readonly chains: Chains | undefined;
}

export interface Scene {
  readonly replicas: readonly Replica[];
  readonly inFlight: readonly Message[];
  /** The further messages in flight, which play no part in the tour. */
  readonly bystanders: readonly Message[];
}

export interface Frame extends Scene {
  readonly nowMs: number;
  /** Says what happened in this step. */
  readonly sentence: string;
  /** Says what the replicas did because of it. */
  readonly outcome: string;
  /** The paragraph of the story to which this step belongs. It is undefined outside a tour. */
  readonly chapter: string | undefined;
  /** The messages that arrived or were lost in this step. */
  readonly landed: readonly Message[];
  readonly conflicts: readonly Conflict[];
  readonly fork: Fork | undefined;
  /** Says what keeps the cluster from deciding. */
  readonly obstacle: string | undefined;
  /** The number of distinct proposals and votes that have arrived for each slot. */
  readonly costs: ReadonlyMap<number, number>;
  /** The requests that the client has sent. */
  readonly requests: readonly string[];
  readonly showsRoutine: boolean;
  /** Whether nothing moved in this step. Playing pauses there. */
  readonly isIdle?: boolean;
  readonly endsTour?: boolean;
  /** Explains why the run cannot go on. */
  readonly halt?: string;
}
